/** Errors that end a command early. The command line turns them into messages and exit statuses. */
import { UsageError } from './usage-error.ts';

/** barksim or a scenario has failed. The message says what could not be done, and `cause` why. */
export class HarnessError extends Error {
  /** The result for `--json`, without the error. */
  readonly result: object;

  constructor(message: string, cause: unknown, result: object) {
    super(message, { cause });
    this.result = result;
  }
}

/** Ctrl-C or SIGTERM has ended the command before it had a result. */
export class InterruptedError extends Error {}

/** Compares names, because importing those classes would load the engine for every command. */
export function isUsageError(error: unknown): error is Error {
  if (error instanceof UsageError) return true;
  return error instanceof Error && ['ContractError', 'ScenarioError'].includes(error.name);
}

export function isDivergenceError(error: unknown): error is Error {
  return error instanceof Error && error.name === 'DivergenceError';
}

/** Whether a run has exceeded its time limit. */
export function isTimeoutError(error: unknown): error is Error {
  return error instanceof Error && error.name === 'SeedTimeoutError';
}

/** A rejection handler for runs whose result the caller can do without. */
export function ignoreTimeout(error: unknown): undefined {
  if (!isTimeoutError(error)) throw error;
}

/** Returns a rejection handler, which turns unexpected errors into a HarnessError. */
export function asHarnessError(message: string, result: object = {}): (error: unknown) => never {
  return (error) => {
    const isExpected = isUsageError(error) || isDivergenceError(error) || error instanceof InterruptedError;
    throw isExpected ? error : new HarnessError(message, error, result);
  };
}
