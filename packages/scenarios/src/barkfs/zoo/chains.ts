/** Known bugs that only show up after several faults in a row on one chunk server. */
import { wrapHost } from '@barksim/authoring/protocols';
import { DURABILITY, REDUNDANCY, LIVE_CHUNKS_KEPT, REPLICAS_STAY_INTACT } from '../properties/property-names.ts';
import { barkfsBug, type PlantedBarkfsBug } from './planted-barkfs-bug.ts';

export const chainBugs: readonly PlantedBarkfsBug[] = [
  barkfsBug({
    id: 'CH1',
    summary: 'a delayed command to delete a corrupt replica deletes its repaired replacement',
    source: 'a textbook mutation of GFS §5.2',
    expectedProperties: [LIVE_CHUNKS_KEPT],
    needs: ['bit-rot', 'a replay after the repair'],
    chunkServerRules: {
      mayDelete: (replica, version, corruptAt) => corruptAt !== undefined || replica.version <= version,
    },
  }),
  barkfsBug({
    id: 'CH2',
    summary: 'a restarted chunk server applies its log to its files without syncing the log first',
    source: 'a variant of S2',
    expectedProperties: [REPLICAS_STAY_INTACT, DURABILITY, REDUNDANCY],
    needs: ['a slow sync', 'restart', 'power loss'],
    wrapChunkServer: (server) => ({
      ...server,
      start: (host, options) =>
        server.start(wrapHost(host, { whenDurable: (timer) => void host.after(0, timer) }), options),
    }),
  }),
];
