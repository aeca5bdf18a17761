/** Fuzzes a mutant in a process of its own, and compares its runs with the original's. */
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import type { Mutant } from './catalog.ts';

// The path goes through `dist` so that it also works in tests, which import this file from `src`.
const FUZZ_PROCESS = fileURLToPath(new URL('../../dist/mutants/fuzz-process.js', import.meta.url));

export interface Trial {
  readonly scenario: string;
  /** Without a mutant, the original code runs. */
  readonly mutant?: Mutant;
  readonly firstSeed: number;
  readonly maxSeeds: number;
  /** No new seed starts once the process has used this much CPU time. */
  readonly seconds: number;
}

export interface TrialResult {
  /** One for each seed that passed, in order. */
  readonly fingerprints: readonly string[];
  /** How the next seed failed, if it did. */
  readonly failure?: { readonly property: string; readonly seen: string } | undefined;
}

/** Runs seeds until one fails. Throws if the process ends without a result. */
export async function runTrial(trial: Trial): Promise<TrialResult> {
  const args = [FUZZ_PROCESS, JSON.stringify(trial)];
  const { stdout } = await promisify(execFile)(process.execPath, args, { maxBuffer: Infinity });
  return JSON.parse(stdout);
}

/**
 * Says how a mutant fared. For a survivor, it counts the runs that differ from the original's. If none does, the edit is
 * redundant or no seed reaches it. If some do, the edit is harmless or a check is missing.
 */
export function describeTrial(
  { fingerprints, failure }: TrialResult,
  original: TrialResult,
  firstSeed: number,
): string {
  const passed = fingerprints.length;
  if (failure !== undefined) return `caught at seed ${firstSeed + passed} by ${failure.property}`;
  const compared = original.fingerprints.slice(0, passed);
  const changed = compared.filter((fingerprint, index) => fingerprint !== fingerprints[index]).length;
  return `survived ${passed} seeds, and changed ${changed} of the first ${compared.length} runs`;
}
