/**
 * A real thread that runs native code, while the simulation blocks. Asynchronous native functions need a real event loop,
 * which does not turn during a run. All runs share the thread. It starts on first use.
 */
import { MessageChannel, receiveMessageOnPort, Worker, type MessagePort } from 'node:worker_threads';
import { withoutGuards } from '@barksim/sim-core/internal';
import { outsideOfGuests } from '../guest/current-guest.ts';
import type { Operation, Reply } from './helper-messages.ts';

/** Runs refuse this function. */
const { wait } = Atomics;

/** In wall-clock time. */
const PATIENCE_MILLIS = 60_000;

interface Thread {
  readonly worker: Worker;
  readonly port: MessagePort;
  /** The number of the last request that has a reply. */
  readonly lastAnswered: Int32Array;
}

let thread: Thread | undefined;
let lastRequest = 0;

function start(): Thread {
  const { port1, port2 } = new MessageChannel();
  const lastAnswered = new Int32Array(new SharedArrayBuffer(4));
  // The compiled file, also if tests load this one from `src`.
  const worker = new Worker(new URL('../../dist/native/helper-program.js', import.meta.url), {
    workerData: { port: port2, lastAnswered },
    transferList: [port2],
    env: {},
    execArgv: ['--no-warnings'],
  });
  worker.unref();
  return { worker, port: port1, lastAnswered };
}

/** Blocks until the thread has done the operation. Returns undefined if that does not end. */
export function askHelper(session: number, operation: Operation): Reply | undefined {
  return outsideOfGuests(() => {
    const { worker, port, lastAnswered } = (thread ??= withoutGuards(start));
    lastRequest += 1;
    port.postMessage({ ...operation, session, number: lastRequest });
    for (;;) {
      const answered = Atomics.load(lastAnswered, 0);
      const reply = receiveMessageOnPort(port)?.message as Reply | undefined;
      // A run that was terminated may have left its reply.
      if (reply?.number === lastRequest) return reply;
      if (reply === undefined && wait(lastAnswered, 0, answered, PATIENCE_MILLIS) === 'timed-out') break;
    }
    void worker.terminate();
    thread = undefined;
    return undefined;
  });
}

/** Frees the references of a session. */
export function releaseSession(session: number): void {
  outsideOfGuests(() => thread?.port.postMessage({ type: 'release', session, number: 0 }));
}
