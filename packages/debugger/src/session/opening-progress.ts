/** Shows progress in the terminal while a run executes for the first time. */
import type { Writable } from 'node:stream';
import { listenToHeartbeat } from '@barksim/sim-core';
import { listenToPreparations } from '@barksim/sim-core/internal';

export const CLEAR_LINE = '\r\x1b[2K';

/** Shows progress while calling `open`, which must be synchronous. Prints nothing for a short run. */
export function withOpeningProgress<Result>(output: Writable, open: () => Result): Result {
  let isShown = false;
  const stopListening = listenToHeartbeat(({ events }) => {
    isShown = true;
    output.write(`${CLEAR_LINE}running: event ${events} (Ctrl-C quits)`);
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
