import { runSeed } from '@barksim/sim-core';
import { loadWorld, saveWorld, WorldSource } from '@barksim/sim-core/internal';
import { expect, it } from 'vitest';
import { mitScenarios } from './labs/index.ts';
import { labScenario } from './labs/lab-test.ts';

const count = mitScenarios.find(({ name }) => name === 'mit/3b-count')!;

it('a budget keeps its count when the run is restored from a checkpoint', () => {
  const report = runSeed(count, '3');
  const plan = structuredClone(report.plan);
  const budget = plan.settings.budgets.find(({ name }: { name: string }) => name === 'requests-of-an-idle-second');
  budget.atMost = 30;
  const [violation] = runSeed(count, '3', { plan }).violations;
  expect(violation).toMatchObject({ property: 'mit/message-budget', seen: '31' });
  const source = new WorldSource(count, '3', { plan });
  const first = source.create();
  first.bootAll();
  while (first.eventCount < violation!.eventIndex - 3) first.step(source.untilMicros);
  const restored = source.create();
  loadWorld(restored, saveWorld(first));
  restored.runUntil(source.untilMicros);
  expect(restored.results.findings.firstViolation).toMatchObject({ ...violation, nodes: expect.anything() });
});

it('a lower limit is checked at the end of the time window', () => {
  const plan = structuredClone(runSeed(count, '3').plan);
  const budget = plan.settings.budgets.find(({ name }: { name: string }) => name === 'requests-of-an-idle-second');
  budget.atLeast = 1_000;
  const [violation] = runSeed(count, '3', { plan }).violations;
  expect(violation).toMatchObject({ property: 'mit/message-budget', seen: '40' });
  expect(violation!.atMicros).toBeGreaterThanOrEqual(budget.untilMicros);
});

it('a script that is longer than its run is rejected', () => {
  const long = labScenario({
    name: 'mit/long',
    title: 'Long',
    summary: '',
    description: '',
    servers: 3,
    durationMicros: 10,
    write: () => undefined,
  });
  expect(() => runSeed(long, '1')).toThrow(/expected it to end before the run/);
});
