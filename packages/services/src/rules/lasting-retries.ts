/** The part of the rule `process/retries-subside` that finds calls which go on after the faults. It only warns. */
import { formatDuration } from '@barksim/sim-core';
import { CALL_RATE_WINDOW } from '../watch/call-history.ts';
import { at, inFile } from '../watch/places.ts';
import type { WatchedProcess } from '../watch/watched-process.ts';
import type { ProcessSuspicion, Surroundings } from './suspicion.ts';

/** Other seeds may make more calls than the one without faults: this many times as much, and a few more. */
const FACTOR = 2;
const MARGIN = 10;

export function findLastingRetries(watched: WatchedProcess, surroundings: Surroundings): ProcessSuspicion[] {
  return [...findForgottenRetries(watched), ...findRaisedRate(watched, surroundings)].map((each) => ({
    ...each,
    isWarning: true,
  }));
}

/** Finds intervals that a failed call has started, and that go on although a later one of the same code has ended. */
function findForgottenRetries({ resources, callHistory }: WatchedProcess): ProcessSuspicion[] {
  return resources
    .list('interval')
    .filter(
      ({ site, openedMicros }) =>
        callHistory.hasFailedAt(openedMicros) && site.closed.some((other) => other.openedMicros > openedMicros),
    )
    .map(({ site, target, openedMicros }) => ({
      subject: `keeps an interval of a failed call${inFile(site.place)}`,
      seen:
        `still runs an interval of ${target}${at(site.place)} that it has started when a call failed. ` +
        'Clear the earlier interval before you start another one, or retry with setTimeout()',
      sinceMicros: openedMicros,
    }));
}

function findRaisedRate(
  watched: WatchedProcess,
  { group, usualCalls, faultsEndMicros }: Surroundings,
): ProcessSuspicion[] {
  if (usualCalls === undefined) return [];
  const counts = group.map(({ callHistory }) => callHistory.recent.length);
  const total = counts.reduce((sum, count) => sum + count, 0);
  const { recent } = watched.callHistory;
  // The busiest process stands for its group.
  if (total <= FACTOR * usualCalls + MARGIN || recent.length < Math.max(...counts)) return [];
  const { kind, socket } = recent.at(-1)!;
  const seen =
    `${group.length > 1 ? 'and its group make' : 'makes'} ${total} calls in ${formatDuration(CALL_RATE_WINDOW)}, such as ${kind}${at(socket.site.place)}. ` +
    `Without faults, there are at most ${usualCalls}. Limit the retries, and start no second loop after an error or a reconnect`;
  return [{ subject: 'makes more calls after the faults', seen, sinceMicros: faultsEndMicros }];
}
