/**
 * Leaves the frames of barksim out of the stack traces of a process. Programs send and store stack traces, so these must
 * not depend on which part of barksim has started the run, or on where the project is. They have the original lines.
 */
import { findCurrentGuest } from '../guest/current-guest.ts';
import { hideCounters, mapFiles, mapStack, ownerOfCall } from '../source-positions.ts';

/** The frames of barksim come before those of asynchronous callers, which would be cut off. */
const STACK_TRACE_LIMIT = 100;

// oxlint-disable-next-line typescript/unbound-method -- does not use `this`
const { prepareStackTrace: formatLikeNode } = Error;

function isOfProgram(call: NodeJS.CallSite): boolean {
  return ownerOfCall(call) !== undefined;
}

function prepareStackTrace(error: Error, calls: NodeJS.CallSite[]): unknown {
  const guest = findCurrentGuest();
  if (guest === null) return formatLikeNode(error, calls);
  // `Guest.enter` starts all code of a process. Only asynchronous callers come after it.
  const entry = calls.findIndex((call) => call.getFunctionName() === 'enter' && !isOfProgram(call));
  const isOfNode = (call: NodeJS.CallSite): boolean => (call.getFileName() ?? 'node:').startsWith('node:');
  const shown = calls.filter(
    (call, at) => isOfProgram(call) || (isOfNode(call) && (entry < 0 || at < entry || call.isAsync())),
  );
  // Node.js would apply the source map of its own copy of a file, such as that of the scenario.
  const frames = mapStack(hideCounters(shown.map((call) => `\n    at ${String(call)}`).join('')));
  return mapFiles(String(formatLikeNode(error, [])) + frames, (file) => guest.project.toInside(file));
}

/** Replaces these members of `Error` during a run. */
export const STACK_TRACES = { stackTraceLimit: STACK_TRACE_LIMIT, prepareStackTrace };
