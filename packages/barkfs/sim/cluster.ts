/** The cluster file of the simulated cluster. */
import type { BarkfsCluster, BarkfsNode } from '../src/cluster/cluster-folder.ts';

export const WEBDAV_PORT = 7400;
export const TOKEN = 'bark_simulated';
/** Small, so that small files have several chunks. */
export const CHUNK_BYTES = 1_024;

/** The names of the hosts are their roles, with a number. */
export function clusterOf(hosts: readonly string[]): BarkfsCluster {
  const nodes = hosts.map((name) => {
    const role = name.replace(/\d+$/, '') as BarkfsNode['role'];
    return { name, role, address: `${name}:7401`, ...(role === 'gateway' && { http: `${name}:${WEBDAV_PORT}` }) };
  });
  const sizes = { chunkBytes: CHUNK_BYTES, checksumBlockBytes: CHUNK_BYTES / 4, appendMaxBytes: CHUNK_BYTES / 4 };
  return { id: 'simulated', nodes, options: { ...sizes, operationTimeoutMicros: 8e6 } };
}
