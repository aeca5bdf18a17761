import { SECOND, SeededStreams, type CallFault } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { CallAimer } from '../src/swarm/aim-at-calls.ts';
import type { RehearsedCall } from '../src/swarm/profile.ts';

/** Returns the faults of the first runs of a service that has 40 kinds of reads, and then 40 kinds of writes. */
function drawRuns(work: number, count: number): CallFault[][] {
  const calls = Array.from({ length: 80 }, (_, n): RehearsedCall => {
    const onlyReads = n < 40;
    const kind = `${onlyReads ? 'read' : 'write'} ${n}`;
    return { kind, onlyReads, medium: 'message', group: 'app', times: [SECOND], timeouts: [] };
  });
  const aimer = new CallAimer({
    profile: { calls, timeouts: [SECOND], work, diskUsers: [] },
    groups: { app: [0] },
    servers: [0],
    stops: [],
    proxyCodes: [503, 429],
    stopsKnownNodes: false,
    endMicros: 5 * SECOND,
  });
  return Array.from({ length: count }, (_, run) => aimer.drawRun(new SeededStreams('1').stream('aims'), BigInt(run)));
}

it('a run has more aims the more it costs, from 4 to 16', () => {
  expect([100, 12_000, 1_000_000].map((work) => drawRuns(work, 1)[0]!.length)).toEqual([4, 8, 16]);
});

it('every write fails once before a read does', () => {
  const failed = drawRuns(1_000_000, 20)
    .flat()
    .flatMap(({ action, call }) => (action === 'fail' && call !== undefined ? call.split(' ')[0] : []));
  expect(failed.indexOf('read')).toBe(40);
});
