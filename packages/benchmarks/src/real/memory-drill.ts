/** Downloads a 2 GB file with `barkfs get`, printing the processes' resident memory along the way. */
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { crc32 } from 'node:zlib';
import { markdownRow } from '../script.ts';
import { BARKFS, inTemporaryFolder, startBarkfs } from './local-barkfs.ts';

const MEGABYTES = 2_000;

export function memoryDrill(): Promise<void> {
  return inTemporaryFolder(async (folder) => {
    const { client, pidOf, stop } = await startBarkfs(folder, []);
    let written = 0;
    let read = 0;
    let bytes = 0;
    let nextReport = 100;
    function* content(): Generator<Buffer> {
      for (let i = 0; i < MEGABYTES; i += 1) {
        const part = randomBytes(1e6);
        written = crc32(part, written);
        yield part;
      }
    }
    try {
      await client.put('/large', () => Readable.from(content()));
      const get = spawn(process.execPath, [BARKFS, 'get', '/large', '-', '--dir', folder]);
      console.log('| MB read | barkfs get | gateway | largest chunk server |');
      for await (const part of get.stdout) {
        read = crc32(part, read);
        bytes += part.length;
        if (bytes < nextReport * 1e6) continue;
        // Pause reading to check that data doesn't pile up in memory.
        await sleep(1_000);
        const servers = Math.max(...['cs1', 'cs2', 'cs3', 'cs4'].map(pidOf).map(residentMegabytes));
        console.log(markdownRow([nextReport, residentMegabytes(get.pid!), residentMegabytes(pidOf('g1')), servers]));
        nextReport += 470;
      }
      if (read !== written || bytes !== MEGABYTES * 1e6) throw new Error('the file has the wrong content');
    } finally {
      await stop();
    }
  });
}

function residentMegabytes(pid: number): number {
  return Math.round((Number(/VmRSS:\s+(\d+)/.exec(fs.readFileSync(`/proc/${pid}/status`, 'utf8'))![1]) * 1_024) / 1e6);
}
