/** Measures a process's CPU time, including the servers that it started. */
import fs from 'node:fs';

const TICKS_PER_SECOND = 100;

interface ProcessTime {
  readonly pid: number;
  readonly parent: number;
  readonly ownTicks: number;
  /** CPU ticks used by the process and by its children that have exited. */
  readonly ticks: number;
}

/** Returns the CPU seconds used so far by this process and, on Linux, all of its descendants. */
export function treeSeconds(): number {
  const { user, system } = process.cpuUsage();
  if (process.platform !== 'linux') return (user + system) / 1e6;
  const all = fs.readdirSync('/proc').flatMap((name) => (/^\d+$/.test(name) ? readIfRunning(Number(name)) : []));
  const ticksOf = ({ pid, ticks }: ProcessTime): number =>
    all.filter(({ parent }) => parent === pid).reduce((sum, child) => sum + ticksOf(child), ticks);
  return ticksOf(all.find(({ pid }) => pid === process.pid)!) / TICKS_PER_SECOND;
}

/** Returns the CPU seconds used so far by a Linux process, without its children. Throws if it has exited. */
export function ownSeconds(pid: number): number {
  return readTime(pid).ownTicks / TICKS_PER_SECOND;
}

function readIfRunning(pid: number): ProcessTime[] {
  try {
    return [readTime(pid)];
  } catch {
    return [];
  }
}

/** Reads a process's CPU time (see proc_pid_stat(5)). */
function readTime(pid: number): ProcessTime {
  const line = fs.readFileSync(`/proc/${pid}/stat`, 'latin1');
  const afterName = line.slice(line.lastIndexOf(')') + 2);
  const fields = afterName.split(' ').map(Number);
  const ownTicks = fields[11]! + fields[12]!;
  return { pid, parent: fields[1]!, ownTicks, ticks: ownTicks + fields[13]! + fields[14]! };
}
