/** Writes files atomically, by writing a temporary file in the same directory and then renaming it. */
import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';

/** Matches paths that refer to an open file descriptor, which can look like regular files. */
const DESCRIPTOR = /^\/dev\/(?:std(?:in|out|err)$|fd\/)|^\/proc\//;

export const TEMPORARY_ENDING = '.unfinished';

/**
 * Returns the temporary file's name, or undefined for a pipe or device, which must be written directly. A symlink to a
 * file is itself replaced, leaving its target untouched.
 */
export function temporaryName(target: string): string | undefined {
  if (DESCRIPTOR.test(path.resolve(target))) return undefined;
  const existing = fs.statSync(target, { throwIfNoEntry: false });
  if (existing !== undefined && !existing.isFile()) return undefined;
  // A process id wouldn't be unique among containers that share a volume.
  return `${target}.${randomBytes(4).toString('hex')}${TEMPORARY_ENDING}`;
}

/**
 * Replaces the target atomically, and keeps its permissions. If this fails, the old file is unchanged. Without `flush`,
 * a power loss can leave the file torn.
 */
export function writeAtomically(target: string, text: string, { flush = false } = {}): void {
  const unfinished = temporaryName(target);
  if (unfinished === undefined) {
    fs.writeFileSync(target, text);
    return;
  }
  try {
    const replaced = fs.lstatSync(target, { throwIfNoEntry: false });
    const mode = replaced?.isFile() ? replaced.mode : undefined;
    fs.writeFileSync(unfinished, text, { mode, flush });
    // The umask may have removed some permissions.
    if (mode !== undefined) fs.chmodSync(unfinished, mode);
    fs.renameSync(unfinished, target);
  } catch (error) {
    fs.rmSync(unfinished, { force: true });
    throw error;
  }
}
