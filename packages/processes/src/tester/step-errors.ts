/** Tells the errors that faults cause in a step from those that show a bug. */
import { isServerError } from '../checks/incoming-requests.ts';
import { findCallingPackage, locateError, mapFiles } from '../loader/source-positions.ts';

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
  return isPlain(error) && caller === step.name && /\bthrow new\b/.test(String(step));
}

/**
 * Returns the line that has created a plain `Error`, if it is in the user's own code. Such an error is a check in a helper
 * function, or the error of a client that the user has written. Only the circumstances tell which.
 */
export function locateOwnError(error: unknown, toHost: (file: string) => string): string | undefined {
  if (!(error instanceof Error) || Object.getPrototypeOf(error) !== Error.prototype || !isPlain(error))
    return undefined;
  if (/timed? ?out/i.test(error.message)) return undefined;
  const frame = mapFiles(/^ +at .*/m.exec(String(error.stack))?.[0] ?? '', toHost);
  return findCallingPackage(frame) === undefined ? locateError(frame) : undefined;
}

function isPlain(error: Error): boolean {
  return error.cause === undefined && !('code' in error);
}

/** Node.js answers a request that is cut off with 400, and one that arrives too slowly with 408. */
export function mayComeFromFault(status: number): boolean {
  return status >= 500 || [400, 408, 429].includes(status);
}

/**
 * `fetch` does not throw for an error status. Returns that status, if a step has returned its response, or has received
 * nothing but errors. A step expects a status 4xx that its code names.
 */
export function findIgnoredStatus(step: Function, result: unknown, statuses: readonly number[]): number | undefined {
  const isIgnored = (status: number): boolean => status >= 500 || (status >= 400 && !names(step, status));
  return errorStatusOf(result) ?? (statuses.every(isIgnored) ? statuses[0] : undefined);
}

/** Without faults, even one server error among the responses of a step shows a broken route, unless the step expects it. */
export function findIgnoredServerError(step: Function, statuses: readonly number[]): number | undefined {
  return statuses.find((status) => isServerError(status) && !names(step, status));
}

/** Returns a hint for a step that has failed before any fault, or nothing. The workload starts once the ports are open. */
export function adviseWaiting(statuses: readonly number[]): string {
  return statuses.includes(503)
    ? '. Status 503 has arrived: if the service is still starting, wait for it in `setup`'
    : '';
}

function names(step: Function, status: number): boolean {
  return new RegExp(`\\b${status}\\b`).test(String(step));
}

/** Returns undefined unless the result is a response of `fetch` with an error status. */
function errorStatusOf(result: unknown): number | undefined {
  // The result of `expect` throws if an unknown property is read.
  if (Object.prototype.toString.call(result) !== '[object Response]') return undefined;
  const { ok, status } = result as Response;
  return ok ? undefined : status;
}

/** Returns what is wrong according to the result of a final check, or null. A list has the results of its parts. */
export function problemIn(result: unknown): string | null {
  if (result === false) return 'it returns false';
  if (typeof result === 'string') return result;
  const parts: readonly unknown[] = Array.isArray(result) ? result : [result];
  const status = parts.map(errorStatusOf).find((each) => each !== undefined);
  if (status !== undefined) return `it returns a response with status ${status}`;
  return parts.includes(false) ? 'it returns a list that contains false' : null;
}

const MAX_LINES = 16;
const MAX_LINE_LENGTH = 160;
/** Characters that are shown on each side of the first difference between two long lines. */
const CONTEXT = 24;

/**
 * Keeps the lines of a diff, and joins those of any other message. Shows long lines of a diff around their first
 * difference. A place at the end of the message moves to the first line.
 */
export function shortenMessage(message: string): string {
  const [, text = '', place = ''] = /^(.*?)\s*( \([^()\s]+:\d+\))?$/s.exec(message)!;
  const lines = text.split('\n').filter((line) => line.trim() !== '');
  if (!lines.slice(1).some((line) => /^[+-] /.test(line))) return lines.map((line) => line.trim()).join(' ') + place;
  const shortened = lines.map((line, index) => {
    if (line.length <= MAX_LINE_LENGTH) return line;
    const other = lines[line.startsWith('+') ? index + 1 : index - 1] ?? '';
    let same = 1;
    while (same < line.length && line[same] === other[same]) same += 1;
    const start = Math.max(2, same - CONTEXT);
    return `${line.slice(0, 2)}${start > 2 ? '…' : ''}${line.slice(start, same + CONTEXT)}…`;
  });
  const more = lines.length > MAX_LINES ? [`and ${lines.length - MAX_LINES} more lines`] : [];
  return [shortened[0] + place, ...shortened.slice(1, MAX_LINES), ...more].join('\n');
}
