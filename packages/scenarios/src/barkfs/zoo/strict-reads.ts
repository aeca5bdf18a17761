/** Known bugs that let reads with `strict` consistency return stale data, or data that later disappears. */
import { changesReceived } from '../../wrappers.ts';
import {
  APPEND,
  DURABILITY,
  READ_CONTENTS,
  REDUNDANCY,
  REPLICAS_EQUAL,
  WRITE_WHOLE,
} from '../properties/property-names.ts';
import { barkfsBug, type PlantedBarkfsBug } from './planted-barkfs-bug.ts';

export const strictReadBugs: readonly PlantedBarkfsBug[] = [
  barkfsBug({
    id: 'W3',
    summary: 'a strict read uses a chunk location cached by an earlier operation',
    source: 'a textbook mutation of GFS §2.7.1',
    expectedProperties: [READ_CONTENTS, WRITE_WHOLE],
    needs: [],
    fileClientRules: { mayUseLocation: () => true },
  }),
  barkfsBug({
    id: 'W4',
    summary: 'in strict mode, replicas that diverged after a failed write are all still treated as up to date',
    source: 'a textbook mutation of GFS §2.7.1',
    expectedProperties: [REPLICAS_EQUAL],
    needs: ['loss'],
    masterRules: { needsEqualReplicas: () => false },
  }),
  barkfsBug({
    id: 'W5',
    summary: 'a primary serves a strict read with data that its secondaries do not have',
    source: 'a textbook mutation of chain replication: a dirty read',
    expectedProperties: [READ_CONTENTS, REPLICAS_EQUAL, DURABILITY, REDUNDANCY, APPEND],
    needs: ['loss or crash'],
    wrapChunkServer: changesReceived((message) =>
      message.type === 'read' ? { ...message, isLeased: false } : message,
    ),
  }),
];
