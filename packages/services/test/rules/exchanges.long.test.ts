import { defineScenario } from '@barksim/authoring';
import { callFromEventLoop, learnAndDraw, runSeed, type Fault, type RunReport } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { processOf } from '../support/run-programs.ts';

const RESTART: Fault = { kind: 'kill', nodes: [1], at: 200_000, until: 300_000 };

/** The server echoes its input. The client runs `onData` for each reply, and once at startup after a restart. */
function run(onData: string, startsAlways = false): Promise<RunReport> {
  const server = `import net from 'node:net';
    net.createServer({ noDelay: true }, (socket) => socket.on('error', () => {}).pipe(socket)).listen(80);`;
  const client = `import fs from 'node:fs';
    import net from 'node:net';
    let count = 0;
    const onData = () => { count += 1; ${onData} };
    const socket = net.connect({ port: 80, host: 'server', noDelay: true }).on('data', onData);
    if (${startsAlways} || fs.existsSync('started')) onData();
    fs.writeFileSync('started', '');`;
  const nodes = { server: processOf('server', server), client: processOf('client', client) };
  const scenario = defineScenario({ name: 'echo', nodes, duration: '3s', faults: ['kill'] });
  return callFromEventLoop(() =>
    runSeed(scenario, '0', { plan: { ...learnAndDraw(scenario, '0'), faults: [RESTART], triggers: [] } }),
  );
}

it.each([
  ['the same bytes', `socket.write('sync')`],
  ['the same bytes after an immediate', `setImmediate(() => socket.write('sync'))`],
  ['the same WebSocket frame with new masks', `socket.write(Buffer.from([130, 129, count, 0, 0, 0, count ^ 7]))`],
  ['a growing number of messages', `socket.write('sync'); socket.write('sync')`],
])('reports processes that keep exchanging %s', async (_, onData) => {
  expect((await run(onData)).violations).toMatchObject([
    { property: 'run/exchanges-end', nodes: ['server', 'client'] },
  ]);
});

it('reports a loop with many in-flight messages long before it reaches 2,000 in a row', async () => {
  const { violations } = await run(`for (let opened = 0; opened < 30; opened += 1) {
    const other = net.connect({ port: 80, host: 'server', noDelay: true });
    other.pipe(other).write('sync');
  }`);
  expect(Number(/(\d+) in a row/.exec(violations[0]!.seen)![1])).toBeLessThan(1_500);
});

it.each([
  ['a long catch-up', `if (count < 2_000) socket.write('entry ' + count)`, false],
  ['a bulk transfer of zeros', `if (count === 1) socket.write(Buffer.alloc(8_000_000))`, false],
  ['polling with a pause', `setTimeout(() => socket.write('poll'), 1)`, false],
  ['a loop that also runs without faults', `socket.write('fetch')`, true],
])('passes %s', async (_, onData, startsAlways) => {
  expect((await run(onData, startsAlways)).violations).toEqual([]);
});
