/** Creates the folder for a new cluster. */
import { randomUUID } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { formatNode, makeDirectory, parseAddress, replaceFile, SetupError } from 'barksim/host';
import { PERMISSIONS, TokenFile } from '../access/tokens.ts';
import { certifyNodes, ROLES, writeCluster, type BarkfsCluster, type BarkfsNode, type Role } from './cluster-folder.ts';
import { nodeOptionsOf } from './node-options.ts';

export const NAME_PREFIXES = { master: 'm', chunkserver: 'cs', gateway: 'g' };

export interface NewCluster extends Omit<BarkfsCluster, 'id' | 'nodes'> {
  /** The hosts for each role. One node is created per entry. */
  readonly hosts: Readonly<Record<Role, readonly string[]>>;
  /** The first of a range of consecutive ports, used for WebDAV, then node-to-node traffic, then metrics. */
  readonly port: number;
}

export async function createCluster(folder: string, { hosts, port, ...settings }: NewCluster): Promise<void> {
  if (fs.existsSync(folder) && fs.readdirSync(folder).length > 0)
    throw new SetupError(`cannot create a cluster in ${folder}: expected an empty folder. Choose another with --dir`);
  const replicationGoal = Math.min(3, hosts.chunkserver.length);
  const cluster = {
    id: randomUUID(),
    nodes: nodesOf(hosts, port),
    ...settings,
    options: { replicationGoal, ...settings.options },
  };
  makeDirectory(folder);
  // Keep the private keys out of Git, since the folder is often inside a project.
  replaceFile(path.join(folder, '.gitignore'), '*\n');
  await certifyNodes(folder, cluster.nodes);
  for (const { name } of cluster.nodes) await formatNode(nodeOptionsOf(folder, cluster, name));
  const token = new TokenFile(folder).add({ name: 'admin', permissions: PERMISSIONS, path: '/' });
  replaceFile(path.join(folder, 'admin-token'), `${token}\n`);
  writeCluster(folder, cluster);
}

function nodesOf(hosts: NewCluster['hosts'], firstPort: number): BarkfsNode[] {
  const nodes = ROLES.flatMap((role) => hosts[role].map((host, position) => ({ role, host, position })));
  const addressOf = (host: string, offset: number): string => {
    parseAddress(`${host}:${firstPort + offset}`);
    return `${host}:${firstPort + offset}`;
  };
  return nodes.map(({ role, host, position }, id) => ({
    name: `${NAME_PREFIXES[role]}${position + 1}`,
    role,
    address: addressOf(host, hosts.gateway.length + id),
    metrics: addressOf('127.0.0.1', hosts.gateway.length + nodes.length + id),
    ...(role === 'gateway' && { http: addressOf(host, position) }),
  }));
}
