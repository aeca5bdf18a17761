/** Tests the CLI in a user's project, which is a temporary directory outside this repository. */
import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { filesIn, SLOW, workingDirectory, writeProject } from '../../../../testing/test-kit.ts';
import { barksim, parsed } from '../support/run-barksim.ts';

// The package does not have `"type": "module"`.
beforeEach(() => writeProject({ 'package.json': { name: 'user' } }));

/** A scenario in which `a` sends one message to `b`. */
const PAIR = `
import { always, defineScenario, program, type Node } from 'barksim';
import { DiskError } from 'barksim/protocols';
import { Greeting } from './greeting';
import { delayMicros } from '../lib/delay.js';
import { receive } from '../lib/receive.ts';

interface Message { readonly type: 'greet'; readonly text: Greeting }

const sender = program({
  start(node: Node<Message>) {
    if (node.disk.cell('x').read() instanceof DiskError) throw new Error('unreachable');
    node.after(new Delay(delayMicros).micros, 'greet');
    return {};
  },
  timers: { greet: (_state, node) => node.send(node.find('b'), { type: 'greet', text: Greeting.Hello }) },
});

class Delay { constructor(readonly micros: number) {} }

const receiver = program({
  start: (_node: Node<Message>) => ({ received: '' }),
  on: { greet: (state, { text }) => receive(state, text) },
});

export const pair = defineScenario({
  name: 'pair',
  duration: '100ms',
  nodes: { a: sender, b: receiver },
  faults: [],
  checks: [],
  rules: { disable: ['checks/exist'] },
});
`;

const PAIR_PROJECT = {
  'sim/pair.sim.ts': PAIR,
  'sim/greeting.ts': "export enum Greeting { Hello = 'hello' }\n",
  'lib/delay.ts': 'export const delayMicros: number = 1_000;\n',
  'lib/receive.ts': `
export function receive(state: { received: string }, text: string): void {
  state.received = text;
}

export function check(): string {
  throw new Error('not written yet');
}
`,
};

/** Adds a property to the scenario. `check` is a function of type `() => string`. */
function withProperty(check: string): Record<string, string> {
  const scenario = PAIR.replace('import { receive }', 'import { check, receive }');
  return {
    ...PAIR_PROJECT,
    'sim/pair.sim.ts': scenario.replace('checks: []', `checks: [always('correct', ${check})]`),
  };
}

/** A scenario without imports. */
const scenarioText = (name: string): string => `{ name: '${name}', summary: '', bugs: [], draw() {}, build() {} }`;

describe("the user's scenarios", () => {
  it('run by name and by path, in this thread, in workers and in the --verify child process', SLOW, async () => {
    writeProject(PAIR_PROJECT);
    const run = parsed(await barksim(['run', 'pair', '--json']));
    expect(run).toMatchObject({ verdict: 'pass', events: 2 });
    const fuzz = parsed(await barksim(['fuzz', 'sim/pair.sim.ts', '--seeds', '3', '--workers', '2', '--json']));
    expect(fuzz).toMatchObject({ scenario: 'pair', seedsRun: 3, failures: [] });
    const verify = parsed(await barksim(['fuzz', 'pair', '--verify', '--seeds', '2', '--verify-every', '1', '--json']));
    expect(verify).toMatchObject({ seedsRun: 2, nondeterministic: [], error: null, verifiedSeeds: 2 });
  });

  it('have TypeScript lines in their stack traces', async () => {
    writeProject(withProperty('check'));
    const { status, stdout } = await barksim(['run', 'pair']);
    expect(status).toBe(1);
    expect(stdout).toMatch(/Error: not written yet.* \(receive\.ts:7\)\n/);
  });

  it('are listed before the built-in ones', async () => {
    writeProject({ ...PAIR_PROJECT, 'src/other.sim.js': `exports.other = ${scenarioText('other')};` });
    const { stdout } = await barksim(['list']);
    expect(stdout).toMatch(
      /^pair \(sim\/pair\.sim\.ts\)\n[^]*\nother \(src\/other\.sim\.js\)\n[^]*\nBuilt-in scenarios: /,
    );
    const { scenarios } = parsed(await barksim(['list', '--json']));
    expect(scenarios[0]).toMatchObject({ name: 'pair', file: 'sim/pair.sim.ts' });
  });
});

describe('barksim.config.ts', () => {
  const CONFIG = `
import { defineConfig } from 'barksim';
export default defineConfig({ scenarios: 'simulations/*.ts', failures: 'found' });
`;

  it('applies in all directories below it', async () => {
    const { 'sim/pair.sim.ts': scenario, ...files } = withProperty("() => 'never'");
    writeProject({ ...files, 'barksim.config.ts': CONFIG, 'simulations/pair.ts': scenario.replace('./g', '../sim/g') });
    fs.mkdirSync(path.join(workingDirectory(), 'lib/deep'));
    const run = parsed(await barksim(['run', 'pair', '--json'], { directory: 'lib/deep' }));
    expect(run).toMatchObject({ verdict: 'violation', file: '../../found/pair.seed-0.json' });
    expect(await barksim(['replay', 'found/pair.seed-0.json'])).toMatchObject({ status: 1, stderr: '' });
  });

  it('is not loaded for --help', async () => {
    writeProject({ 'barksim.config.ts': 'throw new Error("loaded")' });
    expect((await barksim(['run', '--help'])).status).toBe(0);
    expect((await barksim(['list'])).status).toBe(2);
  });
});

describe('a scenario file is refused', () => {
  it('if it is broken, unless the requested scenario is in another file', async () => {
    writeProject({ 'sim/a.sim.ts': "import './missing';", ...PAIR_PROJECT });
    expect(await barksim(['run', 'pair'])).toMatchObject({ status: 0 });
    expect(await barksim(['list'])).toMatchObject({ status: 2, stderr: expect.stringContaining('sim/a.sim.ts') });
  });

  it('if the path does not identify exactly one scenario', async () => {
    writeProject({ 'sim/a.sim.ts': `export const a = ${scenarioText('a')}, b = ${scenarioText('b')};` });
    expect((await barksim(['run', 'sim/b.sim.ts'])).stderr).toBe('barksim: cannot load sim/b.sim.ts: no such file\n');
    expect((await barksim(['run', 'sim/a.sim.ts'])).stderr).toBe(
      'barksim: sim/a.sim.ts has 2 scenarios, so choose one by name: a, b\n',
    );
    expect(filesIn('.')).toEqual(['package.json', 'sim']);
  });
});
