/** Fuzzes a mutant in a process of its own, and compares its runs with the original's. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import type { Mutant, System } from './catalog.ts';

// The path goes through `dist` so that it also works in tests, which import this file from `src`.
const FUZZ_PROCESS = fileURLToPath(new URL('../../dist/mutants/fuzz-process.js', import.meta.url));
const MAX_HEAP_MEGABYTES = 1_000;

/** Most seeds run a system's own swarm. The other scenarios reach code that only they use. */
const SCENARIOS = {
  raft: { usual: 'raft/swarm', others: ['barkfs/swarm', 'barkfs/swarm', 'barkfs/swarm', 'barkfs/restore'] },
  barkfs: { usual: 'barkfs/swarm', others: ['barkfs/restore'] },
};
/** One seed in this many runs one of the other scenarios. */
const OTHER_SEEDS = 25;

export interface Trial {
  readonly system: System;
  /** Without a mutant, the original code runs. */
  readonly mutant?: Mutant;
  readonly firstSeed: number;
  readonly maxSeeds: number;
  /** No new seed starts once the process has used this much CPU time. */
  readonly seconds: number;
}

interface Failure {
  readonly property: string;
  readonly seen: string;
}

/** One seed's result: its fingerprint if it passed. */
export type Step = string | Failure;

export interface TrialResult {
  /** One for each seed that passed, in order. */
  readonly fingerprints: readonly string[];
  /** The seed that ended the trial, if one failed. `run` is its scenario and number. */
  readonly failure?: Failure & { readonly run: string };
}

export function scenarioOf(system: System, seed: number): string {
  const { usual, others } = SCENARIOS[system];
  const turn = (seed + 1) / OTHER_SEEDS;
  return Number.isInteger(turn) ? others[turn % others.length]! : usual;
}

/** Runs seeds until one fails. Throws if the process crashes for any reason but a lack of memory. */
export async function runTrial(trial: Trial): Promise<TrialResult> {
  const args = [`--max-old-space-size=${MAX_HEAP_MEGABYTES}`, FUZZ_PROCESS, JSON.stringify(trial)];
  const child = spawn(process.execPath, args);
  const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'exit')]);
  const steps = stdout.split('\n').flatMap((line): Step[] => (line === '' ? [] : [JSON.parse(line)]));
  if (stderr.includes('heap out of memory')) steps.push({ property: 'the memory limit', seen: 'the heap is full' });
  else if (child.exitCode !== 0) throw new Error(`Could not fuzz ${trial.mutant?.id ?? 'the original'}\n${stderr}`);
  const fingerprints = steps.filter((step) => typeof step === 'string');
  const failure = steps.find((step) => typeof step !== 'string');
  const seed = trial.firstSeed + fingerprints.length;
  return {
    fingerprints,
    ...(failure && { failure: { ...failure, run: `${scenarioOf(trial.system, seed)} seed ${seed}` } }),
  };
}

/**
 * Says how a mutant fared. For a survivor, it counts the runs that differ from the original's. If none does, the edit
 * is redundant or no seed reaches it. If some do, the edit is harmless or a check is missing.
 */
export function describeTrial({ fingerprints, failure }: TrialResult, original: TrialResult): string {
  if (failure !== undefined) return `caught by ${failure.property} in ${failure.run}`;
  const compared = original.fingerprints.slice(0, fingerprints.length);
  const changed = compared.filter((fingerprint, index) => fingerprint !== fingerprints[index]).length;
  return `survived ${fingerprints.length} seeds, and changed ${changed} of the first ${compared.length} runs`;
}
