/** The command line in a user's project: a temporary directory outside of this repository. */
import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { checkConfig } from '@barksim/project';
import { filesIn, SLOW, workingDirectory } from '../../../../test-kit.ts';
import { barksim, parsed } from '../support/run-barksim.ts';

/** Writes files, by path. The package does not have `"type": "module"`. */
function writeProject(files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries({ 'package.json': '{"name":"user"}', ...files })) {
    const file = path.join(workingDirectory(), name);
    fs.mkdirSync(path.dirname(file), { recursive: true });
    fs.writeFileSync(file, text);
  }
}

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
  it('run by name and by path, in this thread, in workers and in the child process of verify', SLOW, async () => {
    writeProject(PAIR_PROJECT);
    const run = parsed(await barksim(['run', 'pair', '--json']));
    expect(run).toMatchObject({ verdict: 'pass', events: 2 });
    const fuzz = parsed(await barksim(['fuzz', 'sim/pair.sim.ts', '--seeds', '3', '--workers', '2', '--json']));
    expect(fuzz).toMatchObject({ scenario: 'pair', seedsRun: 3, failures: [] });
    const verify = parsed(await barksim(['fuzz', 'pair', '--verify', '--seeds', '2', '--verify-every', '1', '--json']));
    expect(verify).toMatchObject({ seedsRun: 2, nondeterministic: [], error: null, verifiedSeeds: 2 });
  });

  it('have TypeScript lines in their stack traces', SLOW, async () => {
    writeProject(withProperty('check'));
    const { status, stdout } = await barksim(['run', 'pair']);
    expect(status).toBe(1);
    expect(stdout).toMatch(/Error: not written yet.* \(receive\.ts:7\)\n/);
  });

  it('follow the paths and decorators of tsconfig.json', async () => {
    writeProject({
      'tsconfig.json': '{ "compilerOptions": { "experimentalDecorators": true, "paths": { "@lib/*": ["./lib/*"] } } }',
      'lib/rename.ts': `export const rename = (): any => class { static title = 'renamed'; };`,
      'sim/a.sim.ts': `
        import { rename } from '@lib/rename';
        @rename class Named { static title = 'plain'; }
        export const a = { ...${scenarioText('a')}, name: Named.title };`,
    });
    expect(parsed(await barksim(['list', '--json'])).scenarios[0]).toMatchObject({ name: 'renamed' });
  });

  it('are listed before the built-in ones', SLOW, async () => {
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

  it('applies in all directories below it', SLOW, async () => {
    const { 'sim/pair.sim.ts': scenario, ...files } = withProperty("() => 'never'");
    writeProject({ ...files, 'barksim.config.ts': CONFIG, 'simulations/pair.ts': scenario.replace('./g', '../sim/g') });
    fs.mkdirSync(path.join(workingDirectory(), 'lib/deep'));
    const run = parsed(await barksim(['run', 'pair', '--json'], { directory: 'lib/deep' }));
    expect(run).toMatchObject({ verdict: 'violation', file: '../../found/pair.seed-0.json' });
    expect(await barksim(['replay', 'found/pair.seed-0.json'])).toMatchObject({ status: 1, stderr: '' });
  });

  it('is not loaded for --help', SLOW, async () => {
    writeProject({ 'barksim.config.ts': 'throw new Error("loaded")' });
    expect((await barksim(['run', '--help'])).status).toBe(0);
    expect((await barksim(['list'])).status).toBe(2);
  });

  it.each([
    [{ scenario: 'a' }, "unknown option 'scenario' of barksim.config.ts; did you mean scenarios?"],
    [{ seeds: 5 }, "unknown option 'seeds' of barksim.config.ts: expected one of scenarios, failures"],
    [{ scenarios: [1] }, /^invalid option 'scenarios' of barksim\.config\.ts: expected a glob pattern .* not \[ 1 \]$/],
    [
      { failures: '' },
      "invalid option 'failures' of barksim.config.ts: expected a directory such as 'sim/failures', not ''",
    ],
    [undefined, 'invalid barksim.config.ts: expected `export default defineConfig({ … })`'],
  ])('cannot be %j', (config, message) => {
    expect(() => checkConfig(config, 'barksim.config.ts')).toThrow(message);
  });
});

describe('a scenario file is refused', () => {
  const cases: [string, string, RegExp][] = [
    ['if it throws', '\nconst text: any = null;\ntext.length;', /TypeError: .*'length'.* \(sim\/a\.sim\.ts:3:6\)$/],
    [
      'if it has a syntax error',
      '\nlet x: = 3;',
      /^cannot load sim\/a\.sim\.ts: SyntaxError: .* \(sim\/a\.sim\.ts:2:8\)$/,
    ],
    [
      'if an import fails',
      "import './b';",
      /^cannot load sim\/a\.sim\.ts: .*Cannot find module .*sim\/b' imported from/,
    ],
    ['without a scenario', 'export const x = 3;', /^no scenario in sim\/a\.sim\.ts: expected an export such as/],
    [
      'if another scenario has the same name',
      `export const a = ${scenarioText('a')};\n\nexport default ${scenarioText('a')};`,
      /^two scenarios are named "a": rename one of them, in sim\/a\.sim\.ts:1 or sim\/a\.sim\.ts:3$/,
    ],
  ];
  it.each(cases)('%s', async (_why, text, expected) => {
    writeProject({ 'sim/a.sim.ts': text });
    const { status, stdout, stderr } = await barksim(['run', 'a']);
    expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
    expect(stderr).toMatch(/^barksim: [^\n]+\n$/);
    expect(stderr.slice('barksim: '.length, -1)).toMatch(expected);
  });

  it('but not if another file has the scenario', SLOW, async () => {
    writeProject({ 'sim/a.sim.ts': "import './missing';", ...PAIR_PROJECT });
    expect(await barksim(['run', 'pair'])).toMatchObject({ status: 0 });
    expect(await barksim(['list'])).toMatchObject({ status: 2, stderr: expect.stringContaining('sim/a.sim.ts') });
  });

  it('if a path does not name one scenario', SLOW, async () => {
    writeProject({ 'sim/a.sim.ts': `export const a = ${scenarioText('a')}, b = ${scenarioText('b')};` });
    expect((await barksim(['run', 'sim/b.sim.ts'])).stderr).toBe('barksim: cannot load sim/b.sim.ts: no such file\n');
    expect((await barksim(['run', 'sim/a.sim.ts'])).stderr).toBe(
      'barksim: sim/a.sim.ts has 2 scenarios: expected one of their names, a, b\n',
    );
    expect(filesIn('.')).toEqual(['package.json', 'sim']);
  });
});
