/** Converts the error that aborted a seed into plain data that a worker thread can send back. */
import { ContractError, ScenarioError, type Scenario } from '@barksim/sim-core';
import { findUserErrorLocation } from '@barksim/sim-core/built-in-sources';
import { describeCrash, isRefusedChange, OutsideError } from '@barksim/sim-core/internal';
import { SeedTimeoutError } from './time-limit.ts';

/**
 * A seed that couldn't run, either because barksim or the scenario threw an error or because the run never finished.
 */
export interface BrokenSeed {
  readonly seed: string;
  readonly message: string;
  /** The run exceeded its time limit or ran out of memory. */
  readonly isEndless?: true;
  /** The run exceeded its time limit, so it neither passed nor failed. */
  readonly isTimedOut?: true;
  /** The error may only reproduce with the extra checks that `--strict` turns on. */
  readonly needsStrict?: true;
  /** The error is in the user's code: the scenario is invalid or throws, or a program misuses the host API. */
  readonly isUsageError?: true;
}

export function rejectBrokenSeed({ name }: Scenario, broken: BrokenSeed | undefined): void {
  if (broken !== undefined) throw new Error(`cannot run ${name}, seed ${broken.seed}: ${broken.message}`);
}

export function brokenSeed(seed: string, error: unknown): BrokenSeed {
  if (error instanceof SeedTimeoutError) return { seed, message: error.message, isEndless: true, isTimedOut: true };
  if (error instanceof ScenarioError) return { seed, message: error.message, isUsageError: true };
  if (error instanceof OutsideError) return { seed, message: describeError(error), needsStrict: true };
  if (error instanceof ContractError) return { seed, message: error.message, isUsageError: true, needsStrict: true };
  return {
    seed,
    message: describeCrash(error),
    ...(findUserErrorLocation(error) !== undefined && { isUsageError: true }),
    ...(isRefusedChange(error) && { needsStrict: true }),
  };
}

/** Describes an error without its stack. `barksim run` with the same seed prints the stack. */
export function describeError(error: unknown): string {
  return error instanceof Error ? `${error.name}: ${error.message}` : String(error);
}
