import { beforeAll, describe, expect, it } from 'vitest';
import { failureOf, recordTrail, runSeed, type Failure, type Scenario } from '@barksim/sim-core';
import { searchSeeds } from '../../../testing/test-kit.ts';
import { findDivergence } from '../src/divergence/find-divergence.ts';
import { OTHER_SEEDS, replayFailure, runsAfterChange } from '../src/failure/replay-failure.ts';
import { tokenRing } from './support/token-ring.mjs';

let failure: Failure;

beforeAll(() => {
  failure = failureOf(tokenRing, runSeed(tokenRing, '0', { bug: 'D1', lastEvents: 20 }))!;
});

const fixed: Scenario = { ...tokenRing, build: (plan) => tokenRing.build(plan) };

/** Returns the token ring with its property renamed. */
function renamed(property: string): Scenario {
  return {
    ...tokenRing,
    build(plan, bug) {
      const spec = tokenRing.build(plan, bug);
      const observer: typeof spec.observer = (view, report) =>
        spec.observer!(view, { ...report, violation: (_name, ...rest) => report.violation(property, ...rest) });
      return { ...spec, observer };
    },
  };
}

describe('a replay', () => {
  it("is unchecked if the rule is now disabled, globally or for the violating node's group", () => {
    const ofRule = { ...failure, isCheckListed: false, violation: { ...failure.violation, property: 'checks/run' } };
    const [group] = Object.keys(runSeed(fixed, '0').tested.nodes);
    const outcomes = (['checks/run', `checks/run:${group}`, 'checks/run:other'] as const).map(
      (rule) => replayFailure({ ...fixed, disabledRules: [rule] }, ofRule).outcome,
    );
    expect(outcomes).toEqual(['unchecked', 'unchecked', 'gone']);
  });

  it('matches the saved run', () => {
    const replay = replayFailure(tokenRing, failure);
    expect(replay).toMatchObject({ outcome: 'reproduced', isSameRun: true, divergence: undefined });
    expect(replay.report.violations).toEqual([failure.violation]);
    expect(replay.report.lastEvents.at(-1)!.kind).toBe('violation');
  });

  it('uses the saved plan, even if the seed would now draw a different one', () => {
    const redrawn: Scenario = { ...tokenRing, draw: () => ({ settings: { size: 3 }, faults: [] }) };
    expect(replayFailure(redrawn, failure).isSameRun).toBe(true);
  });

  it('is nondeterministic if only the run that tests the server recordings differs', () => {
    let builds = 0;
    const cold: Scenario = {
      ...tokenRing,
      build: (plan, bug) => tokenRing.build(plan, (builds += 1) === 1 ? undefined : bug),
    };
    const recorded = { ...failure, plan: { ...failure.plan, serverRecordings: {} } };
    expect(replayFailure(cold, recorded)).toMatchObject({ outcome: 'nondeterministic', isSameRun: true });
  });

  it('is strict if the saved run was', () => {
    const strict = failureOf(tokenRing, runSeed(tokenRing, '0', { bug: 'D1', strict: true }))!;
    expect(strict.fingerprint).not.toBe(failure.fingerprint);
    expect(replayFailure(tokenRing, strict).isSameRun).toBe(true);
  });

  it('reproduces the failure if the same property fails in another run', () => {
    const other = { ...failure, fingerprint: '0'.repeat(16) };
    expect(replayFailure(tokenRing, other)).toMatchObject({ outcome: 'reproduced', isSameRun: false });
  });

  it('reports that the violation is gone after a fix', () => {
    expect(replayFailure(fixed, failure)).toMatchObject({ outcome: 'gone', isSameRun: false, divergence: undefined });
  });

  it('reports that another property fails', () => {
    expect(replayFailure(renamed('ring/other'), failure).outcome).toBe('different');
  });

  it('distinguishes nondeterminism from changed code', () => {
    let leaked = 0;
    const leaky: Scenario = {
      ...tokenRing,
      build(plan, bug) {
        leaked += 1;
        const spec = tokenRing.build(plan, bug);
        return { ...spec, nodes: spec.nodes.map((node) => ({ ...node, clock: { driftPpm: leaked * 1_000 } })) };
      },
    };
    const { outcome, divergence } = replayFailure(leaky, failure);
    expect(outcome).toBe('nondeterministic');
    expect(divergence!.summary).toMatch(/^two runs of seed 0 diverge at event \d+/);
  });

  it('can record a trace', () => {
    const kinds = new Set<string>();
    replayFailure(tokenRing, failure, { trace: (line) => kinds.add(line.kind) });
    expect([...kinds]).toEqual(expect.arrayContaining(['boot', 'message', 'timer', 'send', 'violation']));
  });
});

describe('the runs after a change', () => {
  const violatedBy = (scenario: Scenario, saved: Failure): (string | undefined)[] =>
    runsAfterChange(scenario, saved).map(
      ({ seed, options }) => runSeed(scenario, seed, options).violations[0]?.property,
    );

  it('reproduce a bug that the saved seed no longer hits', async () => {
    const plan = { ...failure.plan, faults: [{ kind: 'loss', at: 0, until: 40_000, ppm: 200_000 } as const] };
    const hidden = await searchSeeds(
      (seed) => ({ ...failure, plan, seed }),
      (each) => replayFailure(tokenRing, each).outcome === 'gone',
    );
    expect(violatedBy(tokenRing, hidden)).toContain('ring/one-holder');
  });

  it('all pass after a fix', () => {
    expect(new Set(violatedBy(fixed, failure))).toEqual(new Set([undefined]));
  });

  it('have the normal duration, even though a shrunk run stops at its violation', () => {
    const short = {
      ...failure,
      options: { ...failure.options, untilMicros: 1 },
      failingSeed: { seed: '7' },
      foundIn: { events: 9 },
    };
    const [longer, found, ...others] = runsAfterChange(tokenRing, short);
    expect(longer).toMatchObject({ seed: '0', options: { untilMicros: tokenRing.durationMicros, plan: failure.plan } });
    expect(found).toEqual({ seed: '7', options: { bug: 'D1', strict: false } });
    expect(others).toHaveLength(OTHER_SEEDS);
  });
});

describe('a divergence', () => {
  it.each([2, 7])('includes the last shared events and the first difference if 1 in %d runs differs', (period) => {
    let run = 0;
    const leaky: Scenario = {
      ...tokenRing,
      durationMicros: 30_000,
      build(plan) {
        const spec = tokenRing.build({ ...plan, faults: [] });
        const isOdd = (run += 1) % period === 0;
        const slow = { ...spec.network.defaults, delay: { kind: 'constant', micros: 900 } as const };
        return { ...spec, network: { defaults: isOdd ? slow : spec.network.defaults } };
      },
    };
    const { common, first, second } = findDivergence(leaky, '3', {});
    expect(common!.length).toBeGreaterThan(0);
    expect(first!.header!.atMicros).not.toBe(second!.header!.atMicros);
    expect(first!.header!.i).toBe(second!.header!.i);
  });

  it('traces no more than `maxEvents` events', () => {
    const { hashes } = recordTrail(tokenRing, '0', { maxEvents: 5 });
    expect(hashes).toEqual(recordTrail(tokenRing, '0', {}).hashes.slice(0, 6));
  });

  it('reports when all traced runs match', () => {
    expect(findDivergence(tokenRing, '0', {}).summary).toMatch(/16 traced runs matched/);
  });
});
