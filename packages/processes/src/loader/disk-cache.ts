/** Caches the rewritten code of large modules on disk, for other threads and later commands. */
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import v8 from 'node:v8';
import { findCache, markUsed, storeInCache } from '../cache-directory.ts';
import { onRealMachine } from '../guest/current-guest.ts';

/** A digest of barksim's own code, which the bundler inserts. Without it, nothing is cached. */
declare const BARKSIM_BUILD: string | undefined;

/** Shorter modules aren't cached on disk. They compile quickly, and would push more valuable files out of the cache. */
const MIN_LENGTH = 100_000;

/** Caches the result of `compute`, which must be plain data that depends only on `key` and `source`. */
export function cachedOnDisk<Value>(key: string, source: string, compute: () => Value): Value {
  if (source.length < MIN_LENGTH || typeof BARKSIM_BUILD === 'undefined') return compute();
  const digest = createHash('sha256').update(`${BARKSIM_BUILD} ${key} `).update(source).digest('hex');
  const file = onRealMachine(() => path.join(findCache('modules'), `module-${digest}.bin`));
  const known = onRealMachine(() => read<Value>(file));
  if (known !== undefined) return known;
  const value = compute();
  onRealMachine(() => storeInCache(file, v8.serialize(value)));
  return value;
}

function read<Value>(file: string): Value | undefined {
  try {
    // Don't trust another user's file, since it could contain arbitrary code. Windows doesn't have uids.
    if (fs.statSync(file).uid !== (process.getuid?.() ?? 0)) return undefined;
    markUsed(file);
    return v8.deserialize(fs.readFileSync(file));
  } catch {
    // The file is missing or truncated.
    return undefined;
  }
}
