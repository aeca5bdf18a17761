/**
 * Removes barksim's frames from a process's stack traces, and maps the rest to their source lines. Programs send and
 * store stack traces, so they must not depend on how the run was started or where the project is checked out.
 */
import { internalBinding, internalModule } from '../bindings/internal-modules.ts';
import { findCurrentGuest } from '../guest/current-guest.ts';
import { required } from '../node-internals/private-parts.ts';
import {
  callsInProcess,
  hideCounters,
  isCapturingStack,
  mapFiles,
  mapStack,
  MAX_CALLS,
  ownerOfCall,
} from '../source-positions.ts';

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
    if (Error.prepareStackTrace !== prepareStackTrace) shown.filter(isOfProgram).forEach(showSimulatedPath);
    return original(global, error, shown);
  });
  return () => setCallback(original);
}

/** Shows simulated paths to custom stack formatters. The `bindings` package compares them with `__filename`. */
function showSimulatedPath(call: NodeJS.CallSite): void {
  const { project } = findCurrentGuest()!;
  const file = project.toInside(call.getFileName()!);
  const describe = (): string => {
    const frame = mapStack(hideCounters(`at ${Object.getPrototypeOf(call).toString.call(call)}`));
    return mapFiles(frame, () => file).slice('at '.length);
  };
  Object.defineProperties(call, { getFileName: { value: () => file }, toString: { value: describe } });
}

function prepareStackTrace(error: Error, calls: NodeJS.CallSite[]): unknown {
  const guest = findCurrentGuest();
  if (guest === null) return formatLikeNode(error, calls);
  const shown = calls.filter((call) => isOfProgram(call) || (call.getFileName() ?? 'node:').startsWith('node:'));
  // Format the frames here. Node.js would apply the wrong source map to files it also loaded, such as the scenario.
  const frames = mapStack(hideCounters(shown.map((call) => `\n    at ${String(call)}`).join('')));
  return mapFiles(String(formatLikeNode(error, [])) + frames, (file) => guest.project.toInside(file));
}

export const STACK_TRACES = { stackTraceLimit: MAX_CALLS, prepareStackTrace };
