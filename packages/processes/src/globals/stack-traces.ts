/**
 * Removes barksim's frames from a process's stack traces, and maps the rest to their source lines. Programs send and
 * store stack traces, so they must not depend on how the run was started or where the project is checked out.
 */
import util from 'node:util';
import { internalBinding, internalModule } from '../bindings/internal-modules.ts';
import { findCurrentGuest } from '../guest/current-guest.ts';
import { required } from '../node-internals/private-parts.ts';
import {
  callsInProcess,
  currentCalls,
  describeCall,
  describeEval,
  isCapturingStack,
  loadedPlaceOf,
  MAX_CALLS,
  ownerOfCall,
  shownPlace,
  withSimulatedPaths,
} from '../source-positions.ts';

const DEFAULT_CALL_SITES = 10;

// oxlint-disable-next-line typescript/unbound-method -- does not use `this`
const { prepareStackTrace: formatLikeNode } = Error;

function isOfProgram(call: NodeJS.CallSite): boolean {
  return ownerOfCall(call) !== undefined;
}

/** Recognizes barksim's frames by their `file:` URLs, which code from `eval` and `node:vm` doesn't have. */
function isOfBarksim(call: NodeJS.CallSite): boolean {
  return call.getFileName()?.startsWith('file:') === true && !isOfProgram(call);
}

/**
 * Filters out barksim's frames before Node.js passes them to `Error.prepareStackTrace`, which packages such as
 * source-map-support replace. Returns a function that undoes this.
 */
export function hideBarksimFrames(): () => void {
  const { prepareStackTraceCallback, overrideStackTrace } = internalModule('internal/errors');
  const original = required('prepareStackTraceCallback', prepareStackTraceCallback);
  const setCallback = required('setPrepareStackTraceCallback', internalBinding('errors').setPrepareStackTraceCallback);
  setCallback((global: object, error: Error, calls: NodeJS.CallSite[]): unknown => {
    // barksim and Node.js also capture stack traces for their own use.
    const isForProgram = findCurrentGuest() !== null && !isCapturingStack() && !overrideStackTrace.has(error);
    if (!isForProgram) return original(global, error, calls);
    const shown = callsInProcess(calls).filter((call) => !isOfBarksim(call));
    if (Error.prepareStackTrace !== prepareStackTrace) shown.forEach(showSimulatedPath);
    return original(global, error, shown);
  });
  return () => setCallback(original);
}

function toInside(file: string): string {
  return findCurrentGuest()?.project.toInside(file) ?? file;
}

/** Shows simulated paths to custom stack formatters. The `bindings` package compares them with `__filename`. */
function showSimulatedPath(call: NodeJS.CallSite): void {
  const override = (name: keyof NodeJS.CallSite | 'toString', value: () => unknown): unknown =>
    Object.defineProperty(call, name, { value });
  override('toString', () => describeCall(call, toInside));
  const origin = call.getEvalOrigin();
  if (origin) override('getEvalOrigin', () => describeEval(origin, toInside));
  if (!isOfProgram(call)) return;
  const loaded = call.getFileName()!;
  const file = toInside(loaded);
  if (call.getScriptNameOrSourceURL() === loaded) override('getScriptNameOrSourceURL', () => file);
  override('getFileName', () => file);
}

function isShown(call: NodeJS.CallSite): boolean {
  return isOfProgram(call) || (call.getFileName() ?? 'node:').startsWith('node:');
}

function prepareStackTrace(error: Error, calls: NodeJS.CallSite[]): unknown {
  if (findCurrentGuest() === null) return formatLikeNode(error, calls);
  const shown = calls.filter(isShown);
  // Format the frames here. Node.js would apply the wrong source map to files it also loaded, such as the scenario.
  const frames = shown.map((call) => `\n    at ${describeCall(call, toInside)}`).join('');
  return withSimulatedPaths(String(formatLikeNode(error, [])), toInside) + frames;
}

/** Like `util.getCallSites`. A script's id is its name, because V8's ids depend on what the thread has run before. */
export function getCallSites(...args: unknown[]): object[] {
  // Node.js validates the arguments.
  Reflect.apply(util.getCallSites, util, args);
  const calls = currentCalls().filter((call) => isShown(call) && !call.isAsync() && call.getLineNumber() !== null);
  return calls.slice(0, typeof args[0] === 'number' ? args[0] : DEFAULT_CALL_SITES).map((call) => {
    const { file, line, column } = shownPlace(loadedPlaceOf(call), toInside);
    const functionName = call.getFunctionName() ?? '';
    return { functionName, scriptId: file, scriptName: file, lineNumber: line, columnNumber: column, column };
  });
}

export const STACK_TRACES = { stackTraceLimit: MAX_CALLS, prepareStackTrace };
