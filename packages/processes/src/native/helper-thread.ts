/**
 * A real thread that runs native code while the simulation blocks. Asynchronous native functions need a real event
 * loop, and the simulator's own is blocked during a run. The thread starts on first use and is shared by all runs.
 */
import { MessageChannel, receiveMessageOnPort, Worker, type MessagePort } from 'node:worker_threads';
import { withoutGuards } from '@barksim/sim-core/internal';
import { outsideOfGuests } from '../guest/current-guest.ts';
import type { Operation, Reply } from './helper-messages.ts';

/** The real `Atomics.wait`, saved before a run replaces it. */
const { wait } = Atomics;

/** How long to wait for a reply, in wall-clock time. */
const TIMEOUT_MILLIS = 60_000;

interface Thread {
  readonly worker: Worker;
  readonly port: MessagePort;
  /** The sequence number of the last completed request. */
  readonly lastAnswered: Int32Array;
}

let thread: Thread | undefined;
let lastRequest = 0;

function start(): Thread {
  const { port1, port2 } = new MessageChannel();
  const lastAnswered = new Int32Array(new SharedArrayBuffer(4));
  // Always use the compiled file, even when tests load this module from `src`.
  const worker = new Worker(new URL('../../dist/native/helper-program.js', import.meta.url), {
    workerData: { port: port2, lastAnswered },
    transferList: [port2],
    env: {},
    execArgv: ['--no-warnings'],
  });
  worker.unref();
  return { worker, port: port1, lastAnswered };
}

/** Blocks until the helper thread completes the operation. Returns undefined if it times out. */
export function askHelper(session: number, operation: Operation): Reply | undefined {
  return outsideOfGuests(() => {
    const { worker, port, lastAnswered } = (thread ??= withoutGuards(start));
    lastRequest += 1;
    port.postMessage({ ...operation, session, number: lastRequest });
    for (;;) {
      const answered = Atomics.load(lastAnswered, 0);
      const reply = receiveMessageOnPort(port)?.message as Reply | undefined;
      // Skip any stale reply left behind by a terminated run.
      if (reply?.number === lastRequest) return reply;
      if (reply === undefined && wait(lastAnswered, 0, answered, TIMEOUT_MILLIS) === 'timed-out') break;
    }
    void worker.terminate();
    thread = undefined;
    return undefined;
  });
}

/** Tells the helper thread to free the native objects that belonged to a process that has exited. */
export function releaseSession(session: number): void {
  outsideOfGuests(() => thread?.port.postMessage({ type: 'release', session, number: 0 }));
}
