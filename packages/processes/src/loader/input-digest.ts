/** Hashes the real files that a run depended on, to detect stale caches (Mokhov et al., ICFP 2018). */
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { standingOf } from '../paths/git-files.ts';
import type { RealInput } from '../paths/real-inputs.ts';
import { compilerOptionsOf, isTypeScript } from './find-module.ts';
import { readRealModule } from './module-files.ts';
import { packageTypeOf } from './module-format.ts';
import { resolveInFolders, resolveModule } from './resolve-module.ts';

/** Hashes the current state of the files that an earlier run read. Call this between runs. */
export function digestInputs(inputs: readonly RealInput[]): string {
  const hash = createHash('sha256');
  for (const input of inputs) {
    const content = readOrError(input);
    hash.update(`${content.length}:`).update(content);
  }
  return hash.digest('hex');
}

function readOrError(input: RealInput): string | Uint8Array {
  try {
    return read(input);
  } catch (error) {
    return String(error);
  }
}

function read([kind, file, origin, ...folders]: RealInput): string | Uint8Array {
  switch (kind) {
    case 'import':
    case 'require':
      return resolveModule(file, origin, kind) ?? '';
    case 'folders':
      return resolveInFolders(file, origin, folders) ?? '';
    case 'standing':
      return standingOf(file, origin);
    case 'module': {
      const settings = [packageTypeOf(path.dirname(file)), isTypeScript(file) && compilerOptionsOf(file)];
      return JSON.stringify(settings, sortKeys) + readRealModule(file);
    }
    case 'status': {
      const status = fs.statSync(file);
      return status.isDirectory() ? 'directory' : String(status.size);
    }
    // Avoids reading an installed program's large files. Any change to a file updates its ctime.
    case 'stamp': {
      const { ino, size, ctimeMs } = fs.lstatSync(file);
      return `${ino} ${size} ${ctimeMs}`;
    }
    case 'bytes':
      return fs.readFileSync(file);
    case 'names':
      return fs.readdirSync(file).join('/');
    case 'target':
    case 'declared':
      return fs.realpathSync.native(file);
  }
}

/** A JSON replacer that sorts keys, because the resolver returns tsconfig `paths` in arbitrary order. */
function sortKeys(_key: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.entries(value).toSorted(([left], [right]) => (left < right ? -1 : 1));
}
