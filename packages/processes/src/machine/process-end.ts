/** Decides whether the end of a process is a violation. */
import type { RunRules } from '@barksim/authoring/internal';
import { DiskError, SECOND, type Micros, type Rule } from '@barksim/sim-core';
import { UNSETTLED_AWAIT, type Guest } from '../guest/guest.ts';
import { isBug } from '../tester/step-errors.ts';
import { adviseErrorListener } from '../node-internals/error-events.ts';

/**
 * Which ends of a process are violations. `report-exits`: an error that nothing catches, and an exit code other than 0.
 * `report`: only the error. `restart`: none. The process starts again after other ends than exit code 0.
 */
export type ErrorPolicy = 'report-exits' | 'report' | 'restart';

/** Returns the rule that the failure of a process violates, if any. */
export type JudgeEnd = (guest: Guest) => { readonly rule: Rule; readonly expected: string } | undefined;

/** The start of a process lasts at most this long. That includes the usual timeouts for connecting. */
const START_MICROS: Micros = 35 * SECOND;
/** The time that its servers need after the faults. */
const RECOVERY_MICROS: Micros = SECOND;

export function judgeEnds(group: string, onError: ErrorPolicy, { isOn, hasDrawnFaults }: RunRules): JudgeEnd {
  return (guest) => {
    const isReported = onError === 'report-exits' || (onError === 'report' && guest.uncaught !== undefined);
    // Without faults, no value of `onError` excuses an end.
    if (isReported && isOn('process/no-crash', group))
      return {
        rule: 'process/no-crash',
        expected: `no error ends the process${hasDrawnFaults ? advisePolicy(guest) : ''}`,
      };
    if (hasDrawnFaults || !isOn('process/stays-up', group)) return undefined;
    return { rule: 'process/stays-up', expected: 'without faults, no error ends the process' };
  };
}

/** Names the value of `onError` that allows an end which may be intended. Returns nothing for any other end. */
function advisePolicy(guest: Guest): string {
  const { uncaught, isLoading, callHistory, requests } = guest;
  if (uncaught === undefined) return isUnsettled(guest) ? '' : " (if it exits on purpose, set onError: 'report')";
  const isClientScript = isLoading && callHistory.hasConnected && requests.lastAnswerMicros < 0;
  const mayGiveUp = isClientScript && !isBug(uncaught.error) && adviseErrorListener(uncaught.thrown) === '';
  return mayGiveUp ? " (if a failed call may end it, set onError: 'restart')" : '';
}

/** Reports the violation, if there is one. Then throws the error that has ended the process, if there is one. */
export function checkEnd(guest: Guest): void {
  const { uncaught, exitCode } = guest;
  // As for other programs, a process may stop because of a failing disk. It starts again later.
  const isFromDiskFault = uncaught === undefined ? guest.machine.hasDiskFault : isDiskFault(uncaught.error);
  // A process that was asked to stop may end with any code, such as 143.
  const isStopping = guest.machine.stopMicros !== undefined;
  const hasFailed =
    (uncaught !== undefined || (exitCode !== 0 && !isStopping)) && !isFromDiskFault && !failsFast(guest);
  const violated = hasFailed ? guest.options.judgeEnd?.(guest) : undefined;
  if (violated !== undefined) {
    const seen =
      uncaught === undefined ? describeExit(guest) : uncaught.description + adviseErrorListener(uncaught.thrown);
    guest.probe.always(false, violated.rule, violated.expected, seen);
    // Test runners show its stack.
    if (uncaught !== undefined) throw uncaught.error;
  }
  const pending = exitCode === 0 && guest.hasRunOutOfWork ? guest.topLevelCalls.findPending() : undefined;
  if (pending !== undefined) {
    const seen = `${guest.hostName} exits with nothing left to do, but the call at ${pending} still waits`;
    guest.probe.always(
      false,
      'process/finishes',
      'the functions that a program starts return (disable this rule for a loop in the background)',
      seen,
    );
  }
}

/**
 * A restarted process may give up at its start while its servers have faults, and start again as under a supervisor. Its
 * first life shows how it handles faults later on. A start that keeps failing is reported after the faults.
 */
function failsFast({ clock, callHistory, requests, probe, uncaught }: Guest): boolean {
  const uptimeMicros = clock.eventMicros - clock.bootMicros;
  const isStarting = clock.bootMicros > 0 && uptimeMicros < START_MICROS && requests.lastAnswerMicros < 0;
  const hasStartedInFaults = probe.microsSinceFaults() - uptimeMicros < RECOVERY_MICROS;
  return isStarting && hasStartedInFaults && callHistory.hasConnected && !isBug(uncaught?.error);
}

function isUnsettled({ isLoading, exitCode }: Guest): boolean {
  return isLoading && exitCode === UNSETTLED_AWAIT;
}

function describeExit(guest: Guest): string {
  const { hostName, exitCode, lastOutput } = guest;
  const reason = isUnsettled(guest) ? ', because its top-level await can never end' : '';
  return `${hostName} exits with code ${exitCode}${reason}; ${lastOutput.describe()}`;
}

function isDiskFault(error: unknown): boolean {
  return error instanceof Error && error.cause instanceof DiskError;
}
