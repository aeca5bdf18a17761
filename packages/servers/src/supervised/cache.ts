/**
 * Caches the native binaries and data directory images that real servers need. Only the owner can read the files,
 * because images contain the user's seed data. Each file ends with a SHA-256 checksum.
 */
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { threadId } from 'node:worker_threads';
import { findCache, ignoringErrors, markUsed, removeLeastUsed } from '@barksim/processes';
import { ScenarioError } from '@barksim/sim-core';
import { isDiskFull, isSystemError, ServerError } from './server-error.ts';

const CHECKSUM_BYTES = 32;

/** Returns a cached file's contents, calling `build` to create them if the file is missing or corrupt. */
export function cached(name: string, build: () => Buffer): Buffer {
  const directory = openCache('servers');
  const file = path.join(directory, name);
  const known = inCache(directory, () => {
    const content = readIntact(file);
    // Check permissions now, rather than failing after a slow build.
    if (content === undefined) fs.accessSync(directory, fs.constants.W_OK | fs.constants.X_OK);
    return content;
  });
  if (known !== undefined) {
    markUsed(file);
    return known;
  }
  const built = build();
  const stored = inCache(directory, () => store(file, built));
  removeLeastUsed(file);
  return stored;
}

/** Creates a cache folder and returns its path. Throws ScenarioError if it can't be used. */
export function openCache(folder: 'servers' | 'builds'): string {
  const directory = findCache(folder);
  inCache(directory, () => {
    fs.mkdirSync(directory, { recursive: true, mode: 0o700 });
    // Another owner could replace the supervisor or a build with their own code.
    if (fs.statSync(directory).uid !== process.getuid!()) throw unusableCache(directory, 'it belongs to another user');
  });
  return directory;
}

/** Calls `use`, and turns file system errors into helpful messages. */
function inCache<Result>(directory: string, use: () => Result): Result {
  try {
    return use();
  } catch (error) {
    if (isDiskFull(error))
      throw new ServerError(`the cache ${directory} is full: free some space, or set BARKSIM_CACHE to another folder`);
    throw isSystemError(error) ? unusableCache(directory, error.message) : error;
  }
}

function unusableCache(directory: string, reason: string): ScenarioError {
  const remedy = 'set BARKSIM_CACHE to a writable folder that you own';
  return new ScenarioError(`cannot use the cache ${directory} (${reason}): ${remedy}`);
}

/** Reads a cache file and verifies its checksum. Returns undefined if it is missing, unreadable or corrupt. */
function readIntact(file: string): Buffer | undefined {
  const bytes = ignoringErrors(() => fs.readFileSync(file)) ?? Buffer.alloc(0);
  const content = bytes.subarray(0, -CHECKSUM_BYTES);
  return checksumOf(content).equals(bytes.subarray(-CHECKSUM_BYTES)) ? content : undefined;
}

/** Stores a file and returns its final contents. If several workers build it concurrently, the first one wins. */
function store(file: string, content: Buffer): Buffer {
  const unfinished = `${file}.${process.pid}-${threadId}`;
  try {
    fs.writeFileSync(unfinished, Buffer.concat([content, checksumOf(content)]), { mode: 0o600 });
    ignoringErrors(() => fs.linkSync(unfinished, file));
    const first = readIntact(file);
    if (first === undefined) fs.renameSync(unfinished, file);
    return first ?? content;
  } finally {
    fs.rmSync(unfinished, { force: true });
  }
}

function checksumOf(content: Buffer): Buffer {
  return createHash('sha256').update(content).digest();
}
