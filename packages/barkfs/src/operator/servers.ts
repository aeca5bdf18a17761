/** The commands that change a cluster's membership: `barkfs add`, `replace`, `drain` and `remove`. */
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
  console.log(`Added ${added.map(({ name }) => name).join(', ')}. If you are not using \`barkfs up\`,`);
  console.log("copy cluster.json to every machine, move each new node's folder to its machine, and start it there:");
  for (const { name, role, address } of added) console.log(`  ${address}  barkfs ${role} ${name} --dir ${folder}`);
}

export async function replaceMaster(
  folder: string,
  client: BarkfsClient,
  oldName: string,
  newName: string,
): Promise<void> {
  const cluster = readChangeableCluster(folder);
  const leaving = idOfPresent(cluster, oldName, 'master');
  const joining = idOfPresent(cluster, newName, 'master');
  const { leader } = await statusWhenInformed(client, cluster);
  const isOldVoter = leader.voters.includes(leaving);
  const isNewVoter = leader.voters.includes(joining);
  const isRepetition = !isOldVoter && isNewVoter && joining > leaving;
  if (!isRepetition && (!isOldVoter || isNewVoter))
    throw new SetupError(
      `cannot replace ${oldName} with ${newName}: expected a voting master and a spare from \`barkfs add\``,
    );
  await awaitStatus(client, ({ nodes }) => {
    const { isUp, isRetired } = nodes[joining]!;
    if (isRetired === true) throw new SetupError(`${newName} lost its disk. Remove it and add another master`);
    return isUp ? undefined : `${newName} is not responding. Start it first`;
  });
  await client.operate({ f: 'replace-master', leaving, joining });
  markRemoved(folder, oldName);
}

/** Moves all replicas off a chunk server, and waits until it holds none that are still in use. */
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
  console.log(`${name} is accepting replicas again.`);
}

/** Removes a node, after checking that the cluster no longer needs it. */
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
      if (counts.unavailable > 0) return `some chunks are missing blocks that ${name} may have. Run \`barkfs fsck\``;
      const isRepaired = isUp || (!registered.includes(id) && counts.underReplicated === 0);
      return isRepaired ? undefined : `${name}'s replicas have not been replaced yet. Try again later`;
    });
    // Ask the masters even if the server is down. They refuse if it might hold orphaned chunks that must be kept.
    await client.operate({ f: 'drain', server: id });
  }
  markRemoved(folder, name);
}

async function isDrained(client: BarkfsClient, { leader }: LedStatus, server: number): Promise<boolean> {
  if (!leader.draining.includes(server)) return false;
  return (await client.operate<DrainResult>({ f: 'drain', server })).replicasLeft === 0;
}

/** Waits until all running nodes have this cluster file, since nodes can only talk to peers they know about. */
function statusWhenInformed(client: BarkfsClient, cluster: BarkfsCluster): Promise<LedStatus> {
  return awaitStatus(client, (status) => {
    if (status.id !== cluster.id)
      throw new SetupError(`the gateway belongs to cluster ${status.id}, but cluster.json is for ${cluster.id}`);
    if (revisionOf(status) > revisionOf(cluster))
      throw new SetupError('the gateway has a newer cluster.json. Copy it to this machine first');
    const names = outdatedNodes(status, revisionOf(cluster));
    return names.length === 0 ? undefined : `cluster.json is outdated on ${names.join(', ')}. Copy it to every machine`;
  });
}

function requireOtherServers(cluster: BarkfsCluster, { nodes, leader }: LedStatus, leaving: number): void {
  const name = cluster.nodes[leaving]!.name;
  const { replicationGoal } = masterOptionsOf(cluster).barkfs;
  const ids = presentNodes(cluster, 'chunkserver').map((node) => cluster.nodes.indexOf(node));
  const running = ids.filter((id) => nodes[id]!.isUp || leader.registered.includes(id));
  const others = running.filter((id) => id !== leaving && !leader.draining.includes(id));
  if (others.length >= replicationGoal) return;
  throw new SetupError(
    `too few chunk servers would be running without ${name}: expected ${replicationGoal}. Add or start one`,
  );
}

function markRemoved(folder: string, name: string): void {
  writeCluster(folder, withoutNodes(readCluster(folder), [name]));
  console.log(`Removed ${name}. It will stop once its machine has the new cluster.json. Its disk was not deleted.`);
}
