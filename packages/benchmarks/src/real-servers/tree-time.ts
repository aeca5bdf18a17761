/** Measures a process's CPU time, including the servers that it started. */
import fs from 'node:fs';

const TICKS_PER_SECOND = 100;

interface ProcessTime {
  readonly pid: number;
  readonly parent: number;
  /** CPU ticks used by the process and by its children that have exited. */
  readonly ticks: number;
}

/** Returns the CPU seconds used so far by this process and, on Linux, all of its descendants. */
export function treeSeconds(): number {
  const { user, system } = process.cpuUsage();
  if (process.platform !== 'linux') return (user + system) / 1e6;
  const all = fs.readdirSync('/proc').flatMap((name) => (/^\d+$/.test(name) ? readTime(Number(name)) : []));
  const ticksOf = ({ pid, ticks }: ProcessTime): number =>
    all.filter(({ parent }) => parent === pid).reduce((sum, child) => sum + ticksOf(child), ticks);
  return ticksOf(all.find(({ pid }) => pid === process.pid)!) / TICKS_PER_SECOND;
}

/** Reads a process's CPU time (see proc_pid_stat(5)). Returns an empty array if the process has exited. */
function readTime(pid: number): ProcessTime[] {
  try {
    const line = fs.readFileSync(`/proc/${pid}/stat`, 'latin1');
    const afterName = line.slice(line.lastIndexOf(')') + 2);
    const fields = afterName.split(' ').map(Number);
    return [{ pid, parent: fields[1]!, ticks: fields.slice(11, 15).reduce((sum, ticks) => sum + ticks) }];
  } catch {
    return [];
  }
}
