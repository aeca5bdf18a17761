/** Writes the files that `barksim init` generates, never overwriting one that the user wrote or edited. */
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { describeFileError, makeDirectory, writeAtomically } from '@barksim/fuzzer';
import { ignoringErrors } from '@barksim/processes';
import { UsageError } from '@barksim/project';
import type { Terminal } from '../terminal.ts';
import { isFile } from '../repository/packages.ts';

/** File contents, keyed by absolute path. */
export type Files = Readonly<Record<string, string>>;

const MARK = '// `barksim init` regenerates this file unless you edit it.';

/** Prepends a checksum line, so that a later `init` can tell whether the file was edited. */
export function signed(text: string): string {
  const digest = createHash('sha256').update(text.replaceAll('\r\n', '\n')).digest('hex');
  return `${MARK} (${digest.slice(0, 8)})\n${text}`;
}

export function stateOf(file: string): 'missing' | 'unedited' | 'edited' | 'foreign' {
  if (!isFile(file)) return isPresent(file) ? 'foreign' : 'missing';
  const text = fs.readFileSync(file, 'utf8').replaceAll('\r\n', '\n');
  if (!text.includes(MARK)) return 'foreign';
  return signed(text.slice(text.indexOf('\n') + 1)) === text ? 'unedited' : 'edited';
}

/** Like `existsSync`, but also returns true for a dangling symlink. */
function isPresent(file: string): boolean {
  return ignoringErrors(() => fs.lstatSync(file)) !== undefined;
}

/** Writes the files and prints the result for each, even if a later write fails. */
export function writeFiles(terminal: Terminal, files: Files): void {
  const rows: string[][] = [];
  try {
    for (const [file, text] of Object.entries(files)) {
      const mayWrite = ['missing', 'unedited'].includes(stateOf(file));
      if (mayWrite) write(file, text);
      rows.push([path.relative('', file), mayWrite ? 'written' : 'exists, not changed']);
    }
  } finally {
    if (rows.length > 0) terminal.printRows(rows);
  }
}

function write(file: string, text: string): void {
  try {
    makeDirectory(path.dirname(file));
    writeAtomically(file, text);
  } catch (error) {
    throw new UsageError(`cannot write ${path.relative('', file)}: ${describeFileError(error)}`);
  }
}
