/** Decides whether the end of a process is a violation. */
import { locateError } from '../loader/source-positions.ts';
import { titleOfError } from '../checks/error-title.ts';
import { inFile } from '../checks/suspicion.ts';
import { UNSETTLED_AWAIT, type Guest } from '../guest/guest.ts';
import { adviseErrorListener } from '../node-internals/error-events.ts';

/**
 * Which ends of a process are violations. `report-exits`: an error that nothing catches, and an exit code other than 0.
 * `report`: only the error. `restart`: none. The process starts again after other ends than exit code 0.
 */
export type ErrorPolicy = 'report-exits' | 'report' | 'restart';

/** Reports the end of a process, unless the scenario allows it. */
export function checkEnd(guest: Guest): void {
  const { uncaught, exitCode, machine, options } = guest;
  if (guest.isStoppedByRule) return;
  // A process that was asked to stop may end with any code, such as 143.
  if (uncaught !== undefined || (exitCode !== 0 && machine.stopMicros === undefined))
    (options.onFailure ?? reportFailure)(guest);
  const pending = exitCode === 0 && guest.hasRunOutOfWork ? guest.topLevelCalls.findPending() : undefined;
  if (pending === undefined) return;
  guest.report({
    rule: 'process/finishes',
    subject: `exits while a call${inFile(pending)} still waits`,
    expected: 'the functions that a program starts return (disable this rule for a loop in the background)',
    seen: `${guest.hostName} exits with nothing left to do, but the call at ${pending} still waits`,
  });
}

function reportFailure(guest: Guest): void {
  const { uncaught, probe, options } = guest;
  const isAllowed = options.onError === 'restart' || (options.onError === 'report' && uncaught === undefined);
  const isReported = !isAllowed && options.isOn?.('process/no-crash') === true;
  const policy = uncaught === undefined ? 'report' : 'restart';
  const advice = probe.isUndisturbed() ? '' : ` (if it is meant to end and start again, set onError: '${policy}')`;
  guest.report({
    // Without faults, no value of `onError` allows an end.
    rule: isReported ? 'process/no-crash' : 'process/stays-up',
    expected: isReported ? `no error ends the process${advice}` : 'without faults, no error ends the process',
    ...(uncaught === undefined ? describeExit(guest) : describeError(uncaught, guest.mask)),
    ...(guest.failsAtStart && { endsRun: 'at once' }),
    error: uncaught?.error,
  });
}

interface Description {
  readonly subject: string;
  readonly seen: string;
}

function describeError(
  { error, thrown, description }: NonNullable<Guest['uncaught']>,
  mask: Guest['mask'],
): Description {
  const place = error instanceof Error ? locateError(String(error.stack)) : undefined;
  return {
    subject: `throws ${titleOfError(thrown, mask)}${inFile(place)}`,
    seen: description + adviseErrorListener(thrown),
  };
}

function describeExit({ hostName, isLoading, exitCode, lastOutput }: Guest): Description {
  const reason = isLoading && exitCode === UNSETTLED_AWAIT ? ', because its top-level await can never end' : '';
  const subject = `exits with code ${exitCode}`;
  return { subject, seen: `${hostName} ${subject}${reason}; ${lastOutput.describe()}` };
}
