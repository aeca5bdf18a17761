import { describe, expect, it } from 'vitest';
import { runSeed, type Fault, type RunReport } from '../../src/index.ts';
import { ringScenario } from '../support/ring.ts';

/** Tokens circulate continuously, except through nodes that are down. */
function run(faults: readonly Fault[], spec: object = {}): RunReport {
  return runSeed(ringScenario({ tokens: 4, faults, spec }), '1', { untilMicros: 1_000_000 });
}

const WINDOW = { at: 100_000, until: 200_000 };

describe('coverage counts the effects of each fault', () => {
  it.each<Fault>([
    { kind: 'crash', nodes: [1], ...WINDOW },
    { kind: 'kill', nodes: [1], ...WINDOW },
    { kind: 'wipe-disk', nodes: [1], ...WINDOW },
    { kind: 'pause', nodes: [1], ...WINDOW },
    { kind: 'slow-node', nodes: [1], handlerMicros: 100, ...WINDOW },
    { kind: 'clock-drift', nodes: [1], driftPpm: 1_000, ...WINDOW },
    { kind: 'clock-step', nodes: [1], stepMicros: 1_000, ...WINDOW },
    { kind: 'clock-drift', driftPpm: -1_000_000, nodes: [1], ...WINDOW },
    { kind: 'clock-jitter', nodes: [1], amplitudeMicros: 100, ...WINDOW },
  ])('$kind', (fault) => {
    const { coverage } = run([fault]);
    expect(coverage[`fault/${fault.kind}`]).toBe(1);
    expect(coverage[`effect/${fault.kind}`]).toBeGreaterThan(0);
    expect(coverage).not.toHaveProperty(`idle/${fault.kind}`);
    expect(coverage).not.toHaveProperty(`unfired/${fault.kind}`);
  });

  it('a fault that has no effect is counted as idle, once per run', () => {
    const { coverage } = run([
      { kind: 'crash', nodes: [0, 1, 2, 3, 4], at: 50_000 },
      { kind: 'loss', ppm: 1_000_000, at: 500_000 },
      { kind: 'loss', ppm: 1_000_000, at: 600_000 },
      { kind: 'crash', nodes: [1], at: 700_000 },
      { kind: 'kill', nodes: [1], at: 700_000 },
    ]);
    expect(coverage).toMatchObject({
      'fault/crash': 2,
      'effect/crash': 1,
      'fault/loss': 2,
      'idle/loss': 1,
      'idle/kill': 1,
    });
    expect(coverage).not.toHaveProperty('idle/crash');
  });

  it('a fault is counted as unfired if no node has its role or the run ends first', () => {
    const roles = { nobody: () => undefined };
    const { coverage } = run(
      [
        { kind: 'pause', nodes: ['nobody'], at: 100 },
        { kind: 'pause', nodes: [1], at: 2_000_000 },
      ],
      { roles },
    );
    expect(coverage).toMatchObject({ 'unfired/pause': 2 });
    expect(coverage).not.toHaveProperty('fault/pause');
  });
});
