/** Checks that process, clock and load faults are deterministic, including under Immer and across checkpoints. */
import { describe, expect, it } from 'vitest';
import { sampled, sized, SLOW } from '../../../../testing/test-kit.ts';
import { runSeed, type Fault, type Scenario, type WorldSpec } from '../../src/index.ts';
import { loadWorld, saveWorld, WorldSource } from '../../src/internal.ts';
import { ringProgram, ringScenario } from '../support/ring.ts';

const faults: readonly Fault[] = [
  { kind: 'kill', at: 100_000, until: 150_000, nodes: [0] },
  {
    kind: 'call-fault',
    action: 'crash',
    at: 120_000,
    until: 260_000,
    nodes: [1, 2],
    occurrence: 40,
    durationMicros: 90_000,
  },
  { kind: 'call-fault', action: 'kill', at: 130_000, until: 900_000, nodes: [3], durationMicros: 900_000 },
  { kind: 'crash', at: 300_000, until: 450_000, nodes: [2, 3, 4] },
  { kind: 'crash', at: 500_000, until: 530_000, nodes: [1] },
  { kind: 'crash', at: 550_000, until: 570_000, nodes: [1] },
  { kind: 'pause', at: 520_000, until: 640_000, nodes: [1, 2] },
  { kind: 'gray-failure', at: 200_000, until: 420_000, nodes: [4], from: [3] },
  { kind: 'gray-failure', at: 300_000, until: 690_000, nodes: [0], types: ['Token'], atEnd: 'dropped' },
  { kind: 'slow-node', at: 600_000, until: 1_100_000, nodes: [2, 3], handlerMicros: 700 },
  { kind: 'kill', at: 650_000, until: 650_001, nodes: [4], version: 'counting' },
  { kind: 'kill', at: 1_000_000, until: 1_000_001, nodes: [4], version: 'original' },
  { kind: 'wipe-disk', at: 700_000, until: 730_000, nodes: [0] },
  { kind: 'crash', at: 800_000, until: 800_001, nodes: [0, 1] },
  { kind: 'slow-node', at: 750_000, until: 950_000, nodes: [4], percent: 900 },
  { kind: 'clock-drift', at: 50_000, until: 800_000, nodes: [0, 2], driftPpm: -300_000 },
  { kind: 'clock-drift', at: 150_000, until: 600_000, nodes: [2], driftPpm: 400_000, clock: 'monotonic' },
  { kind: 'clock-drift', driftPpm: -1_000_000, at: 250_000, until: 480_000, nodes: [1, 4] },
  { kind: 'clock-jitter', at: 60_000, until: 1_000_000, nodes: [0, 3], amplitudeMicros: 900 },
  { kind: 'clock-drift', at: 90_000, until: 1_100_000, nodes: [0], driftPpm: -100_000, clock: 'wall' },
  { kind: 'clock-step', at: 90_000, until: 700_000, nodes: [2], stepMicros: 4_000_000 },
  { kind: 'clock-reset', at: 40_000, nodes: [0, 1, 2, 3, 4] },
];
const UNTIL = 1_200_000;

/** A ring whose nodes also record their clock readings. */
const program: typeof ringProgram = {
  ...ringProgram,
  onMessage(state, message, from, host) {
    ringProgram.onMessage(state, message, from, host);
    state.bytes.push(host.clock.monotonic() % 256, host.clock.wall() % 256);
  },
};

const scenario: Scenario = {
  ...ringScenario({ tokens: 8, faults, link: { lossPpm: 5_000 } }),
  build: (): WorldSpec => ({
    ...ringScenario().build({ settings: {}, faults }),
    nodes: [1, 2, 3, 4, 5].map((n) => ({
      name: `n${n}`,
      program,
      options: { size: 5, tokens: 8 },
      versions: { counting: { program: { ...program, kind: 'counting' } } },
      ...(n === 5 && {
        capacity: {
          workers: 2,
          queueLimit: 3,
          dropPolicy: 'random',
          service: { kind: 'uniform', minMicros: 50, maxMicros: 900 },
        },
      }),
    })),
  }),
};

describe('a run with every process, clock and load fault', () => {
  it('starts all faults, and each has an effect', () => {
    const { coverage, verdict } = runSeed(scenario, '1', { untilMicros: UNTIL });
    expect(verdict).toBe('pass');
    for (const { kind } of faults) expect(coverage).toHaveProperty(`fault/${kind}`);
    for (const name of ['effect/call-fault', 'effect/gray-failure', 'load/overload', 'load/stuck'])
      expect(coverage).toHaveProperty(name);
  });

  it('is the same with and without Immer', SLOW, () => {
    for (let seed = 0; seed < sized(5, 25); seed += 1) {
      const options = { strict: true, untilMicros: UNTIL } as const;
      const direct = runSeed(scenario, String(seed), options);
      expect(runSeed(scenario, String(seed), { ...options, handlers: 'immer' })).toEqual(direct);
    }
  });

  it('resumes identically from any checkpoint', () => {
    const source = new WorldSource(scenario, '3', {});
    const first = source.create({ strict: true });
    first.bootAll();
    const checkpoints = [];
    for (let at = 10_000; at < UNTIL; at += 37_000) {
      first.runUntil(at);
      checkpoints.push(saveWorld(first));
    }
    first.runUntil(UNTIL);
    const end = saveWorld(first);
    expect(checkpoints.length).toBeGreaterThan(30);
    for (const checkpoint of sampled(checkpoints, 3)) {
      const restored = source.create({ strict: true });
      loadWorld(restored, checkpoint);
      expect(saveWorld(restored)).toEqual(checkpoint);
      restored.runUntil(UNTIL);
      expect(saveWorld(restored)).toEqual(end);
    }
  });
});
