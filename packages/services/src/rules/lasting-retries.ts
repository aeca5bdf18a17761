/** The part of `process/retries-subside` that warns about retry timers that are never cleared. */
import { at, inFile } from '../watch/places.ts';
import type { WatchedProcess } from '../watch/watched-process.ts';
import type { ProcessSuspicion } from './suspicion.ts';

/**
 * Finds leaked retry timers: `setInterval` timers that were started when a call failed and are still running, even
 * though the same code has since started and cleared another one.
 */
export function findLastingRetries({ resources, callHistory }: WatchedProcess): ProcessSuspicion[] {
  return resources
    .list('interval')
    .filter(
      ({ site, openedMicros }) =>
        callHistory.hasFailedAt(openedMicros) && site.closed.some((other) => other.openedMicros > openedMicros),
    )
    .map(({ site, target, openedMicros }) => ({
      subject: `never clears a retry interval${inFile(site.place)}`,
      seen:
        `still has a timer that repeats every ${target}${at(site.place)}, which it started when a call failed. ` +
        'Clear the earlier interval before you start another one, or retry with setTimeout()',
      sinceMicros: openedMicros,
      isWarning: true,
    }));
}
