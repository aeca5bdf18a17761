/** Stops in the files of the user with a debugger, in a run with Node.js processes. */
import { execFile } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { barksim, filesIn, MAIN, workingDirectory } from './support/spawn-barksim.ts';

const CLIENT = fileURLToPath(new URL('support/breakpoint-client.mjs', import.meta.url));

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
});
`,
};

it('stops at breakpoints and debugger statements, without a change of the run', async () => {
  for (const [name, text] of Object.entries(FILES)) {
    const file = path.join(workingDirectory(), name);
    fs.mkdirSync(path.dirname(file), { recursive: true });
    fs.writeFileSync(file, text);
  }
  const { stdout } = await barksim(['run', 'orders', '--seed', '1']);
  expect(stdout).toContain('Violation one order');
  const [failure] = filesIn('sim/failures');
  const program = ['--inspect=0', MAIN, 'replay', `sim/failures/${failure}`, '--inspect-brk'];
  const client = ['--experimental-websocket', '--no-warnings', CLIENT, 'src/server.ts', '11', ...program];
  const debugged = await promisify(execFile)(process.execPath, client, { cwd: workingDirectory() });
  const { stops, output } = JSON.parse(debugged.stdout) as { stops: unknown[]; output: string };
  const at = (file: string, line: number, ...variables: string[]): unknown => ({
    url: pathToFileURL(path.join(fs.realpathSync(workingDirectory()), file)).href,
    line,
    variables: expect.arrayContaining(variables),
  });
  const request = [
    at('src/server.ts', 11, 'request', 'response', 'order'),
    at('sim/client.ts', 6, 'response', 'count'),
  ];
  expect(stops).toEqual([...request, ...request]);
  expect(output).toContain('test: the test starts');
  expect(output).toContain('server: order /b (src/server.ts:12)');
  expect(output).toContain('The run has ended with a violation of one order');
});
