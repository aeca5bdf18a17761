/** Decides whether a process exit is a violation. */
import {
  adviseErrorListener,
  emitterOfError,
  locateError,
  locateOwnError,
  UNSETTLED_AWAIT,
  type Guest,
} from '@barksim/processes';
import { aboutThrow, ALLOWED_ERROR, type RuleFinding } from '@barksim/sim-core';
import { inFile } from '../watch/places.ts';
import type { WatchedProcess } from '../watch/watched-process.ts';
import { reportAssertion } from './assertions.ts';
import { titleOfError } from './error-title.ts';

/** The exit code that a shell reports for SIGSEGV. */
const SEGMENTATION_FAULT = 139;

/** Reports a process exit, unless the scenario allows it. */
export function checkEnd(watched: WatchedProcess): void {
  const { guest, options } = watched;
  const { uncaught, exitCode, machine } = guest;
  const { child } = guest.options;
  // A child's exit is its parent's concern, unless an assertion failed. Cluster workers count as the service itself.
  if (child !== undefined && (uncaught === undefined || child.member === undefined)) {
    if (uncaught?.thrown instanceof Error && uncaught.thrown.name === 'AssertionError')
      reportAssertion(watched, uncaught.description, true);
    return;
  }
  if (watched.isStoppedByRule || watched.isExitExpected) return;
  // A process that was asked to stop can exit with any code, such as 143.
  if (uncaught !== undefined || (exitCode !== 0 && machine.stopMicros === undefined)) {
    if (options.onFailure === undefined) reportFailure(watched);
    else options.onFailure(guest);
  }
  const pending = exitCode === 0 && guest.hasRunOutOfWork ? guest.topLevelCalls.findPending() : undefined;
  if (pending === undefined) return;
  watched.report({
    rule: 'process/finishes',
    subject: `exits while a call${inFile(pending)} is still pending`,
    expected: 'every top-level async call, such as main(), finishes (disable this rule for background loops)',
    seen: `${watched.hostName} exits with nothing left to do, but the call at ${pending} is still pending`,
  });
}

function reportFailure(watched: WatchedProcess): void {
  const { guest, options } = watched;
  const { uncaught, probe } = guest;
  const isDeclared = options.onError === 'restart' || (options.onError === 'report' && uncaught === undefined);
  // Stopping is the only safe response to some disk errors. The checks still see the data after the restart.
  const mayStop = probe.hasHadDiskError() && guest.exitCode !== SEGMENTATION_FAULT;
  const isAllowed = isDeclared || mayStop;
  const isReported = !isAllowed && options.isOn('process/no-crash');
  const policy = uncaught === undefined ? 'report' : 'restart';
  const advice = probe.isUndisturbed() ? '' : ` (if it is meant to exit and restart, set onError: '${policy}')`;
  const description = uncaught === undefined ? describeExit(watched) : describeError(uncaught, guest.mask);
  if (isAllowed && uncaught !== undefined) probe.sometimes(ALLOWED_ERROR + description.subject);
  watched.report({
    // Without faults, a failing process is always a problem, regardless of `onError`.
    rule: isReported ? 'process/no-crash' : 'process/stays-up',
    expected: isReported ? `no error ends the process${advice}` : 'without faults, no error ends the process',
    ...description,
    ...(watched.failsAtStart && {
      seen: [description.seen, ...watched.listObstacles()].join('. '),
      endsRun: 'immediately',
    }),
    error: uncaught?.error,
    about: aboutThrow(uncaught?.place),
  });
}

type Description = Pick<RuleFinding, 'subject' | 'seen'>;

function describeError(
  { error, thrown, description }: NonNullable<Guest['uncaught']>,
  mask: Guest['mask'],
): Description {
  const stack = error instanceof Error ? String(error.stack) : '';
  const seen = description + adviseErrorListener(thrown);
  const emitter = emitterOfError(thrown);
  if (emitter === undefined)
    return { subject: `throws ${titleOfError(thrown, mask)}${inFile(locateError(stack))}`, seen };
  // Adding one listener fixes all of an emitter's errors, so they share a title regardless of message or origin.
  return { subject: `has no 'error' listener on ${emitter}${inFile(locateOwnError(stack))}`, seen };
}

function describeExit({ guest, lastOutput }: WatchedProcess): Description {
  const { hostName, isLoading, exitCode } = guest;
  const reason = isLoading && exitCode === UNSETTLED_AWAIT ? ', because its top-level await can never settle' : '';
  const subject = `exits with code ${exitCode}`;
  return { subject, seen: `${hostName} ${subject}${reason}; ${lastOutput.describe()}` };
}
