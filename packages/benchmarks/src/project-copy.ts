/** Copies of projects, so that campaigns leave no files in the repository, and can use any checkout of barksim. */
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

export const THIS_CHECKOUT = fileURLToPath(new URL('../../..', import.meta.url));

const LEFT_OUT = new Set(['failures', 'barksim-failures', 'node_modules']);

/** Copies a project without its saved failures, and links the barksim of a built checkout into the copy. */
export function copyProject(project: string | URL, directory: string, checkout: string): void {
  fs.cpSync(project, directory, { recursive: true, filter: (file) => !LEFT_OUT.has(path.basename(file)) });
  const modules = path.join(directory, 'node_modules');
  fs.mkdirSync(modules);
  fs.symlinkSync(path.resolve(checkout, 'packages', 'barksim'), path.join(modules, 'barksim'), 'junction');
}
