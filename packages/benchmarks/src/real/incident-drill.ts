/** Follows docs/real/captures.md: a planted bug damages files on a real cluster, and barksim shrinks the failure. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { startBarkfs, until } from './local-barkfs.ts';

const PLANTED_BARKFS = fileURLToPath(new URL('planted-barkfs.js', import.meta.url));
const BARKSIM = fileURLToPath(new URL('../../../barksim/bundle/main.js', import.meta.url));
const NAMES = Array.from({ length: 12 }, (_, number) => `/invoice-${number + 1}`);

const contentOf = (name: string): string => name.padEnd(2_000, '.');

export async function incidentDrill(folder: string): Promise<void> {
  await causeIncident(path.join(folder, 'barkfs-data'));
  const barksim = (...args: string[]): void => {
    console.log(`\n$ barksim ${args.join(' ')}`);
    const { status } = spawnSync(process.execPath, [BARKSIM, ...args], { cwd: folder, stdio: 'inherit' });
    if (status !== 0 && status !== 1) throw new Error(`barksim ${args[0]} exited with status ${status}`);
  };
  barksim('replay', 'barkfs-data/capture');
  const failure = `barksim-failures/${fs.readdirSync(path.join(folder, 'barksim-failures'))[0]}`;
  barksim('shrink', failure);
  console.log(`\nThe capture and the failure files are in ${folder}.`);
}

async function causeIncident(folder: string): Promise<void> {
  const options = ['--capture', '--restart-after', '3600'];
  const { client, pidOf, stop } = await startBarkfs(folder, options, PLANTED_BARKFS);
  try {
    for (const name of NAMES) await client.put(name, contentOf(name));
    console.log(`Stored ${NAMES.length} files of 2000 bytes. Killing cs2.`);
    process.kill(pidOf('cs2'), 'SIGKILL');
    await until('the repair', async () => {
      const { leader } = await client.status();
      return leader?.registered.length === 3 && leader.counts.underReplicated === 0;
    });
    console.log('The cluster reports that all chunks have three replicas again. Reading the files.');
    await until('a wrong read', async () => {
      let isWrong = false;
      for (const name of NAMES) {
        const read = await client
          .get(name)
          .then(text)
          .catch((error: Error) => error);
        if (read === contentOf(name)) continue;
        console.log(`  ${read instanceof Error ? read.message : `${name} has ${read.length} bytes`}`);
        isWrong = true;
      }
      return isWrong;
    });
  } finally {
    await stop();
  }
}
