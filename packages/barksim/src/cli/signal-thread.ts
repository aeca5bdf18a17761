/**
 * Entry point for the thread that receives Ctrl-C and SIGTERM. Runs are synchronous, so a handler on the main thread
 * would have to wait for the current run to finish.
 *
 * Node.js normally delivers signals only to the main thread. This file relies on `internal/process/signal` also working
 * in other threads, and needs `--expose-internals` to load it.
 */
import fs from 'node:fs';
import { createRequire } from 'node:module';
import { parentPort, workerData } from 'node:worker_threads';

export interface SignalPolicy {
  /** Wall-clock time from the first signal until the process is killed. A second Ctrl-C kills it immediately. */
  readonly graceMillis: number;
  /** A partially written file to delete before exiting. */
  readonly unfinished?: string;
}

export type SignalStatus = 'listening' | 'interrupted';

const SIGNALS = ['SIGINT', 'SIGTERM'] as const;
/** How long to wait for a message to be written or a signal to take effect. */
const PAUSE_MILLIS = 200;

const { graceMillis, unfinished } = workerData as SignalPolicy;
const { startListeningIfSignal, stopListeningIfSignal } = createRequire(import.meta.url)('internal/process/signal');
let isInterrupted = false;
/** The results so far, sent by the main thread. Printed if the process has to be killed. */
let summary = '';

function notify(status: SignalStatus): void {
  parentPort!.postMessage(status);
}

function onSignal(signal: NodeJS.Signals): void {
  // `timeout` and package managers deliver SIGTERM twice, once to the process and once to its group.
  if (isInterrupted && signal === 'SIGTERM') return;
  if (isInterrupted || graceMillis === 0) return endProcess(signal);
  isInterrupted = true;
  notify('interrupted');
  setTimeout(() => {
    const stopped = `barksim: forced to exit because it was still busy ${graceMillis / 1_000} s after ${signal}`;
    // Write asynchronously, because a full pipe would block.
    fs.write(2, `\n${summary}${stopped}\n`, () => {});
    setTimeout(endProcess, PAUSE_MILLIS, signal);
  }, graceMillis);
}

/** Removes the handler and raises the signal again. Real servers notice that the process is gone and clean up. */
function endProcess(signal: NodeJS.Signals): void {
  if (unfinished !== undefined) fs.rmSync(unfinished, { force: true });
  process.removeListener(signal, onSignal);
  stopListeningIfSignal(signal);
  process.kill(process.pid, signal);
  // The scenario's code may have installed its own handler.
  setTimeout(() => process.kill(process.pid, 'SIGKILL'), PAUSE_MILLIS);
}

for (const signal of SIGNALS) {
  process.on(signal, onSignal);
  startListeningIfSignal(signal);
}
// Unlike the signal handlers, this listener keeps the thread alive.
parentPort!.on('message', (text: string | null) => {
  if (text !== null) summary = text && `${text}\n`;
  // Null ends this thread. Let the event loop poll once more first, in case a signal is already pending.
  else setImmediate(() => setImmediate(() => process.exit()));
});
notify('listening');
