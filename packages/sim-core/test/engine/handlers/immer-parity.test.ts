import { Immer, isDraft } from 'immer';
import { describe, expect, it } from 'vitest';
import { sized, SLOW } from '../../../../../testing/test-kit.ts';
import { runSeed, SECOND, type Fault, type RunOptions } from '../../../src/index.ts';
import { undraft } from '../../../src/engine/handlers/immer-runner.ts';
import { aliasingGossipProgram, gossipScenario } from '../../support/gossip.ts';
import { inbox, scenarioOf } from '../../support/inbox-worlds.ts';
import { ringScenario } from '../../support/ring.ts';

const faults: readonly Fault[] = [
  {
    kind: 'partition',
    at: 50_000,
    until: 120_000,
    groups: [
      [0, 1],
      [2, 3, 4],
    ],
  },
  { kind: 'crash', at: 130_000, until: 150_000, nodes: [2, 3] },
  { kind: 'pause', at: 110_000, until: 140_000, nodes: [1] },
  { kind: 'duplication', at: 0, until: 150_000, ppm: 50_000, spreadMicros: 5_000 },
];
const directly: RunOptions = { strict: true, handlers: 'direct' };
const throughImmer: RunOptions = { strict: true, handlers: 'immer' };

describe('a run through Immer', () => {
  it('produces the same strict report as a direct run for many ring seeds', SLOW, () => {
    const scenario = ringScenario({ tokens: 1, faults, link: { lossPpm: 5_000 } });
    for (let seed = 0; seed < sized(30, 500); seed += 1) {
      const options = { untilMicros: SECOND / 5 };
      const direct = runSeed(scenario, String(seed), { ...directly, ...options });
      expect(runSeed(scenario, String(seed), { ...throughImmer, ...options })).toEqual(direct);
    }
  });

  it('produces the same strict report for a state with Maps, Sets and nested arrays', SLOW, () => {
    const scenario = gossipScenario();
    let events = 0;
    for (let seed = 0; seed < sized(6, 40); seed += 1) {
      const direct = runSeed(scenario, String(seed), directly);
      expect(direct.verdict).toBe('pass');
      expect(runSeed(scenario, String(seed), throughImmer)).toEqual(direct);
      events += direct.events;
    }
    expect(events).toBeGreaterThan(sized(1_000, 8_000));
  });

  it('produces the same trace with the same data', () => {
    const traceOf = (options: RunOptions): unknown[] => {
      const lines: unknown[] = [];
      runSeed(gossipScenario(), '7', { ...options, trace: (line) => lines.push(structuredClone(line)) });
      return lines;
    };
    expect(traceOf(throughImmer)).toEqual(traceOf(directly));
  });

  it('differs if the program sends parts of its state, which a direct strict run detects', () => {
    const scenario = gossipScenario(aliasingGossipProgram);
    expect(runSeed(scenario, '1', directly)).toMatchObject({ verdict: 'violation' });
    expect(runSeed(scenario, '1', throughImmer)).toMatchObject({ verdict: 'pass' });
  });

  it('reports the same violation if a handler throws', () => {
    const throwing = inbox({
      start: (host) => void host.after(10, { type: 'Tick' }),
      onTimer(state) {
        state.received.push('changed before it threw');
        throw new RangeError('out of range');
      },
    });
    const direct = runSeed(scenarioOf({ programs: [throwing] }), '1', directly);
    expect(direct.violations).toMatchObject([{ seen: 'RangeError: out of range', eventIndex: 1, nodes: ['n1'] }]);
    expect(runSeed(scenarioOf({ programs: [throwing] }), '1', throughImmer)).toEqual(direct);
  });

  it('produces the same report if a handler clones its state', () => {
    const cloning = inbox({
      start: (host) => void host.after(10, { type: 'Tick' }),
      onTimer: (state, _timer, host) => host.disk.cell('copy').write(structuredClone(state)),
    });
    const direct = runSeed(scenarioOf({ programs: [cloning] }), '1', directly);
    expect(direct.verdict).toBe('pass');
    expect(runSeed(scenarioOf({ programs: [cloning] }), '1', throughImmer)).toEqual(direct);
  });

  it('rejects async handlers, like a direct run', () => {
    const asynchronous = inbox({
      start: (host) => void host.after(10, { type: 'Tick' }),
      onTimer: async () => {},
    });
    for (const options of [directly, throughImmer]) {
      const run = (): unknown => runSeed(scenarioOf({ programs: [asynchronous] }), '1', options);
      expect(run).toThrow('a handler of n1 (inbox) returned [object Promise]: expected nothing');
    }
  });
});

describe('undraft', () => {
  const immer = new Immer({ autoFreeze: false });

  /** Calls `undraft` with a value built from the draft of a state. */
  function aliasDetector(build: (draft: any) => unknown): unknown {
    let plain: unknown;
    immer.produce({ list: [{ a: 1 }], map: new Map([['k', { b: 2 }]]), set: new Set([{ c: 3 }]) }, (draft) => {
      draft.list[0]!.a = 7;
      plain = undraft(build(draft));
    });
    return plain;
  }

  const hasDrafts = (value: unknown): boolean => {
    if (typeof value !== 'object' || value === null) return false;
    if (isDraft(value)) return true;
    if (value instanceof Map) return hasDrafts([...value].flat());
    const parts = value instanceof Set ? [...value] : Object.values(value);
    return parts.some((part) => hasDrafts(part));
  };

  it('replaces drafts at any depth with their current contents', () => {
    const cases: [(draft: any) => unknown, unknown][] = [
      [(draft) => draft.list, [{ a: 7 }]],
      [(draft) => ({ deep: [1, { entries: draft.list[0] }] }), { deep: [1, { entries: { a: 7 } }] }],
      [(draft) => new Map([['x', draft.map.get('k')]]), new Map([['x', { b: 2 }]])],
      [(draft) => new Set(draft.set), new Set([{ c: 3 }])],
      [(draft) => draft.map, new Map([['k', { b: 2 }]])],
    ];
    for (const [build, expected] of cases) {
      const plain = aliasDetector(build);
      expect(hasDrafts(plain)).toBe(false);
      expect(plain).toEqual(expected);
    }
  });

  it('returns the same object if it contains no drafts', () => {
    const message = { type: 'Note', items: [1, { a: new Map([[1, new Set([2])]]) }] };
    expect(undraft(message)).toBe(message);
  });
});
