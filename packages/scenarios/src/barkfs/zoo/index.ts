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

/** Every known BarkFS bug. */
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
];
