/** Scenarios in which chunk servers leave or join (docs/internals/barkfs.md, Placement, Moves). */
import { rackOf, type ChunkServerState } from '@barksim/barkfs-nodes/barkfs';
import { at, MILLISECOND, SECOND } from '@barksim/authoring';
import { findUnavailableChunk } from '../properties/models/unavailable-chunks.ts';
import { BALANCED, DRAINED, PLACEMENT } from '../properties/property-names.ts';
import { perform } from '../workload/workload.ts';
import { between, RUN_MICROS, underLoad } from './under-load.ts';

export const barkfsRackLost = underLoad({
  name: 'barkfs/rack-lost',
  description:
    'one of three racks is lost permanently\n' +
    'Nine chunk servers are spread over three racks, and one rack loses power. Every chunk must have a replica in ' +
    'another rack. The master must restore three replicas across two racks without exceeding its clone limits.',
  chunkServerCount: 9,
  options: { racks: [0, 0, 0, 1, 1, 1, 2, 2, 2], maxClones: 3, maxClonesPerServer: 1, cloneBytesPerSecond: 10_000 },
  expectedCoverage: ['barkfs/server-declared-dead', 'barkfs/re-replicated'],
  faults(random, options) {
    const rack = random.int(0, 2);
    const nodes = options.chunkServers.filter((server) => rackOf(options, server) === rack);
    return [{ kind: 'crash', nodes, at: between(random, 4_000, 6_000) }];
  },
  check: (options) =>
    at(
      RUN_MICROS,
      { name: PLACEMENT, expected: 'every chunk survives the loss of a rack' },
      (_nodes, { view }) => findUnavailableChunk(view, options) ?? true,
    ),
});

export const barkfsDecommission = underLoad({
  name: 'barkfs/decommission',
  description:
    'a chunk server is drained and shut down while clients write\n' +
    'Each chunk has a single replica, so any chunk left behind is lost. The Raft leader crashes while an operator ' +
    'is draining a server. The next leader must finish the job, including chunks that are being written.',
  chunkServerCount: 3,
  options: { replicationGoal: 1 },
  expectedCoverage: ['barkfs/replica-moved', 'barkfs/stale-replica-dropped'],
  script: ({ chunkServers }) =>
    [4, 9].flatMap((second) => [
      { do: 'wait-until', micros: second * SECOND },
      perform({ f: 'drain', server: chunkServers[0]! }),
    ]),
  faults: (random, { chunkServers }) => [
    { kind: 'crash', nodes: ['leader'], at: between(random, 4_000, 5_000), until: 8 * SECOND },
    { kind: 'crash', nodes: [chunkServers[0]!], at: 9_900 * MILLISECOND },
  ],
  check: (options) =>
    at(
      RUN_MICROS,
      { name: DRAINED, expected: 'the operator is told that the server is empty, and stopping it loses no chunks' },
      (_nodes, { view }) => {
        const { result } = view.history.operations.findLast(({ operation }) => operation.f === 'drain')!;
        return result?.replicasLeft === 0
          ? (findUnavailableChunk(view, options) ?? true)
          : `the drain returned ${JSON.stringify(result)}`;
      },
    ),
});

export const barkfsNewServer = underLoad({
  name: 'barkfs/new-server',
  description:
    'an empty chunk server joins, and the master fills it gradually\n' +
    'Clients write to three chunk servers and then stop. When a fourth server starts, the master must move replicas ' +
    'to it until the servers are nearly balanced, and then stop moving them.',
  chunkServerCount: 4,
  options: { rebalanceMicros: 300 * MILLISECOND, rebalanceDifference: 2 },
  workload: { stopAtMicros: 4 * SECOND },
  expectedCoverage: ['barkfs/replica-moved', 'barkfs/excess-replica'],
  faults: (random, { chunkServers }) => [
    { kind: 'crash', nodes: [chunkServers[3]!], at: 0, until: between(random, 4_000, 5_000) },
  ],
  check: ({ chunkServers }) =>
    at(
      RUN_MICROS,
      {
        name: BALANCED,
        expected: 'replica counts per server differ by at most one, and no replica has moved in the last two seconds',
      },
      (_nodes, { view }) => {
        const replicas = chunkServers.map((server) => [
          ...(view.stateOf(server) as ChunkServerState).replicas.values(),
        ]);
        const counts = replicas.map(({ length }) => length);
        if (Math.max(...counts) - Math.min(...counts) > 1) return `the servers have ${counts.join(', ')} replicas`;
        const moved = replicas.flat().find(({ adoptedAt }) => adoptedAt > view.nowMicros - 2 * SECOND);
        return moved === undefined || `chunk ${moved.handle} moved`;
      },
    ),
});
