/** Reads the cluster file, a JSON list of node names and addresses. A node's index in the list is its `NodeId`. */
import fs from 'node:fs';
import net from 'node:net';
import type { NodeId } from '@barksim/sim-core';
import * as s from '@barksim/sim-core/schema';
import { SetupError } from './setup-error.ts';

export interface ClusterNode {
  readonly name: string;
  /** The `host:port` that the node listens on and other nodes connect to. */
  readonly address: string;
  /** The `host:port` on which to serve `/metrics` over HTTP. Disabled by default. */
  readonly metrics?: string;
  /** The role that the node's certificate must have when TLS is used. */
  readonly role?: string;
  /** Whether the node has left for good. It stays listed so that node IDs don't shift, but other nodes ignore it. */
  readonly isRemoved?: boolean;
}

export interface Cluster {
  /** Any unique string. Nodes reject disks and connections from a cluster with a different ID. */
  readonly id?: string;
  readonly nodes: readonly ClusterNode[];
}

const NAME = s.matching(/^[a-z][a-z\d-]*$/, 'a unique name such as "n1"');
const NODE = s.fields({ name: NAME }, { role: s.text, isRemoved: s.trueOrFalse }, s.anything);
const CLUSTER = s.fields({ nodes: s.listOf(NODE) }, { id: s.text }, s.anything);

export interface Address {
  readonly host: string;
  readonly port: number;
}

/**
 * Reads the nodes' names and addresses, preserving any unknown fields. Throws SetupError if the file is invalid.
 *
 * @example
 * import { readClusterFile } from 'barksim/host';
 *
 * const { nodes } = readClusterFile('cluster.json');
 */
export function readClusterFile(file: string): Cluster {
  try {
    const cluster = JSON.parse(fs.readFileSync(file, 'utf8'));
    s.checkValue(cluster, CLUSTER, '');
    const names = new Set<string>();
    for (const { name, address, metrics } of cluster.nodes) {
      if (names.has(name)) throw new Error(`duplicate node name ${JSON.stringify(name)}: expected a unique name`);
      names.add(name);
      parseAddress(address);
      if (metrics !== undefined) parseAddress(metrics);
    }
    return cluster;
  } catch (error) {
    throw new SetupError(`cannot use the cluster file ${file}: ${(error as Error).message}`);
  }
}

/**
 * Returns a node's ID, which is its index in the cluster. Throws SetupError if there is no node with that name.
 *
 * @example
 * import { nodeIdOf, readClusterFile } from 'barksim/host';
 *
 * const id = nodeIdOf(readClusterFile('cluster.json'), 'server');
 */
export function nodeIdOf({ nodes }: Cluster, name: string): NodeId {
  const id = nodes.findIndex((node) => node.name === name);
  if (id >= 0) return id;
  throw new SetupError(`unknown node "${name}": expected one of ${nodes.map((node) => node.name).join(', ')}`);
}

/**
 * Splits an address into host and port.
 *
 * @example
 * import { parseAddress } from 'barksim/host';
 *
 * const { host, port } = parseAddress('127.0.0.1:7001');
 */
export function parseAddress(address: string): Address {
  const [, ipv6, host = ipv6, port] = /^(?:\[([\da-f:]+)\]|([\w.-]+)):(\d+)$/i.exec(address) ?? [];
  if (host !== undefined && Number(port) >= 1 && Number(port) <= 65_535) return { host, port: Number(port) };
  throw new SetupError(`invalid address ${JSON.stringify(address)}: expected host and port, such as "127.0.0.1:7401"`);
}

/**
 * Whether only this machine can reach the address.
 *
 * @example
 * import { isLoopback } from 'barksim/host';
 *
 * isLoopback('127.0.0.1:7001'); // true
 */
export function isLoopback(address: string): boolean {
  const { host } = parseAddress(address);
  return host === 'localhost' || host === '::1' || (net.isIPv4(host) && host.startsWith('127.'));
}

/**
 * Starts a server listening on an address. Throws SetupError if the address isn't available.
 *
 * @example
 * import http from 'node:http';
 * import { listen } from 'barksim/host';
 *
 * await listen(http.createServer(), '127.0.0.1:8080');
 */
export function listen(server: net.Server, address: string): Promise<void> {
  return new Promise((resolve, reject) => {
    server.on('error', ({ code, message }: NodeJS.ErrnoException) => {
      const why =
        code === 'EADDRINUSE' ? 'another process is using it. Stop that process or choose a different port' : message;
      reject(new SetupError(`cannot listen on ${address}: ${why}`));
    });
    server.listen(parseAddress(address), resolve);
  });
}
