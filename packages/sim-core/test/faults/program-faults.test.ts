import { describe, expect, it } from 'vitest';
import {
  FAULT_KINDS,
  faultKindsOf,
  NODES_FIELD,
  QUIET_LINK,
  runSeed,
  STATE_MACHINE,
  targetsOf,
  type AnyFault,
  type AnyProgram,
  type Fault,
  type ProgramFaultKind,
  type RuntimeProbe,
  type Scenario,
} from '../../src/index.ts';

const common = { family: 'load', summary: '', source: '', fields: [NODES_FIELD] } as const;
const faultKinds: ProgramFaultKind[] = [
  { ...common, kind: 'rain' },
  { ...common, kind: 'lightning', isMomentary: true },
];
const extension = { faultKinds, planFields: {}, rules: [] };

/** Returns the faults that the single node observed. It checks for ongoing faults at 1, 2 and 3 ms. */
function notice(faults: readonly object[], added: Pick<Scenario, 'extension'> = { extension }): string[] {
  const noticed: string[] = [];
  const program: AnyProgram = {
    kind: 'watcher',
    messageTypes: [],
    timerTypes: ['look'],
    nodeKind: { ...STATE_MACHINE, onFault: (_state, { kind }) => void noticed.push(kind) },
    start: (host) => [1_000, 2_000, 3_000].map((delay) => host.after(delay, { type: 'look' })),
    onMessage() {},
    onTimer(_state, _timer, { probe, clock }) {
      for (const { kind } of (probe as RuntimeProbe).programFaults()) noticed.push(`${kind} at ${clock.monotonic()}`);
    },
  };
  const scenario: Scenario = {
    ...added,
    name: 'weather',
    summary: '',
    description: '',
    durationMicros: 5_000,
    bugs: [],
    expectedCoverage: [],
    draw: () => ({ settings: null, faults: faults as Fault[] }),
    build: () => ({
      nodes: [{ name: 'n1', program, options: null }],
      network: { defaults: QUIET_LINK },
      disk: { syncMinMicros: 1, syncMaxMicros: 1 },
    }),
  };
  runSeed(scenario, '0');
  return noticed;
}

describe('a fault kind added by an extension', () => {
  const rain = { kind: 'rain', nodes: [0], at: 1_500, until: 2_500 };

  it('is visible to the program while it lasts', () => {
    expect(notice([rain])).toEqual(['rain at 2000']);
  });

  it('is passed to the node kind once if it has no duration', () => {
    expect(notice([{ kind: 'lightning', nodes: [0], at: 1_500 }])).toEqual(['lightning']);
  });

  it('is unknown to other scenarios', () => {
    expect(() => notice([rain], {})).toThrow('plan.faults[0].kind is "rain"; expected one of');
  });

  it('lists its targets in `nodes`', () => {
    expect(targetsOf(rain as AnyFault)).toEqual([0]);
  });

  it('is sorted by family and name, regardless of declaration order', () => {
    const kinds = [...faultKindsOf({ extension }).keys()];
    expect(kinds.slice(-2)).toEqual(['lightning', 'rain']);
    expect(kinds.filter((kind) => kind !== 'rain' && kind !== 'lightning')).toEqual(FAULT_KINDS);
  });
});
