/** Directories, ports and nodes that exist for one test. */
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import os from 'node:os';
import path from 'node:path';
import { onTestFinished, vi } from 'vitest';
import { RealDisk } from '../src/disk/real-disk.ts';
import { startNode, type Cluster, type NodeOptions, type RealNode } from '../src/index.ts';

export function temporaryDirectory(): string {
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'barksim-host-'));
  onTestFinished(() => fs.rmSync(directory, { recursive: true, force: true }));
  return directory;
}

/** Stays below the ephemeral range, so that an outgoing connection can't take a node's port while it is down. */
let nextPort = 12_000 + (process.pid % 80) * 100;

export async function freeAddress(): Promise<string> {
  for (;;) {
    const port = nextPort++;
    const server = net.createServer().listen(port, '127.0.0.1');
    const isFree = await once(server, 'listening').catch(() => false);
    server.close();
    if (isFree) return `127.0.0.1:${port}`;
  }
}

/** Returns a cluster of local nodes named n1, n2 and so on. */
export async function localCluster(size: number): Promise<Cluster> {
  const addresses = await Promise.all(Array.from({ length: size }, freeAddress));
  return { nodes: addresses.map((address, id) => ({ name: `n${id + 1}`, address })) };
}

export async function startTestNode(
  options: Pick<NodeOptions, 'cluster' | 'name' | 'program'> & Partial<NodeOptions>,
): Promise<RealNode<any>> {
  const node = await startNode({
    options: {},
    directory: options.directory ?? temporaryDirectory(),
    log() {},
    ...options,
  });
  onTestFinished(async () => void (await node.stop()));
  return node;
}

export function openDisk(directory: string, segmentBytes?: number): RealDisk {
  const onFailure = (error: unknown): never => {
    throw error;
  };
  return new RealDisk(directory, { onPrefetched() {}, onSynced() {}, onFailure }, segmentBytes);
}

export function durable(disk: RealDisk): Promise<void> {
  return new Promise((resolve) => disk.whenDurable(resolve));
}

/** Waits for a condition. The timeout is only there to stop a test that hangs. */
export async function until(condition: () => unknown): Promise<void> {
  await vi.waitUntil(condition, { timeout: 120_000, interval: 5 });
}
