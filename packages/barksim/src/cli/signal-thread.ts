/**
 * Entry point of the thread that receives Ctrl-C and SIGTERM. A handler in the main thread would have to wait for the end
 * of a run, because runs are synchronous.
 *
 * Node.js gives signals only to the main thread. This file assumes that its module `internal/process/signal` also works
 * in other threads. The thread needs `--expose-internals` to load it.
 */
import fs from 'node:fs';
import { createRequire } from 'node:module';
import { parentPort, workerData } from 'node:worker_threads';

export interface SignalPolicy {
  /** Wall-clock time from the first signal until the process is ended. A second Ctrl-C ends it at once. */
  readonly graceMillis: number;
  /** A file to delete before that. */
  readonly unfinished?: string;
}

export type SignalNews = 'listening' | 'interrupted';

const SIGNALS = ['SIGINT', 'SIGTERM'] as const;
/** Time for a message to be written, and for a signal to take effect. */
const PAUSE_MILLIS = 200;

const { graceMillis, unfinished } = workerData as SignalPolicy;
const { startListeningIfSignal, stopListeningIfSignal } = createRequire(import.meta.url)('internal/process/signal');
let isInterrupted = false;
/** The last one that the main thread has sent. */
let summary = '';

function tell(news: SignalNews): void {
  parentPort!.postMessage(news);
}

function onSignal(signal: NodeJS.Signals): void {
  // `timeout` and package managers deliver SIGTERM twice: to the process, and to its group.
  if (isInterrupted && signal === 'SIGTERM') return;
  if (isInterrupted || graceMillis === 0) return endProcess(signal);
  isInterrupted = true;
  tell('interrupted');
  setTimeout(() => {
    const stopped = `barksim: stopped, because it was still busy ${graceMillis / 1_000} s after ${signal}`;
    // Asynchronous, because the reader of a pipe can block it.
    fs.write(2, `\n${summary}${stopped}\n`, () => {});
    setTimeout(endProcess, PAUSE_MILLIS, signal);
  }, graceMillis);
}

/** Sends the signal again, without a handler. Real servers notice the end of the process, and clean up. */
function endProcess(signal: NodeJS.Signals): void {
  if (unfinished !== undefined) fs.rmSync(unfinished, { force: true });
  process.removeListener(signal, onSignal);
  stopListeningIfSignal(signal);
  process.kill(process.pid, signal);
  // A module of the scenario may have a handler of its own.
  setTimeout(() => process.kill(process.pid, 'SIGKILL'), PAUSE_MILLIS);
}

for (const signal of SIGNALS) {
  process.on(signal, onSignal);
  startListeningIfSignal(signal);
}
// This also keeps the thread alive, which handlers of signals do not.
parentPort!.on('message', (text: string | null) => {
  if (text !== null) summary = text && `${text}\n`;
  // Null ends this thread. The loop first polls once more, for a signal that has already arrived.
  else setImmediate(() => setImmediate(() => process.exit()));
});
tell('listening');
