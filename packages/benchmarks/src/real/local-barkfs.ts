/** Starts a local cluster with `barkfs up`, for drills. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { BarkfsClient, connectionTo, isComplete } from 'barkfs';

export const BARKFS = fileURLToPath(new URL('../bin/barkfs.js', import.meta.resolve('barkfs')));
/** Differs between drills that run at the same time. */
const PORT = 8_000 + (process.pid % 199) * 40;
const MAX_WAIT_MILLIS = 300_000;

export interface LocalBarkfs {
  readonly client: BarkfsClient;
  pidOf(node: string): number;
  /** Waits until all nodes run, and all chunks have their replicas. */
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
  if (up.exitCode !== null) throw new Error('barkfs up has failed');
  const client = new BarkfsClient(connectionTo(folder));
  return {
    client,
    pidOf: (node) => Number(fs.readFileSync(path.join(folder, node, 'pid'), 'utf8')),
    untilHealthy: () =>
      until('the repair of all chunks', async () => {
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
    if (performance.now() > deadlineMillis) throw new Error(`${what} takes more than ${MAX_WAIT_MILLIS / 1_000} s`);
    await sleep(500);
  }
}

/** The folder stays if the work fails, because it has the logs. */
export async function inTemporaryFolder<Result>(work: (folder: string) => Promise<Result>): Promise<Result> {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'barkfs-drill-'));
  const result = await work(folder).catch((cause) => {
    throw new Error(`the drill has failed. Its data is in ${folder}`, { cause });
  });
  fs.rmSync(folder, { recursive: true });
  return result;
}
