/**
 * Replaces each master and chunk server with an empty one while clients upload and download files. Each old node's
 * disk is deleted immediately. At the end, every acknowledged file must still be intact.
 */
import { execFile } from 'node:child_process';
import { hash, randomBytes, randomInt } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { buffer } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { HttpError, type BarkfsClient } from 'barkfs';
import { BARKFS, inTemporaryFolder, startBarkfs, until } from './local-barkfs.ts';

const run = promisify(execFile);

const CLIENTS = 2;
/** The size of the first upload, chosen so that it spans two chunks. */
const FIRST_FILE_BYTES = 20_000_000;
const MAX_FILE_BYTES = 200_000;
/** The pause between uploads. Without it, each server replacement would have far more data to move than the last. */
const PAUSE_MILLIS = 100;

interface Load {
  /** The hash of each acknowledged file. */
  readonly hashes: Map<string, string>;
  bytes: number;
  failedRequests: number;
  isOver: boolean;
}

export function replacementDrill(): Promise<void> {
  return inTemporaryFolder(async (folder) => {
    const cluster = await startBarkfs(folder, []);
    const { client } = cluster;
    const load: Load = { hashes: new Map(), bytes: 0, failedRequests: 0, isOver: false };
    try {
      await upload(client, load, '/first', FIRST_FILE_BYTES);
      const replacing = replaceAll(folder, client).finally(() => (load.isOver = true));
      await Promise.all([replacing, ...Array.from({ length: CLIENTS }, (_, number) => work(client, load, number))]);
      await cluster.untilHealthy();
      for (const file of load.hashes.keys()) await compare(client, load, file);
      await barkfs(folder, 'fsck');
      const megabytes = Math.round(load.bytes / 1e6);
      console.log(
        `All ${load.hashes.size} files (${megabytes} MB) are intact. Failed requests: ${load.failedRequests}.`,
      );
    } finally {
      load.isOver = true;
      await cluster.stop();
    }
  });
}

async function barkfs(folder: string, ...args: string[]): Promise<string> {
  return (await run(process.execPath, [BARKFS, ...args, '--dir', folder])).stdout;
}

async function replaceAll(folder: string, client: BarkfsClient): Promise<void> {
  const { nodes } = await client.status();
  for (const { name, role } of nodes.filter((node) => node.role !== 'gateway')) {
    const startedAtMillis = performance.now();
    const added = /^Added (\w+)/.exec(await barkfs(folder, 'add', role, '127.0.0.1'))![1]!;
    if (role === 'master') await barkfs(folder, 'replace', name, added);
    else for (const command of ['drain', 'remove']) await barkfs(folder, command, name);
    await until(`${name} to exit`, () => !fs.existsSync(path.join(folder, name, 'pid')));
    fs.rmSync(path.join(folder, name, 'disk'), { recursive: true });
    console.log(`${added} replaced ${name} in ${Math.round((performance.now() - startedAtMillis) / 1_000)} s.`);
  }
}

/** Uploads new files and verifies earlier ones, without retrying failed requests. */
async function work(client: BarkfsClient, load: Load, number: number): Promise<void> {
  for (let count = 0; !load.isOver; count += 1) {
    try {
      await upload(client, load, `/${number}-${count}`, randomInt(MAX_FILE_BYTES));
      await compare(client, load, [...load.hashes.keys()][randomInt(1, load.hashes.size)]!);
    } catch (error) {
      if (!(error instanceof HttpError) || error.status !== 503) throw error;
      load.failedRequests += 1;
    }
    await sleep(PAUSE_MILLIS);
  }
}

async function upload(client: BarkfsClient, load: Load, file: string, bytes: number): Promise<void> {
  const content = randomBytes(bytes);
  await client.put(file, content);
  load.hashes.set(file, hash('sha256', content));
  load.bytes += bytes;
}

async function compare(client: BarkfsClient, { hashes }: Load, file: string): Promise<void> {
  if (hash('sha256', await buffer(await client.get(file))) !== hashes.get(file)) throw new Error(`${file} differs`);
}
