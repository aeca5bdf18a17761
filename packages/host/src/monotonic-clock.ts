/**
 * A clock that never goes backward, even across reboots. A file stores an upper bound on all readings so far. After a
 * reboot, the clock resumes from that bound or the wall-clock time, whichever is later.
 */
import fs from 'node:fs';
import { SECOND, type Micros } from '@barksim/sim-core';
import { READ_WRITE, replaceFile, withFile, writeAt } from './disk/system-calls.ts';

/** How far ahead of the clock its saved upper bound is set. The bound is saved again when the clock passes it. */
const RESERVED_MICROS = 60 * SECOND;
/** The clock file's size. It fits in one sector, so overwriting it is atomic and doesn't need free space. */
const FILE_BYTES = 256;
const BOOT_ID_FILE = '/proc/sys/kernel/random/boot_id';

export interface MachineClocks {
  /** Returns an ID that changes on every reboot. If there is none, every process start is treated as a reboot. */
  bootId(): string | undefined;
  uptimeMicros(): Micros;
  wallMicros(): Micros;
}

export const THIS_MACHINE: MachineClocks = {
  bootId: () => (fs.existsSync(BOOT_ID_FILE) ? fs.readFileSync(BOOT_ID_FILE, 'utf8').trim() : undefined),
  uptimeMicros() {
    const [seconds, nanos] = process.hrtime();
    return seconds * SECOND + Math.floor(nanos / 1_000);
  },
  wallMicros: () => Date.now() * 1_000,
};

interface SavedClock {
  readonly bootId?: string;
  readonly offsetMicros: Micros;
  readonly limitMicros: Micros;
}

/** Opens or creates the clock's state file, and returns a function that reads the time. */
export function openMonotonicClock(file: string, machine = THIS_MACHINE): () => Micros {
  if (!fs.existsSync(file)) replaceFile(file, JSON.stringify({ offsetMicros: 0, limitMicros: 0 }).padEnd(FILE_BYTES));
  const saved: SavedClock = JSON.parse(fs.readFileSync(file, 'utf8'));
  const bootId = machine.bootId();
  const offsetMicros =
    bootId !== undefined && bootId === saved.bootId
      ? saved.offsetMicros
      : Math.max(saved.limitMicros, machine.wallMicros()) - machine.uptimeMicros();
  let limitMicros = -1;
  return () => {
    for (;;) {
      const nowMicros = machine.uptimeMicros() + offsetMicros;
      if (nowMicros <= limitMicros) return nowMicros;
      const text = JSON.stringify({ bootId, offsetMicros, limitMicros: nowMicros + RESERVED_MICROS });
      withFile(file, READ_WRITE, (descriptor) => {
        writeAt(descriptor, 0, [Buffer.from(text.padEnd(FILE_BYTES))]);
        fs.fdatasyncSync(descriptor);
      });
      limitMicros = nowMicros + RESERVED_MICROS;
    }
  };
}
