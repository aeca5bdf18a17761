/** Known bugs in client sessions. */
import { correctRaftRules } from '@barksim/barkfs-nodes/raft';
import { override } from '../../override.ts';
import { changesReceived, withHost } from '../../wrappers.ts';
import {
  ANSWERED_WHEN_APPLIED,
  EXACTLY_ONCE,
  LINEARIZABLE,
  SESSIONS_REFUSED_FOR_CAUSE,
  SNAPSHOT_SOUND,
  STAMPED_BY_LEADER,
  STORES_AGREE,
} from '../properties/property-names.ts';
import { raftBug, type PlantedRaftBug } from './planted-raft-bug.ts';

export const sessionBugs: readonly PlantedRaftBug[] = [
  raftBug({
    id: 'X1',
    summary: 'an operation that is in the log twice is executed twice',
    source: 'a textbook mutation; CockroachDB #10602',
    expectedProperties: [EXACTLY_ONCE, STORES_AGREE, SNAPSHOT_SOUND, LINEARIZABLE],
    needs: ['retries', 'partition'],
    rules: { isDuplicate: () => false },
  }),
  raftBug({
    id: 'X2',
    summary: 'an operation from an expired session is executed',
    source: 'a textbook mutation of dissertation 6.3',
    expectedProperties: [EXACTLY_ONCE, STORES_AGREE, SNAPSHOT_SOUND, LINEARIZABLE],
    needs: ['sessions'],
    rules: { mayExecute: () => true },
  }),
  raftBug({
    id: 'X3',
    summary: 'a follower overwrites entry timestamps with its own time, and uses them to expire sessions',
    source: 'dissertation 6.3',
    expectedProperties: ['raft/log-matching', STORES_AGREE, SNAPSHOT_SOUND, EXACTLY_ONCE],
    needs: ['sessions'],
    wrap: changesReceived((message, _state, _from, host) => {
      const stampMicros = host.clock.wall();
      if (message.type !== 'append-entries') return message;
      return { ...message, entries: message.entries.map((entry) => ({ ...entry, stampMicros })) };
    }),
  }),
  raftBug({
    id: 'X4',
    summary: 'a snapshot does not preserve the order in which sessions were used',
    source: 'dissertation 6.3; a variant of N7',
    expectedProperties: [SNAPSHOT_SOUND, STORES_AGREE],
    needs: ['sessions', 'snapshots', 'crash'],
    rules: {
      expiryForSnapshot(state) {
        const expiry = correctRaftRules.expiryForSnapshot(state);
        expiry?.open.sort((a, b) => a.client - b.client);
        return expiry;
      },
    },
  }),
  raftBug({
    id: 'X6',
    summary: 'a leader renews a client session when a request arrives, not when the request is applied',
    source: 'dissertation 6.3; a variant of X3',
    expectedProperties: [STORES_AGREE, SNAPSHOT_SOUND, EXACTLY_ONCE],
    needs: ['sessions'],
    wrap: (program) => ({
      ...program,
      onMessage(state, message, from, host) {
        program.onMessage(state, message, from, host);
        if (message.type !== 'client-request' || state.role !== 'leader') return;
        const { open } = state.expiry;
        const at = open.findIndex(({ client, session }) => client === from && session === message.session);
        if (at >= 0) open.push(...open.splice(at, 1));
      },
    }),
  }),
  raftBug({
    id: 'X7',
    summary: 'a client reports an operation as failed if it got no reply',
    source: 'summitdb #5, openraft #2096',
    expectedProperties: [LINEARIZABLE],
    needs: ['partition'],
    clientRules: { outcomeOfGivingUp: () => 'failed' },
  }),
  raftBug({
    id: 'X8',
    summary: 'a delayed duplicate of the request that opened a session reopens it',
    source: 'a variant of X2',
    expectedProperties: [STORES_AGREE, SNAPSHOT_SOUND, EXACTLY_ONCE],
    needs: ['sessions', 'retries'],
    rules: { opensSession: (known, session) => session >= known.session },
  }),
  raftBug({
    id: 'X10',
    summary: 'a client reports an operation as failed if its session has expired',
    source: 'a variant of X7',
    // Only shows up if the session expires between a lost reply and the retry.
    expectedProperties: [LINEARIZABLE],
    needs: ['sessions', 'retries', 'partition'],
    clientRules: { outcomeOfExpiry: () => 'failed' },
  }),
  raftBug({
    id: 'X12',
    summary: "the session expiry clock goes backward if the new leader's clock is behind",
    source: 'dissertation 6.3; a variant of X3',
    expectedProperties: [STORES_AGREE, SNAPSHOT_SOUND, EXACTLY_ONCE],
    needs: ['sessions', 'clock'],
    rules: { logTimeAfter: (_logTimeMicros, stampMicros) => stampMicros },
  }),
  raftBug({
    id: 'X14',
    summary: 'an operation is executed again if its retry arrives after a newer one from the same client',
    source: 'a textbook mutation of dissertation 6.3',
    expectedProperties: [EXACTLY_ONCE, STORES_AGREE, SNAPSHOT_SOUND, LINEARIZABLE],
    needs: ['retries', 'delay'],
    rules: { isDuplicate: (known, session, sequence) => session === known.session && sequence === known.sequence },
  }),
  raftBug({
    id: 'X16',
    summary: 'the latest operation from a client is executed again if the client retries it',
    source: 'a textbook mutation of dissertation 6.3: off-by-one comparison',
    expectedProperties: [EXACTLY_ONCE, STORES_AGREE, SNAPSHOT_SOUND, LINEARIZABLE],
    needs: ['retries'],
    rules: { isDuplicate: (known, session, sequence) => session === known.session && sequence < known.sequence },
  }),
  raftBug({
    id: 'X18',
    summary: "an operation from a client's previous session is executed",
    source: 'a variant of X2 without a session limit',
    // Only shows up if the client restarts while an operation is in flight.
    expectedProperties: [EXACTLY_ONCE, STORES_AGREE, SNAPSHOT_SOUND],
    needs: ['retries', 'crash', 'delay'],
    rules: { isExpired: () => false },
  }),
  raftBug({
    id: 'X20',
    summary: 'a leader does not timestamp its log entries',
    source: 'a textbook mutation of dissertation 6.3',
    expectedProperties: [STAMPED_BY_LEADER],
    needs: ['sessions'],
    wrap: withHost((host) => ({ clock: override(host.clock, { wall: () => 0 }) })),
  }),
  raftBug({
    id: 'X22',
    summary: 'a leader replies to clients only for entries from its own term',
    source: 'a textbook mutation of §8',
    expectedProperties: [ANSWERED_WHEN_APPLIED],
    needs: ['partition'],
    rules: { repliesToClient: (state, entry) => state.role === 'leader' && entry.term === state.currentTerm },
  }),
  raftBug({
    id: 'X24',
    summary: 'a leader refuses requests from open sessions',
    source: 'a textbook mutation of dissertation 6.3',
    expectedProperties: [SESSIONS_REFUSED_FOR_CAUSE],
    needs: ['sessions'],
    rules: { isSessionClosed: (known, session) => session <= known.session },
  }),
];
