import { chainBugs } from './chains.ts';
import { clientBugs } from './clients.ts';
import { garbageBugs } from './garbage.ts';
import { leaseBugs } from './leases.ts';
import { leadershipBugs } from './leadership.ts';
import { metadataBugs } from './metadata.ts';
import { placementBugs } from './placement.ts';
import type { PlantedBarkfsBug } from './planted-barkfs-bug.ts';
import { replicaBugs } from './replicas.ts';
import { replicationBugs } from './replication.ts';
import { snapshotBugs } from './snapshots.ts';
import { storageBugs } from './storage.ts';
import { strictReadBugs } from './strict-reads.ts';
import { versionBugs } from './versions.ts';

/**
 * Every known BarkFS bug. Some bugs from similar systems are left out because they depend on features that BarkFS
 * lacks: blaming a pipeline node for corrupt data (HDFS-3875), leases on paths (HDFS-6825), rejoining masters
 * (CubeFS #2021), and compaction (SeaweedFS #3924). Adding a chunk during a deletion (HDFS-6527) is harmless here,
 * because a deleted file is only hidden at first.
 */
export const barkfsZoo: readonly PlantedBarkfsBug[] = [
  ...replicaBugs,
  ...storageBugs,
  ...clientBugs,
  ...metadataBugs,
  ...leadershipBugs,
  ...versionBugs,
  ...leaseBugs,
  ...replicationBugs,
  ...garbageBugs,
  ...snapshotBugs,
  ...strictReadBugs,
  ...placementBugs,
  ...chainBugs,
];
