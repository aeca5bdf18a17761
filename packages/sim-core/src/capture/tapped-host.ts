/**
 * Intercepts a program's calls to its `Host` and reduces them to a few basic kinds, so that they look the same when
 * recorded on a real cluster and when replayed in the simulator.
 */
import type { Disk } from '../disk/disk.ts';
import type { SimCell } from '../disk/sim-cell.ts';
import type { NodeId, TimerId, Typed } from '../values/ids.ts';
import type { AnyProgram, Host, NodeClock } from '../contract/node-contract.ts';
import { payloadText } from '../values/payload.ts';
import { wrapHost } from '../contract/wrap-host.ts';

export interface Tap {
  readonly clock: NodeClock;
  /** Sends a message to another node. */
  send(to: NodeId, message: Typed): void;
  /** Intercepts a call that leads to a timer event. `start` makes the underlying call. */
  timer(timer: Typed, start: (timer: Typed) => TimerId | void): TimerId;
  cancelTimer(id: TimerId): void;
  /** Intercepts a call that returns a number. `call` makes the underlying call. */
  result(kind: 'random' | 'reset' | 'free-space', call: () => number): number;
  beforeWrite(subject: 'log' | 'cell' | 'file'): void;
}

/** Timer types that carry messages: those waiting for a sync, and those a node sends to itself. */
export const TAP_TIMER_TYPES = ['durable-message', 'own-message'] as const;

interface MessageTimer {
  readonly type: (typeof TAP_TIMER_TYPES)[number];
  readonly to: NodeId;
  readonly message: Typed;
}

export function onTappedTimer(program: AnyProgram, state: unknown, timer: Typed, host: Host): void {
  const { type, to, message } = timer as MessageTimer;
  if (type === 'durable-message') host.send(to, message);
  else if (type === 'own-message') program.onMessage(state, message, to, host);
  else program.onTimer(state, timer, host);
}

export function tappedHost(host: Host, tap: Tap): Host {
  const { id, random } = host;
  const after = (delay: number, timer: Typed | MessageTimer): TimerId =>
    tap.timer(timer, (started) => host.after(delay, started));
  const whenDurable = (timer: Typed | MessageTimer): void => {
    host.disk.sync();
    tap.timer(timer, (started) => host.whenDurable(started));
  };
  const int = (low: number, high: number): number => tap.result('random', () => random.int(low, high));
  return wrapHost(host, {
    send: (to, message) => (to === id ? void after(0, { type: 'own-message', to, message }) : tap.send(to, message)),
    sendWhenDurable: (to, message) => whenDurable({ type: 'durable-message', to, message }),
    whenDurable,
    after,
    resetTimer: (timer, delay) => tap.result('reset', () => Number(host.resetTimer(timer, delay))) === 1,
    cancelTimer: (timer) => tap.cancelTimer(timer),
    clock: tap.clock,
    random: {
      next: () => tap.result('random', () => random.next()),
      int,
      chance: (ppm) => int(0, 999_999) < ppm,
      pick: (items) => items[int(0, items.length - 1)]!,
    },
    disk: tappedDisk(host.disk, tap),
  });
}

function tappedDisk(disk: Disk, tap: Tap): Disk {
  const written = <Target>(subject: 'log' | 'cell' | 'file', target: Target): Target => {
    tap.beforeWrite(subject);
    return target;
  };
  return {
    log: <Record>(name: string) => ({
      get firstIndex() {
        return disk.log(name).firstIndex;
      },
      get lastIndex() {
        return disk.log(name).lastIndex;
      },
      get: (index) => disk.log<Record>(name).get(index),
      append: (record: Record) => written('log', disk.log(name)).append(record),
      rewrite: (index) => disk.log(name).rewrite(index),
      truncateFrom: (index) => written('log', disk.log(name)).truncateFrom(index),
      compactTo: (index) => written('log', disk.log(name)).compactTo(index),
    }),
    cell: <Value>(name: string) => ({
      read: () => disk.cell<Value>(name).read(),
      // The module loader for processes needs `peek`, which only simulated cells have.
      peek: () => (disk.cell(name) as SimCell).peek(),
      write: (value: Value) => written('cell', disk.cell(name)).write(value),
      remove: () => written('cell', disk.cell(name)).remove(),
    }),
    file: (name) => ({
      get length() {
        return disk.file(name).length;
      },
      read: (offset, length) => disk.file(name).read(offset, length),
      readPayload: (offset, length) => disk.file(name).readPayload(offset, length),
      prefetch: (offset, length, timer) =>
        tap.timer(timer, (started) => disk.file(name).prefetch(offset, length, started)),
      write: (offset, bytes) => written('file', disk.file(name)).write(offset, bytes),
      truncate: (length) => written('file', disk.file(name)).truncate(length),
      remove: () => written('file', disk.file(name)).remove(),
    }),
    cellNames: () => disk.cellNames(),
    fileNames: () => disk.fileNames(),
    freeBytes: () => tap.result('free-space', () => disk.freeBytes()),
    sync: () => disk.sync(),
    barrier: () => disk.barrier(),
  };
}

const HASHED_CHARACTERS = 64;

/**
 * Hashes a message, using only the length and prefix of each string or payload. A payload hashes the same whether it is
 * a string or bytes.
 */
export function hashOfMessage(value: unknown, seed = 0): number {
  const mix = (hash: number, number: number): number => Math.imul(hash ^ number, 0x0100_0193) + 1;
  if (typeof value === 'object' && value !== null && !(value instanceof Uint8Array)) {
    const parts: unknown[] = value instanceof Map || value instanceof Set ? [...value] : Object.values(value);
    return parts.reduce((hash: number, part) => hashOfMessage(part, hash), seed);
  }
  const payload = value instanceof Uint8Array ? value : String(value);
  const start = payloadText(payload.slice(0, HASHED_CHARACTERS));
  let hash = mix(seed, payload.length);
  for (let i = 0; i < start.length; i += 1) hash = mix(hash, start.charCodeAt(i));
  return hash;
}
