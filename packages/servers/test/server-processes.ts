/** Finds the processes of real servers on this machine. */
import fs from 'node:fs';
import path from 'node:path';

export interface ServerProcess {
  readonly pid: number;
  readonly parent: number;
  /** As `ps` shows it. */
  readonly title: string;
  /** The processor time that it has used in its own code. */
  readonly userSeconds: number;
  /** The temporary directory of its server. */
  readonly directory: string;
  socketInodes(): string[];
}

/** Returns the live processes of the servers that the process `owner` has started, including their supervisors. */
export function listServerProcesses(owner: number): ServerProcess[] {
  return fs.readdirSync('/proc').flatMap((pid) => {
    try {
      const directory = path.dirname(fs.readlinkSync(`/proc/${pid}/cwd`));
      if (!path.basename(directory).startsWith(`barksim-server-${owner}-`)) return [];
      const parent = Number(/^PPid:\s*(\d+)/m.exec(fs.readFileSync(`/proc/${pid}/status`, 'utf8'))![1]);
      const title = fs.readFileSync(`/proc/${pid}/cmdline`, 'utf8');
      const userSeconds = Number(fs.readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]!.split(' ')[11]) / 100;
      const socketInodes = (): string[] =>
        fs.readdirSync(`/proc/${pid}/fd`).flatMap((fd) => {
          return /^socket:\[(\d+)\]$/.exec(fs.readlinkSync(`/proc/${pid}/fd/${fd}`))?.[1] ?? [];
        });
      return { pid: Number(pid), parent, title, userSeconds, directory, socketInodes };
    } catch {
      // It has ended, belongs to another user, or is no process.
      return [];
    }
  });
}
