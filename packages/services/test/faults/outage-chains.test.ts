import { expect, it } from 'vitest';
import { MILLISECOND, SECOND, SeededStreams } from '@barksim/sim-core';
import { drawOutageChains, OUTAGE_KINDS, type OutageOptions } from '../../src/faults/targeting/outage-chains.ts';
import { measureElectionTimeout } from '../../src/profile/election-timeout.ts';

const MEMBERS = [0, 1, 2];

function draw(turn: number, options: Partial<OutageOptions> = {}) {
  const faults: any[] = drawOutageChains(new SeededStreams('0').stream('faults'), turn, {
    members: MEMBERS,
    servers: MEMBERS,
    kinds: OUTAGE_KINDS,
    timeoutMicros: SECOND,
    endMicros: 30 * SECOND,
    ...options,
  });
  return faults.map((fault) => ({ ...fault, node: (fault.nodes ?? fault.groups[0])[0] }));
}

it('a stale member returns while all others are down', () => {
  const [stale, early, late] = draw(0);
  expect(stale.until - stale.at).toBeGreaterThan(2 * SECOND);
  expect(Math.max(early.at, late.at)).toBeLessThan(stale.until);
  expect(Math.min(early.until, late.until)).toBeGreaterThan(stale.until);
});

it('each member is cut off in turn, so the leader is too', () => {
  const [first, second, third] = draw(1);
  expect(new Set([first.node, second.node, third.node])).toEqual(new Set(MEMBERS));
  expect(second.at).toBeGreaterThan(first.until);
});

it('all members lose power at once', () => {
  const faults = draw(2).slice(0, 3);
  expect(faults).toMatchObject(MEMBERS.map(() => ({ kind: 'crash', at: faults[0].at })));
});

it('chains keep to the kinds, the nodes and the time that the scenario allows', () => {
  const faults = draw(0, { kinds: ['pause'], servers: [1] });
  expect(new Set(faults.map(({ kind, node }) => `${kind} ${node}`))).toEqual(new Set(['pause 1']));
  expect(faults.at(-1).until).toBeLessThanOrEqual(30 * SECOND);
});

/** Node 1 leads, and the others probe each other. Node 0 takes over once the leader has been down for this long. */
function profilingRunOf(timeoutMicros: number): any {
  let crashMicros = Infinity;
  const run = {
    nowMicros: 0,
    eventNode: 0,
    view: { handledFrom: 0 },
    crash: (node: number) => (crashMicros = node === 1 ? run.nowMicros : Infinity),
    runUntil(untilMicros: number, isDone: () => boolean) {
      while (run.nowMicros < untilMicros) {
        run.nowMicros += 50 * MILLISECOND;
        const isProbe = run.nowMicros % SECOND === 0;
        run.view.handledFrom = isProbe || run.nowMicros >= crashMicros + timeoutMicros ? 0 : 1;
        run.eventNode = run.nowMicros % (100 * MILLISECOND) === 0 ? 2 : 0;
        if (isDone()) return;
      }
    },
  };
  return run;
}

it('the election timeout ends with the takeover, and not with a probe between followers', () => {
  expect(measureElectionTimeout(profilingRunOf(2.7 * SECOND), MEMBERS)).toBe(2.7 * SECOND);
  expect(measureElectionTimeout(profilingRunOf(Infinity), MEMBERS)).toBeUndefined();
});
