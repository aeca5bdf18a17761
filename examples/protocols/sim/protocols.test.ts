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

/** Each known bug, and the property that it violates. */
const BUGS = [
  [chain, 'reads-anywhere', 'linearizable'],
  [chain, 'executes-retries', 'linearizable'],
  [crdt, 'adds-counts', 'no update is counted twice'],
  [crdt, 'tags-by-name', 'an added element is in the set'],
  [lamportMutex, 'enters-too-early', 'one worker is inside'],
  [lamportMutex, 'ignores-ties', 'one worker is inside'],
  [mapReduce, 'accepts-all-results', 'each count is right'],
  [mapReduce, 'reduces-too-early', 'each count is right'],
  [multiPaxos, 'ignores-votes', 'all servers learn the same log'],
  [multiPaxos, 'needs-no-majority', 'all servers learn the same log'],
  [paxos, 'ignores-votes', 'all nodes learn the same value'],
  [paxos, 'breaks-promises', 'all nodes learn the same value'],
  [primaryBackup, 'obeys-old-primary', 'linearizable'],
  [rateLimiter, 'ignores-old-locks', 'gateways keep to the limit'],
  [rateLimiter, 'checks-only-writes', 'gateways keep to the limit'],
  [sharding, 'forgets-requests', 'linearizable'],
  [sharding, 'answers-after-moving', 'linearizable'],
  [swim, 'keeps-its-incarnation', 'members know who is alive'],
  [swim, 'gives-up-the-dead', 'members know who is alive'],
  [twoPhaseCommit, 'answers-before-saving', 'participants decide alike'],
  [twoPhaseCommit, 'aborts-in-doubt', 'participants decide alike'],
  [vectorClocks, 'shows-at-once', 'no answer before its question'],
  [vectorClocks, 'orders-each-author', 'no answer before its question'],
] as const;

// Paxos finishes within milliseconds, so it needs more seeds before a run loses a message.
for (const protocol of new Set(BUGS.map(([each]) => each)))
  simTest(protocol.name, protocol, { seeds: protocol === paxos ? 200 : 20 });

// Each search stops at the first seed that violates the property.
for (const [protocol, bug, violates] of BUGS)
  simTest(`${protocol.name}: ${bug}`, protocol, { bug, violates, seeds: 2_000 });
