import { expect, it } from 'vitest';
import { SECOND, SeededStreams } from '@barksim/sim-core';
import { drawOutageChains, OUTAGE_KINDS, type OutageOptions } from '../../src/random-faults/outage-chains.ts';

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

it("chains respect the scenario's limits on kinds, nodes and time", () => {
  const faults = draw(0, { kinds: ['pause'], servers: [1] });
  expect(new Set(faults.map(({ kind, node }) => `${kind} ${node}`))).toEqual(new Set(['pause 1']));
  expect(faults.at(-1).until).toBeLessThanOrEqual(30 * SECOND);
});
