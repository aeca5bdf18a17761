/**
 * A host for single-node tests that records what the node does. Nothing happens automatically: the test sets the
 * clocks, fires timers and completes syncs.
 */
import { DiskError } from '../disk/disk-error.ts';
import { deepFreeze } from '../fingerprint/deep-freeze.ts';
import { SimHistory, type OperationRecord } from '../history/history.ts';
import type { NodeId, TimerId, Typed } from '../values/ids.ts';
import type { Host, NodeClock, HistoryWriter, Probe } from '../contract/node-contract.ts';
import { readAlways } from '../properties/check-result.ts';
import type { Micros } from '../values/time.ts';
import { ContractError } from '../validation/contract-error.ts';
import { ScriptedDisk } from './scripted-disk.ts';
import { ScriptedRandom } from './scripted-random.ts';

export interface Sent<Message> {
  readonly to: NodeId;
  readonly message: Message;
}

export interface PendingTimer<Timer> {
  readonly timer: Timer;
  /** When the timer fires, on the monotonic clock. */
  readonly dueMicros: Micros;
}

/** A host that records what a program does. */
export class ScriptedHost<Message extends Typed = Typed, Timer extends Typed = Typed> implements Host<Message, Timer> {
  readonly id: NodeId;
  /** Messages that the node has sent. Tests may clear the list. */
  sent: Sent<Message>[] = [];
  /** The `sendWhenDurable` messages and `whenDurable` timers that are waiting for `endSync`. */
  awaitingSync: (Sent<Message> | { readonly timer: Timer })[] = [];
  readonly timers = new Map<TimerId, PendingTimer<Timer>>();
  /** Names that the program passed to `probe.sometimes`. */
  readonly reached: string[] = [];
  readonly notes: string[] = [];
  readonly disk = new ScriptedDisk((timer, delay) => void this.after(delay, timer as Timer));
  readonly random = new ScriptedRandom();
  monotonicMicros: Micros = 0;
  /** Difference between the wall clock and the monotonic clock. */
  wallOffsetMicros: Micros = 0;
  readonly #history = new SimHistory(() => ({ eventIndex: 0, atMicros: this.monotonicMicros }));
  #timerCount = 0;

  constructor(id: NodeId = 0) {
    this.id = id;
  }

  send(to: NodeId, message: Message): void {
    this.sent.push({ to, message: deepFreeze(message) });
  }

  sendWhenDurable(to: NodeId, message: Message): void {
    if (this.disk.isClean) this.send(to, message);
    else this.awaitingSync.push({ to, message: deepFreeze(message) });
  }

  whenDurable(timer: Timer): void {
    this.awaitingSync.push({ timer: deepFreeze(timer) });
  }

  /** Makes all writes durable and sends the waiting messages. Returns the notifications to pass to `onTimer`. */
  endSync(): Timer[] {
    this.disk.endSync();
    const notifications: Timer[] = [];
    for (const waiting of this.awaitingSync.splice(0)) {
      if ('timer' in waiting) notifications.push(waiting.timer);
      else this.sent.push(waiting);
    }
    return notifications;
  }

  /** Fails the sync, dropping its writes and anything waiting on them. Returns the error to pass to `onSyncFailed`. */
  failSync(): DiskError {
    this.disk.failSync();
    this.awaitingSync = [];
    return new DiskError('EIO', 'sync', `the disk of node ${this.id}`);
  }

  /** Discards all timers and unsynced writes, and marks open operations as `unknown`. */
  crash(): void {
    this.disk.losePower();
    this.awaitingSync = [];
    this.timers.clear();
    this.#history.abandon(this.id);
  }

  exit(code: number): never {
    throw new Error(`the program exited with status ${code}`);
  }

  after(delay: Micros, timer: Timer): TimerId {
    this.#timerCount += 1;
    this.timers.set(this.#timerCount, { timer: deepFreeze(timer), dueMicros: this.#dueMicros(timer, delay) });
    return this.#timerCount;
  }

  resetTimer(id: TimerId, delay: Micros): boolean {
    const pending = this.timers.get(id);
    if (pending === undefined) return false;
    this.timers.set(id, { timer: pending.timer, dueMicros: this.#dueMicros(pending.timer, delay) });
    return true;
  }

  #dueMicros({ type }: Timer, delay: Micros): Micros {
    if (Number.isInteger(delay) && delay >= 0) return this.monotonicMicros + delay;
    throw new ContractError(`timer ${type} has a delay of ${delay}: expected microseconds, an integer >= 0`);
  }

  cancelTimer(id: TimerId): void {
    this.timers.delete(id);
  }

  /** Removes the earliest pending timer of this type and returns it, so you can pass it to `onTimer`. */
  takeTimer(type: Timer['type']): Timer {
    const pending = [...this.timers].sort(([, left], [, right]) => left.dueMicros - right.dueMicros);
    const found = pending.find(([, { timer }]) => timer.type === type);
    if (found === undefined) {
      const types = pending.map(([, { timer }]) => timer.type).join(', ');
      throw new Error(`no timer ${type} is pending; ${types === '' ? 'there are no timers' : `pending: ${types}`}`);
    }
    this.timers.delete(found[0]);
    return found[1].timer;
  }

  readonly clock: NodeClock = {
    wall: () => this.monotonicMicros + this.wallOffsetMicros,
    monotonic: () => this.monotonicMicros,
  };

  readonly probe: Probe = {
    always: (condition, name, expected, seen) => {
      const wrong = readAlways(condition, name, seen);
      if (wrong !== undefined) throw new Error(`violation of ${name}: expected ${expected}; seen: ${wrong}`);
    },
    sometimes: (name) => void this.reached.push(name),
    note: (text) => void this.notes.push(typeof text === 'string' ? text : text()),
  };

  readonly history: HistoryWriter = {
    invoke: (operation) => this.#history.invoke(this.id, deepFreeze(operation)),
    ok: (id, result) => this.#history.end(this.id, id, 'ok', deepFreeze(result)),
    fail: (id, reason) => this.#history.end(this.id, id, 'failed', reason),
    unknown: (id, reason) => this.#history.end(this.id, id, 'unknown', reason),
  };

  /** The operations that this node recorded, with their outcomes. */
  get operations(): readonly OperationRecord[] {
    return this.#history.operations;
  }
}
