import { describe, expect, it } from 'vitest';
import { runSeed, type Fault, type RunOptions, type TraceLine } from '../../src/index.ts';
import { ringScenario } from '../support/ring.ts';

const faults: readonly Fault[] = [
  {
    kind: 'partition',
    at: 200_000,
    until: 400_000,
    groups: [
      [0, 1],
      [2, 3, 4],
    ],
  },
  { kind: 'crash', at: 500_000, until: 700_000, nodes: [2, 3] },
  { kind: 'loss', at: 3_000_000, ppm: 1 },
];
const scenario = ringScenario({
  tokens: 8,
  faults,
  link: { lossPpm: 5_000, duplicatePpm: 5_000, reorderPpm: 5_000, reorderWindowMicros: 900 },
});

function traceOf(options: RunOptions = {}): TraceLine[] {
  const lines: TraceLine[] = [];
  runSeed(scenario, '1', { ...options, trace: (line) => lines.push(line) });
  return lines;
}

describe('a run report', () => {
  it('includes the scenario, seed and options', () => {
    expect(runSeed(scenario, '8812')).toMatchObject({
      scenario: 'test/ring',
      seed: '8812',
      bug: undefined,
      untilMicros: 2_000_000,
      simulatedMicros: 2_000_000,
      verdict: 'pass',
      violations: [],
      strict: false,
    });
  });

  it('lists the faults that started, and all faults in the plan', () => {
    const { faultsFired, plan } = runSeed(scenario, '1');
    expect(faultsFired).toEqual(faults.slice(0, 2));
    expect(plan.faults).toEqual(faults);
  });

  it('has the same counts as the trace', () => {
    const { coverage } = runSeed(scenario, '1');
    const lines = traceOf();
    const dropped = (reason: string): number =>
      lines.filter(({ kind, data }) => kind === 'drop' && (data as { reason: string }).reason === reason).length;
    expect(coverage).toEqual({
      'fault/partition': 1,
      'fault/crash': 1,
      'effect/partition': dropped('cut'),
      'effect/crash': 1,
      'unfired/loss': 1,
      'ring/saved': expect.any(Number),
      'network/lost': dropped('lost'),
      'network/cut': dropped('cut'),
      'network/to-down-node': dropped('down'),
      'network/duplicated': lines.filter(({ kind }) => kind === 'duplicate').length,
      'network/reordered': expect.any(Number),
    });
    expect(dropped('lost')).toBeGreaterThan(0);
  });

  it('does not depend on the trace', () => {
    const { fingerprint, events } = runSeed(scenario, '1');
    expect(runSeed(scenario, '1', { trace: () => {} }).fingerprint).toBe(fingerprint);
    expect(runSeed(scenario, '1', { strict: true })).toMatchObject({ events, strict: true });
    expect(runSeed(scenario, '1', { strict: true }).fingerprint).not.toBe(fingerprint);
  });
});

describe('a trace', () => {
  it('numbers events consecutively in time order', () => {
    const headers = traceOf().filter(({ kind }) => ['message', 'timer', 'sync', 'fault', 'heal'].includes(kind));
    expect(headers.map(({ i }) => i)).toEqual(headers.map((_, at) => at + 1));
    expect(headers.every(({ atMicros }, at) => at === 0 || atMicros >= (headers[at - 1] as TraceLine).atMicros)).toBe(
      true,
    );
    expect(headers).toHaveLength(runSeed(scenario, '1').events);
  });

  it('shows a send or a copy before each delivery', () => {
    const balance = new Map<string, number>();
    const count = (line: TraceLine, by: number): number => {
      const key = `${line.from} > ${line.to ?? line.node} ${line.type}`;
      balance.set(key, (balance.get(key) ?? 0) + by);
      return balance.get(key) as number;
    };
    let least = 0;
    for (const line of traceOf()) {
      if (line.kind === 'send' || line.kind === 'duplicate') count(line, 1);
      if (line.kind === 'message' || line.kind === 'drop') least = Math.min(least, count(line, -1));
    }
    expect(least).toBe(0);
    expect(balance.size).toBe(5);
  });
});

describe('a run', () => {
  it('includes the events at its end time', () => {
    const whole = traceOf();
    const until = (whole[1_000] as TraceLine).atMicros;
    expect(traceOf({ untilMicros: until })).toEqual(whole.filter(({ atMicros }) => atMicros <= until));
    expect(runSeed(scenario, '1', { untilMicros: until }).simulatedMicros).toBe(until);
  });

  it('is a prefix of any longer run with the same seed', () => {
    const short = traceOf({ untilMicros: 300_000 });
    expect(traceOf({ untilMicros: 900_000 }).slice(0, short.length)).toEqual(short);
  });

  it('uses the given plan', () => {
    const plan = { settings: {}, faults: [] };
    expect(runSeed(scenario, '1', { plan }).faultsFired).toEqual([]);
    expect(runSeed(scenario, '1', { plan })).toEqual({
      ...runSeed(
        ringScenario({
          tokens: 8,
          link: { lossPpm: 5_000, duplicatePpm: 5_000, reorderPpm: 5_000, reorderWindowMicros: 900 },
        }),
        '1',
      ),
    });
  });

  it("draws its plan without consuming the run's random numbers", () => {
    const draws: number[] = [];
    const drawing = {
      ...scenario,
      draw(streams: Parameters<typeof scenario.draw>[0]) {
        draws.push(streams.stream('link/n1>n2').int(0, 1_000_000));
        return { settings: { from: draws.at(-1) }, faults: [] };
      },
    };
    const first = runSeed(drawing, '5');
    const second = runSeed(drawing, '5');
    expect(second).toEqual(first);
    expect(first.plan.settings).toEqual({ from: draws[0] });
    // The run is the same if the plan is given.
    expect(runSeed(drawing, '5', { plan: first.plan })).toEqual(first);
  });
});
