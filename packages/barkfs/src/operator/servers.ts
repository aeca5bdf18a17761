/** `barkfs add`, `replace`, `drain` and `remove`. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { DrainResult } from 'barkfs/nodes';
import { SetupError } from 'barksim/host';
import type { BarkfsClient } from '../client.ts';
import {
  idOfPresent,
  installNodes,
  readChangeableCluster,
  withNewNode,
  withoutNodes,
} from '../cluster/change-cluster.ts';
import {
  presentNodes,
  readCluster,
  revisionOf,
  writeCluster,
  type BarkfsCluster,
  type BarkfsNode,
  type Role,
} from '../cluster/cluster-folder.ts';
import { masterOptionsOf } from '../cluster/node-options.ts';
import { outdatedNodes } from '../cluster/status.ts';
import { awaitStatus, POLL_MILLIS, type LedStatus } from './awaited-status.ts';

export async function addServer(folder: string, role: Role, place: string): Promise<void> {
  const cluster = withNewNode(readChangeableCluster(folder), role, place);
  const added = cluster.nodes.slice(-1);
  await installNodes(folder, cluster, added);
  printNextSteps(folder, added);
}

export function printNextSteps(folder: string, added: readonly BarkfsNode[]): void {
  console.log(`Added ${added.map(({ name }) => name).join(', ')}. Unless \`barkfs up\` runs the cluster:`);
  console.log('copy cluster.json to every machine, move the folder of each new node to its machine, and run there:');
  for (const { name, role, address } of added) console.log(`  ${address}  barkfs ${role} ${name} --dir ${folder}`);
}

export async function replaceMaster(
  folder: string,
  client: BarkfsClient,
  oldName: string,
  newName: string,
): Promise<void> {
  const cluster = readChangeableCluster(folder);
  const [leaving, joining] = [idOfPresent(cluster, oldName, 'master'), idOfPresent(cluster, newName, 'master')];
  const { leader } = await statusWhenInformed(client, cluster);
  const [isOldVoter, isNewVoter] = [leader.voters.includes(leaving), leader.voters.includes(joining)];
  const isRepetition = !isOldVoter && isNewVoter && joining > leaving;
  if (!isRepetition && (!isOldVoter || isNewVoter))
    throw new SetupError(
      `cannot replace ${oldName} by ${newName}: expected a voting master, and one from \`barkfs add\``,
    );
  await awaitStatus(client, ({ nodes }) => {
    const { isUp, isRetired } = nodes[joining]!;
    if (isRetired === true) throw new SetupError(`${newName} has lost its disk. Remove it, and add another master`);
    return isUp ? undefined : `${newName} does not reply. Start it first`;
  });
  await client.operate({ f: 'replace-master', leaving, joining });
  markRemoved(folder, oldName);
}

/** Returns when the server has no replica that is in use. */
export async function drainServer(folder: string, client: BarkfsClient, name: string): Promise<void> {
  const cluster = readCluster(folder);
  const server = idOfPresent(cluster, name, 'chunkserver');
  requireOtherServers(cluster, await statusWhenInformed(client, cluster), server);
  for (let shownAtMillis = performance.now(); ; await sleep(POLL_MILLIS)) {
    await awaitStatus(client, ({ leader }) =>
      leader.registered.includes(server) ? undefined : `${name} is down. Start it, or run \`barkfs remove ${name}\``,
    );
    const { replicasLeft } = await client.operate<DrainResult>({ f: 'drain', server });
    if (replicasLeft === 0) return console.log(`${name} is drained.`);
    if (replicasLeft === null || performance.now() < shownAtMillis + 10_000) continue;
    console.log(`Replicas left on ${name}: ${replicasLeft}`);
    shownAtMillis = performance.now();
  }
}

export async function cancelDrain(folder: string, client: BarkfsClient, name: string): Promise<void> {
  await client.operate({ f: 'undrain', server: idOfPresent(readCluster(folder), name, 'chunkserver') });
  console.log(`${name} takes replicas again.`);
}

/** Only removes a node that the cluster does not need. */
export async function removeServer(folder: string, client: BarkfsClient, name: string): Promise<void> {
  const cluster = readChangeableCluster(folder);
  const id = idOfPresent(cluster, name, 'master', 'chunkserver');
  const status = await statusWhenInformed(client, cluster);
  if (status.leader.voters.includes(id)) throw new SetupError(`${name} is a voting master. Use \`barkfs replace\``);
  if (cluster.nodes[id]!.role === 'chunkserver') {
    requireOtherServers(cluster, status, id);
    const { isUp } = status.nodes[id]!;
    if (isUp && !(await isDrained(client, status, id)))
      throw new SetupError(`${name} is not drained. Run \`barkfs drain ${name}\` first`);
    await awaitStatus(client, ({ leader: { registered, counts } }) => {
      if (counts.unavailable > 0) return `some chunks lack blocks, and ${name} may have them. Run \`barkfs fsck\``;
      const isRepaired = isUp || (!registered.includes(id) && counts.underReplicated === 0);
      return isRepaired ? undefined : `the replicas of ${name} are not replaced yet. Try again later`;
    });
    // The masters have the last word, also about a server that is down: they refuse while it may have orphans.
    await client.operate({ f: 'drain', server: id });
  }
  markRemoved(folder, name);
}

async function isDrained(client: BarkfsClient, { leader }: LedStatus, server: number): Promise<boolean> {
  if (!leader.draining.includes(server)) return false;
  return (await client.operate<DrainResult>({ f: 'drain', server })).replicasLeft === 0;
}

/** Waits until all running nodes have this cluster file. A node cannot talk to one that it does not know. */
function statusWhenInformed(client: BarkfsClient, cluster: BarkfsCluster): Promise<LedStatus> {
  return awaitStatus(client, (status) => {
    if (status.id !== cluster.id)
      throw new SetupError(`the gateway is of the cluster ${status.id}: expected ${cluster.id}, as in cluster.json`);
    if (revisionOf(status) > revisionOf(cluster))
      throw new SetupError('the gateway has a newer cluster.json. Copy it to this machine first');
    const names = outdatedNodes(status, revisionOf(cluster));
    return names.length === 0 ? undefined : `cluster.json is old on ${names.join(', ')}. Copy it to every machine`;
  });
}

function requireOtherServers(cluster: BarkfsCluster, { nodes, leader }: LedStatus, leaving: number): void {
  const name = cluster.nodes[leaving]!.name;
  const { replicationGoal } = masterOptionsOf(cluster).barkfs;
  const ids = presentNodes(cluster, 'chunkserver').map((node) => cluster.nodes.indexOf(node));
  const running = ids.filter((id) => nodes[id]!.isUp || leader.registered.includes(id));
  const others = running.filter((id) => id !== leaving && !leader.draining.includes(id));
  if (others.length >= replicationGoal) return;
  throw new SetupError(`without ${name}, too few chunk servers run: expected ${replicationGoal}. Add or start one`);
}

function markRemoved(folder: string, name: string): void {
  writeCluster(folder, withoutNodes(readCluster(folder), [name]));
  console.log(`Removed ${name}. It stops when its machine has the new cluster.json. Its disk is not deleted.`);
}
