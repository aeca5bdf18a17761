/** Reads the shards and failure files in a campaign's directories. One unreadable file never hides the others. */
import fs from 'node:fs';
import path from 'node:path';
import type { Failure } from '@barksim/sim-core';
import { TEMPORARY_ENDING } from '../failure/atomic-file.ts';
import { readFailureFile, SHRUNK_ENDING, startsLikeFailureFile } from '../failure/failure-file.ts';
import { describeFileError } from '../failure/file-errors.ts';
import { InputFileError, readEach } from '../failure/versioned-file.ts';
import { isShardFile, readShardFile, type ShardResult } from './shard-file.ts';

const EXPECTED = 'expected the --out directory of `barksim fuzz --shard`';

interface Contents {
  readonly shards: Map<string, ShardResult>;
  /** The failure files that no shard refers to, by path. A shrunk file only counts if its original is gone. */
  readonly failureFiles: Map<string, Failure>;
  /** One line for each directory without shards, and for each file that can't be read. */
  readonly problems: string[];
}

export function readOutDirectories(directories: readonly string[]): Contents {
  const problems: string[] = [];
  const report = (problem: string): void => void problems.push(problem);
  const listings = readEach(directories, listFiles, report);
  for (const [directory, files] of listings)
    if (!files.some(isShardFile)) problems.push(`no shards in ${directory}; ${EXPECTED}`);
  const all = [...listings.values()].flat();
  const shards = readEach(all.filter(isShardFile), readShardFile, report);
  const known = new Set(shards.values().flatMap(({ files }) => files.values()));
  const others = all.filter((file) => !known.has(file) && !isShardFile(file) && !hasOriginal(file));
  const unlisted = [...readEach(others, startsLikeFailureFile, report)].flatMap(([file, is]) => (is ? file : []));
  return { shards, failureFiles: readEach(unlisted, readFailureFile, report), problems };
}

/** Includes the subdirectories, because an artifact's download can nest one shard's directory in another's. */
function listFiles(directory: string): string[] {
  try {
    const entries = fs.readdirSync(directory, { withFileTypes: true }).sort((a, b) => (a.name < b.name ? -1 : 1));
    return entries.flatMap((entry) => {
      if (entry.name === 'node_modules' || entry.name.endsWith(TEMPORARY_ENDING)) return [];
      const file = path.join(directory, entry.name);
      return entry.isDirectory() ? listFiles(file) : file;
    });
  } catch (error) {
    if (error instanceof InputFileError) throw error;
    throw new InputFileError(`cannot read ${directory}: ${describeFileError(error)}; ${EXPECTED}`);
  }
}

function hasOriginal(file: string): boolean {
  return file.endsWith(SHRUNK_ENDING) && fs.existsSync(`${file.slice(0, -SHRUNK_ENDING.length)}.json`);
}
