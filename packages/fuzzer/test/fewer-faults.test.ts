import { expect, it } from 'vitest';
import type { Fault } from '@barksim/sim-core';
import type { FailingRun, Stage } from '../src/shrink/failing-run.ts';
import { keepOneFault, removeKinds, simplifySurvivors } from '../src/shrink/fewer-faults.ts';

const fault = (kind: 'crash' | 'pause' | 'kill', at: number, nodes = [0]): Fault => ({
  kind,
  nodes,
  at,
  until: at + 1,
});

/** Runs a stage, using `fails` to decide which plans fail. */
function shrink(stage: (run: FailingRun) => Stage, faults: Fault[], fails: (faults: readonly Fault[]) => boolean) {
  const start = { seed: '0', plan: { settings: null, faults }, events: 100 } as unknown as FailingRun;
  const steps = stage(start);
  let step = steps.next();
  let runs = 0;
  for (; step.done !== true; runs += 1) {
    const plan = step.value.plan!;
    step = steps.next(fails(plan.faults) ? { ...start, plan } : undefined);
  }
  return { faults: step.value.plan.faults, runs };
}

const MIXED = [fault('crash', 1), fault('pause', 2), fault('crash', 3), fault('kill', 4), fault('crash', 5)];

it('needs only one run if the most common fault kind is enough', () => {
  expect(shrink(removeKinds, MIXED, (faults) => faults.includes(MIXED[2]!))).toEqual({
    faults: [MIXED[0], MIXED[2], MIXED[4]],
    runs: 1,
  });
});

it('keeps a rare fault kind if the failure needs it', () => {
  expect(shrink(removeKinds, MIXED, (faults) => faults.includes(MIXED[1]!)).faults).toEqual([MIXED[1]]);
});

it('a fault on one node replaces several faults on all nodes', () => {
  const onAll = [1, 2].map((at) => fault('kill', at, [0, 1, 2]));
  const hitsOnlyMiddle = ([first]: readonly Fault[]): boolean => 'nodes' in first! && String(first.nodes) === '1';
  expect(shrink(keepOneFault, onAll, hitsOnlyMiddle).faults).toEqual([fault('kill', 2, [1])]);
});

it.each([
  [['metadata', 'subset'], { survives: 'metadata' }],
  [[undefined, 'prefix', 'subset'], {}],
])('a power loss that fails with %j gets the simplest of those survivors', (failing, expected) => {
  const crash = { ...fault('crash', 1), survives: 'subset' } as Fault;
  const fails = ([first]: readonly Fault[]): boolean =>
    (failing as unknown[]).includes((first as { survives?: string }).survives);
  expect(shrink(simplifySurvivors, [crash], fails).faults).toEqual([{ ...fault('crash', 1), ...expected }]);
});
