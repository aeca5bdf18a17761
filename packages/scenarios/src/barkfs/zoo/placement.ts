/** Known bugs in how replicas are placed and moved. */
import { override } from '../../override.ts';
import { CLONE_LIMITS, DRAINED, NO_FALSE_DEATH, PLACEMENT } from '../properties/property-names.ts';
import { barkfsBug, type PlantedBarkfsBug } from './planted-barkfs-bug.ts';

export const placementBugs: readonly PlantedBarkfsBug[] = [
  barkfsBug({
    id: 'B13',
    summary: 'when draining a server, the master skips chunks that have had a lease',
    source: 'HDFS-17658',
    expectedProperties: [DRAINED, PLACEMENT],
    needs: [],
    wrapMaster: (master) => ({
      ...master,
      onTimer(state, timer, host) {
        const { leading, machine } = state;
        if (leading === null || timer.type !== 'tick') return master.onTimer(state, timer, host);
        const { moves } = leading;
        leading.moves = override(moves, {
          add: (handle) =>
            machine.draining.size > 0 && machine.chunks.get(handle)!.isLeased ? moves : moves.add(handle),
        });
        try {
          master.onTimer(state, timer, host);
        } finally {
          leading.moves = moves;
        }
      },
    }),
  }),
  barkfsBug({
    id: 'O1',
    summary: 'the master ignores racks and draining servers when placing replicas',
    source: 'a textbook mutation of GFS §4.2',
    expectedProperties: [PLACEMENT, DRAINED],
    needs: [],
    masterRules: { suitableServers: (candidates) => candidates },
  }),
  barkfsBug({
    id: 'O2',
    summary: 'clones ignore the bandwidth limit',
    source: 'a textbook mutation of GFS §4.3',
    expectedProperties: [CLONE_LIMITS],
    needs: ['crash or partition'],
    wrapChunkServer: (chunkServer) => ({
      ...chunkServer,
      start: (host, options) => chunkServer.start(host, { ...options, cloneBytesPerSecond: Number.MAX_SAFE_INTEGER }),
    }),
  }),
  barkfsBug({
    id: 'O3',
    summary: 'a chunk server is declared dead after only two missed heartbeats',
    source: 'a textbook mutation of GFS §2.6.2',
    expectedProperties: [NO_FALSE_DEATH],
    needs: ['loss or delay'],
    masterRules: { serverIsSilent: ({ heardAt }, now, { heartbeatMicros }) => now - heardAt > 2 * heartbeatMicros },
  }),
];
