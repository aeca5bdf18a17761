/**
 * Finds the files that a command changes in the temporary copy of the project where it runs. This module runs inside
 * the command's own processes. It never opens a file, because closing it would release that process's SQLite locks.
 */
import fs from 'node:fs';

// Keep the original functions, because the user's tests may mock `fs` later.
const { readdirSync, lstatSync } = fs;

/** Matches installed packages, git history, and the files that SQLite changes even on a read or rollback. */
const WITHOUT_DATA = /^(?:node_modules|\.git)$|-(?:shm|journal)$/;

/** Returns the size and modification time of each nonempty file below a folder, by path. */
export function stampFiles(folder: string, stamps: Map<string, string> = new Map()): Map<string, string> {
  try {
    for (const name of readdirSync(folder).filter((each) => !WITHOUT_DATA.test(each))) {
      const file = `${folder}/${name}`;
      const status = lstatSync(file, { throwIfNoEntry: false });
      if (status?.isDirectory()) stampFiles(file, stamps);
      else if (status?.isFile() && status.size > 0) stamps.set(file, `${status.size} ${status.mtimeMs}`);
    }
  } catch {
    // The folder is unreadable, or another process has just removed it.
  }
  return stamps;
}

/** Returns a function that lists the files that have been written or removed since this call. */
export function watchFiles(folder: string): () => string[] {
  const before = stampFiles(folder);
  return () => {
    const after = stampFiles(folder);
    return [...new Set([...before.keys(), ...after.keys()])].filter((file) => before.get(file) !== after.get(file));
  };
}
