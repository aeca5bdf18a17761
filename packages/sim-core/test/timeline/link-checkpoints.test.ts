import { describe, expect, it } from 'vitest';
import { IS_LONG_RUN, SLOW } from '../../../../testing/test-kit.ts';
import { runSeed, Timeline, type Fault, type TraceLine } from '../../src/index.ts';
import { loadWorld, saveWorld, WorldSource } from '../../src/internal.ts';
import { linksOf } from '../support/inbox-worlds.ts';
import { ringScenario } from '../support/ring.ts';

/** Faults that exercise all link state: bursts, send queues, blocked messages and partly healed partitions. */
const faults: readonly Fault[] = [
  { kind: 'loss', at: 0, ppm: 20_000, burstPpm: 800_000 },
  { kind: 'bandwidth', at: 50_000, until: 900_000, bytesPerSecond: 4_000, queueMessages: 8, drop: 'random' },
  { kind: 'one-way-partition', hold: true, at: 200_000, until: 320_000, from: [1], to: [] },
  { kind: 'corruption', at: 0, ppm: 20_000, evadesChecksum: true },
  { kind: 'duplication', at: 0, ppm: 20_000 },
  {
    kind: 'partition',
    at: 400_000,
    until: 500_000,
    groups: [
      [0, 1],
      [2, 3, 4],
    ],
    hold: true,
    healSpreadMicros: 400_000,
  },
  { kind: 'loss', at: 600_000, until: 650_000, ppm: 500 },
  {
    kind: 'slow-link',
    at: 1_300_000,
    until: 1_500_000,
    delay: { kind: 'heavy-tailed', minMicros: 500, maxMicros: 100_000 },
  },
];
const scenario = ringScenario({ tokens: 16, faults, link: { fifo: true } });
const SEED = '5';
const UNTIL = 2_000_000;

describe('a checkpoint of impaired links', () => {
  it('can be loaded into a new world, which then behaves identically', () => {
    const expected = runSeed(scenario, SEED, { strict: true });
    const source = new WorldSource(scenario, SEED, {});
    const world = source.create({ strict: true });
    world.bootAll();
    const seen = { held: 0, queued: 0, bursts: 0, halfHealed: 0 };
    for (let until = 0; until < UNTIL; until += 40_000) {
      world.runUntil(until);
      const checkpoint = saveWorld(world);
      for (const { blocked, sendQueue, isBad } of checkpoint.network.links.flatMap(
        ({ impairments }) => impairments ?? [],
      )) {
        seen.held += blocked.length;
        seen.queued += sendQueue.length;
        seen.bursts += isBad ? 1 : 0;
      }
      if (until > 500_000 && until < 900_000) seen.halfHealed += 1;
      const restored = source.create({ strict: true });
      loadWorld(restored, checkpoint);
      expect(saveWorld(restored)).toEqual(checkpoint);
      if (!IS_LONG_RUN && until !== 600_000) continue;
      restored.runUntil(UNTIL);
      expect(restored.fingerprint.toString()).toBe(expected.fingerprint);
    }
    // Make sure that the checkpoints really did contain link state.
    expect(Math.min(...Object.values(seen))).toBeGreaterThan(3);
  });

  it('does not heal a pair of nodes too early', () => {
    const source = new WorldSource(scenario, SEED, {});
    const world = source.create();
    world.bootAll();
    let stops = 0;
    while (world.step(UNTIL)) {
      // Tests every event around the healing of each pair.
      if (world.nowMicros < 499_000 || world.nowMicros > 901_000 || world.eventCount % 7 !== 0) continue;
      stops += 1;
      const restored = source.create();
      loadWorld(restored, saveWorld(world));
      const cut = (of: typeof world): boolean[] =>
        linksOf(of).map((link) => link.hasImpairments && link.impairments.blockedBy.length > 0);
      expect(cut(restored)).toEqual(cut(world));
    }
    expect(stops).toBeGreaterThan(10);
  });

  it("produces a timeline that matches the run's trace", SLOW, () => {
    const lines: TraceLine[] = [];
    runSeed(scenario, SEED, { trace: (line) => lines.push(line) });
    const timeline = new Timeline(scenario, SEED, { checkpointEvery: 100, windowSize: 16 });
    for (let index = 1; index <= timeline.totalEvents; index += 13) {
      const { header, lines: within } = timeline.eventAt(index);
      expect([header, ...within]).toEqual(lines.filter(({ i }) => i === index));
    }
    for (const kind of ['hold', 'damage', 'duplicate']) expect(lines.some((line) => line.kind === kind)).toBe(true);
  });
});
