/** The configuration of the simulated cluster. */
import type { BarkfsCluster, BarkfsNode } from '../src/cluster/cluster-folder.ts';

export const WEBDAV_PORT = 7400;
export const TOKEN = 'bark_simulated';
/** A tiny chunk size, so that even small files span several chunks. */
export const CHUNK_BYTES = 1_024;

/** Builds the cluster file. Each host name must be a role followed by a number. */
export function clusterOf(hosts: readonly string[]): BarkfsCluster {
  const nodes = hosts.map((name) => {
    const role = name.replace(/\d+$/, '') as BarkfsNode['role'];
    return { name, role, address: `${name}:7401`, ...(role === 'gateway' && { http: `${name}:${WEBDAV_PORT}` }) };
  });
  const sizes = { chunkBytes: CHUNK_BYTES, checksumBlockBytes: CHUNK_BYTES / 4, appendMaxBytes: CHUNK_BYTES / 4 };
  return { id: 'simulated', nodes, options: { ...sizes, operationTimeoutMicros: 8e6 } };
}
