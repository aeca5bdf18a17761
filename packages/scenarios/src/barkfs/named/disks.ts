/** Scenarios with disk failures on chunk servers. */
import { REPLICA_FILE_PREFIX } from '@barksim/barkfs-nodes/barkfs';
import { MILLISECOND, SECOND, type Fault } from '@barksim/authoring';
import { shuffled } from '@barksim/authoring/protocols';
import { between, underLoad } from './under-load.ts';

export const barkfsOldDisk = underLoad({
  name: 'barkfs/old-disk',
  description:
    'a chunk server comes back with a disk restored from a backup\n' +
    'A chunk server stays down until its chunks are re-replicated, then boots from an old disk that is missing some ' +
    'acknowledged writes. The checksums are valid, but the master must detect the stale replicas and delete them.',
  expectedCoverage: ['fault/rollback-disk', 'barkfs/stale-replica-dropped'],
  faults(random, { chunkServers }) {
    const nodes = [random.pick(chunkServers)];
    const until = between(random, 8_000, 9_500);
    return [
      { kind: 'rollback-disk', nodes, at: between(random, 1_500, 2_500), until: until - 1 },
      { kind: 'crash', nodes, at: between(random, 3_000, 4_000), until },
    ];
  },
});

export const barkfsBitRot = underLoad({
  name: 'barkfs/bit-rot',
  description:
    "bits flip in two of a chunk's three replicas\n" +
    'Two replicas of the first chunk are corrupted at the same time. Clients must never read a wrong byte, and ' +
    'writes must not mask the corruption. Both replicas must be replaced with copies of the third.',
  chunkServerCount: 3,
  options: { scrubMicros: 100 * MILLISECOND },
  expectedCoverage: ['barkfs/checksum-failure-caught', 'barkfs/corrupt-replica-reported', 'barkfs/re-replicated'],
  faults(random, { chunkServers }) {
    const at = between(random, 2_000, 5_000);
    const filePrefix = `${REPLICA_FILE_PREFIX}1/`;
    return shuffled(random, chunkServers)
      .slice(0, 2)
      .map((node): Fault => ({ kind: 'bit-rot', node, filePrefix, at }));
  },
});

export const barkfsDiskFull = underLoad({
  name: 'barkfs/disk-full',
  description:
    'a primary or secondary runs out of disk space while clients append\n' +
    'A failed append may leave its record on only some replicas. The client retries on servers that have space. ' +
    'Every acknowledged record must remain intact at its offset.',
  workload: { weights: { append: 4, read: 3, create: 1 } },
  expectedCoverage: ['barkfs/disk-full', 'barkfs/mutation-failed'],
  faults(random) {
    const at = between(random, 1_500, 4_000);
    return [{ kind: 'disk-full', nodes: [random.pick(['primary', 'secondary'])], at, until: at + 4 * SECOND }];
  },
});
