/**
 * The subset of WASI preview 1 that language runtimes need: clocks, random bytes and printing. There are no arguments,
 * files or sockets. `node:wasi` isn't used because it would access the real machine.
 *
 * One extra descriptor lets a module with its own scheduler find out when it's idle. It becomes readable when the
 * module would otherwise go to sleep, and then returns the length of that sleep.
 */
import { SECOND, type Host, type Micros } from '@barksim/sim-core';

/** The module name under which WebAssembly programs import WASI functions. */
export const WASI = 'wasi_snapshot_preview1';

/** The parts of a node that WASI calls read. */
export type Machine = Pick<Host, 'id' | 'clock' | 'random'>;

/** The WebAssembly instance that is making a WASI call. */
export interface Caller {
  readonly host: Machine;
  readonly memory: Buffer;
  /** The same memory. This is faster for numbers. */
  readonly view: DataView;
  /** The Unix time at the start of the run, when the node's wall clock reads 0. */
  readonly epochMicros: Micros;
  /** The environment variables, each as `NAME=VALUE` with a terminating zero byte. */
  readonly variables: readonly string[];
  /** Whether the module uses barksim's Go package. */
  readonly runsGoroutines: boolean;
  /** The unread value of the idle descriptor: how long the module wanted to sleep, or -1 for indefinitely. */
  idleNanos: bigint | undefined;
  /** How often the module has read the wall clock. */
  clockReads: number;
  /** How long Go's runtime has slept without returning, as it does for a sleep in an `init` function. */
  sleptMicros: Micros;
  print(text: string): void;
  emit(at: number, size: number): void;
  /** Throws if the module makes too many calls for one event. */
  countCall(name: string): void;
}

type SystemCall = (caller: Caller, ...args: number[]) => number;

const SUCCESS = 0;
const TRY_AGAIN = 6;
const BAD_DESCRIPTOR = 8;
const NO_SUCH_FILE = 44;
const CREATE = 1;
const WALL_CLOCK = 0;
const OUTPUT_DESCRIPTORS = [1, 2];
const IDLE_DESCRIPTOR = 3;
const CHARACTER_DEVICE = 2;
const NON_BLOCKING = 4;
const FDSTAT_BYTES = 24;
const FILESTAT_BYTES = 64;
const IOVEC_BYTES = 8;
const SUBSCRIPTION_BYTES = 48;
const EVENT_BYTES = 32;
const ID_BYTES = 8;
const CLOCK_EVENT = 0;
const READ_EVENT = 1;
/** Field offsets in WASI's `subscription`, `event` and `fdstat` structs. */
const TYPE_OFFSET = 8;
const TIMEOUT_OFFSET = 24;
const EVENT_TYPE_OFFSET = 10;
const FLAGS_OFFSET = 2;

/** Added to the monotonic clock, because Go refuses to start if it reads 0. */
const UPTIME_MICROS: Micros = SECOND;

function writeSizes(memory: Buffer, strings: readonly string[], countAt: number, sizeAt: number): number {
  memory.writeUInt32LE(strings.length, countAt);
  memory.writeUInt32LE(Buffer.byteLength(strings.join('')), sizeAt);
  return SUCCESS;
}

/** Writes a 64-bit time as two words, because Go reads the clock a dozen times per event, and bigints are slow. */
function writeNanos(view: DataView, at: number, micros: Micros, extraNanos: number): void {
  const low = (micros % 2 ** 32) * 1_000 + extraNanos;
  view.setUint32(at, low, true);
  view.setUint32(at + 4, Math.trunc(micros / 2 ** 32) * 1_000 + Math.floor(low / 2 ** 32), true);
}

/** Lets a program treat its standard output like a log file. */
const ignoreForOutput: SystemCall = (_caller, descriptor) =>
  OUTPUT_DESCRIPTORS.includes(descriptor) ? SUCCESS : BAD_DESCRIPTOR;

function refuse(name: string): never {
  throw new Error(`the WASI function ${name} is not simulated: to use the disk or network, call barksim's emit()`);
}

const emit: SystemCall = (caller, at, size) => {
  caller.emit(at, size);
  return SUCCESS;
};

/** Returns the function that a module imports under `name`, which is either barksim's `emit` or a part of WASI. */
export function findImport(name: string): SystemCall {
  return name === 'emit' ? emit : (SYSTEM_CALLS[name] ?? (() => refuse(name)));
}

