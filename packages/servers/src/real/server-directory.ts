/** The temporary directory of a real server: its data, its sockets and its log. Only its owner can enter it. */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';

const PREFIX = 'barksim-server-';
/** The pipe from which the scheduler reads. */
export const REQUESTS = 'requests';

/** Options for `spawn`. PostgreSQL refuses to run as root, so servers then run as the user nobody. */
export const SERVER_USER: { readonly uid?: number; readonly gid?: number } =
  process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : {};

/** The whole environment of a server. Nothing of the user's may change a run. */
export const SERVER_ENVIRONMENT = { PATH: '/usr/bin:/bin', TZ: 'UTC', LC_ALL: 'C' };

export function giveToServer(file: string): void {
  if (SERVER_USER.uid !== undefined) fs.chownSync(file, SERVER_USER.uid, SERVER_USER.gid!);
}

/** Also removes the directories of earlier runs that were killed together with their scheduler. */
export function createServerDirectory(): string {
  removeStaleDirectories();
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), `${PREFIX}${process.pid}-`));
  giveToServer(directory);
  return directory;
}

function removeStaleDirectories(): void {
  for (const name of fs.readdirSync(os.tmpdir())) {
    const [, pid] = new RegExp(`^${PREFIX}(\\d+)-\\w{6}$`).exec(name) ?? [];
    const directory = path.join(os.tmpdir(), name);
    // A process of another container has no entry in /proc.
    if (pid === undefined || fs.existsSync(`/proc/${pid}`) || hasReader(path.join(directory, REQUESTS))) continue;
    try {
      fs.rmSync(directory, { recursive: true, force: true });
    } catch {
      // It belongs to another user.
    }
  }
}

function hasReader(pipe: string): boolean {
  try {
    fs.closeSync(fs.openSync(pipe, fs.constants.O_WRONLY | fs.constants.O_NONBLOCK));
    return true;
  } catch {
    return false;
  }
}
