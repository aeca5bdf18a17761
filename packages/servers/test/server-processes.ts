/** Finds the processes of real servers on this machine. */
import fs from 'node:fs';
import path from 'node:path';

export interface ServerProcess {
  readonly pid: number;
  readonly parent: number;
  /** The command line, as shown by `ps`. */
  readonly title: string;
  /** The user-mode CPU time that the process has used. */
  readonly userSeconds: number;
  /** The server's temporary directory. */
  readonly directory: string;
  socketInodes(): string[];
}

/** Returns all live server processes started by `owner`, including the supervisors. */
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
      // The process has exited or belongs to another user, or the entry isn't a process.
      return [];
    }
  });
}
