/** Keeps a program from loading a file of the real machine by its absolute path, such as `/etc/app/config.json`. */
import fs from 'node:fs';
import path from 'node:path';

/** Returns the outermost repository or workspace that contains a file or directory. */
export function findProjectRoot(file: string): string | undefined {
  let root: string | undefined;
  for (let folder = path.dirname(file); folder !== path.dirname(folder); folder = path.dirname(folder))
    if (['package.json', '.git'].some((name) => fs.existsSync(path.join(folder, name)))) root = folder;
  return root;
}

/** Whether both files are in one repository or workspace. True if the importer is in none. */
export function isInSameProject(file: string, importer: string): boolean {
  const root = findProjectRoot(importer);
  return root === undefined || file.startsWith(root + path.sep) || file.split(path.sep).includes('node_modules');
}
