/** A TypeScript service and its scenario, for tests to step through. */
import { expect } from 'vitest';
import { writeProject } from '../../../../../testing/test-kit.ts';
import { barksim } from '../../support/run-barksim.ts';

const SERVER = `import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
async function double(value: number): Promise<number> {
  await sleep(30);
  return 2 * value;
}
createServer(async (request, response) => {
  const value: number = Number(request.url!.slice(1));
  const result = await format(value);
  response.end(String(result));
}).listen(80);
async function format(value: number): Promise<string> {
  return quote(await double(value));
}
function quote(doubled: number): string {
  const { proxy, revoke } = Proxy.revocable({}, {});
  revoke();
  return '<' + doubled + '>';
}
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

export function writeDoubler(): void {
  writeProject({ 'server.ts': SERVER, 'doubler.sim.ts': SCENARIO });
}

/** Runs debugger commands and returns the output of each. */
export async function debug(target: readonly string[], commands: readonly string[]): Promise<string[]> {
  writeDoubler();
  const { stdout, stderr } = await barksim(['debug', ...target], { input: `${commands.join('\n')}\n` });
  expect(stderr).toBe('');
  expect(stdout).not.toMatch(/^error:/m);
  return stdout.split(/^\(\d+\) .*\n/m).slice(1);
}

export const DOUBLER = ['doubler.sim.ts', '--seed', 'no-faults'];
