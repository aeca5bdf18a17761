import type { Scenario } from '@barksim/authoring';
import { barkfsBitRot, barkfsDiskFull, barkfsOldDisk } from './named/disks.ts';
import { barkfsEveryRpc } from './named/every-rpc.ts';
import { barkfsClockDrift, barkfsLeaderLost, barkfsPrimaryPaused, barkfsSnapshots } from './named/leases.ts';
import { barkfsRestore } from './named/restore.ts';
import { barkfsDecommission, barkfsNewServer, barkfsRackLost } from './named/servers.ts';
import { barkfsSwarm } from './swarm.ts';
import { barkfsTour } from './tour.ts';

/** The BarkFS scenarios, in the order that `barksim list` shows them. */
export const barkfsScenarios: readonly Scenario[] = [
  barkfsTour,
  barkfsLeaderLost,
  barkfsPrimaryPaused,
  barkfsClockDrift,
  barkfsSnapshots,
  barkfsOldDisk,
  barkfsBitRot,
  barkfsDiskFull,
  barkfsRackLost,
  barkfsDecommission,
  barkfsNewServer,
  barkfsRestore,
  barkfsEveryRpc,
  barkfsSwarm,
];
