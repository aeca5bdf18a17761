/** Known bugs in how replicas and files are deleted. */
import { changesSent } from '../../wrappers.ts';
import { COMES_TO_REST, GARBAGE_DELETED, METADATA_FOLLOWS_LOG } from '../properties/property-names.ts';
import { assumeSuccess } from './changed-master.ts';
import { barkfsBug, type PlantedBarkfsBug } from './planted-barkfs-bug.ts';

export const garbageBugs: readonly PlantedBarkfsBug[] = [
  barkfsBug({
    id: 'G1',
    summary: 'the master does not tell chunk servers to delete the replicas of removed files',
    source: 'a textbook mutation of GFS §4.4',
    expectedProperties: [GARBAGE_DELETED, COMES_TO_REST],
    needs: [],
    wrapMaster: changesSent((message, { machine }) =>
      message.type === 'delete-replica' && !machine.chunks.has(message.handle) ? undefined : message,
    ),
  }),
  barkfsBug({
    id: 'G2',
    summary: 'the master forgets a replica as soon as it requests its deletion, although the request may be lost',
    source: 'a textbook mutation of GFS §4.4',
    expectedProperties: [GARBAGE_DELETED],
    needs: ['loss or crash'],
    wrapMaster: (master) =>
      assumeSuccess(master, (order, { newestSentAt }) =>
        order.type === 'delete-replica' ? { ...order, type: 'replica-deleted', sentAt: newestSentAt } : undefined,
      ),
  }),
  barkfsBug({
    id: 'G3',
    summary: 'deleted files never expire',
    source: 'a textbook mutation of GFS §4.4',
    expectedProperties: [GARBAGE_DELETED],
    needs: [],
    wrapMaster: (master) => ({
      ...master,
      onTimer(state, timer, host) {
        if (timer.type !== 'tick') return master.onTimer(state, timer, host);
        const { deletedFiles } = state.machine;
        state.machine.deletedFiles = new Set();
        master.onTimer(state, timer, host);
        state.machine.deletedFiles = deletedFiles;
      },
    }),
  }),
  barkfsBug({
    id: 'G4',
    summary: 'a delayed purge of an expired file still applies after the file has been restored and deleted again',
    source: 'an earlier version of BarkFS',
    expectedProperties: [METADATA_FOLLOWS_LOG],
    needs: ['a slow commit'],
    wrapMetadata: (machine) => ({
      ...machine,
      apply: (metadata, operation) =>
        machine.apply(metadata, operation.kind === 'expire' ? { ...operation, byWall: Infinity } : operation),
    }),
  }),
  barkfsBug({
    id: 'B17',
    summary: 'the command to delete a stale replica carries a version that the chunk server rejects',
    source: 'HDFS-16664',
    expectedProperties: [GARBAGE_DELETED, COMES_TO_REST],
    needs: ['crash or partition'],
    wrapMaster: changesSent((message, { machine }) =>
      message.type === 'delete-replica' && machine.chunks.has(message.handle) ? { ...message, version: 0 } : message,
    ),
  }),
];
