import { correctRaftRules, makeRaftProgram, type RaftRules, type RaftState } from '@barksim/barkfs-nodes/raft';
import { type Fault, runSeed, type RunReport, type Scenario, SECOND } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { sized, SLOW } from '../../../../testing/test-kit.ts';
import { findScenario } from '../../src/index.ts';
import { raftSteady } from '../../src/raft/steady.ts';
import type { RaftSettings } from '../../src/raft/settings.ts';

const SEEDS = Array.from({ length: 40 }, (_, seed) => String(seed));

function swarmWith(rules: RaftRules): Scenario {
  const swarm = findScenario('raft/swarm') as Scenario;
  const program = makeRaftProgram(rules);
  return {
    ...swarm,
    build(plan, bug) {
      const spec = swarm.build(plan, bug);
      return { ...spec, nodes: spec.nodes.map((node) => (node.program.kind === 'raft' ? { ...node, program } : node)) };
    },
  };
}

function runs(scenario: Scenario): RunReport[] {
  return SEEDS.slice(0, sized(10, 40)).map((seed) => runSeed(scenario, seed, { liveness: true }));
}

describe("Raft's liveness phase", () => {
  it('passes with the correct rules', SLOW, () => {
    expect(runs(findScenario('raft/swarm') as Scenario).filter(({ verdict }) => verdict !== 'pass')).toEqual([]);
  });

  it('accepts a slow leader outside the core that receives one message in five', () => {
    const { plan } = runSeed(raftSteady, '1', { liveness: true, untilMicros: 1_000 });
    // Leave each server out of the core in turn, since one of them is the leader.
    const verdicts = [0, 1, 2, 3, 4].map((outside) => {
      const clients = [5, 6, 7];
      const members = [0, 1, 2, 3, 4].filter((node) => node !== outside && node !== (outside + 1) % 5);
      const liveness = {
        ...plan.liveness!,
        atMicros: 3 * SECOND,
        core: { members: [...members, ...clients], clients },
      };
      const faults: Fault[] = [{ kind: 'loss', ppm: 800_000, to: [outside], at: 2 * SECOND, until: 20 * SECOND }];
      return runSeed(raftSteady, '1', { plan: { ...plan, faults, liveness } }).verdict;
    });
    expect(verdicts).toEqual(['pass', 'pass', 'pass', 'pass', 'pass']);
  });

  it('has no membership changes', SLOW, () => {
    const swarm = findScenario('raft/swarm') as Scenario;
    const membership = (liveness: boolean): { tasks: number; spare: number }[] =>
      SEEDS.map((seed) => {
        const { operators, raft } = runSeed(swarm, seed, { liveness, untilMicros: 1_000 }).plan
          .settings as RaftSettings;
        return { tasks: operators.flatMap(({ tasks }) => tasks).length, spare: raft.spareCount };
      });
    expect(membership(false).some(({ tasks, spare }) => tasks > 0 && spare > 0)).toBe(true);
    expect(membership(true).every(({ tasks, spare }) => tasks === 0 && spare === 0)).toBe(true);
  });

  it('has clients that never give up', SLOW, () => {
    const swarm = findScenario('raft/swarm') as Scenario;
    const retryLimits = (liveness: boolean): number[] =>
      SEEDS.map(
        (seed) =>
          (runSeed(swarm, seed, { liveness, untilMicros: 1_000 }).plan.settings as RaftSettings).client
            .giveUpAfterTries,
      );
    expect(retryLimits(false).some((tries) => tries > 0)).toBe(true);
    expect(retryLimits(true).every((tries) => tries === 0)).toBe(true);
  });

  it.each([
    ['no candidate wins', { ...correctRaftRules, isElected: () => false }],
    ['nothing is committed', { ...correctRaftRules, mayCommit: () => false }],
    [
      'leaders never backtrack',
      { ...correctRaftRules, nextIndexAfterRefusal: (state: RaftState, peer: number) => state.nextIndex[peer]! },
    ],
    [
      'committed entries are not applied',
      { ...correctRaftRules, lastApplicable: (state: RaftState) => Math.min(state.lastApplied, 40) },
    ],
  ])('fails if %s', (_defect, rules) => {
    const swarm = swarmWith(rules as RaftRules);
    const propertyOf = (seed: string) => runSeed(swarm, seed, { liveness: true }).violations[0]?.property;
    expect(SEEDS.some((seed) => propertyOf(seed) === 'raft/core-converges')).toBe(true);
  });
});
