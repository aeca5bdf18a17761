import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  onChunkRemoved,
  recordReplica,
  removeReplica,
  removeServer,
  updateNeed,
} from '../../src/barkfs/master/chunk-directory.ts';
import type { ChunkCoordination, Master } from '../../src/barkfs/master/master-state.ts';
import { makeBarkfsOptions } from '../../src/barkfs/options.ts';
import { addServer, makeMaster } from './leading-master.ts';

const SERVERS = [1, 2, 3, 4, 5];
const CHUNKS = [1, 2, 3];
/** A chunk that doesn't belong to any file. */
const ORPHAN = 9;
const BARKFS = makeBarkfsOptions({ masters: [0], chunkServers: SERVERS });
const GOAL = BARKFS.replicationGoal;

type Change = (master: Master, now: number) => void;

const server = fc.constantFrom(...SERVERS);
const chunk = fc.constantFrom(...CHUNKS);
const handle = fc.constantFrom(...CHUNKS, ORPHAN);

const report = fc
  .record({ server, handle, version: fc.nat(3), corruptBlocks: fc.subarray([0, 1]) })
  .map((replica): Change => (master, now) => {
    if (!master.leading.servers.has(replica.server)) addServer(master, replica.server);
    recordReplica(master, replica.server, { ...replica, digest: replica.version }, now);
  });
const deletion = fc.tuple(server, handle).map(
  ([from, of]): Change =>
    (master, now) =>
      void removeReplica(master, from, of, now),
);
const death = server.map(
  (dead): Change =>
    (master) =>
      removeServer(master, dead),
);
const newVersion = fc.tuple(chunk, fc.boolean()).map(([of, isSettled]): Change => (master) => {
  const known = master.machine.chunks.get(of);
  if (known !== undefined) known.version += 1;
  if (known !== undefined && isSettled) known.settledVersion = known.version;
  updateNeed(master, of);
});
const removal = chunk.map((of): Change => (master) => {
  if (master.machine.chunks.delete(of)) onChunkRemoved(master, of);
});
const changes = fc.array(
  fc.oneof({ weight: 8, arbitrary: report }, { weight: 2, arbitrary: deletion }, death, newVersion, removal),
  { maxLength: 80 },
);

describe('the chunk directory', () => {
  it('keeps its indexes consistent with a full scan after any sequence of changes', async () => {
    await fc.assert(
      fc.property(changes, (list) => {
        const master = makeMaster(BARKFS, CHUNKS);
        for (const [now, change] of list.entries()) {
          change(master, now);
          expect(indexesOf(master)).toEqual(scan(master));
        }
      }),
    );
  });
});

interface Indexes {
  readonly byServer: ReadonlyMap<number, ReadonlySet<number>>;
  readonly underReplicated: readonly ReadonlySet<number>[];
  readonly surplus: ReadonlySet<number>;
}

function indexesOf({ leading }: Master): Indexes {
  const byServer = new Map(Array.from(leading.servers, ([id, { chunks }]) => [id, chunks]));
  const underReplicated = Array.from(
    { length: GOAL + 1 },
    (_, missing) => leading.underReplicated[missing] ?? new Set<number>(),
  );
  return { byServer, underReplicated, surplus: leading.surplus };
}

function scan({ leading, machine }: Master): Indexes {
  const find = (matches: (chunk: ChunkCoordination) => boolean): Set<number> =>
    new Set([...leading.coordination.values()].filter(matches).map((found) => found.handle));
  const exists = ({ handle: of }: ChunkCoordination): boolean => machine.chunks.has(of);
  const countCurrent = ({ handle: of, replicas }: ChunkCoordination): number =>
    replicas.filter(
      ({ version, corruptBlocks }) => corruptBlocks.length === 0 && version >= machine.chunks.get(of)!.version,
    ).length;
  const hasSource = ({ handle: of, replicas }: ChunkCoordination): boolean => {
    const { version, settledVersion } = machine.chunks.get(of)!;
    const usable = replicas.filter((replica) => replica.version >= settledVersion);
    const hasBlock = (block: number): boolean => usable.some(({ corruptBlocks }) => !corruptBlocks.includes(block));
    return usable.some((replica) => replica.version < version) || [0, 1].every(hasBlock);
  };
  const misses = (missing: number, each: ChunkCoordination): boolean =>
    missing > 0 && exists(each) && hasSource(each) && countCurrent(each) === GOAL - missing;
  return {
    byServer: new Map(
      Array.from(leading.servers.keys(), (id) => [
        id,
        find(({ replicas }) => replicas.some((replica) => replica.server === id)),
      ]),
    ),
    underReplicated: Array.from({ length: GOAL + 1 }, (_, missing) => find((each) => misses(missing, each))),
    surplus: find((each) => !exists(each) || (countCurrent(each) >= GOAL && each.replicas.length > GOAL)),
  };
}
