import { expect, it } from 'vitest';
import { MILLISECOND, SECOND, type Fault, type Intervention } from '@barksim/sim-core';
import { runPrograms } from '../support/run-programs.ts';

const SERVER = `
  import net from 'node:net';
  net.createServer((socket) => socket.resume().on('end', () => console.log(performance.now()))).listen(80);`;

const CLIENT = `
  import net from 'node:net';
  const socket = net.connect(80, 'server');
  setTimeout(() => socket.end(Buffer.alloc(80_000)), 1_000);`;

it('resends a lost window in a few round trips', async () => {
  const faults: Fault[] = [
    { kind: 'slow-link', extraMicros: 100 * MILLISECOND, at: 0 },
    { kind: 'partition', groups: [[0], [1]], at: 0.9 * SECOND, until: 1.3 * SECOND },
  ];
  const { output } = await runPrograms({ server: SERVER, client: CLIENT }, { faults, durationMicros: 60 * SECOND });
  expect(Number(output['server']![0])).toBeLessThan(4_000);
});

it('resends little if segments are only reordered', async () => {
  const client = CLIENT.replace('80_000', '2_000_000');
  const faults: Fault[] = [{ kind: 'reorder', ppm: 300_000, windowMicros: 2 * MILLISECOND, at: 0 }];
  const { report } = await runPrograms({ server: SERVER, client }, { faults });
  // The data fits into about 1,400 segments, and most of them get an ACK of their own.
  expect(report.events).toBeLessThan(6_000);
});

it.each(['', 'more'])('delivers the data that a reset has overtaken, if the client sends %o', async (upload) => {
  const server = `
    import net from 'node:net';
    net.createServer((socket) => socket.write('too large', () => socket.resetAndDestroy())).listen(80);`;
  const client = `
    import net from 'node:net';
    const socket = net.connect(80, 'server').on('data', (data) => console.log(String(data)));
    socket.write('${upload}');
    socket.on('error', ({ code }) => console.log(code));`;
  const faults: Fault[] = [{ kind: 'slow-link', extraMicros: 100 * MILLISECOND, at: 0 }];
  // An upload provokes a second reset, which we let arrive first.
  const interventions: Intervention[] = [
    { on: 'server>client data #1', action: 'at', atMicros: 350 * MILLISECOND },
    { on: 'server>client rst #1', action: 'at', atMicros: (upload === '' ? 200 : 900) * MILLISECOND },
  ];
  const { output } = await runPrograms({ server, client }, { faults, interventions });
  expect(output['client']).toEqual(['too large', 'ECONNRESET']);
});
