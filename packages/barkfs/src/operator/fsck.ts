/** The `barkfs fsck` command, which checks a running cluster for corrupt or lost data. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { ReportResult, VerifyResult } from 'barkfs/nodes';
import type { BarkfsClient } from '../client.ts';
import { presentNodes } from '../cluster/cluster-folder.ts';
import { HttpError, ignoring } from '../http-error.ts';
import { isReserved } from '../files/paths.ts';
import { awaitStatus, POLL_MILLIS } from './awaited-status.ts';

/** Verifies all replicas, and lists the damaged files. Throws HttpError unless everything was verified and intact. */
export async function fsck(client: BarkfsClient): Promise<void> {
  const { nodes, leader } = await awaitStatus(client);
  const servers = presentNodes({ nodes }, 'chunkserver');
  const corruptCounts = await Promise.all(
    servers.map(async (node) => {
      const id = nodes.indexOf(node);
      return node.isUp || leader.registered.includes(id) ? verify(client, id).catch(ignoring(503)) : undefined;
    }),
  );
  for (const [position, count] of corruptCounts.entries()) {
    const result = count === undefined ? 'not verified: not responding' : `verified, corrupt replicas: ${count}`;
    console.log(`${servers[position]!.name.padEnd(9)} ${result}`);
  }
  const { report } = await client.operate<ReportResult<'damaged-files'>>({ f: 'report', subject: 'damaged-files' });
  const files = report.filter(({ path }) => !isReserved(path));
  for (const { path, damage } of files) console.log(`${damage.padEnd(9)} ${path}`);
  const counts = {
    'lost files': files.filter(({ damage }) => damage === 'lost').length,
    'degraded files': files.filter(({ damage }) => damage === 'degraded').length,
    'corrupt replicas': corruptCounts.reduce((sum: number, count = 0) => sum + count, 0),
    'servers not verified': corruptCounts.filter((count) => count === undefined).length,
  };
  const findings = Object.entries(counts).flatMap(([what, count]) => (count > 0 ? [`${what}: ${count}`] : []));
  if (findings.length > 0) throw new HttpError(500, findings.join(', '));
  console.log('No damaged files found.');
}

/** Has a chunk server verify all of its replicas, and returns how many are corrupt. */
async function verify(client: BarkfsClient, server: number): Promise<number> {
  for (let isStart = true; ; isStart = false) {
    const { replicasLeft, corruptReplicas } = await client.operate<VerifyResult>({ f: 'verify', server, isStart });
    if (replicasLeft === 0) return corruptReplicas;
    await sleep(POLL_MILLIS);
  }
}
