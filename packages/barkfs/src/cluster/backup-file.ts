/** Reads and writes metadata backups. A backup is two lines of JSON: a header, followed by the metadata. */
import { hash } from 'node:crypto';
import fs from 'node:fs';
import type { MetadataBackup } from 'barkfs/nodes';
import { replaceFile, SetupError } from 'barksim/host';
import { revisionOf, type BarkfsCluster } from './cluster-folder.ts';

const FORMAT = 'barkfs-backup/1';

interface Header {
  readonly format: string;
  readonly cluster: string;
  /** The revision of `cluster.json` when the backup was taken (see `revisionOf`). */
  readonly revision: number;
  readonly time: string;
  readonly sha256: string;
}

export function writeBackup(file: string, cluster: Pick<BarkfsCluster, 'id' | 'nodes'>, backup: MetadataBackup): void {
  const body = JSON.stringify(backup);
  const revision = revisionOf(cluster);
  const time = new Date().toISOString();
  const sha256 = hash('sha256', body);
  const header: Header = { format: FORMAT, cluster: cluster.id, revision, time, sha256 };
  replaceFile(file, `${JSON.stringify(header)}\n${body}\n`);
}

/** Reads a backup. Throws SetupError if the file is damaged or doesn't match this cluster. */
export function readBackup(file: string, cluster: Pick<BarkfsCluster, 'id' | 'nodes'>): MetadataBackup {
  const refuse = (reason: string): never => {
    throw new SetupError(`cannot restore ${file}: ${reason}. Nothing was changed`);
  };
  if (!fs.existsSync(file)) refuse('there is no such file');
  if (fs.statSync(file).isDirectory()) refuse('it is a directory');
  const [first = '', body = ''] = fs.readFileSync(file, 'utf8').split('\n');
  const header = parseHeader(first) ?? refuse('expected a file written by `barkfs backup`');
  if (header.sha256 !== hash('sha256', body)) refuse('it is damaged (checksum mismatch)');
  if (header.cluster !== cluster.id) refuse(`it belongs to cluster ${header.cluster}, not ${cluster.id}`);
  // With an outdated cluster file, the new masters could reuse the IDs of earlier nodes.
  if (header.revision > revisionOf(cluster)) refuse('cluster.json is older than the backup. Use the latest copy');
  return JSON.parse(body);
}

function parseHeader(line: string): Header | undefined {
  try {
    const header: Header = JSON.parse(line);
    return header.format === FORMAT ? header : undefined;
  } catch {
    return undefined;
  }
}
