import { runSeed } from 'barksim';
import { simTest } from 'barksim/vitest';
import { expect, test } from 'vitest';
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

/** Each known bug, the property that it violates, and a seed from `barksim fuzz <protocol> --bug <bug> --bail`. */
const BUGS = [
  [chain, 'reads-anywhere', 'linearizable', '12'],
  [chain, 'executes-retries', 'linearizable', '2'],
  [crdt, 'adds-counts', 'no update is counted twice', '0'],
  [crdt, 'tags-by-name', 'an added element is in the set', '0'],
  [lamportMutex, 'enters-too-early', 'one worker is inside', '7'],
  [lamportMutex, 'ignores-ties', 'one worker is inside', '1'],
  [mapReduce, 'accepts-all-results', 'each count is right', '1'],
  [mapReduce, 'reduces-too-early', 'each count is right', '1'],
  [multiPaxos, 'ignores-votes', 'all servers learn the same log', '1'],
  [multiPaxos, 'needs-no-majority', 'all servers learn the same log', '2'],
  [paxos, 'ignores-votes', 'all nodes learn the same value', '1'],
  [paxos, 'breaks-promises', 'all nodes learn the same value', '0'],
  [primaryBackup, 'obeys-old-primary', 'linearizable', '10'],
  [rateLimiter, 'ignores-old-locks', 'gateways keep to the limit', '4'],
  [rateLimiter, 'checks-only-writes', 'gateways keep to the limit', '2'],
  [sharding, 'forgets-requests', 'linearizable', '92'],
  [sharding, 'answers-after-moving', 'linearizable', '0'],
  [swim, 'keeps-its-incarnation', 'members know who is alive', '0'],
  [swim, 'gives-up-the-dead', 'members know who is alive', '7'],
  [twoPhaseCommit, 'answers-before-saving', 'participants decide alike', '4'],
  [twoPhaseCommit, 'aborts-in-doubt', 'participants decide alike', '1'],
  [vectorClocks, 'shows-at-once', 'no answer before its question', '5'],
  [vectorClocks, 'orders-each-author', 'no answer before its question', '5'],
] as const;

// Paxos finishes within milliseconds, so it needs more seeds before a run loses a message.
for (const protocol of new Set(BUGS.map(([each]) => each)))
  simTest(protocol.name, protocol, { seeds: protocol === paxos ? 200 : 20 });

for (const [protocol, bug, violates, seed] of BUGS) {
  test(`${protocol.name}: ${bug}`, { timeout: 0 }, async () => {
    expect((await runSeed(protocol, seed, { bug })).violations[0]?.property).toBe(violates);
  });
  // `BARKSIM_SEEDS=500 npx vitest run` also searches for each bug.
  if (process.env['BARKSIM_SEEDS']) simTest(`${protocol.name}: a search finds ${bug}`, protocol, { bug, violates });
}
