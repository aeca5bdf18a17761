import { DAY, type Fault, type Plan } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import {
  endFaultsEarlier,
  lastFaultEndMicros,
  simplifySettings,
  startFaultsEarlier,
  startPhaseEarlier,
} from '../src/simplifications.ts';

const PAUSE: Fault = { kind: 'pause', nodes: [0], at: 100, until: 400 };
const CRASH: Fault = { kind: 'crash', nodes: [1], at: 200 };
const PLAN: Plan = { settings: { keys: 5 }, faults: [PAUSE, CRASH] };

it('a settings change keeps the rest of the plan, and is skipped if it returns undefined', () => {
  const simplifications = simplifySettings([() => ({ keys: 1 }), () => undefined]);
  expect(simplifications.map((simplify) => simplify(PLAN, 0))).toEqual([{ ...PLAN, settings: { keys: 1 } }, undefined]);
});

it('faults move together by a fraction of the time before the first one', () => {
  expect(startFaultsEarlier(0.5)(PLAN, 0)!.faults).toEqual([
    { ...PAUSE, at: 50, until: 350 },
    { ...CRASH, at: 150 },
  ]);
});

it.each([
  [1_000, 1_000, 400],
  [1_000, 999, undefined],
  [400, 1_000, undefined],
  [300, 1_000, 200],
  [null, 1_000, undefined],
])('if faults end at %s and the run fails at %i, they can end at %s', (before, failedAtMicros, after) => {
  expect(endFaultsEarlier((plan) => plan.faultsEndMicros ?? before)(PLAN, failedAtMicros)?.faultsEndMicros).toBe(after);
});

it('a partition lasts until its last link has healed', () => {
  const partition: Fault = { kind: 'partition', groups: [[0], [1]], at: 1, until: 500, healSpreadMicros: 30 };
  expect(lastFaultEndMicros([partition, PAUSE], 1_000)).toBe(530);
});

it('the liveness phase moves to its earliest time in one step', () => {
  const earlier = startPhaseEarlier({ ...PLAN, liveness: { atMicros: DAY } } as Plan)!;
  expect(earlier.liveness!.atMicros).toBeLessThan(DAY);
  expect([startPhaseEarlier(earlier), startPhaseEarlier(PLAN)]).toEqual([undefined, undefined]);
});
