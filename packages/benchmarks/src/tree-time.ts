/** Measures a process's CPU time, including the servers that it started. */
import fs from 'node:fs';
import { processorSeconds } from './stopwatch.ts';

const TICKS_PER_SECOND = 100;

/** Returns the CPU seconds used so far by this process and, on Linux, all of its descendants. */
export function treeSeconds(): number {
  return process.platform === 'linux' ? treeTicks(process.pid) / TICKS_PER_SECOND : processorSeconds();
}

/** Returns the CPU seconds used so far by a Linux process, without its children. Throws if it has exited. */
export function ownSeconds(pid: number): number {
  return readTicks(pid).own / TICKS_PER_SECOND;
}

function treeTicks(pid: number): number {
  const { own, exitedChildren } = readTicks(pid);
  const children = fs
    .readdirSync(`/proc/${pid}/task`)
    .flatMap((thread) => ifRunning(() => read(`${pid}/task/${thread}/children`).match(/\d+/g)) ?? []);
  return children.reduce((sum, child) => sum + (ifRunning(() => treeTicks(Number(child))) ?? 0), own + exitedChildren);
}

/** Returns undefined if `inspect` fails, because a process or thread can exit at any time. */
function ifRunning<Result>(inspect: () => Result): Result | undefined {
  try {
    return inspect();
  } catch {
    return undefined;
  }
}

/** See proc_pid_stat(5). */
function readTicks(pid: number): { own: number; exitedChildren: number } {
  const afterName = read(`${pid}/stat`).split(') ').at(-1)!;
  const fields = afterName.split(' ').map(Number);
  return { own: fields[11]! + fields[12]!, exitedChildren: fields[13]! + fields[14]! };
}

function read(file: string): string {
  return fs.readFileSync(`/proc/${file}`, 'latin1');
}
