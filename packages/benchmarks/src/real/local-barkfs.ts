/** Starts a local cluster with `barkfs up`, for the end-to-end tests in `npm run drill`. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { BarkfsClient, connectionTo, isComplete } from 'barkfs';

export const BARKFS = fileURLToPath(new URL('../bin/barkfs.js', import.meta.resolve('barkfs')));
/** The base port, derived from the pid so that concurrent drills are unlikely to collide. */
const PORT = 8_000 + (process.pid % 199) * 40;
const MAX_WAIT_MILLIS = 300_000;

export interface LocalBarkfs {
  readonly client: BarkfsClient;
  pidOf(node: string): number;
  /** Waits until all nodes are running and all chunks are fully replicated. */
  untilHealthy(): Promise<void>;
  /** Kills all nodes. Throws if one of them had already failed. */
  stop(): Promise<void>;
}

export async function startBarkfs(folder: string, options: readonly string[], program = BARKFS): Promise<LocalBarkfs> {
  const up = spawn(process.execPath, [program, 'up', '--dir', folder, `--port=${PORT}`, ...options], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ended = once(up, 'exit');
  let output = '';
  up.stdout.on('data', (text) => (output += text));
  await until('barkfs up', () => output.includes('BarkFS is up') || up.exitCode !== null);
  if (up.exitCode !== null) throw new Error(`barkfs up exited with status ${up.exitCode}`);
  const client = new BarkfsClient(connectionTo(folder));
  return {
    client,
    pidOf: (node) => Number(fs.readFileSync(path.join(folder, node, 'pid'), 'utf8')),
    untilHealthy: () =>
      until('all chunks to be repaired', async () => {
        const status = await client.status();
        return isComplete(status) && status.leader!.counts.underReplicated + status.leader!.counts.unavailable === 0;
      }),
    async stop() {
      up.kill();
      await ended;
      if (output.includes(' failed: ')) throw new Error(output);
    },
  };
}

export async function until(what: string, isDone: () => boolean | Promise<boolean>): Promise<void> {
  const deadlineMillis = performance.now() + MAX_WAIT_MILLIS;
  while (!(await isDone())) {
    if (performance.now() > deadlineMillis)
      throw new Error(`timed out after ${MAX_WAIT_MILLIS / 1_000} s waiting for ${what}`);
    await sleep(500);
  }
}

/** Runs `work` in a temporary folder. The folder is kept on failure, because it contains the logs. */
export async function inTemporaryFolder<Result>(work: (folder: string) => Promise<Result>): Promise<Result> {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'barkfs-drill-'));
  const result = await work(folder).catch((cause) => {
    throw new Error(`the drill failed; its data is in ${folder}`, { cause });
  });
  fs.rmSync(folder, { recursive: true });
  return result;
}
