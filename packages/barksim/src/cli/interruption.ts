/** Handles Ctrl-C and SIGTERM. Outside these functions, either signal ends the process immediately. */
import { Worker } from 'node:worker_threads';
import { InterruptedError } from '@barksim/project';
import type { SignalStatus, SignalPolicy } from './signal-thread.ts';

const GRACE_MILLIS = 5_000;

/** Work that can be interrupted. `leaveSummary` sets the text to print if the process has to be killed. */
type Interruptible<T> = (signal: AbortSignal, leaveSummary: (text: string) => void) => Promise<T>;

/**
 * Runs `work`. The first Ctrl-C or SIGTERM aborts its signal so that it can report partial results. The process is
 * killed if that takes more than five seconds, or on a second Ctrl-C.
 */
export function untilInterrupted<T>(work: Interruptible<T>): Promise<T> {
  return withSignalThread({ graceMillis: GRACE_MILLIS }, work);
}

/** Runs `work`, which writes the file `unfinished`. Ctrl-C and SIGTERM delete that file and end the process. */
export function whileWriting<T>(unfinished: string, work: () => Promise<T>): Promise<T> {
  return withSignalThread({ graceMillis: 0, unfinished }, work);
}

async function withSignalThread<T>(policy: SignalPolicy, work: Interruptible<T>): Promise<T> {
  const interruption = new AbortController();
  const program = new URL('../../dist/cli/signal-thread.js', import.meta.url);
  // Drop NODE_OPTIONS, because preloading its modules would only waste time.
  const env = { ...process.env, NODE_OPTIONS: '' };
  const thread = new Worker(program, { workerData: policy, execArgv: ['--expose-internals'], env });
  const exited = new Promise((resolve) => thread.once('exit', resolve));
  await new Promise<void>((resolve) => {
    thread.on('message', (status: SignalStatus) => (status === 'listening' ? resolve() : interruption.abort()));
    // If this Node.js version lacks the internal signal module, signals end the process immediately.
    thread.on('error', () => resolve());
  });
  thread.unref();
  let failure: unknown;
  try {
    return await work(interruption.signal, (text) => thread.postMessage(text));
  } catch (error) {
    failure = error;
  } finally {
    thread.ref();
    // Terminating the thread could lose a signal that it hasn't seen yet.
    thread.postMessage(null);
    await exited;
  }
  // Ctrl-C also makes barksim's child processes fail, such as the compiler. Report that as an interruption.
  throw interruption.signal.aborted ? new InterruptedError() : failure;
}
