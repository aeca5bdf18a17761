import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { barksim, workingDirectory } from './support/spawn-barksim.ts';

const SERVER = `import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
async function double(value: number): Promise<number> {
  await sleep(30);
  return 2 * value;
}
createServer(async (request, response) => {
  const value: number = Number(request.url!.slice(1));
  const result = await double(value);
  response.end(String(result));
}).listen(80);
`;

const SCENARIO = `import { defineScenario, nodeProcess } from 'barksim';
let count = 0;
export default defineScenario({
  name: 'doubler',
  nodes: { server: nodeProcess('./server.ts') },
  test: { steps: 20 },
  workload: {
    async ask() {
      const asked = (count += 1);
      const response = await fetch('http://server/' + asked);
      await response.text();
    },
  },
});
`;

/** Returns the answer to each command. */
async function debug(target: readonly string[], commands: readonly string[]): Promise<string[]> {
  const cwd = workingDirectory();
  fs.writeFileSync(path.join(cwd, 'server.ts'), SERVER);
  fs.writeFileSync(path.join(cwd, 'doubler.sim.ts'), SCENARIO);
  const { stdout, stderr } = await barksim(['debug', ...target], { input: `${commands.join('\n')}\n` });
  expect(stderr).toBe('');
  expect(stdout).not.toMatch(/^error:/m);
  return stdout.split(/^\(\d+\) .*\n/m).slice(1);
}

const DOUBLER = ['doubler.sim.ts', '--seed', 'no-faults'];

test('steps follow a request from the test into TypeScript, over await, and back', async () => {
  const commands = [
    'break doubler.sim.ts:10 if asked === 3',
    'continue',
    'into',
    'over 2',
    'print result',
    'bt',
    'sender',
  ];
  const [, stopped, entered, , result, stack, sender] = await debug(DOUBLER, commands);
  expect(stopped).toContain('test  ask (doubler.sim.ts:10)');
  expect(entered).toContain('server  createServer callback (server.ts:8)');
  expect(result).toBe('6\n');
  expect(stack).toMatch(/server.ts:10\)\nsent by .* test\n +1  ask/);
  expect(sender).toContain('ask (doubler.sim.ts:10)');
}, 120_000);

test.each([
  ['processes', DOUBLER, 5],
  ['the built-in Raft', ['raft/steady', '--until', '2s'], 100],
])(
  'in 100 random sequences in %s, as many steps back as forward give the same line and variables',
  async (_name, target, firstEvent) => {
    let state = 1;
    const below = (limit: number): number => (state = (state * 48_271) % 2_147_483_647) % limit;
    const commands: string[] = [];
    for (let sequence = 0; sequence < 100; sequence += 1) {
      const steps = Array.from({ length: 1 + below(5) }, () => ['over', 'into', 'into', 'out'][below(4)]!);
      const back = steps.toReversed().map((step) => `back ${step}`);
      commands.push(`goto ${firstEvent + below(30)}`, `into ${1 + below(4)}`);
      commands.push('frame 0', 'locals', ...steps, ...back, 'frame 0', 'locals');
    }
    // Executes the run to its last line. The debugger fails if the fingerprint differs after any event.
    const answers = await debug(target, [...commands, 'goto end', 'back into']);
    const seen = commands.flatMap((command, at) => (command === 'frame 0' ? answers[at]! + answers[at + 1]! : []));
    expect(seen).toHaveLength(200);
    for (let at = 0; at < seen.length; at += 2) expect(seen[at + 1]).toBe(seen[at]);
  },
  600_000,
);
