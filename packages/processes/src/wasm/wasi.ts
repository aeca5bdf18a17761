/**
 * The subset of WASI preview 1 that language runtimes need: clocks, random bytes and printing. There are no arguments,
 * environment variables, files or sockets. `node:wasi` isn't used because it would access the real machine.
 */
import { SECOND, type Host, type Micros } from '@barksim/sim-core';

/** The module name under which WebAssembly programs import WASI functions. */
export const WASI = 'wasi_snapshot_preview1';

/** The WebAssembly instance that is making a WASI call. */
export interface Caller {
  readonly host: Host;
  readonly memory: Buffer;
  /** The Unix time at the start of the run, when the node's wall clock reads 0. */
  readonly epochMicros: Micros;
  print(text: string): void;
}

type SystemCall = (caller: Caller, ...args: number[]) => number;

const SUCCESS = 0;
const BAD_DESCRIPTOR = 8;
const WALL_CLOCK = 0;
const OUTPUT_DESCRIPTORS = [1, 2];
const CHARACTER_DEVICE = 2;
const FDSTAT_BYTES = 24;
const IOVEC_BYTES = 8;
const EVENT_BYTES = 32;
const CLOCK_EVENT = 0;
/** Field offsets in a WASI `subscription` struct. */
const TYPE_OFFSET = 8;
const TIMEOUT_OFFSET = 24;

/** Added to the monotonic clock, because Go refuses to start if it reads 0. */
const UPTIME_MICROS: Micros = SECOND;

const countNothing: SystemCall = ({ memory }, countAt, sizeAt) => {
  memory.writeUInt32LE(0, countAt);
  memory.writeUInt32LE(0, sizeAt);
  return SUCCESS;
};

export const SYSTEM_CALLS: Readonly<Record<string, SystemCall>> = {
  args_sizes_get: countNothing,
  args_get: () => SUCCESS,
  environ_sizes_get: countNothing,
  environ_get: () => SUCCESS,
  sched_yield: () => SUCCESS,
  // Reports that there are no preopened directories.
  fd_prestat_get: () => BAD_DESCRIPTOR,
  fd_fdstat_set_flags: () => SUCCESS,
  fd_fdstat_get({ memory }, descriptor, at) {
    if (!OUTPUT_DESCRIPTORS.includes(descriptor)) return BAD_DESCRIPTOR;
    memory.fill(0, at, at + FDSTAT_BYTES).writeUInt8(CHARACTER_DEVICE, at);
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
  clock_time_get({ host, memory, epochMicros }, clock, _precision, at) {
    const micros = clock === WALL_CLOCK ? epochMicros + host.clock.wall() : UPTIME_MICROS + host.clock.monotonic();
    // Add the node id, so that programs that seed their RNG from the clock get a different seed on each node.
    memory.writeBigInt64LE(BigInt(micros) * 1_000n + BigInt(host.id), at);
    return SUCCESS;
  },
  random_get({ host, memory }, start, length) {
    for (let at = start; at < start + length; at += 1) memory.writeUInt8(host.random.int(0, 255), at);
    return SUCCESS;
  },
  // Go's garbage collector polls for timers with a zero timeout.
  poll_oneoff({ memory }, subscriptionAt, eventAt, count, readyAt) {
    const isClock = count === 1 && memory.readUInt8(subscriptionAt + TYPE_OFFSET) === CLOCK_EVENT;
    if (!isClock || memory.readBigUInt64LE(subscriptionAt + TIMEOUT_OFFSET) > 0n)
      throw new Error('it tried to sleep or wait in poll_oneoff: call emit() to set a timer instead, then return');
    // The subscription and the event both start with an id. All other fields of a clock event are 0.
    const id = memory.readBigUInt64LE(subscriptionAt);
    memory.fill(0, eventAt, eventAt + EVENT_BYTES).writeBigUInt64LE(id, eventAt);
    memory.writeUInt32LE(1, readyAt);
    return SUCCESS;
  },
  proc_exit(_caller, code) {
    throw new Error(`exit with code ${code}`);
  },
};
