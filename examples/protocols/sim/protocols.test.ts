import { simTest } from 'barksim/vitest';
import chain from './chain.sim.ts';
import crdt from './crdt.sim.ts';
import lamportMutex from './lamport-mutex.sim.ts';
import mapReduce from './map-reduce.sim.ts';
import multiPaxos from './multi-paxos.sim.ts';
import paxos from './paxos.sim.ts';
import primaryBackup from './primary-backup.sim.ts';
import rateLimiter from './rate-limiter.sim.ts';
import sharding from './sharding.sim.ts';
import swim from './swim.sim.ts';
import twoPhaseCommit from './two-phase-commit.sim.ts';
import vectorClocks from './vector-clocks.sim.ts';

/** Each protocol, and the property that each of its known bugs violates. */
const PROTOCOLS = [
  [chain, { 'reads-anywhere': 'linearizable', 'executes-retries': 'linearizable' }],
  [crdt, { 'adds-counts': 'no update is counted twice', 'tags-by-name': 'an added element is in the set' }],
  [lamportMutex, { 'enters-too-early': 'one worker is inside', 'ignores-ties': 'one worker is inside' }],
  [mapReduce, { 'accepts-all-results': 'each count is right', 'reduces-too-early': 'each count is right' }],
  [
    multiPaxos,
    { 'ignores-votes': 'all servers learn the same log', 'needs-no-majority': 'all servers learn the same log' },
  ],
  [paxos, { 'ignores-votes': 'all nodes learn the same value', 'breaks-promises': 'all nodes learn the same value' }],
  [primaryBackup, { 'obeys-old-primary': 'linearizable' }],
  [
    rateLimiter,
    { 'ignores-old-locks': 'gateways keep to the limit', 'checks-only-writes': 'gateways keep to the limit' },
  ],
  [sharding, { 'forgets-requests': 'linearizable', 'answers-after-moving': 'linearizable' }],
  [swim, { 'keeps-its-incarnation': 'members know who is alive', 'gives-up-the-dead': 'members know who is alive' }],
  [
    twoPhaseCommit,
    { 'answers-before-saving': 'participants decide alike', 'aborts-in-doubt': 'participants decide alike' },
  ],
  [
    vectorClocks,
    { 'shows-at-once': 'no answer before its question', 'orders-each-author': 'no answer before its question' },
  ],
] as const;

for (const [protocol, bugs] of PROTOCOLS) {
  // Paxos is over within milliseconds, so few of its runs lose a message.
  simTest(protocol.name, protocol, { seeds: protocol === paxos ? 200 : 20 });
  for (const [bug, violates] of Object.entries(bugs))
    simTest(`${protocol.name}: ${bug}`, protocol, { bug, violates, seeds: 500 });
}
