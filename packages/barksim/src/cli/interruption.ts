/** Ctrl-C and SIGTERM. Outside of these functions they have no handler, and end the process at once. */
import { Worker } from 'node:worker_threads';
import { InterruptedError } from '@barksim/project';
import type { SignalNews, SignalPolicy } from './signal-thread.ts';

const GRACE_MILLIS = 5_000;

/** `leaveSummary` sets the text that is printed if the process has to be ended. */
type Interruptible<T> = (signal: AbortSignal, leaveSummary: (text: string) => void) => Promise<T>;

/**
 * Runs `work`. The first Ctrl-C or SIGTERM aborts its signal, so that it can report what it has. The process ends if
 * `work` takes more than five seconds for that, or at a second Ctrl-C.
 */
export function untilInterrupted<T>(work: Interruptible<T>): Promise<T> {
  return withSignalThread({ graceMillis: GRACE_MILLIS }, work);
}

/** Runs `work`, which writes a file. Ctrl-C and SIGTERM delete the file, and end the process. */
export function whileWriting<T>(unfinished: string, work: () => Promise<T>): Promise<T> {
  return withSignalThread({ graceMillis: 0, unfinished }, work);
}

async function withSignalThread<T>(policy: SignalPolicy, work: Interruptible<T>): Promise<T> {
  const interruption = new AbortController();
  const program = new URL('../../dist/cli/signal-thread.js', import.meta.url);
  // Without NODE_OPTIONS, whose modules would only take time to load.
  const thread = new Worker(program, { workerData: policy, execArgv: ['--expose-internals'], env: {} });
  const exited = new Promise((resolve) => thread.once('exit', resolve));
  await new Promise<void>((resolve) => {
    thread.on('message', (news: SignalNews) => (news === 'listening' ? resolve() : interruption.abort()));
    // On a version of Node.js without this private module, signals end the process at once.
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
  // Ctrl-C also reaches the programs that barksim has started, such as the compiler, which then fail.
  throw interruption.signal.aborted ? new InterruptedError() : failure;
}
