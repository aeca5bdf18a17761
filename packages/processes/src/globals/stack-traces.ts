/**
 * Leaves the frames of barksim out of the stack traces of a process. Programs send and store stack traces, so these must
 * not depend on which part of barksim has started the run, or on where the project is. They have the original lines.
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
  ownerOfCall,
} from '../source-positions.ts';

/** The frames of barksim come before those of asynchronous callers, which would be cut off. */
const STACK_TRACE_LIMIT = 100;

// oxlint-disable-next-line typescript/unbound-method -- does not use `this`
const { prepareStackTrace: formatLikeNode } = Error;

function isOfProgram(call: NodeJS.CallSite): boolean {
  return ownerOfCall(call) !== undefined;
}

/** The modules of barksim have URLs. Code from `eval` and `node:vm` belongs to neither barksim nor a loaded module. */
function isOfBarksim(call: NodeJS.CallSite): boolean {
  return call.getFileName()?.startsWith('file:') === true && !isOfProgram(call);
}

/**
 * Removes the frames before Node.js passes them to `Error.prepareStackTrace`, which packages such as source-map-support
 * replace. Returns a function that ends this.
 */
export function hideBarksimFrames(): () => void {
  const { prepareStackTraceCallback, overrideStackTrace } = internalModule('internal/errors');
  const original = required('prepareStackTraceCallback', prepareStackTraceCallback);
  const setCallback = required('setPrepareStackTraceCallback', internalBinding('errors').setPrepareStackTraceCallback);
  setCallback((global: object, error: Error, calls: NodeJS.CallSite[]): unknown => {
    // barksim and Node.js also take stack traces for themselves.
    const isForProgram = findCurrentGuest() !== null && !isCapturingStack() && !overrideStackTrace.has(error);
    if (!isForProgram) return original(global, error, calls);
    const shown = callsInProcess(calls).filter((call) => !isOfBarksim(call));
    if (Error.prepareStackTrace !== prepareStackTrace) shown.filter(isOfProgram).forEach(showSimulatedPath);
    return original(global, error, shown);
  });
  return () => setCallback(original);
}

/** For a program that formats its stacks itself. The package bindings compares these paths with `__filename`. */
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
  // Node.js would apply the source map of its own copy of a file, such as that of the scenario.
  const frames = mapStack(hideCounters(shown.map((call) => `\n    at ${String(call)}`).join('')));
  return mapFiles(String(formatLikeNode(error, [])) + frames, (file) => guest.project.toInside(file));
}

/** Replaces these members of `Error` during a run. */
export const STACK_TRACES = { stackTraceLimit: STACK_TRACE_LIMIT, prepareStackTrace };
