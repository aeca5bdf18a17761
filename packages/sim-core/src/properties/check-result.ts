/** Interprets the result of a check. The same rules apply in scenarios, in handlers and inside processes. */
import { callSite } from '../guards/call-site.ts';
import { ContractError, ScenarioError, UnreadableStateError } from '../validation/contract-error.ts';
import { withoutGuards } from '../guards/guards.ts';

/** `true` if the property holds. Otherwise `false`, or a string that says what is wrong. */
export type CheckResult = boolean | string;

/** Returns the file and line of a check, for an error message. */
type Locate = () => string | undefined;

/** Error types that JavaScript itself throws, as opposed to assertion errors. */
const LANGUAGE_ERRORS = [TypeError, RangeError, ReferenceError, SyntaxError];

/**
 * Runs a check and describes the violation, if any. An error thrown by the check counts as a violation. Set `isHarm` if
 * the check looks for user-visible harm, such as data loss. Errors such as TypeError are then rethrown as
 * UnreadableStateError, because a crash in the check doesn't prove any harm.
 */
export function runCheck(name: string, check: () => unknown, locate: Locate, isHarm = false): string | undefined {
  let result: unknown;
  try {
    result = check();
  } catch (error) {
    if (error instanceof ContractError) throw error;
    if (isHarm && LANGUAGE_ERRORS.some((type) => error instanceof type)) {
      const problem = `the check '${name}' crashed with ${describeThrown(error)}`;
      throw new UnreadableStateError(`${problem}. To report a violation, return false or fail an assertion`, undefined);
    }
    return describeThrown(error);
  }
  return readCheckResult(name, result, 'the check returned false', locate);
}

/**
 * Interprets the arguments to `always` and describes the violation, if any. Throws ScenarioError if they're invalid.
 */
export function readAlways(condition: unknown, name: unknown, seen: unknown, locate?: Locate): string | undefined {
  if (typeof name !== 'string' || name === '') {
    const problem = typeof condition === 'string' ? 'has its arguments in the wrong order' : 'has no name';
    throw new ScenarioError(`always() ${problem}: expected always(condition, 'name of the property')`, locate?.());
  }
  if (condition === undefined)
    throw new ScenarioError(
      `always() received undefined as the condition for '${name}': expected true or false`,
      locate?.(),
    );
  return readCheckResult(name, condition, String(seen ?? 'the condition is false'), locate);
}

/** Describes the violation, or returns undefined if there is none. Throws ScenarioError for an invalid result. */
export function readCheckResult(
  name: string,
  result: unknown,
  seenIfFalse: string,
  locate?: Locate,
): string | undefined {
  if (result === true) return undefined;
  if (result === false) return seenIfFalse;
  if (typeof result === 'string') return result === '' ? 'an empty string' : result;
  throw new ScenarioError(`the check '${name}' ${describeInvalid(result)}`, locate?.());
}

function describeInvalid(result: unknown): string {
  if (result === undefined)
    return (
      'returned undefined instead of true or false. Look for a misspelled field or a missing `return`. ' +
      'If the check only makes assertions, end it with `return true`'
    );
  if (typeof result === 'function') return 'is a function that is never called. Call it and pass the result';
  const { then } = (result ?? {}) as Partial<PromiseLike<unknown>>;
  if (typeof then !== 'function') {
    const value = typeof result === 'object' && result !== null ? 'an object' : String(result);
    return `returned ${value}. Return true to pass; to fail, return false or a string, or throw`;
  }
  // Swallow any rejection, which would otherwise crash the process before our error is shown.
  // oxlint-disable-next-line eslint/no-restricted-globals -- only used to detect a promise
  if (result instanceof Promise) withoutGuards(() => void result.catch(() => {}));
  return "returned a promise, but checks aren't awaited. Make it synchronous, or await the value in application code";
}

function describeThrown(error: unknown): string {
  if (!(error instanceof Error)) return `the check threw ${String(error)}`;
  const place = withoutGuards(() => callSite(error.stack));
  const message = error.message.replaceAll(/\s*\n\s*/g, ' ').trim();
  return `${error.name}: ${message}${place === undefined ? '' : ` (${place})`}`;
}
