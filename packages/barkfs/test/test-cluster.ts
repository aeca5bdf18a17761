/** Starts a real cluster with `barkfs up` and runs commands against it. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { vi } from 'vitest';
import { createCluster } from '../src/cluster/create-cluster.ts';
import { BarkfsClient, connectionTo, runCommandLine } from '../src/index.ts';

export const BARKFS = fileURLToPath(new URL('../bin/barkfs.js', import.meta.url));
export const CHUNK_BYTES = 16_384;
const PORTS = 28;

export interface TestCluster {
  /** A temporary directory for the test's files. It also contains the cluster's folder. */
  readonly directory: string;
  readonly folder: string;
  readonly client: BarkfsClient;
  readonly output: () => string;
  stop(): Promise<void>;
}

export async function startCluster(
  masters: number,
  chunkServers: number,
  gateways = 1,
  prepare?: (folder: string) => void,
): Promise<TestCluster> {
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'barkfs-test-'));
  const folder = path.join(directory, 'cluster');
  const local = (count: number): string[] => Array.from({ length: count }, () => '127.0.0.1');
  await createCluster(folder, {
    hosts: { master: local(masters), chunkserver: local(chunkServers), gateway: local(gateways) },
    port: await freePorts(),
    options: { chunkBytes: CHUNK_BYTES, checksumBlockBytes: 1_024, operationTimeoutMicros: 250e6 },
  });
  prepare?.(folder);
  const up = spawn(process.execPath, [BARKFS, 'up', '--dir', folder, '--restart-after', '1']);
  const ended = once(up, 'exit');
  let output = '';
  for (const stream of [up.stdout, up.stderr]) stream.on('data', (text) => (output += text));
  await until(() => output.includes('Ctrl-C') || up.exitCode !== null);
  if (up.exitCode !== null) throw new Error(output);
  const stop = async (): Promise<void> => {
    up.kill();
    await ended;
    fs.rmSync(directory, { recursive: true });
  };
  return { directory, folder, client: new BarkfsClient(connectionTo(folder)), output: () => output, stop };
}

/** Finds a range of free ports below the ephemeral range, and returns the first one. */
async function freePorts(): Promise<number> {
  for (let first = 21_000 + (process.pid % 200) * PORTS; ; first += PORTS) {
    const servers = Array.from({ length: PORTS }, (_, offset) =>
      net.createServer().listen(first + offset, '127.0.0.1'),
    );
    const results = await Promise.allSettled(servers.map((server) => once(server, 'listening')));
    for (const server of servers) server.close();
    if (results.every(({ status }) => status === 'fulfilled')) return first;
  }
}

/** Runs a command in this process. */
export async function runBarkfs(...args: string[]): Promise<{ status: number; output: string }> {
  const lines: string[] = [];
  const spies = (['log', 'error'] as const).map((name) =>
    vi.spyOn(console, name).mockImplementation((line) => lines.push(line)),
  );
  const status = await runCommandLine(args);
  for (const spy of spies) spy.mockRestore();
  return { status, output: lines.join('\n') };
}

/** Waits for a condition. The timeout is only there to stop a test that hangs. */
export async function until(condition: () => unknown): Promise<void> {
  await vi.waitUntil(condition, { timeout: 300_000, interval: 50 });
}
