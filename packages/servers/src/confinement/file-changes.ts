/**
 * Finds the files that a command changes in its copy of the project. The command's own processes load this module. It
 * opens no file, because closing one would release the locks that SQLite holds in that process.
 */
import fs from 'node:fs';

// The command's tests may replace these functions later.
const { readdirSync, lstatSync } = fs;

/** Packages, the history, and the files that SQLite also changes for a read or a rollback. */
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
