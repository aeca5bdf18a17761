/** The shrinker must not turn a correct run into a failing one. */
import { runSeed, SeededStreams, targetsOf, type Plan, type Scenario } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { sized, SLOW } from '../../../testing/test-kit.ts';
import { findScenario, scenarios } from '../src/catalog.ts';

const SEED = '1';

/** Returns the simpler plan, minus any faults that target a removed or renumbered node. */
function withKnownNodes(scenario: Scenario, before: Plan, simpler: Plan): Plan {
  const [names, newNames] = [before, simpler].map((plan) => scenario.build(plan).nodes.map(({ name }) => name));
  const isKnown = (target: number | string): boolean =>
    typeof target === 'string' || names![target] === newNames![target];
  return { ...simpler, faults: simpler.faults.filter((fault) => targetsOf(fault).every(isKnown)) };
}

function verdictOf(scenario: Scenario, plan: Plan, seed = SEED): string | undefined {
  const { verdict, violations } = runSeed(scenario, seed, { plan, untilMicros: scenario.earliestEndMicros!(plan) });
  return verdict === 'pass' ? undefined : violations[0]?.property;
}

describe.each(scenarios.filter(({ name }) => name.endsWith('/swarm')).map((swarm) => [swarm.name, swarm] as const))(
  'a simplified run of %s',
  (_name, swarm) => {
    it('passes with each simplification on its own and with all of them combined', SLOW, () => {
      const { plan } = runSeed(swarm, SEED, { maxEvents: 1 });
      const alone = swarm.simplifications!.map((simplify) => simplify(plan, swarm.durationMicros) ?? plan);
      const all = swarm.simplifications!.reduce(
        (simpler, next) => next(simpler, swarm.durationMicros) ?? simpler,
        plan,
      );
      const verdicts = [...alone, all].map((each) => verdictOf(swarm, withKnownNodes(swarm, plan, each)));
      expect(verdicts.filter((verdict) => verdict !== undefined)).toEqual([]);
    });

    it('passes with other seeds and random simplifications', () => {
      const failures = Array.from({ length: sized(2, 30) }, (_, number) => String(number)).flatMap((seed) => {
        const random = new SeededStreams(seed).stream('simplifications');
        let { plan } = runSeed(swarm, seed, { maxEvents: 1 });
        for (const simplify of swarm.simplifications!) {
          const simpler = random.chance(800_000) ? simplify(plan, swarm.durationMicros) : undefined;
          if (simpler !== undefined) plan = withKnownNodes(swarm, plan, simpler);
        }
        const verdict = verdictOf(swarm, plan, seed);
        return verdict === undefined ? [] : [`${verdict} with seed ${seed}`];
      });
      expect(failures).toEqual([]);
    });
  },
);

it("no simplification takes away a Raft client's only writes, which a liveness phase waits for", () => {
  const swarm = findScenario('raft/swarm')!;
  const { settings } = swarm.draw(new SeededStreams(SEED));
  const plan: Plan = {
    settings: { ...settings, client: { ...settings.client, putPpm: 0, casPpm: 500_000 } },
    faults: [],
    liveness: { atMicros: 1_000_000, boundMicros: 8_000_000, core: null },
  };
  for (const simplify of swarm.simplifications!) {
    const { client } = (simplify(plan, swarm.durationMicros) ?? plan).settings;
    expect(client.putPpm + client.casPpm).toBeGreaterThan(0);
  }
});
