/** Writes the files of `barksim init`. It never replaces a file that the user has written or edited. */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { makeDirectory } from '@barksim/fuzzer';
import { describeFileError } from '../output/out-directory.ts';
import { alignedRows } from '../output/tables.ts';
import { print, type Terminal } from '../output/terminal.ts';
import { UsageError } from '../usage-error.ts';

/** Texts by absolute path. */
export type Files = Readonly<Record<string, string>>;

/** Starts the names of the files that exist only during a trial. */
export const TRIAL_PREFIX = '.barksim-trial-';

const MARK = '// `barksim init` renews this file until you edit it.';

/** Adds a first line, by which a later `init` knows whether the text has been edited. */
export function signed(text: string): string {
  const digest = createHash('sha256').update(text.replaceAll('\r\n', '\n')).digest('hex');
  return `${MARK} (${digest.slice(0, 8)})\n${text}`;
}

export function stateOf(file: string): 'missing' | 'unedited' | 'edited' | 'foreign' {
  if (!fs.existsSync(file)) return 'missing';
  const text = fs.readFileSync(file, 'utf8').replaceAll('\r\n', '\n');
  if (!text.includes(MARK)) return 'foreign';
  return signed(text.slice(text.indexOf('\n') + 1)) === text ? 'unedited' : 'edited';
}

/** Prints what has happened to each file. */
export function writeFiles(terminal: Terminal, files: Files): void {
  const rows = Object.entries(files).map(([file, text]) => {
    const mayWrite = ['missing', 'unedited'].includes(stateOf(file));
    if (mayWrite) write(file, text);
    return [path.relative('', file), mayWrite ? 'written' : 'exists, not changed'];
  });
  print(terminal, alignedRows(rows));
}

/** Adds the missing files while `work` runs. */
export async function withTemporaryFiles<Result>(files: Files, work: () => Result): Promise<Awaited<Result>> {
  const added = Object.keys(files).filter((file) => !fs.existsSync(file));
  const folders = new Set(added.flatMap(missingFoldersOf).sort().reverse());
  try {
    for (const file of added) write(file, files[file]!);
    return await work();
  } finally {
    for (const file of added) fs.rmSync(file, { force: true });
    for (const folder of folders)
      if (fs.existsSync(folder) && fs.readdirSync(folder).length === 0) fs.rmdirSync(folder);
  }
}

/** Removes the files of a trial that was interrupted. */
export function removeTrialFiles(directory: string): void {
  for (const name of fs.readdirSync(directory))
    if (name.startsWith(TRIAL_PREFIX)) fs.rmSync(path.join(directory, name));
}

/** Returns the files below a directory that git calls new or modified. Returns none without git. */
export function listChangedFiles(cwd: string): string[] {
  const args = ['ls-files', '-z', '--modified', '--others', '--exclude-standard', '--exclude=node_modules'];
  const { status, stdout } = spawnSync('git', args, { cwd, encoding: 'utf8' });
  return status === 0 ? stdout.split('\0').slice(0, -1) : [];
}

function missingFoldersOf(file: string): string[] {
  const folder = path.dirname(file);
  return fs.existsSync(folder) ? [] : [folder, ...missingFoldersOf(folder)];
}

function write(file: string, text: string): void {
  try {
    makeDirectory(path.dirname(file));
    fs.writeFileSync(file, text, { flag: fs.existsSync(file) ? 'w' : 'wx' });
  } catch (error) {
    throw new UsageError(`cannot write ${path.relative('', file)}: ${describeFileError(error)}`);
  }
}
