/** A replacement for recursive `fs.mkdirSync`, which can hang if a directory can't be created. */
import fs from 'node:fs';
import path from 'node:path';

/** Creates a directory and any missing parents, and returns them outermost first. File system errors propagate. */
export function makeDirectory(directory: string): string[] {
  const missing: string[] = [];
  for (let folder = path.resolve(directory); !fs.existsSync(folder); folder = path.dirname(folder))
    missing.unshift(folder);
  for (const folder of missing) {
    try {
      fs.mkdirSync(folder);
    } catch (error) {
      // Another process may have created it in the meantime.
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    }
  }
  return missing;
}
