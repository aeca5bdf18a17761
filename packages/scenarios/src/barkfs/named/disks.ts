/** Scenarios in which the disks of chunk servers fail. */
import { REPLICA_FILE_PREFIX } from '@barksim/barkfs-nodes/barkfs';
import { MILLISECOND, SECOND, type Fault } from '@barksim/authoring';
import { shuffled } from '@barksim/authoring/protocols';
import { between, underLoad } from './under-load.ts';

export const barkfsOldDisk = underLoad({
  name: 'barkfs/old-disk',
  description:
    'a chunk server comes back with a disk from a backup\n' +
    'A chunk server is down until its chunks are replicated again. It boots with the disk that it had before some ' +
    'acknowledged writes. Its replicas have valid checksums. The master must recognize them as stale, and delete them.',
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
    'bits flip in two of the three replicas of a chunk\n' +
    'Two replicas of the first chunk become corrupt at the same time. No client may get a wrong byte, and no write may ' +
    'hide the corruption. Both replicas must be replaced by copies of the third.',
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
    'the disk of a primary or secondary is full while clients append\n' +
    'An attempt to append may leave its record on some replicas only. The client retries without the full server. ' +
    'Every acknowledged record must stay whole at its offset.',
  workload: { weights: { append: 4, read: 3, create: 1 } },
  expectedCoverage: ['barkfs/disk-full', 'barkfs/mutation-failed'],
  faults(random) {
    const at = between(random, 1_500, 4_000);
    return [{ kind: 'disk-full', nodes: [random.pick(['primary', 'secondary'])], at, until: at + 4 * SECOND }];
  },
});
