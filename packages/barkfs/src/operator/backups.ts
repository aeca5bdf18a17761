/** The `barkfs backup` and `barkfs restore` commands, which save and recover the masters' metadata. */
import fs from 'node:fs';
import { dirname } from 'node:path';
import { formatRestoredMaster, type MetadataBackup, type ReportResult } from 'barkfs/nodes';
import { SetupError } from 'barksim/host';
import type { BarkfsClient } from '../client.ts';
import { readBackup, writeBackup } from '../cluster/backup-file.ts';
import { installNodes, readChangeableCluster, withNewNode, withoutNodes } from '../cluster/change-cluster.ts';
import { presentNodes, type BarkfsCluster } from '../cluster/cluster-folder.ts';
import { ignoring } from '../http-error.ts';
import { OWN_DIRECTORY } from '../files/paths.ts';
import { printNextSteps } from './servers.ts';

export async function backUp(client: BarkfsClient, file: string): Promise<void> {
  if (fs.existsSync(file)) throw new SetupError(`${file} already exists. Choose a different file name`);
  if (!fs.existsSync(`${dirname(file)}/`))
    throw new SetupError(`cannot write ${file}: the directory ${dirname(file)} does not exist`);
  const { report } = await client.operate<ReportResult<'backup'>>({ f: 'report', subject: 'backup' });
  writeBackup(file, await client.status(), report);
  console.log(`Wrote the metadata to ${file}. Files: ${report.files.length - report.deletedFiles.length}.`);
}

export interface Restore {
  readonly file: string;
  /** The hosts of the new masters, with or without ports. */
  readonly places: readonly string[];
  /** Whether to continue even if the gateway is unreachable. */
  readonly isForced: boolean;
}

/** Replaces all masters with new ones initialized from the backup. Existing disks are left untouched. */
export async function restore(
  folder: string,
  client: BarkfsClient,
  { file, places, isForced }: Restore,
): Promise<void> {
  const old = readChangeableCluster(folder);
  const backup = withUploadDirectories(readBackup(file, old), old);
  await requireLostMasters(client, isForced);
  const oldMasters = presentNodes(old, 'master').map(({ name }) => name);
  const cluster = places.reduce((grown, place) => withNewNode(grown, 'master', place), withoutNodes(old, oldMasters));
  const masters = places.map((_, position) => old.nodes.length + position);
  const added = cluster.nodes.slice(old.nodes.length);
  await installNodes(folder, cluster, added, (disk, id) => formatRestoredMaster(disk, id, masters, backup));
  console.log(`Removed ${oldMasters.join(', ')}. Their disks were not deleted.`);
  printNextSteps(folder, added);
}

async function requireLostMasters(client: BarkfsClient, isForced: boolean): Promise<void> {
  const status = await client.status().catch(ignoring(503));
  if (status === undefined && isForced) return;
  if (status === undefined)
    throw new SetupError(
      'cannot reach the gateway to check whether the masters are lost. If they are, try again with --force',
    );
  const masters = presentNodes(status, 'master');
  const intact = masters.filter(({ isUp, isRetired }) => isUp && isRetired !== true);
  if (status.leader === null && 2 * intact.length <= masters.length) return;
  const names = intact.map(({ name }) => name).join(', ');
  throw new SetupError(
    `a restore discards all changes since the backup, but these masters are still up: ${names}. Stop them first`,
  );
}

/** Adds each gateway's upload directory to the backup if it is missing. A running gateway wouldn't recreate it. */
function withUploadDirectories(backup: MetadataBackup, cluster: BarkfsCluster): MetadataBackup {
  const paths = [OWN_DIRECTORY, ...presentNodes(cluster, 'gateway').map(({ name }) => `${OWN_DIRECTORY}/${name}`)];
  const missing = paths.filter((path) => !backup.namespace.some(([known]) => known === path));
  return {
    ...backup,
    namespace: [...backup.namespace, ...missing.map((path) => [path, { kind: 'directory' }] as const)],
  };
}
