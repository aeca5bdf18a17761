/** `barkfs up`: runs a whole cluster on this machine, until Ctrl-C. */
import { once, setMaxListeners } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { listen, SetupError } from 'barksim/host';
import { BarkfsClient, connectionTo, type Connection } from '../client.ts';
import {
  clusterFileOf,
  presentNodes,
  readCluster,
  watchCluster,
  type BarkfsCluster,
  type BarkfsNode,
  type Role,
} from '../cluster/cluster-folder.ts';
import { createCluster } from '../cluster/create-cluster.ts';
import { isComplete } from '../cluster/status.ts';
import { superviseNode, type NodeFailure } from '../cluster/supervisor.ts';
import { ignoring } from '../http-error.ts';
import { OWN_DIRECTORY } from '../files/paths.ts';

export const DEFAULT_FOLDER = 'barkfs-data';
export const DEFAULT_PORT = 7_400;
const LOOPBACK = '127.0.0.1';

/** The settings for a new cluster. If the cluster already exists, any that are set must match it. */
export interface LocalLayout {
  readonly masters: number | undefined;
  readonly chunkservers: number | undefined;
  readonly port: number | undefined;
  readonly tls: boolean | undefined;
  readonly capture: boolean | undefined;
}

export async function up(folder: string, layout: LocalLayout, restartMillis: number): Promise<void> {
  let cluster = await openCluster(folder, layout);
  const client = new BarkfsClient(connectionTo(folder));
  const stop = new AbortController();
  const { signal } = stop;
  setMaxListeners(0, signal);
  for (const name of ['SIGINT', 'SIGTERM']) process.once(name, () => stop.abort());
  console.log(`Starting the cluster in ${folder} ...`);
  /** The nodes that failed during startup. The cluster starts without them if it can. */
  const failed: string[] = [];
  let isStarting = true;
  let fatalError: Error | undefined;
  const onFailure = (name: string, { text, needsUser }: NodeFailure): void => {
    // Once the cluster is up, node failures are never fatal.
    if (!isStarting || failed.includes(name)) return;
    if (canServeWithout(cluster, [...failed, name])) return void failed.push(name);
    if (!needsUser) return;
    fatalError = new SetupError(text);
    stop.abort();
  };
  const supervise = (node: BarkfsNode): Promise<void> =>
    superviseNode(node, {
      folder,
      restartMillis,
      signal,
      say: console.log,
      onFailure: (failure) => onFailure(node.name, failure),
    });
  const nodes = presentNodes(cluster).map(supervise);
  const stopWatching = watchCluster(folder, cluster, {
    onChange(changed) {
      const added = presentNodes({ nodes: changed.nodes.slice(cluster.nodes.length) });
      cluster = changed;
      for (const { name } of added) console.log(`${name} was added.`);
      nodes.push(...added.map(supervise));
    },
    onError: console.error,
  });
  try {
    await untilReady(client, cluster, failed, signal);
    isStarting = false;
    const running = { ...cluster, nodes: presentNodes(cluster).filter(({ name }) => !failed.includes(name)) };
    if (!signal.aborted) console.log(instructions(folder, running, client.connection));
    if (!signal.aborted) await once(signal, 'abort');
  } finally {
    stopWatching();
    stop.abort();
    await Promise.allSettled(nodes);
  }
  if (fatalError !== undefined) throw fatalError;
  console.log(`Stopped. Your data is still in ${folder}.`);
}

async function openCluster(folder: string, layout: LocalLayout): Promise<BarkfsCluster> {
  if (!fs.existsSync(clusterFileOf(folder))) {
    const { masters = 3, chunkservers = 4, port = DEFAULT_PORT, tls = true, capture = false } = layout;
    await checkAddress(`${LOOPBACK}:${port}`);
    const local = (count: number): string[] => Array.from({ length: count }, () => LOOPBACK);
    const hosts = { master: local(masters), chunkserver: local(chunkservers), gateway: local(1) };
    await createCluster(folder, { hosts, port, tls, capture });
  }
  const cluster = readCluster(folder);
  const address = cluster.nodes.find(({ role }) => role === 'gateway')!.http!;
  const actual: LocalLayout = {
    masters: countOf(cluster, 'master'),
    chunkservers: countOf(cluster, 'chunkserver'),
    port: Number(address.split(':').at(-1)),
    tls: cluster.tls ?? true,
    capture: cluster.capture ?? false,
  };
  for (const [name, value] of Object.entries(actual)) {
    if ((layout[name as keyof LocalLayout] ?? value) !== value)
      throw new SetupError(`the cluster in ${folder} was created with --${name}=${value}. Start a new one with --dir`);
  }
  await checkAddress(address);
  return cluster;
}

async function checkAddress(address: string): Promise<void> {
  const server = net.createServer((socket) => socket.destroy());
  await listen(server, address);
  server.close();
}

/** Whether the first gateway, a chunk server and a majority of masters are still up if the named nodes are down. */
function canServeWithout(cluster: BarkfsCluster, names: readonly string[]): boolean {
  const left = { ...cluster, nodes: cluster.nodes.filter(({ name }) => !names.includes(name)) };
  return (
    left.nodes.includes(cluster.nodes.find(({ role }) => role === 'gateway')!) &&
    countOf(left, 'chunkserver') > 0 &&
    2 * countOf(left, 'master') > countOf(cluster, 'master')
  );
}

async function untilReady(
  client: BarkfsClient,
  cluster: BarkfsCluster,
  failed: readonly string[],
  signal: AbortSignal,
): Promise<void> {
  const poll = async (): Promise<void> => {
    for (; !signal.aborted; await sleep(100)) {
      const status = await client.status().catch(ignoring(503));
      if (status === undefined) continue;
      const retired = status.nodes.filter(({ isRetired }) => isRetired === true).map(({ name }) => name);
      if (retired.length > 0 && !canServeWithout(cluster, [...failed, ...retired]))
        throw new SetupError(`disk lost on ${retired.join(' and ')}: a majority of masters must have intact disks`);
      if (!isComplete(status, failed)) continue;
      for (const name of retired) console.error(`${name} lost its disk and no longer takes part in the cluster.`);
      return;
    }
  };
  // The admin token might have been revoked.
  await poll().catch(ignoring(401));
}

function countOf(cluster: BarkfsCluster, role: Role): number {
  return presentNodes(cluster, role).length;
}

function instructions(folder: string, cluster: BarkfsCluster, { url, token }: Connection): string {
  const option = folder === DEFAULT_FOLDER ? '' : ` --dir ${folder}`;
  const victim = cluster.nodes.find(({ role }) => role === 'chunkserver')!.name;
  const replay = cluster.capture === true ? `\n  Replay it     npx barksim replay ${path.join(folder, 'capture')}` : '';
  return `BarkFS is up: ${cluster.nodes.map(({ name }) => name).join(', ')}.

  Copy files    npx barkfs put FILE${option}
                npx barkfs ls${option}
  Mount it      WebDAV at ${url}/
                with any user name and the password ${token}
  Watch it      ${url}${OWN_DIRECTORY}/#${token}
  Break it      kill -9 $(cat ${path.join(folder, victim, 'pid')})${replay}

Ctrl-C stops the cluster.`;
}