const SYSTEM_CALLS: Readonly<Record<string, SystemCall>> = {
  args_sizes_get: ({ memory }, countAt, sizeAt) => writeSizes(memory, [], countAt, sizeAt),
  args_get: () => SUCCESS,
  environ_sizes_get: ({ memory, variables }, countAt, sizeAt) => writeSizes(memory, variables, countAt, sizeAt),
  environ_get({ memory, variables }, pointersAt, textAt) {
    let at = textAt;
    for (const [index, variable] of variables.entries()) {
      memory.writeUInt32LE(at, pointersAt + index * Uint32Array.BYTES_PER_ELEMENT);
      at += memory.write(variable, at);
    }
    return SUCCESS;
  },
  sched_yield: () => SUCCESS,
  // Reports that there are no preopened directories.
  fd_prestat_get: () => BAD_DESCRIPTOR,
  // Go tries these anyway, for example to look for optional system files.
  path_open: (_caller, _directory, _lookupFlags, _path, _length, flags) =>
    (flags & CREATE) === 0 ? NO_SUCH_FILE : refuse('path_open'),
  path_filestat_get: () => NO_SUCH_FILE,
  fd_close: ignoreForOutput,
  fd_sync: ignoreForOutput,
  fd_filestat_get(caller, descriptor, at) {
    caller.memory.fill(0, at, at + FILESTAT_BYTES);
    return ignoreForOutput(caller, descriptor);
  },
  fd_filestat_set_size: ignoreForOutput,
  fd_fdstat_set_flags: () => SUCCESS,
  fd_fdstat_get({ memory }, descriptor, at) {
    if (![...OUTPUT_DESCRIPTORS, IDLE_DESCRIPTOR].includes(descriptor)) return BAD_DESCRIPTOR;
    memory.fill(0, at, at + FDSTAT_BYTES).writeUInt8(CHARACTER_DEVICE, at);
    if (descriptor === IDLE_DESCRIPTOR) memory.writeUInt16LE(NON_BLOCKING, at + FLAGS_OFFSET);
    return SUCCESS;
  },
  fd_read(caller, descriptor, vectorAt, _count, readAt) {
    const { view, idleNanos } = caller;
    if (descriptor !== IDLE_DESCRIPTOR) return BAD_DESCRIPTOR;
    if (idleNanos === undefined) return TRY_AGAIN;
    caller.idleNanos = undefined;
    view.setBigInt64(view.getUint32(vectorAt, true), idleNanos, true);
    view.setUint32(readAt, BigInt64Array.BYTES_PER_ELEMENT, true);
    return SUCCESS;
  },
  fd_write(caller, descriptor, vectorsAt, count, writtenAt) {
    if (!OUTPUT_DESCRIPTORS.includes(descriptor)) return BAD_DESCRIPTOR;
    const { memory } = caller;
    let written = 0;
    for (let at = vectorsAt; at < vectorsAt + count * IOVEC_BYTES; at += IOVEC_BYTES) {
      const start = memory.readUInt32LE(at);
      const length = memory.readUInt32LE(at + 4);
      caller.print(memory.toString('utf8', start, start + length));
      written += length;
    }
    memory.writeUInt32LE(written, writtenAt);
    return SUCCESS;
  },
  clock_time_get(caller, clock, _precision, at) {
    const { host, view, epochMicros } = caller;
    const micros =
      clock === WALL_CLOCK
        ? epochMicros + host.clock.wall()
        : UPTIME_MICROS + caller.sleptMicros + host.clock.monotonic();
    // Programs count on a later timestamp being greater, so taking one costs a nanosecond. Schedulers only read the
    // monotonic clock, which has to stand still for them to become idle.
    if (clock === WALL_CLOCK) caller.clockReads += 1;
    // Add the node id, so that programs that seed their RNG from the clock get a different seed on each node.
    writeNanos(view, at, micros, host.id + caller.clockReads);
    return SUCCESS;
  },
  random_get({ host, memory }, start, length) {
    for (let at = start; at < start + length; at += 1) memory.writeUInt8(host.random.int(0, 255), at);
    return SUCCESS;
  },
  poll_oneoff(caller, subscriptionsAt, eventAt, count, readyAt) {
    const { memory, view } = caller;
    const find = (type: number): number | undefined => {
      for (let at = subscriptionsAt; at < subscriptionsAt + count * SUBSCRIPTION_BYTES; at += SUBSCRIPTION_BYTES)
        if (memory[at + TYPE_OFFSET] === type) return at;
      return undefined;
    };
    const clockAt = find(CLOCK_EVENT);
    const timeout = clockAt === undefined ? -1n : view.getBigInt64(clockAt + TIMEOUT_OFFSET, true);
    const readAt = timeout === 0n ? undefined : find(READ_EVENT);
    // Apart from idling, Go's runtime only sleeps before the first event, and in a panic. Nothing else happens then.
    const ready = readAt ?? (timeout === 0n || caller.runsGoroutines ? clockAt : undefined);
    if (ready === undefined)
      throw new Error('it tried to sleep or wait in poll_oneoff: call emit() to set a timer instead, then return');
    if (readAt !== undefined) caller.idleNanos = timeout;
    else caller.sleptMicros += Math.ceil(Number(timeout) / 1_000);
    // The subscription and the event both start with an id. Apart from the type, the event's other fields are 0.
    view.setBigInt64(eventAt, view.getBigInt64(ready, true), true);
    for (let at = ID_BYTES; at < EVENT_BYTES; at += 4) view.setUint32(eventAt + at, 0);
    memory[eventAt + EVENT_TYPE_OFFSET] = memory[ready + TYPE_OFFSET]!;
    view.setUint32(readyAt, 1, true);
    return SUCCESS;
  },
  proc_exit(_caller, code) {
    throw new Error(`exit with code ${code}`);
  },
};
