import { runSeed, targetsOf, Timeline, type RunReport, type Scenario } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { defineScenario, program, type Node } from '../../src/index.ts';
import type { FaultChoice } from '../../src/faults.ts';

const gossip = program({
  start(node: Node<{ type: 'ping' }>) {
    node.after('30ms', 'tick');
    return {};
  },
  timers: {
    tick(_state, node) {
      node.after('30ms', 'tick');
      node.disk.cell('ticked').write(true);
      node.disk.sync();
      node.sendToPeers({ type: 'ping' });
    },
  },
  on: { ping() {} },
});

function scenarioWith(faults: FaultChoice<'n' | 'other'>): Scenario {
  return defineScenario({ name: 'gossip', duration: '1s', nodes: { n: [3, gossip], other: gossip }, faults });
}

function runsWithRounds(scenario: Scenario): RunReport[] {
  const runs = Array.from({ length: 15 }, (_, seed) => runSeed(scenario, `${seed}`));
  return runs.filter(({ plan }) => plan.drawn?.rounds !== undefined);
}

it('most seeds have rounds, and the resulting faults alone reproduce the run', () => {
  const scenario = scenarioWith('common');
  const runs = runsWithRounds(scenario);
  expect(runs.length).toBeGreaterThan(7);
  for (const { seed, plan, fingerprint } of runs) {
    expect(plan).not.toHaveProperty('rounds');
    expect(runSeed(scenario, seed, { plan: JSON.parse(JSON.stringify(plan)) }).fingerprint).toBe(fingerprint);
  }
  expect(new Timeline(scenario, runs[0]!.seed, { checkpointEvery: 100 }).fingerprint).toBe(runs[0]!.fingerprint);
});

it("rounds respect the scenario's limits on kinds, groups and time", () => {
  const runs = runsWithRounds(scenarioWith({ kinds: ['partition', 'kill'], on: ['n'], until: '400ms' }));
  const added = runs.flatMap(({ plan }) => plan.faults.slice(plan.drawn!.faults.length));
  expect(new Set(added.map(({ kind }) => kind))).toEqual(new Set(['partition', 'kill']));
  expect(new Set(added.flatMap(targetsOf))).toEqual(new Set([0, 1, 2]));
  expect(Math.max(...added.map((fault) => ('until' in fault ? fault.until! : Infinity)))).toBe(400_000);
});

it('a scenario gets no rounds if it allows none of the fault kinds they use', () => {
  expect(runsWithRounds(scenarioWith(['duplication']))).toEqual([]);
});
