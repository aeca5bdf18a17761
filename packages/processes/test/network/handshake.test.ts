/** Handshakes whose segments come late, or whose server is paused. */
import { expect, it } from 'vitest';
import { SECOND, type Fault, type Intervention } from '@barksim/sim-core';
import { runPrograms } from '../support/run-programs.ts';

const SERVER = `
  import net from 'node:net';
  net.createServer((socket) => {
    socket.on('error', () => {}).on('data', (data) => {
      console.log(String(data));
      socket.end('done');
    });
  }).listen(80);`;

const CLIENT = `
  import net from 'node:net';
  const socket = net.connect(80, 'server', () => socket.write('pay'));
  socket.on('data', (data) => console.log(String(data))).on('error', ({ code }) => console.log(code));
  setInterval(() => {}, 60_000);`;

const arrives = (type: string, seconds: number): Intervention => ({
  on: `client>server ${type} #1`,
  action: 'at',
  atMicros: Math.round(seconds * SECOND),
});

it("doesn't handle a request again if its first `syn` and data arrive after the connection has closed", async () => {
  const interventions = [arrives('syn', 5), arrives('data', 5.0001)];
  const { output } = await runPrograms({ server: SERVER, client: CLIENT }, { interventions });
  expect(output).toEqual({ server: ['pay'], client: ['done'] });
});

it("resets a connection whose server has lost power, even if it has accepted the client's late `syn`", async () => {
  const interventions: Intervention[] = [arrives('syn', 1.15), { on: 'client>server data #1', action: 'drop' }];
  const faults: Fault[] = [{ kind: 'crash', nodes: [0], at: 1.05 * SECOND, until: 1.1 * SECOND }];
  const { output } = await runPrograms({ server: SERVER, client: CLIENT }, { interventions, faults });
  expect(output).toEqual({ server: [], client: ['ECONNRESET'] });
});

it('connects to a paused server whose first `syn-ack` is lost', async () => {
  const interventions: Intervention[] = [arrives('syn', 0.5), { on: 'server>client syn-ack #1', action: 'drop' }];
  const faults: Fault[] = [{ kind: 'pause', nodes: [0], at: 0.4 * SECOND, until: 3 * SECOND }];
  const { output } = await runPrograms({ server: SERVER, client: CLIENT }, { interventions, faults });
  expect(output).toEqual({ server: ['pay'], client: ['done'] });
});

const LISTENER = `
  import net from 'node:net';
  const socket = net.connect({ port: 80, host: 'server', keepAlive: true, keepAliveInitialDelay: 1_000 });
  socket.on('error', ({ code }) => console.log(code));`;
const PAUSE: Fault = { kind: 'pause', nodes: [0], at: 0.4 * SECOND, until: 5 * SECOND };

it.each<[string, Fault[], string[]]>([
  ['answers its keepalive probes', [PAUSE], []],
  ['resets it if the server is killed', [PAUSE, { kind: 'kill', nodes: [0], at: 0.7 * SECOND }], ['ECONNRESET']],
])("while a connection waits to be accepted, the server's kernel %s", async (_claim, faults, errors) => {
  const options = {
    interventions: [arrives('syn', 0.5)],
    faults,
    durationMicros: errors.length > 0 ? SECOND : 8 * SECOND,
  };
  expect((await runPrograms({ server: SERVER, client: LISTENER }, options)).output['client']).toEqual(errors);
});
