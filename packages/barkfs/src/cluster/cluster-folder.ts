/** A cluster's folder holds `cluster.json`, `ca.pem`, the tokens, and a subfolder with each node's key and disk. */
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
import { schema as s } from 'barksim/protocols';

const WATCH_MILLIS = 500;

/** The node roles, in the order that a new cluster file lists them. Nodes added later go at the end of the file. */
export const ROLES = ['master', 'chunkserver', 'gateway'] as const;
export type Role = (typeof ROLES)[number];

export interface BarkfsNode extends ClusterNode {
  readonly role: Role;
  /** `host:port` at which a gateway serves clients. */
  readonly http?: string;
}

export interface BarkfsCluster {
  /** A random ID, which is also recorded on each node's disk. */
  readonly id: string;
  readonly nodes: readonly BarkfsNode[];
  /** Whether nodes use TLS, which is the default. Without it, all nodes must use loopback addresses. */
  readonly tls?: boolean;
  /** Whether all nodes record their inputs in the `capture` folder for replay. */
  readonly capture?: boolean;
  readonly options?: Partial<BarkfsOptions>;
}

const ID = s.satisfying((id) => id !== undefined, "the cluster id from label.json on any node's disk");
const NODE = s.fields({ role: s.oneOf(ROLES) }, {}, s.anything);
const CLUSTER = s.fields({ id: ID, nodes: s.listOf(NODE) }, {}, s.anything);

export function clusterFileOf(folder: string): string {
  return path.join(folder, 'cluster.json');
}

export function readCluster(folder: string): BarkfsCluster {
  const file = clusterFileOf(folder);
  if (!fs.existsSync(file))
    throw new SetupError(
      `there is no cluster in ${folder}. Start one with \`barkfs up\`, or specify its folder with --dir`,
    );
  const cluster = readClusterFile(file) as BarkfsCluster;
  const problem = s.findProblem(cluster, CLUSTER);
  if (problem !== undefined) throw new SetupError(`cannot use the cluster file ${file}: ${problem}`);
  const roles = cluster.nodes.map(({ role }) => role).filter((role, position, all) => role !== all[position - 1]);
  if (roles.slice(0, ROLES.length).join() !== ROLES.join())
    throw new SetupError(`the nodes in ${file} have the roles ${roles.join(', ')}: expected ${ROLES.join(', ')} first`);
  for (const { role, http } of cluster.nodes) if (role === 'gateway') parseAddress(http ?? '');
  return cluster;
}

export function writeCluster(folder: string, cluster: BarkfsCluster): void {
  replaceFile(clusterFileOf(folder), `${JSON.stringify(cluster, null, 2)}\n`);
}

/** Calls `onChange` whenever the cluster file changes, and `onError` once per error. Returns a stop function. */
export function watchCluster(
  folder: string,
  known: BarkfsCluster,
  { onChange, onError }: { onChange(cluster: BarkfsCluster): void; onError(message: string): void },
): () => void {
  let lastText = JSON.stringify(known);
  let lastError = '';
  const timer = setInterval(() => {
    try {
      const cluster = readCluster(folder);
      if (JSON.stringify(cluster) !== lastText) onChange(cluster);
      lastText = JSON.stringify(cluster);
      lastError = '';
    } catch (error) {
      const { message } = error as Error;
      if (message !== lastError) onError(message);
      lastError = message;
    }
  }, WATCH_MILLIS);
  return () => clearInterval(timer);
}

/** Returns the nodes that haven't been removed, optionally filtered by role. */
export function presentNodes<Node extends BarkfsNode>({ nodes }: { nodes: readonly Node[] }, role?: Role): Node[] {
  return nodes.filter((node) => node.isRemoved !== true && node.role === (role ?? node.role));
}

/** Returns a number that increases whenever a node is added or removed. */
export function revisionOf(cluster: Pick<BarkfsCluster, 'nodes'>): number {
  return 2 * cluster.nodes.length - presentNodes(cluster).length;
}

/** Returns the path of the file that holds the CA's signing key. */
export function authorityFileOf(folder: string): string {
  return path.join(folder, 'authority.pem');
}

/** Issues new certificates for the nodes, creating the CA first if necessary. */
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
