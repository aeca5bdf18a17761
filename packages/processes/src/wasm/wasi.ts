/**
 * The part of WASI (preview 1) that the runtime of a language needs: clocks, random bytes and printing. There are no
 * arguments, environment variables, files or sockets. `node:wasi` would use the real ones.
 */
import { SECOND, type Host, type Micros } from '@barksim/sim-core';

/** The name under which a module imports these functions. */
export const WASI = 'wasi_snapshot_preview1';

/** The guest, as the system calls see it. */
export interface Caller {
  readonly host: Host;
  readonly memory: Buffer;
  /** The time of day when the wall clock of the host reads 0. */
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
/** Fields of a subscription. */
const [TYPE_OFFSET, TIMEOUT_OFFSET] = [8, 24];

/** Go does not start if the monotonic clock reads 0. */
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
  // Says that there are no directories.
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
      const [start, length] = [memory.readUInt32LE(at), memory.readUInt32LE(at + 4)];
      caller.print(memory.toString('utf8', start, start + length));
      written += length;
    }
    memory.writeUInt32LE(written, writtenAt);
    return SUCCESS;
  },
  clock_time_get({ host, memory, epochMicros }, clock, _precision, at) {
    const micros = clock === WALL_CLOCK ? epochMicros + host.clock.wall() : UPTIME_MICROS + host.clock.monotonic();
    // Programs that seed their random numbers from the clock need another reading on each node.
    memory.writeBigInt64LE(BigInt(micros) * 1_000n + BigInt(host.id), at);
    return SUCCESS;
  },
  random_get({ host, memory }, start, length) {
    for (let at = start; at < start + length; at += 1) memory.writeUInt8(host.random.int(0, 255), at);
    return SUCCESS;
  },
  // The garbage collector of Go polls for timers, without waiting.
  poll_oneoff({ memory }, subscriptionAt, eventAt, count, readyAt) {
    const isClock = count === 1 && memory.readUInt8(subscriptionAt + TYPE_OFFSET) === CLOCK_EVENT;
    if (!isClock || memory.readBigUInt64LE(subscriptionAt + TIMEOUT_OFFSET) > 0n)
      throw new Error('it sleeps or waits in poll_oneoff: expected it to emit a timer, and to return');
    // Both start with an id. All other fields of a clock's event are 0.
    const id = memory.readBigUInt64LE(subscriptionAt);
    memory.fill(0, eventAt, eventAt + EVENT_BYTES).writeBigUInt64LE(id, eventAt);
    memory.writeUInt32LE(1, readyAt);
    return SUCCESS;
  },
  proc_exit(_caller, code) {
    throw new Error(`exit with code ${code}`);
  },
};
