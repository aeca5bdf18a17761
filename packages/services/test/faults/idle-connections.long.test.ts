import { describe, expect, it } from 'vitest';
import { defineScenario, eventually } from '@barksim/authoring';
import { SECOND, type Fault } from '@barksim/sim-core';
import { firstViolatedWith, runsWith } from '../support/campaign.ts';
import { processOf, runPrograms } from '../support/run-programs.ts';

describe('a connection that the NAT has forgotten', () => {
  const end = (act: string): string => `(socket) => {
    socket.on('data', () => console.log('data')).on('end', () => console.log('end'));
    socket.on('error', ({ code }) => console.log(code));
    setTimeout(() => ${act}, 3_000);
  }`;
  const WRITES = `socket.write('a')`;
  const [SENT, MISSED] = ['its data does not reach server', 'data from server does not arrive'].map(
    (loss) => `${loss}, because the NAT has forgotten the connection`,
  );

  it.each([
    ["loses the client's data", WRITES, '0', {}, { client: [SENT], server: [] }],
    ["loses the server's data", '0', WRITES, {}, { client: [MISSED], server: [] }],
    ["hides the client's exit", 'process.exit()', '0', {}, { client: [], server: [] }],
    ['can reset only the client', WRITES, '0', { resets: true }, { client: [SENT, 'ECONNRESET'], server: [] }],
    ['can reset only the server', '0', WRITES, { resets: true }, { client: [MISSED], server: ['ECONNRESET'] }],
    ['must have been idle for long enough', WRITES, '0', { idleMicros: 2 * SECOND }, { client: [], server: ['data'] }],
  ])('%s', async (_, ofClient, ofServer, fields, expected) => {
    const fault: Fault = { kind: 'idle-drop', nodes: [1], peers: [0], idleMicros: SECOND, at: 2 * SECOND, ...fields };
    const { output } = await runPrograms(
      {
        server: `import net from 'node:net'; net.createServer(${end(ofServer)}).listen(80);`,
        client: `import net from 'node:net'; (${end(ofClient)})(net.connect(80, 'server'));`,
      },
      { faults: [fault] },
    );
    expect(output).toEqual(expected);
  });
});

describe('random faults in a run that lasts only seconds', () => {
  const feed = processOf(
    'feed',
    `import net from 'node:net';
    net.createServer((socket) => setTimeout(() => socket.resume().on('error', () => {}).write('news'), 8_000))
      .listen(80);`,
  );
  const subscribing = (precaution: string) =>
    defineScenario({
      name: 'feed',
      nodes: {
        feed,
        reader: processOf(
          'reader',
          `import net from 'node:net';
          import { expose } from 'barksim/inside';
          const socket = net.connect(80, 'feed').resume();
          ${precaution};
          expose('bytes', () => socket.bytesRead);`,
        ),
      },
      faults: ['idle-drop'],
      checks: [eventually('news arrive', ({ reader }) => reader.state.exposed['bytes'] === 4)],
    });

  it.each([
    ['does nothing', ''],
    ["uses the system's default two-hour keepalive", 'socket.setKeepAlive(true)'],
  ])('catch a subscriber that %s', async (_, precaution) => {
    expect(await firstViolatedWith('idle-drop', subscribing(precaution))).toBe('news arrive');
  });

  it.each([
    ['uses a five-minute keepalive', 'socket.setKeepAlive(true, 300_000)'],
    ['sends a heartbeat every minute', `setInterval(() => socket.write('ping'), 60_000)`],
    ['closes the connection after a minute', 'socket.setTimeout(60_000, () => socket.destroy())'],
  ])('pass a subscriber that %s', async (_, precaution) => {
    expect(await runsWith('idle-drop', subscribing(precaution), 1)).toEqual([]);
  });
});
