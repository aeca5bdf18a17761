/** The folder of a cluster: `cluster.json`, `ca.pem`, tokens, and a folder with the key and the disk of each node. */
import fs from 'node:fs';
import path from 'node:path';
import type { BarkfsOptions } from 'barkfs/nodes';
import {
  createAuthority,
  makeDirectory,
  parseAddress,
  readClusterFile,
  replaceFile,
  SetupError,
  type ClusterNode,
  type Credentials,
} from 'barksim/host';

const WATCH_MILLIS = 500;

/** In the order of the first nodes in the cluster file. Nodes that were added later follow. */
export const ROLES = ['master', 'chunkserver', 'gateway'] as const;
export type Role = (typeof ROLES)[number];

export interface BarkfsNode extends ClusterNode {
  readonly role: Role;
  /** `host:port` at which a gateway serves clients. */
  readonly http?: string;
}

export interface BarkfsCluster {
  /** Random. Each disk records it. */
  readonly id: string;
  readonly nodes: readonly BarkfsNode[];
  /** False: nodes neither encrypt nor authenticate. All addresses must then be loopback addresses. */
  readonly tls?: boolean;
  /** Whether all nodes capture their inputs, in the folder `capture`. */
  readonly capture?: boolean;
  readonly options?: Partial<BarkfsOptions>;
}

export function clusterFileOf(folder: string): string {
  return path.join(folder, 'cluster.json');
}

export function readCluster(folder: string): BarkfsCluster {
  const file = clusterFileOf(folder);
  if (!fs.existsSync(file))
    throw new SetupError(
      `there is no cluster in ${folder}. Start one with \`barkfs up\`, or name its folder with --dir`,
    );
  const cluster = readClusterFile(file) as BarkfsCluster;
  if (cluster.id === undefined)
    throw new SetupError(`${file} has no "id": expected the cluster id that is in the label.json of its disks`);
  const roles = cluster.nodes.map(({ role }) => role).filter((role, position, all) => role !== all[position - 1]);
  if (roles.slice(0, ROLES.length).join() !== ROLES.join() || roles.some((role) => !ROLES.includes(role)))
    throw new SetupError(`the nodes in ${file} have the roles ${roles.join(', ')}: expected ${ROLES.join(', ')} first`);
  for (const { role, http } of cluster.nodes) if (role === 'gateway') parseAddress(http ?? '');
  return cluster;
}

export function writeCluster(folder: string, cluster: BarkfsCluster): void {
  replaceFile(clusterFileOf(folder), `${JSON.stringify(cluster, null, 2)}\n`);
}

/** Calls `onChange` whenever the cluster file differs from `known`. Reports each error once. Returns how to stop. */
export function watchCluster(
  folder: string,
  known: BarkfsCluster,
  { onChange, onError }: { onChange(cluster: BarkfsCluster): void; onError(message: string): void },
): () => void {
  let [lastText, lastError] = [JSON.stringify(known), ''];
  const timer = setInterval(() => {
    try {
      const cluster = readCluster(folder);
      if (JSON.stringify(cluster) !== lastText) onChange(cluster);
      [lastText, lastError] = [JSON.stringify(cluster), ''];
    } catch (error) {
      const { message } = error as Error;
      if (message !== lastError) onError(message);
      lastError = message;
    }
  }, WATCH_MILLIS);
  return () => clearInterval(timer);
}

/** Returns the nodes that were not removed. */
export function presentNodes<Node extends BarkfsNode>({ nodes }: { nodes: readonly Node[] }, role?: Role): Node[] {
  return nodes.filter((node) => node.isRemoved !== true && node.role === (role ?? node.role));
}

/** Grows whenever a node is added or removed. */
export function revisionOf(cluster: Pick<BarkfsCluster, 'nodes'>): number {
  return 2 * cluster.nodes.length - presentNodes(cluster).length;
}

/** The file with the key that signs certificates. */
export function authorityFileOf(folder: string): string {
  return path.join(folder, 'authority.pem');
}

/** Gives the nodes new certificates. Creates the authority if the folder has none. */
export async function certifyNodes(folder: string, nodes: readonly BarkfsNode[]): Promise<void> {
  const issue = await createAuthority(authorityFileOf(folder));
  for (const { name, role, address, http = address } of nodes) {
    const hosts = new Set([parseAddress(address).host, parseAddress(http).host, 'localhost']);
    const { ca, cert, key } = await issue(name, [...hosts], role);
    makeDirectory(path.join(folder, name));
    replaceFile(path.join(folder, name, 'cert.pem'), cert);
    replaceFile(path.join(folder, name, 'key.pem'), key);
    replaceFile(path.join(folder, 'ca.pem'), ca);
  }
}

export function readCredentials(folder: string, name: string): Credentials {
  const read = (...parts: string[]): string => {
    const file = path.join(folder, ...parts);
    if (fs.existsSync(file)) return fs.readFileSync(file, 'utf8');
    throw new SetupError(`${file} is missing. Copy it from the machine where you ran \`barkfs init\``);
  };
  return { ca: read('ca.pem'), cert: read(name, 'cert.pem'), key: read(name, 'key.pem') };
}
