/** Finds locations in user code from stack traces. */
import {
  ContractError,
  CyclicDataError,
  OutsideError,
  ScenarioError,
  UnreadableStateError,
} from '../validation/contract-error.ts';
import { withoutGuards } from './guards.ts';

/** Matches stack frames from the engine's guards and random streams, and from Node.js itself. */
const PLATFORM =
  /guards\/(guards|guarded-calls|traps|promise-watch)\.[jt]s|random\/stream\.|[( ]node:|<anonymous>\)?$|at Array\./;

function framesOf(stack: string | undefined): string[] {
  return (stack ?? '').split('\n').filter((line) => /^\s+at /.test(line) && !PLATFORM.test(line));
}

/** Returns the location of the first stack frame that doesn't match `PLATFORM`, such as `server.ts:12`. */
export function callSite(stack: string | undefined): string | undefined {
  const frames = framesOf(stack);
  // Prefer frames outside node_modules, because assertion libraries throw from their own files.
  const frame = frames.find((line) => !line.includes('node_modules')) ?? frames[0];
  return /([^/\\(]+?)(?:\?[^:]*)?(:\d+):\d+\)?$/
    .exec(frame ?? '')
    ?.slice(1)
    .join('');
}

/** Captures the current caller of `callee`. Resolving its file and line is slow, so the result does that lazily. */
export function rememberCaller(callee: Function): () => string | undefined {
  const trace: { stack?: string } = {};
  withoutGuards(() => Error.captureStackTrace?.(trace, callee));
  return () => withoutGuards(() => callSite(trace.stack));
}

/** Returns the paths or URLs of all modules that are on the stack below `callee`, innermost first. */
export function listCallers(callee: Function): string[] {
  const { prepareStackTrace, stackTraceLimit } = Error;
  const listFiles = (_error: Error, calls: NodeJS.CallSite[]): string[] =>
    calls.flatMap((call) => call.getFileName() ?? []);
  Object.assign(Error, { prepareStackTrace: listFiles, stackTraceLimit: Infinity });
  const trace = { stack: [] as string[] };
  withoutGuards(() => Error.captureStackTrace(trace, callee));
  const { stack } = trace;
  Object.assign(Error, { prepareStackTrace, stackTraceLimit });
  return stack;
}

/** Calls a scenario's own code, such as `draw`, and wraps any error in a ScenarioError with the source location. */
export function callOptions<Result>(
  locate: () => string | undefined,
  call: () => Result,
  owner = 'a scenario option',
): Result {
  try {
    return checkArguments(locate, call);
  } catch (error) {
    if (!(error instanceof Error) || error instanceof ContractError) throw error;
    const place = withoutGuards(() => callSite(error.stack)) ?? locate();
    throw new ScenarioError(`${owner} threw ${error.name}: ${error.message}`, place);
  }
}

/** Runs an argument check, and converts any ContractError into a ScenarioError with the source location. */
export function checkArguments<Result>(locate: () => string | undefined, check: () => Result): Result {
  try {
    return check();
  } catch (error) {
    if (error instanceof ScenarioError || error instanceof OutsideError || !(error instanceof ContractError))
      throw error;
    throw new (error instanceof CyclicDataError ? UnreadableStateError : ScenarioError)(error.message, locate());
  }
}
