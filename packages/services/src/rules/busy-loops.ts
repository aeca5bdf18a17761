/** The `process/no-busy-loop` rule: a process must not spin without ever waiting for an event. */
import { currentStack, locateCall, locateCaller, type BusyStep } from '@barksim/processes';
import { inFile } from '../watch/places.ts';
import type { WatchedProcess } from '../watch/watched-process.ts';

const RULE = 'process/no-busy-loop';

/** Reports and restarts a spinning process. Returns false, and does nothing, if the rule is off. */
export function stopBusyProcess(watched: WatchedProcess, step: BusyStep, limit: number): boolean {
  if (!watched.options.isOn(RULE)) return false;
  const place = (step === 'iterations' ? locateCall : locateCaller)(currentStack());
  const where = step === 'iterations' ? 'of the loop at' : `in a row, ${step === 'promises' ? 'created' : 'set'} at`;
  watched.reportAndRestart({
    rule: RULE,
    subject: `loops${inFile(place)}`,
    expected: 'the process eventually goes idle and waits for I/O or a timer',
    seen: `${limit} ${step} ${where} ${place ?? 'an unknown place'}`,
  });
  return true;
}
