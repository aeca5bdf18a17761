/** Tells the errors that faults cause in a step from those that show a bug. */

const PROGRAMMING_ERRORS = ['TypeError', 'ReferenceError', 'RangeError', 'SyntaxError'];

/** Whether this is a failed assertion, or a mistake in the code. `fetch` throws TypeError too, but with a cause. */
export function isBug(error: unknown): boolean {
  const { name, code, cause } = Object(error) as Partial<NodeJS.ErrnoException>;
  // jest's `expect` throws plain errors.
  if (String(name).includes('Assertion') || 'matcherResult' in Object(error)) return true;
  const isOfArgument = /^ERR_(?:INVALID_(?:ARG|URL)|MISSING_ARGS)/.test(String(code ?? Object(cause).code));
  // Some clients throw a TypeError of their own for a failed request.
  const isOfNetwork =
    cause !== undefined || code !== undefined || /fetch|network/i.test(String(Object(error).message).slice(0, 20));
  return PROGRAMMING_ERRORS.includes(name!) && (isOfArgument || !isOfNetwork);
}

/** Whether the step has checked something by hand, as in `if (total < 0) throw new Error('in debt')`. */
export function isThrownBy(step: Function, error: unknown): boolean {
  if (!(error instanceof Error)) return typeof error === 'string' && /\bthrow\b/.test(String(step));
  const [, caller = ''] = /^ +at (?:\w+\.)?(.*?) \(/m.exec(String(error.stack)) ?? [];
  const isPlain = error.cause === undefined && !('code' in error);
  return isPlain && caller === step.name && /\bthrow new\b/.test(String(step));
}

/** Node.js answers a request that is cut off with 400, and one that arrives too slowly with 408. */
export function mayComeFromFault(status: number): boolean {
  return status >= 500 || [400, 408, 429].includes(status);
}

/**
 * `fetch` does not throw for an error status. Returns that status, if a step has returned its response, or has received
 * nothing but server errors.
 */
export function findIgnoredStatus(result: unknown, statuses: readonly number[]): number | undefined {
  const { ok, status, headers } = Object(result) as Partial<Response>;
  if (ok === false && headers !== undefined) return status;
  return statuses.every((each) => each >= 500) ? statuses[0] : undefined;
}
