/** Copies projects so that campaigns can use any barksim checkout and don't leave files in the repository. */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

export const THIS_CHECKOUT = fileURLToPath(new URL('../../..', import.meta.url));

const LEFT_OUT = new Set(['failures', 'barksim-failures', 'node_modules']);

/** Copies a project without its saved failures, and links it to the barksim package in a built checkout. */
export function copyProject(project: string | URL, directory: string, checkout: string): void {
  fs.cpSync(project, directory, { recursive: true, filter: (file) => !LEFT_OUT.has(path.basename(file)) });
  const modules = path.join(directory, 'node_modules');
  fs.mkdirSync(modules);
  fs.symlinkSync(path.resolve(checkout, 'packages', 'barksim'), path.join(modules, 'barksim'), 'junction');
}

/** Runs `work` in a new folder, and deletes the folder afterward. */
export function withTemporaryFolder<Result>(work: (folder: string) => Promise<Result>): Promise<Result> {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'barksim-benchmark-'));
  return work(folder).finally(() => fs.rmSync(folder, { recursive: true }));
}
