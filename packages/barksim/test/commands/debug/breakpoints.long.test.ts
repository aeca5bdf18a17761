/** Tests that a debugger can stop in the user's files during a run with Node.js processes. */
import { execFile } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { beforeEach, expect, it } from 'vitest';
import { filesIn, workingDirectory, writeProject } from '../../../../../testing/test-kit.ts';
import { barksim, MAIN } from '../../support/run-barksim.ts';

const CLIENT = fileURLToPath(new URL('breakpoint-client.mjs', import.meta.url));

const FILES = {
  'package.json': '{"name":"user"}',
  'src/server.ts': `import { createServer } from 'node:http';

interface Order {
  readonly id: string;
}

const orders: Order[] = [];

createServer((request, response) => {
  const order: Order = { id: request.url! };
  orders.push(order);
  console.log('order', order.id);
  response.end(String(orders.length));
}).listen(80);
`,
  'sim/client.ts': `import { always } from 'barksim/inside';

for (const order of ['a', 'b'] as const) {
  const response: Response = await fetch(\`http://server/\${order}\`, { signal: AbortSignal.timeout(100) });
  const count = Number(await response.text());
  debugger;
  always(count < 2, 'one order');
}
`,
  'sim/orders.sim.ts': `import { defineScenario, nodeProcess } from 'barksim';

export default defineScenario({
  name: 'orders',
  nodes: { server: nodeProcess('./src/server.ts'), client: nodeProcess('./sim/client.ts') },
  faults: [],
  setup: () => console.log('the test starts'),
  workload: { idle: async () => console.log('a step') },
});
`,
};

beforeEach(async () => {
  writeProject(FILES);
  const { stdout } = await barksim(['run', 'orders', '--seed', '1']);
  expect(stdout).toContain('Violated: one order');
});

const failureFile = (): string => `sim/failures/${filesIn('sim/failures')[0]}`;

/** Replays the failure with a breakpoint on line 11 of the server. */
async function debug(nodeOption: string, option: string): Promise<{ stops: unknown[]; output: string }> {
  const program = [nodeOption, MAIN, 'replay', failureFile(), option];
  const client = ['--experimental-websocket', '--no-warnings', CLIENT, 'src/server.ts', '11', ...program];
  const { stdout } = await promisify(execFile)(process.execPath, client, { cwd: workingDirectory() });
  return JSON.parse(stdout);
}

const at = (file: string, line: number, ...variables: string[]): unknown => ({
  url: pathToFileURL(path.join(fs.realpathSync(workingDirectory()), file)).href,
  line,
  variables: expect.arrayContaining(variables),
});

const stopsOfRequest = (): unknown[] => [
  at('src/server.ts', 11, 'request', 'response', 'order'),
  at('sim/client.ts', 6, 'response', 'count'),
];

it('stops at breakpoints and debugger statements without changing the run', async () => {
  const { stops, output } = await debug('--inspect=0', '--inspect-brk=1');
  expect(stops[0]).toMatchObject({ url: expect.stringMatching(/\/(sim|src)\/[\w.]+\.ts$/) });
  expect(stops.slice(1)).toEqual([...stopsOfRequest(), ...stopsOfRequest()]);
  expect(output).toContain('test: the test starts');
  expect(output).toContain('server: order /b (src/server.ts:12)');
  expect(output).toContain('The run ended with a violation of one order');
});

it('stops in the marked event or at the violation by default', async () => {
  const { story, violation } = JSON.parse(fs.readFileSync(path.join(workingDirectory(), failureFile()), 'utf8'));
  const { output } = await debug('--inspect-port=0', '--inspect-brk');
  expect(output).toContain(`Stopping in event ${(story.focus ?? violation).eventIndex},`);
});

it("skips earlier breakpoints and stops in the user's code at the requested event", async () => {
  await barksim(['replay', failureFile(), '--trace', 'trace.jsonl']);
  const lines = fs.readFileSync(path.join(workingDirectory(), 'trace.jsonl'), 'utf8').split('\n');
  const { i: event } = JSON.parse(lines.find((line) => line.includes('"data":"order /b'))!);
  const { stops, output } = await debug('--inspect-port=0', `--inspect-brk=${event}`);
  expect(stops).toEqual([at('src/server.ts', 10, 'request'), ...stopsOfRequest()]);
  expect(output).toContain(`Stopping in event ${event}, on server, at `);
  expect(output).toContain('server: order /a (src/server.ts:12)');
});
