/** Measures a thread's CPU time, including the child processes it started, such as real servers. */
import fs from 'node:fs';
import path from 'node:path';
import process from 'node:process';

/** Linux always reports times in `/proc` in hundredths of a second. */
const MILLIS_PER_TICK = 10;

/** Returns the current thread's Linux thread id, or 0 on other systems. */
export function findSystemThread(): number {
  try {
    return Number(path.basename(fs.readlinkSync('/proc/thread-self')));
  } catch {
    return 0;
  }
}

/** Returns the CPU time used by a thread from `findSystemThread`, or by the current thread if `thread` is 0. */
export function processorMillisOf(thread: number): number {
  if (thread === 0) return toMillis(process.threadCpuUsage());
  const task = `/proc/self/task/${thread}`;
  // Skip `cutime` and `cstime`, which are shared by all threads.
  const [user = 0, system = 0] = readTicks(task);
  return (user + system + ticksOfChildren(task)) * MILLIS_PER_TICK;
}

/**
 * Returns a function that reads another thread's CPU time, and must be called every `pauseMillis`. Without `/proc`, it
 * reads the whole process's time, but counts no more than one thread can use.
 */
export function followThread(thread: number, pauseMillis: number): () => number {
  if (thread !== 0) return () => processorMillisOf(thread);
  let lastMillis = toMillis(process.cpuUsage());
  let usedMillis = 0;
  return () => {
    const readMillis = toMillis(process.cpuUsage());
    usedMillis += Math.min(readMillis - lastMillis, pauseMillis);
    lastMillis = readMillis;
    return usedMillis;
  };
}

function toMillis({ user, system }: NodeJS.CpuUsage): number {
  return (user + system) / 1_000;
}

/** Returns the factor by which other programs have slowed this thread down, or 1 if the system doesn't report it. */
export function findSlowdown(): number {
  const [runningNanos = 0, queuedNanos = 0] = read('/proc/thread-self/schedstat').split(' ').map(Number);
  return runningNanos > 0 ? 1 + queuedNanos / runningNanos : 1;
}

function ticksOfChildren(task: string): number {
  let ticks = 0;
  for (const pid of read(`${task}/children`).match(/\d+/g) ?? []) {
    for (const counter of readTicks(`/proc/${pid}`)) ticks += counter;
    ticks += ticksOfChildren(`/proc/${pid}/task/${pid}`);
  }
  return ticks;
}

/** Returns the fields `utime`, `stime`, `cutime` and `cstime` of proc_pid_stat(5). */
function readTicks(folder: string): number[] {
  const stat = read(`${folder}/stat`);
  // Skip past the parenthesized program name, which can contain any character.
  const fields = stat.slice(stat.lastIndexOf(')')).split(' ');
  return fields.slice(12, 16).map(Number);
}

function read(file: string): string {
  try {
    return fs.readFileSync(file, 'latin1');
  } catch {
    // The process has exited, or this system doesn't have `/proc`.
    return '';
  }
}
