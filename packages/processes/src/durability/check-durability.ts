/** Tries each fault at each system call of a store, one after the other. */
import { callFromEventLoop, type Fault } from '@barksim/sim-core';
import { BLOCK_BYTES } from '../modules/fs/volume.ts';
import type { FileCall } from '../node-internals/fs/system-calls.ts';
import {
  FAULT_WINDOW,
  runDurabilityCase,
  type DurabilityFault,
  type DurabilityOutcome,
  type DurabilityRun,
  type DurabilityStep,
  type DurabilitySubject,
} from './durability-run.ts';

export const DURABILITY_FAULTS = ['kill', 'power failure', 'I/O error', 'full disk', 'short write'] as const;
export type DurabilityFaultName = (typeof DURABILITY_FAULTS)[number];

export interface DurabilityCase {
  readonly fault: DurabilityFaultName;
  /** What the fault did, in words. */
  readonly description: string;
  /** Position in the steps of the report. */
  readonly step: number;
  readonly run: DurabilityRun;
}

export interface DurabilityReport {
  /** The steps without faults. */
  readonly steps: readonly DurabilityStep[];
  readonly cases: readonly DurabilityCase[];
}

/** System calls that hardly ever fail on a broken disk. */
const SAFE_CALLS = /^(access|close|fstat|lstat|realpath|stat)$/;

/** Every write survives a power failure, whether it was synced or not. */
const ALL_SURVIVE = { kind: 'reordered-writes', nodes: [0], ppm: 1_000_000, ...FAULT_WINDOW } as const;
const CRASHES: readonly (readonly [DurabilityFaultName, description: string, faults: readonly Fault[]])[] = [
  ['kill', 'the process is killed', []],
  ['power failure', 'the power fails, and nothing survives that was not synced', []],
  ['power failure', 'the power fails, and everything survives', [ALL_SURVIVE]],
  [
    'power failure',
    'the power fails, and names survive, but no data that was not synced',
    [{ ...ALL_SURVIVE, survivors: 'metadata' }],
  ],
];

/** Throws an error if the store does not work without faults. */
export async function checkDurability(subject: DurabilitySubject): Promise<DurabilityReport> {
  const run = (fault: DurabilityFault): Promise<DurabilityRun> =>
    callFromEventLoop(() => runDurabilityCase(subject, fault));
  const healthy = await run({});
  if (healthy.outcome !== 'new value') {
    const seen = [...healthy.steps.map(({ text }) => text), ...healthy.events];
    throw new Error(`the store does not work without faults: ${healthy.outcome}\n${seen.join('\n')}`);
  }
  const cases: DurabilityCase[] = [];
  for (const [fault, description, faults] of CRASHES) {
    for (let occurrence = 1; ; occurrence += 1) {
      const loss = fault === 'kill' ? 'process' : 'power';
      const crash = { kind: 'crash-at', nodes: [0], point: 'before-write', occurrence, loss, ...FAULT_WINDOW } as const;
      const crashed = await run({ faults: [crash, ...faults] });
      if (!crashed.hasCrashed) break;
      cases.push({ fault, description, step: crashed.steps.length - 1, run: crashed });
    }
  }
  let position = 0;
  for (const [step, { call }] of healthy.steps.entries()) {
    if (call === undefined) continue;
    for (const [fault, description, onCall] of callFaults(position, call)) {
      // A later write can repair the damage, or make it worse.
      for (const valuesAfter of [0, 1])
        cases.push({ fault, description, step, run: await run({ onCall, valuesAfter }) });
    }
    position += 1;
  }
  return { steps: healthy.steps, cases };
}

type CallFault = readonly [DurabilityFaultName, description: string, onCall: NonNullable<DurabilityFault['onCall']>];

/** Returns the faults that the system call at this position can have. */
function callFaults(position: number, { syscall, bytes: length = 0 }: FileCall): CallFault[] {
  if (SAFE_CALLS.test(syscall)) return [];
  const faults: CallFault[] = [
    ['I/O error', 'a system call fails with EIO', (_call, at) => (at === position ? { code: 'EIO' } : undefined)],
  ];
  if (syscall !== 'write') return faults;
  const fit = (bytes: number): number => Math.floor((bytes - 1) / BLOCK_BYTES) * BLOCK_BYTES;
  faults.push([
    'full disk',
    'the disk is full until `write` has ended',
    ({ syscall: name, bytes = 0 }, at, isSameWrite) => {
      if (name !== 'write' || (at !== position && !isSameWrite)) return undefined;
      return { code: 'ENOSPC', fittingBytes: at === position ? fit(bytes) : 0 };
    },
  ]);
  if (fit(length) > 0)
    faults.push([
      'short write',
      'a system call writes only a part, because the disk is full for a moment',
      ({ bytes = 0 }, at) => (at === position ? { code: 'ENOSPC', fittingBytes: fit(bytes) } : undefined),
    ]);
  return faults;
}

/** Returns the failing cases, those with the fewest steps first. `allowsLostWrites`: a power failure may undo values. */
export function findFailures({ cases }: DurabilityReport, allowsLostWrites = false): readonly DurabilityCase[] {
  return cases
    .filter(({ fault, run }) => isFailure(run.outcome) && !(allowsLostWrites && isLostByPower(fault, run.outcome)))
    .toSorted((one, other) => one.run.steps.length - other.run.steps.length);
}

export function isFailure(outcome: DurabilityOutcome): boolean {
  return outcome !== 'old value' && outcome !== 'new value';
}

function isLostByPower(fault: DurabilityFaultName, outcome: DurabilityOutcome): boolean {
  return fault === 'power failure' && outcome === 'lost';
}
