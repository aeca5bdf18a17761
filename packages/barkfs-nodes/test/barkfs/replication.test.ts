import { expect, it } from 'vitest';
import { recordReplica } from '../../src/barkfs/master/chunk-directory.ts';
import { replicateChunks } from '../../src/barkfs/master/replication.ts';
import { makeBarkfsOptions } from '../../src/barkfs/options.ts';
import { addServer, makeMaster } from './leading-master.ts';
import { OutboxHost } from './outbox-host.ts';

it('the master clones chunks that block clients, then the least replicated, then deleted ones (§4.3)', () => {
  const deleted = 1;
  const missesOne = 2;
  const missesTwo = 3;
  const awaited = 4;
  const options = makeBarkfsOptions({ masters: [0], chunkServers: [1, 2, 3] }, { maxClones: 4, maxClonesPerServer: 4 });
  const host = new OutboxHost(0);
  const master = makeMaster(options, [deleted, missesOne, missesTwo, awaited], host);
  const report = (server: number, handles: readonly number[]): void => {
    addServer(master, server);
    for (const handle of handles)
      recordReplica(master, server, { handle, version: 1, digest: 0, corruptBlocks: [] }, 0);
  };
  report(1, [deleted, missesOne, missesTwo, awaited]);
  report(2, [missesOne, awaited]);
  report(3, []);
  master.machine.deletedFiles.add(deleted);
  master.leading.busy.add(awaited);
  master.leading.coordination
    .get(awaited)!
    .waiting.push({ client: 9, request: 1, reads: false, failedVersion: 0, fileId: awaited, index: 0 });
  host.monotonicMicros = master.leading.settledAt;
  replicateChunks(master);
  expect(host.takeSent()).toMatchObject(
    [awaited, missesTwo, missesOne, deleted].map((handle) => ({ message: { handle } })),
  );
});
