import { runSeed, SECOND } from '@barksim/sim-core';
import { loadWorld, saveWorld, WorldSource } from '@barksim/sim-core/internal';
import { describe, expect, it } from 'vitest';
import { IS_NIGHTLY, sized, SLOW } from '../../../../testing/test-kit.ts';
import { barkfsScenarios } from '../../src/barkfs/index.ts';
import { REPLICATION_RESTORED } from '../../src/barkfs/properties/property-names.ts';
import { barkfsSwarm } from '../../src/barkfs/swarm.ts';
import { barkfsTour } from '../../src/barkfs/tour.ts';

describe('barkfs/tour', () => {
  it('keeps the file intact on every seed, and every fault hits its target', SLOW, () => {
    for (let seed = 0; seed < sized(2, 50); seed += 1) {
      const { violations, coverage } = runSeed(barkfsTour, String(seed), { strict: seed === 0 });
      expect(violations).toEqual([]);
      expect(Object.keys(coverage)).toEqual(expect.arrayContaining([...barkfsTour.expectedCoverage]));
    }
  });
});

const named = barkfsScenarios.filter((scenario) => scenario !== barkfsSwarm && scenario !== barkfsTour);

describe.each(named)('$name', (scenario) => {
  it('reaches its expected coverage without a violation', SLOW, () => {
    const missing = new Set(scenario.expectedCoverage);
    for (let seed = 0; seed < sized(1, 6) || (seed < 100 && missing.size > 0); seed += 1) {
      const report = runSeed(scenario, String(seed));
      expect(report.violations).toEqual([]);
      for (const name of Object.keys(report.coverage)) missing.delete(name);
    }
    expect([...missing]).toEqual([]);
  });
});

describe('barkfs/swarm', () => {
  it('passes when BarkFS has no bug, and reaches its expected coverage in the nightly run', SLOW, () => {
    const covered = new Set<string>();
    for (let seed = 0; seed < sized(4, 300); seed += 1) {
      const report = runSeed(barkfsSwarm, String(seed));
      expect({ seed, violations: report.violations }).toEqual({ seed, violations: [] });
      for (const name of Object.keys(report.coverage)) covered.add(name);
    }
    if (IS_NIGHTLY) expect(barkfsSwarm.expectedCoverage.filter((name) => !covered.has(name))).toEqual([]);
  });

  it('rejects an unknown bug and lists the known ones', () => {
    expect(() => runSeed(barkfsSwarm, '1', { bug: 'B99' })).toThrow(/has no bug 'B99': expected one of B19, B25, /);
  });

  it('does not require re-replication of chunks without a replica', SLOW, () => {
    // All chunk servers crash permanently.
    const plan = runSeed(barkfsSwarm, '3', { untilMicros: 1 }).plan;
    const { masterCount, chunkServerCount } = plan.settings;
    const nodes = Array.from({ length: chunkServerCount }, (_, position) => masterCount + position);
    const faults = [{ kind: 'crash' as const, at: 3 * SECOND, nodes }];
    const report = runSeed(barkfsSwarm, '3', { plan: { ...plan, faults } });
    expect(report.violations.map((violation) => violation.property)).not.toContain(REPLICATION_RESTORED);
  });
});

describe('every BarkFS scenario', () => {
  // `determinism.test.ts` compares the first two seconds of each scenario.
  it.each(
    (IS_NIGHTLY ? barkfsScenarios : [barkfsSwarm, barkfsTour]).map((scenario) => [scenario.name, scenario] as const),
  )('%s has the same strict fingerprint with and without Immer', SLOW, (_name, scenario) => {
    const seeds = scenario === barkfsSwarm ? sized(1, 30) : 1;
    for (let seed = 0; seed < seeds; seed += 1) {
      const options = { strict: true, untilMicros: 5 * SECOND };
      const direct = runSeed(scenario, String(seed), options);
      const immer = runSeed(scenario, String(seed), { ...options, handlers: 'immer' });
      expect(immer).toEqual(direct);
    }
  });

  it.each([
    ['without a bug', undefined],
    ['with bug B47', 'B47'],
  ])('produces the same result when resumed from a checkpoint, %s', SLOW, (_what, bug) => {
    for (let seed = 2; seed < sized(3, 5); seed += 1) {
      const source = new WorldSource(barkfsSwarm, String(seed), bug === undefined ? {} : { bug });
      const first = source.create({ strict: true });
      first.bootAll();
      first.runUntil(4 * SECOND);
      const checkpoint = saveWorld(first);
      const second = source.create({ strict: true });
      loadWorld(second, checkpoint);
      for (const world of [first, second]) {
        world.runUntil(source.untilMicros);
        world.finish();
      }
      expect(second.fingerprint.toString()).toBe(first.fingerprint.toString());
      expect(second.results.findings.firstViolation).toEqual(first.results.findings.firstViolation);
      expect(second.observer!.save()).toEqual(first.observer!.save());
    }
  });
});
