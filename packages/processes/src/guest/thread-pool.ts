/** Node's thread pool, in virtual time. */
import type { Typed } from '@barksim/sim-core';
import { AsyncScope } from './async-scope.ts';
import type { Guest } from './guest.ts';

const THREADS = 4;

/** Fires when it is time to run a system call from the thread pool. */
export interface SystemCallTimer extends Typed {
  readonly type: 'system-call';
  readonly call: number;
}

export class ThreadPool {
  readonly #guest: Guest;
  readonly #waitingCalls = new Map<number, () => void>();
  #lastCall = 0;
  #lastStartedCall = 0;
  #busyThreads = 0;

  constructor(guest: Guest) {
    this.#guest = guest;
  }

  get keepsRunning(): boolean {
    return this.#waitingCalls.size > 0;
  }

  /** Queues a system call, which runs after a random delay. The process stays alive until then. */
  call(call: () => void): void {
    this.#lastCall += 1;
    this.#waitingCalls.set(this.#lastCall, call);
    this.#startCalls();
  }

  #startCalls(): void {
    while (this.#busyThreads < THREADS && this.#lastStartedCall < this.#lastCall) {
      this.#busyThreads += 1;
      this.#lastStartedCall += 1;
      const timer: SystemCallTimer = { type: 'system-call', call: this.#lastStartedCall };
      const { jitter, listener } = this.#guest;
      this.#guest.use((host) => host.after(jitter.poolMicros() + (listener.poolDelayMicros?.() ?? 0), timer));
    }
  }

  onSystemCall(id: number): void {
    const call = this.#waitingCalls.get(id)!;
    this.#waitingCalls.delete(id);
    this.#busyThreads -= 1;
    this.#startCalls();
    this.#guest.enter(call);
  }
}

/** Completes a job that Node.js would send to the real thread pool. The caller has already done the work. */
export function callBackLater(guest: Guest, complete: () => void): void {
  const scope = new AsyncScope(guest, 'WORK');
  guest.threadPool.call(() => scope.callOnce(complete));
}
