/** Adds and removes nodes in a cluster's folder. Running nodes pick up the new `cluster.json` automatically. */
import fs from 'node:fs';
import path from 'node:path';
import { formatNode, isLoopback, parseAddress, SetupError, type NodeOptions } from 'barksim/host';
import {
  authorityFileOf,
  certifyNodes,
  presentNodes,
  readCluster,
  writeCluster,
  type BarkfsCluster,
  type BarkfsNode,
  type Role,
} from './cluster-folder.ts';
import { NAME_PREFIXES } from './create-cluster.ts';
import { MAX_NODES, nodeOptionsOf } from './node-options.ts';

/** Like `readCluster`, but throws SetupError if the cluster doesn't allow adding or removing nodes. */
export function readChangeableCluster(folder: string): BarkfsCluster {
  const cluster = readCluster(folder);
  if (cluster.capture === true)
    throw new SetupError('cannot add or remove nodes while capturing. Set "capture" to false and restart the cluster');
  return cluster;
}

/** Returns a node's ID. Throws SetupError if the node is unknown or removed, or if its role isn't in `roles`. */
export function idOfPresent(cluster: BarkfsCluster, name: string, ...roles: readonly Role[]): number {
  const candidates = roles.flatMap((role) => presentNodes(cluster, role));
  const node = candidates.find((other) => other.name === name);
  if (node !== undefined) return cluster.nodes.indexOf(node);
  const names = candidates.map((other) => other.name).join(', ');
  throw new SetupError(`${name} is not a ${roles.join(' or ')} in this cluster: expected one of ${names}`);
}

/** Returns the cluster with one more node. `place` is a host, with or without a port. */
export function withNewNode(cluster: BarkfsCluster, role: Role, place: string): BarkfsCluster {
  const { nodes } = cluster;
  if (nodes.length >= MAX_NODES)
    throw new SetupError(`a cluster can have at most ${MAX_NODES} nodes, including removed ones`);
  const used = nodes.flatMap(({ address, metrics = address, http = address }) => [address, metrics, http]);
  const portAfter = (addresses: string[]): number => Math.max(...addresses.map((each) => parseAddress(each).port)) + 1;
  const address = /:\d+$/.test(place) ? place : `${place}:${portAfter(used)}`;
  const metrics = `127.0.0.1:${portAfter([...used, address])}`;
  parseAddress(metrics);
  const owner = presentNodes(cluster).find((node) => [node.address, node.metrics, node.http].includes(address));
  if (owner !== undefined)
    throw new SetupError(`${owner.name} already uses the address ${address}. Choose another port`);
  if (cluster.tls === false && !isLoopback(address))
    throw new SetupError(
      `cannot use the address ${address}: expected a loopback address, because the cluster does not use TLS`,
    );
  const name = `${NAME_PREFIXES[role]}${nodes.filter((node) => node.role === role).length + 1}`;
  if (nodes.some((node) => node.name === name))
    throw new SetupError(`the name ${name} is already taken by another node`);
  return { ...cluster, nodes: [...nodes, { name, role, address, metrics }] };
}

export function withoutNodes(cluster: BarkfsCluster, names: readonly string[]): BarkfsCluster {
  const nodes = cluster.nodes.map((node) => (names.includes(node.name) ? { ...node, isRemoved: true } : node));
  return { ...cluster, nodes };
}

/** Creates the certificates and disks of the new nodes, and then writes `cluster.json`. */
export async function installNodes(
  folder: string,
  cluster: BarkfsCluster,
  added: readonly BarkfsNode[],
  format?: NodeOptions['program']['format'],
): Promise<void> {
  if (!fs.existsSync(authorityFileOf(folder)))
    throw new SetupError(`${authorityFileOf(folder)} is missing. Run this command where you ran \`barkfs init\``);
  const taken = added.map(({ name }) => path.join(folder, name)).find((directory) => fs.existsSync(directory));
  if (taken !== undefined) throw new SetupError(`${taken} already exists. Move it out of the way first`);
  await certifyNodes(folder, added);
  for (const { name } of added) {
    const options = nodeOptionsOf(folder, cluster, name);
    await formatNode(format === undefined ? options : { ...options, program: { ...options.program, format } });
  }
  writeCluster(folder, cluster);
}
