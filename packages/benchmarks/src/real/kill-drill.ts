/**
 * Uploads and downloads a folder with rclone while chunk servers and the leading master are killed in turn. Retries
 * are disabled, so rclone cannot hide a lost file by sending it again.
 */
import { execFile } from 'node:child_process';
import { randomBytes, randomInt } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { isComplete } from 'barkfs';
import { inTemporaryFolder, startBarkfs, until, type LocalBarkfs } from './local-barkfs.ts';

const run = promisify(execFile);

/** 1,000 files totaling 500 MB. */
const FILES = [
  { count: 4, bytes: 60_000_000 },
  { count: 96, bytes: 2_500_000 },
  { count: 800, bytes: 25_000 },
  { count: 100, bytes: 0 },
];

/** The number of kills during the upload (`sent`) and the download (`received`). */
const KILLS = { sent: 4, received: 2 };

export function killDrill(repeats: number): Promise<void> {
  return inTemporaryFolder(async (folder) => {
    const source = path.join(folder, 'source');
    const sizes = FILES.flatMap(({ count, bytes }) => Array.from({ length: count }, () => bytes));
    for (const [number, bytes] of sizes.entries()) {
      const directory = path.join(source, `folder ${(number * 7) % 20}`);
      fs.mkdirSync(directory, { recursive: true });
      fs.writeFileSync(path.join(directory, `${number % 9 === 0 ? '.' : 'ü'}${number}`), randomBytes(bytes));
    }
    for (let repeat = 1; repeat <= repeats; repeat += 1)
      console.log(`${repeat}: ${await inTemporaryFolder((own) => copyInAndOut(source, own, repeat))}`);
  });
}

async function copyInAndOut(source: string, folder: string, repeat: number): Promise<string> {
  // A 6 s outage makes the master declare the server dead and copy its chunks. A 1 s outage usually goes unnoticed.
  const options = ['--restart-after', repeat % 4 === 2 ? '6' : '1'];
  const cluster = await startBarkfs(path.join(folder, 'cluster'), options);
  const { url, token } = cluster.client.connection;
  const env = { ...process.env, RCLONE_WEBDAV_URL: url, RCLONE_WEBDAV_BEARER_TOKEN: token };
  const flags = ['--quiet', '--retries=1', '--low-level-retries=1', '--transfers=8'];
  try {
    const copy = path.join(folder, 'copy');
    const copyIn = await whileKilling(
      cluster,
      'sent',
      run('rclone', ['copy', source, ':webdav:folder', ...flags], { env }),
    );
    const copyOut = await whileKilling(
      cluster,
      'received',
      run('rclone', ['copy', ':webdav:folder', copy, ...flags], { env }),
    );
    await run('diff', ['--recursive', '--brief', source, copy]);
    await cluster.untilHealthy();
    return `identical. In: ${copyIn}. Out: ${copyOut}.`;
  } finally {
    await cluster.stop();
  }
}

/**
 * Kills nodes at random points during the copy. Each kill waits for the previous node to restart, but not for its
 * chunks to be repaired. `direction` selects the gateway byte counter that is used to track progress.
 */
async function whileKilling(
  cluster: LocalBarkfs,
  direction: keyof typeof KILLS,
  copying: Promise<unknown>,
): Promise<string> {
  const startedAtMillis = performance.now();
  let isDone = false;
  const finish = (): void => void (isDone = true);
  copying.then(finish, finish);
  let status = await cluster.client.status();
  const copiedBytes = async (): Promise<number> => {
    const metrics = await (await fetch(`http://${status.nodes.at(-1)!.metrics}/metrics`)).text();
    return Number(new RegExp(`kind="${direction}"} (\\d+)`).exec(metrics)![1]);
  };
  const killed: string[] = [];
  const firstTurn = randomInt(8);
  for (let kill = 0; kill < KILLS[direction]; kill += 1) {
    const atBytes = 20e6 + (kill + Math.random()) * 100e6;
    await until('the copy', async () => isDone || (await copiedBytes()) > atBytes);
    await until('a restart', async () => isComplete((status = await cluster.client.status())));
    if (isDone) break;
    const turn = firstTurn + kill;
    killed.push(turn % 2 === 0 ? `cs${((turn / 2) % 4) + 1}` : status.leader!.name);
    process.kill(cluster.pidOf(killed.at(-1)!), 'SIGKILL');
  }
  await copying;
  return `${Math.round((performance.now() - startedAtMillis) / 1_000)} s, killed ${killed.join(' ')}`;
}
