import { expect, it } from 'vitest';
import { MILLISECOND, SECOND, type Fault } from '@barksim/sim-core';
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
