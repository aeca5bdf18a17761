import { beforeAll, describe, expect, it } from 'vitest';
import { failureOf, recordTrail, runSeed, type Failure, type RunReport, type Scenario } from '@barksim/sim-core';
import { timesOf } from '@barksim/sim-core/internal';
import { findDivergence } from '../src/divergence/find-divergence.ts';
import { replayFailure } from '../src/failure/replay-failure.ts';
import { similarRuns, type SimilarRun } from '../src/failure/similar-runs.ts';
import { tokenRing } from './support/token-ring.mjs';

let failure: Failure;

beforeAll(() => {
  failure = failureOf(tokenRing, runSeed(tokenRing, '0', { bug: 'D1' }))!;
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
    expect(outcomes).toEqual(['unchecked', 'unchecked', 'not-reproduced']);
  });

  it('matches the saved run', () => {
    const replay = replayFailure(tokenRing, failure);
    expect(replay).toMatchObject({ outcome: 'reproduced', isSameRun: true, divergence: undefined });
    expect(replay.report.violations).toEqual([failure.violation]);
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

  it('does not reproduce the violation after a fix', () => {
    expect(replayFailure(fixed, failure)).toMatchObject({
      outcome: 'not-reproduced',
      isSameRun: false,
      divergence: undefined,
    });
  });

  it('is outdated if it passes and the engine version differs or is missing', () => {
    const { engine: _engine, ...unversioned } = failure;
    for (const saved of [unversioned, { ...failure, engine: 'older' }]) {
      expect(replayFailure(fixed, saved).outcome).toBe('outdated');
      expect(replayFailure(tokenRing, saved).outcome).toBe('reproduced');
    }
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

describe('similar runs', () => {
  const faults = [
    { kind: 'pause', at: 100, until: 400, nodes: [0] },
    { kind: 'pause', at: 500, until: 990, nodes: [1] },
  ] as const;
  const scope = { nodes: [0, 1], kinds: ['pause'], timeoutMicros: 1, fromMicros: 0, untilMicros: 1_000 };
  const movable: Scenario = { ...tokenRing, roundScopeOf: () => scope };

  /** Lists the runs for a shrunk failure, pretending that each takes this many events. */
  function runsOf(scenario: Scenario, events = 10_000): SimilarRun[] {
    const runs = similarRuns(scenario, {
      ...failure,
      plan: { ...failure.plan, faults },
      options: { ...failure.options, untilMicros: 2_000 },
      failingSeed: { seed: '7' },
      foundIn: { events: 9 },
    });
    const all: SimilarRun[] = [];
    for (let next = runs.next(); next.done !== true; next = runs.next({ events, extraWork: 0 } as RunReport))
      all.push(next.value);
    return all;
  }

  const timesIn = ({ options }: SimilarRun): number[] => options.plan!.faults.flatMap(timesOf);

  it('are the saved run at full length, the original seed, and then short runs', () => {
    const [longer, found, ...others] = runsOf(movable);
    expect(longer).toMatchObject({ seed: '0', options: { untilMicros: tokenRing.durationMicros, plan: { faults } } });
    expect(found).toEqual({ seed: '7', options: { bug: 'D1', strict: false } });
    expect(others.every(({ options }) => options.untilMicros! > 2_000 && options.untilMicros! < 4_000)).toBe(true);
  });

  it('are more numerous if they are cheap, and the same every time', () => {
    expect(runsOf(movable, 500).length).toBeGreaterThan(4 * runsOf(movable).length);
    expect(runsOf(movable)).toEqual(runsOf(movable));
  });

  it('move faults without reordering them or passing the time when faults must end', () => {
    const all = runsOf(movable).slice(2).map(timesIn);
    expect(new Set(all.map(String)).size).toBeGreaterThan(10);
    for (const times of all) expect(times.every((time, at) => time < (times[at + 1] ?? 1_000))).toBe(true);
  });

  it('keep the times of faults that the scenario chooses itself', () => {
    const written = { ...movable, declaredFaults: { isDrawn: true, kinds: [], written: faults, roles: [] } };
    for (const scenario of [tokenRing, written])
      for (const run of runsOf(scenario).slice(2)) expect(timesIn(run)).toEqual([100, 400, 500, 990]);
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
