/** Finds lines of the user's code in stack traces. */
import {
  ContractError,
  CyclicDataError,
  OutsideError,
  ScenarioError,
  UnreadableStateError,
} from '../validation/contract-error.ts';
import { withoutGuards } from './guards.ts';

/** Frames of the engine's guards, and of Node.js. */
const PLATFORM = /guards\/(guards|traps|promise-watch)\.[jt]s|[( ]node:|<anonymous>\)?$|at Array\./;

function framesOf(stack: string | undefined): string[] {
  return (stack ?? '').split('\n').filter((line) => /^\s+at /.test(line) && !PLATFORM.test(line));
}

/** Returns the file and line of the first frame outside of the engine's guards and Node.js, such as `server.ts:12`. */
export function callSite(stack: string | undefined): string | undefined {
  const frames = framesOf(stack);
  // An assertion library throws from its own files.
  const frame = frames.find((line) => !line.includes('node_modules')) ?? frames[0];
  return /([^/\\(]+?)(?:\?[^:]*)?(:\d+):\d+\)?$/
    .exec(frame ?? '')
    ?.slice(1)
    .join('');
}

/** Remembers who calls `callee` now. The result returns that file and line, which takes longer to find. */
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

/** Runs functions of a scenario, such as `draw`. Turns what they throw into a ScenarioError that names the line. */
export function callOptions<Result>(
  locate: () => string | undefined,
  call: () => Result,
  owner = 'an option of the scenario',
): Result {
  try {
    return checkArguments(locate, call);
  } catch (error) {
    if (!(error instanceof Error) || error instanceof ContractError) throw error;
    const place = withoutGuards(() => callSite(error.stack)) ?? locate();
    throw new ScenarioError(`${owner} has thrown ${error.name}: ${error.message}`, place);
  }
}

/** Runs `check`, which validates the arguments of a call. Turns its ContractError into a ScenarioError. */
export function checkArguments<Result>(locate: () => string | undefined, check: () => Result): Result {
  try {
    return check();
  } catch (error) {
    if (error instanceof ScenarioError || error instanceof OutsideError || !(error instanceof ContractError))
      throw error;
    throw new (error instanceof CyclicDataError ? UnreadableStateError : ScenarioError)(error.message, locate());
  }
}
