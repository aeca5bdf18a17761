/** Errors that abort a command. The CLI turns them into messages and exit codes. */
import { UsageError } from './usage-error.ts';

/** An internal error in barksim or a scenario. The message says what failed, and `cause` says why. */
export class HarnessError extends Error {
  /** The fields to print for `--json`, in addition to the error itself. */
  readonly result: object;

  constructor(message: string, cause: unknown, result: object) {
    super(message, { cause });
    this.result = result;
  }
}

/** Thrown when Ctrl-C or SIGTERM interrupts a command before it has a result. */
export class InterruptedError extends Error {}

/** Whether invalid input caused the error. Checks names, since importing the classes would load the whole engine. */
export function isUsageError(error: unknown): error is Error {
  if (error instanceof UsageError) return true;
  return error instanceof Error && ['ContractError', 'InputFileError', 'ScenarioError'].includes(error.name);
}

export function isDivergenceError(error: unknown): error is Error {
  return error instanceof Error && error.name === 'DivergenceError';
}

/** Whether the error means that a run exceeded its time limit. */
export function isTimeoutError(error: unknown): error is Error {
  return error instanceof Error && error.name === 'SeedTimeoutError';
}

/** A rejection handler that swallows timeouts, for runs whose result is optional. */
export function ignoreTimeout(error: unknown): undefined {
  if (!isTimeoutError(error)) throw error;
}

/** Returns a rejection handler that wraps unexpected errors in a HarnessError. */
export function asHarnessError(message: string, result: object = {}): (error: unknown) => never {
  return (error) => {
    const isExpected = isUsageError(error) || isDivergenceError(error) || error instanceof InterruptedError;
    throw isExpected ? error : new HarnessError(message, error, result);
  };
}
