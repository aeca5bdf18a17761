/** Shows on a terminal that the first execution of a run is in progress. */
import type { Writable } from 'node:stream';
import { listenToHeartbeat } from '@barksim/sim-core';
import { listenToPreparations } from '@barksim/sim-core/internal';

export const CLEAR_LINE = '\r\x1b[2K';

/** `open` is synchronous. A short run shows nothing. */
export function withOpeningProgress<Result>(output: Writable, open: () => Result): Result {
  let isShown = false;
  const stopListening = listenToHeartbeat(({ events }) => {
    isShown = true;
    output.write(`${CLEAR_LINE}running: event ${events} (Ctrl-C ends the debugger)`);
  });
  const stopAnnouncing = listenToPreparations((text) => output.write(`${CLEAR_LINE}${text}\n`));
  try {
    return open();
  } finally {
    stopListening();
    stopAnnouncing();
    if (isShown) output.write(CLEAR_LINE);
  }
}
