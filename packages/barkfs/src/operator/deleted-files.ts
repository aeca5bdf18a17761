/** The `barkfs undelete` and `barkfs purge` commands, which restore or permanently remove deleted files. */
import { posix } from 'node:path';
import { hiddenPath, type DeletedFile, type ReportResult } from 'barkfs/nodes';
import type { BarkfsClient } from '../client.ts';
import { HttpError, ignoring } from '../http-error.ts';
import { isReserved, isWithin } from '../files/paths.ts';
import { mapInParallel } from '../in-parallel.ts';

const PARALLEL_FILES = 16;

/** Restores the most recently deleted file for each path under `top`, with its parent directories. Never overwrites. */
export async function undelete(client: BarkfsClient, top: string): Promise<void> {
  const paths = new Set(
    (await deletedFilesIn(client, top)).map(({ path }) => path).filter((path) => !isReserved(path)),
  );
  for (const directory of new Set([...paths].flatMap(directoriesOf)))
    await client.mkdir(directory).catch(ignoring(405, 409));
  // Skip files that have just expired, or whose path or parent path is now taken by another file.
  const results = await mapInParallel(paths, PARALLEL_FILES, (path) =>
    client.operate({ f: 'undelete', path }).catch(ignoring(404, 405, 409)),
  );
  const count = results.filter((result) => result !== undefined).length;
  if (paths.size === 0) throw new HttpError(404, `${top}: no deleted files found at this path`);
  if (count === 0) throw new HttpError(405, `${top}: other files now exist at the same paths. Move them first`);
  console.log(`Restored files: ${count}. Skipped because their paths are taken: ${paths.size - count}.`);
}

/** Removes the deleted files at or below `top` permanently. */
export async function purge(client: BarkfsClient, top: string): Promise<void> {
  const results = await mapInParallel(await deletedFilesIn(client, top), PARALLEL_FILES, ({ fileId }) =>
    client.operate({ f: 'delete', path: hiddenPath(fileId) }).catch(ignoring(404)),
  );
  console.log(`Purged files: ${results.filter((result) => result !== undefined).length}.`);
}

async function deletedFilesIn(client: BarkfsClient, top: string): Promise<DeletedFile[]> {
  const { report } = await client.operate<ReportResult<'deleted-files'>>({ f: 'report', subject: 'deleted-files' });
  return report.filter(({ path }) => isWithin(path, posix.resolve('/', top)));
}

/** Returns a path's ancestor directories, outermost first, excluding the root. */
function directoriesOf(path: string): string[] {
  const parent = posix.dirname(path);
  return parent === '/' ? [] : [...directoriesOf(parent), parent];
}
