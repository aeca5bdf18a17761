/** Decides whether the end of a process is a violation. */
import { DiskError, SECOND, type Micros, type Rule } from '@barksim/sim-core';
import { UNSETTLED_AWAIT, type Guest } from '../guest/guest.ts';
import { isBug } from '../tester/step-errors.ts';
import { adviseErrorListener } from '../node-internals/error-events.ts';

/**
 * Which ends of a process are violations. `report-exits`: an error that nothing catches, and an exit code other than 0.
 * `report`: only the error. `restart`: none. The process starts again after other ends than exit code 0.
 */
export type ErrorPolicy = 'report-exits' | 'report' | 'restart';

/** Returns the rule that this end of a process violates, if any. `isUncaught`: whether an error ended it. */
export type JudgeEnd = (isUncaught: boolean, guest: Guest) => keyof typeof EXPECTED | undefined;

const EXPECTED = {
  'process/no-crash': 'no error ends the process',
  'process/stays-up': 'without faults, no error ends the process',
} satisfies Partial<Record<Rule, string>>;

/** The start of a process lasts at most this long. That includes the usual timeouts for connecting. */
const START_MICROS: Micros = 35 * SECOND;
/** The time that its servers need after the faults. */
const RECOVERY_MICROS: Micros = SECOND;

/** Reports the violation, if there is one. Then throws the error that has ended the process, if there is one. */
export function checkEnd(guest: Guest): void {
  const { uncaught, exitCode } = guest;
  // As for other programs, a process may stop because of a failing disk. It starts again later.
  const isFromDiskFault = uncaught === undefined ? guest.machine.hasDiskFault : isDiskFault(uncaught.error);
  // A process that was asked to stop may end with any code, such as 143.
  const isStopping = guest.machine.stopMicros !== undefined;
  const hasFailed =
    (uncaught !== undefined || (exitCode !== 0 && !isStopping)) && !isFromDiskFault && !failsFast(guest);
  const rule = hasFailed ? guest.options.judgeEnd?.(uncaught !== undefined, guest) : undefined;
  if (rule !== undefined) {
    const seen =
      uncaught === undefined ? describeExit(guest) : uncaught.description + adviseErrorListener(uncaught.thrown);
    guest.probe.always(false, rule, EXPECTED[rule], seen);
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

function describeExit({ hostName, exitCode, isLoading, lastOutput }: Guest): string {
  const reason = isLoading && exitCode === UNSETTLED_AWAIT ? ', because its top-level await can never end' : '';
  return `${hostName} exits with code ${exitCode}${reason}; ${lastOutput.describe()}`;
}

function isDiskFault(error: unknown): boolean {
  return error instanceof Error && error.cause instanceof DiskError;
}
