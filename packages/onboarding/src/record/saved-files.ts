/** Writes a recording's files. Each contains a checksum so that a later recording never overwrites the user's edits. */
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { writeAtomically } from '@barksim/fuzzer';
import { UsageError } from '@barksim/project';

const MARK = '`barksim record` overwrites this file unless you edit it.';
const MARKED_LINE = new RegExp(`^.*${MARK}.*\n`, 'm');

/** Throws UsageError if the user has written or edited one of the files. */
export function checkReplaceable(files: readonly string[]): void {
  const file = files.find((each) => !isReplaceable(each));
  if (file !== undefined)
    throw new UsageError(
      `the recording would replace ${path.relative('', file)}, which you have written or edited: rename or delete it`,
    );
}

/** Writes SQL or a pretty-printed JSON object atomically, so that the old contents survive if the disk is full. */
export function replaceFile(file: string, text: string): void {
  // `git clean` may have removed the folder during the recording.
  fs.mkdirSync(path.dirname(file), { recursive: true });
  writeAtomically(file, signed(file, text === '{}\n' ? '{\n}\n' : text));
}

function isReplaceable(file: string): boolean {
  const status = fs.lstatSync(file, { throwIfNoEntry: false });
  if (status?.isFile() !== true) return status === undefined;
  const text = fs.readFileSync(file, 'utf8').replaceAll('\r\n', '\n');
  return MARKED_LINE.test(text) && signed(file, text.replace(MARKED_LINE, '')) === text;
}

function signed(file: string, text: string): string {
  const digest = createHash('sha256').update(text.replaceAll('\r\n', '\n')).digest('hex');
  const mark = `${MARK} (${digest.slice(0, 8)})`;
  if (file.endsWith('.sql')) return `-- ${mark}\n${text}`;
  // HAR requires custom field names to start with an underscore.
  const field = file.endsWith('.har') ? '_comment' : '$comment';
  return `{\n  "${field}": "${mark}"${text === '{\n}\n' ? '' : ','}${text.slice(1)}`;
}
