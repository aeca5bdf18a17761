/** Writes files atomically: first to a temporary file in the same directory, which is then renamed. */
import fs from 'node:fs';
import path from 'node:path';

/** These links stand for an open descriptor, which may be that of a regular file. */
const DESCRIPTOR = /^\/dev\/(?:std(?:in|out|err)$|fd\/)|^\/proc\//;

/**
 * Name of the temporary file. Undefined for a pipe or device, which must be written directly. A link to a file is
 * replaced like a file, so that its target stays as it is.
 */
export function temporaryName(target: string): string | undefined {
  if (DESCRIPTOR.test(path.resolve(target))) return undefined;
  const existing = fs.statSync(target, { throwIfNoEntry: false });
  return existing === undefined || existing.isFile() ? `${target}.${process.pid}.unfinished` : undefined;
}

/** Replaces the target atomically. If this fails, the old file is unchanged. */
export function writeAtomically(target: string, text: string): void {
  const unfinished = temporaryName(target);
  if (unfinished === undefined) {
    fs.writeFileSync(target, text);
    return;
  }
  try {
    fs.writeFileSync(unfinished, text);
    fs.renameSync(unfinished, target);
  } catch (error) {
    fs.rmSync(unfinished, { force: true });
    throw error;
  }
}
