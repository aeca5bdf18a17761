/**
 * Checks that each faulty program violates the expected property. Most run in the swarm, but a script is used where the
 * swarm usually hits another property first. test/known-bugs.test.ts covers the remaining properties.
 */
import { wrapHost } from '@barksim/authoring/protocols';
import type { BarkfsOptions, Errno } from '@barksim/barkfs-nodes/barkfs';
import { MILLISECOND, MINUTE, runSeed, SECOND } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { sampled } from '../../../../testing/test-kit.ts';
import type { ProgramChanges } from '../../src/barkfs/programs.ts';
import { makeBarkfsPrograms } from '../../src/barkfs/programs.ts';
import { findLostMutation } from '../../src/barkfs/properties/models/chunk-ledger.ts';
import { checkCloneBandwidth } from '../../src/barkfs/properties/placement-checks.ts';
import {
  CLONE_LIMITS,
  CORRUPTION_FOUND,
  DURABILITY,
  REDUNDANCY,
  ERRORS_HAVE_CAUSE,
  FAILURE_HAS_NO_EFFECT,
  INTEGRITY,
  LEASES_EXTENDED,
  MASTERS_AGREE,
  NAMESPACE_LINEARIZABLE,
  NO_STALE_PARTICIPATION,
  OLD_MESSAGES_IGNORED,
  READ_CONTENTS,
  READ_FRESHNESS,
  REPLICA_ORDER,
  REPLICATION_RESTORED,
  REPORTS_TRUE,
  REQUESTS_ANSWERED,
  SIZE_LIMITS,
  UNIQUE_PRIMARY,
  VERSION_MONOTONIC,
  WRITE_WHOLE,
} from '../../src/barkfs/properties/property-names.ts';
import { barkfsZoo } from '../../src/barkfs/zoo/index.ts';
import { findScenario } from '../../src/catalog.ts';
import { CHUNK_BYTES, perform, runScripts, swarmWith, wait } from './script-runs.ts';

const MAX_SEEDS = 300;

function withServerOptions(changed: Partial<BarkfsOptions>): ProgramChanges {
  return {
    wrapChunkServer: (server) => ({
      ...server,
      start: (host, options) => server.start(host, { ...options, ...changed }),
    }),
  };
}

function changingRequests(change: (write: any) => any): ProgramChanges {
  return {
    wrapChunkServer: (server) => ({
      ...server,
      onMessage: (state, message, from, host) =>
        server.onMessage(state, message.type === 'write' ? change(message) : message, from, host),
    }),
  };
}

/** Makes clients report successful writes and appends as failed. */
function failingWrites(errno: Errno): ProgramChanges {
  return {
    wrapFileClient: (client) => ({
      ...client,
      onMessage(state, message, from, host) {
        const history: typeof host.history = {
          invoke: (operation) => host.history.invoke(operation),
          ok: (id) => host.history.fail(id, errno),
          fail: (id, reason) => host.history.fail(id, reason),
          unknown: (id, reason) => host.history.unknown(id, reason),
        };
        client.onMessage(state, message, from, message.type === 'mutation-reply' ? wrapHost(host, { history }) : host);
      },
    }),
  };
}

/** The faulty programs. Each search starts at a known failing seed, and prints a new one if that seed now passes. */
const MUTATIONS: readonly (readonly [what: string, ProgramChanges, property: string, firstSeed?: number])[] = [
  ['a primary that does not wait for its secondaries', { chunkServerRules: { isComplete: () => true } }, REDUNDANCY, 2],
  [
    'a primary that does not wait for its last secondary',
    { chunkServerRules: { isComplete: (mutation) => mutation.waitingFor.length <= 1 } },
    REDUNDANCY,
  ],
  [
    'a version that becomes current once one replica has adopted it',
    { masterRules: { roundIsComplete: (round) => round.adopted.length > 0 } },
    REDUNDANCY,
  ],
  ['a lease with one replica', { masterRules: { hasEnoughReplicas: (count) => count > 0 } }, REDUNDANCY, 24],
  ['clones without a fence', { masterRules: { mustFenceBeforeClone: () => false } }, REDUNDANCY, 6],
  ['a new lease before the old one has expired', { masterRules: { leaseIsOver: () => true } }, UNIQUE_PRIMARY, 19],
  [
    'a master whose leases expire too early',
    { masterRules: { leaseExpiry: (now, options) => now + options.leaseMicros / 2 } },
    UNIQUE_PRIMARY,
    112,
  ],
  [
    'a secondary that ignores serial numbers',
    {
      chunkServerRules: {
        acceptsMutation: (replica, mutation) =>
          replica.corruptBlocks.length === 0 && mutation.version === replica.version,
      },
    },
    REPLICA_ORDER,
    3,
  ],
  [
    'a secondary that ignores versions',
    {
      chunkServerRules: {
        acceptsMutation: (replica, mutation) => replica.corruptBlocks.length === 0 && mutation.serial > replica.serial,
      },
    },
    REPLICA_ORDER,
    3,
  ],
  [
    'a master that uses stale replicas',
    { masterRules: { replicaIsCurrent: (replica) => replica.corruptBlocks.length === 0 } },
    NO_STALE_PARTICIPATION,
    4,
  ],
  [
    'a chunk server that adopts lower versions (HDFS-7065)',
    { chunkServerRules: { mayAdopt: () => true } },
    VERSION_MONOTONIC,
  ],
  ['cached locations that never expire', { fileClientRules: { cacheIsFresh: () => true } }, READ_FRESHNESS, 3],
  [
    'a replica that reports too few bytes',
    {
      wrapFileClient: (client) => ({
        ...client,
        onMessage(state, message, from, host) {
          const changed =
            message.type === 'read-reply' ? { ...message, chunkLength: message.chunkLength - 1 } : message;
          client.onMessage(state, changed, from, host);
        },
      }),
    },
    READ_CONTENTS,
    1,
  ],
  ['checksums that are not verified', { chunkServerRules: { blocksAreIntact: () => true } }, INTEGRITY, 3],
  ['records that exceed their chunk', { chunkServerRules: { recordFits: () => true } }, SIZE_LIMITS, 1],
  ['a primary that accepts too many mutations', withServerOptions({ maxMutationsInProgress: 1_000 }), SIZE_LIMITS, 9],
  [
    'a chunk server that does not verify idle replicas',
    withServerOptions({ scrubMicros: MINUTE }),
    CORRUPTION_FOUND,
    2,
  ],
  ['a master that does not re-replicate', { masterRules: { missingReplicas: () => 0 } }, REPLICATION_RESTORED, 3],
  ['a master that keeps dead servers', { masterRules: { serverIsSilent: () => false } }, REPLICATION_RESTORED, 85],
  [
    'a primary that writes the wrong bytes',
    changingRequests((write) => ({ ...write, data: write.data.toUpperCase() })),
    WRITE_WHOLE,
  ],
  ['a client that reports an applied write as failed', failingWrites('ENOENT'), FAILURE_HAS_NO_EFFECT],
  ['a client that gives up immediately', failingWrites('EAGAIN'), ERRORS_HAVE_CAUSE],
  ['a primary that lets its leases expire', { chunkServerRules: { wantsExtension: () => false } }, LEASES_EXTENDED],
  ['a master that never extends leases', { masterRules: { mayExtend: () => false } }, LEASES_EXTENDED],
  [
    'a chunk server that follows orders from any session',
    {
      wrapChunkServer: (server) => ({
        ...server,
        onMessage: (state, message, from, host) =>
          server.onMessage(
            state,
            'term' in message && message.type !== 'registered' ? { ...message, session: state.session } : message,
            from,
            host,
          ),
      }),
    },
    OLD_MESSAGES_IGNORED,
  ],
  [
    'a chunk server that does not confirm deletions',
    {
      wrapChunkServer: (server) => ({
        ...server,
        onMessage: (state, message, from, host) =>
          server.onMessage(
            state,
            message,
            from,
            message.type === 'delete-replica' ? wrapHost(host, { send() {} }) : host,
          ),
      }),
    },
    REQUESTS_ANSWERED,
  ],
  [
    'a chunk server whose verification stalls',
    {
      wrapChunkServer: (server) => ({
        ...server,
        onTimer: (state, timer, host) =>
          timer.type === 'verification-due' ? undefined : server.onTimer(state, timer, host),
      }),
    },
    REQUESTS_ANSWERED,
    8,
  ],
  [
    'a chunk server that counts a good replica as corrupt',
    {
      wrapChunkServer: (server) => ({
        ...server,
        onTimer(state, timer, host) {
          if (timer.type === 'verification-due') state.verification!.corruptReplicas += 1;
          server.onTimer(state, timer, host);
        },
      }),
    },
    CORRUPTION_FOUND,
    8,
  ],
  [
    'a master that lists a good file as damaged',
    {
      wrapMaster: (master) => ({
        ...master,
        onMessage(state, message, from, host) {
          const send: typeof host.send = (to, reply) =>
            host.send(to, reply.text === '[]' ? { ...reply, text: '[{"path":"/log-a","damage":"lost"}]' } : reply);
          master.onMessage(state, message, from, message.subject === 'damaged-files' ? wrapHost(host, { send }) : host);
        },
      }),
    },
    REPORTS_TRUE,
    8,
  ],
];

describe('the BarkFS properties catch', () => {
  it.for(sampled(MUTATIONS, 1))('%s', ([, changes, property, firstSeed = 0]) => {
    const programs = makeBarkfsPrograms(changes);
    const scenario = swarmWith(programs);
    const seen: string[] = [];
    for (let seed = firstSeed; seed < firstSeed + MAX_SEEDS && !seen.includes(property); seed += 1) {
      const violation = runSeed(scenario, String(seed)).violations[0];
      if (violation !== undefined) seen.push(violation.property);
      if (seed > firstSeed && seen.includes(property)) console.info(`Set firstSeed to ${seed} to skip this search.`);
    }
    expect(seen).toContain(property);
  });

  // In the swarm, a read almost always exposes this bug first and ends the run, so these scripts never read.
  it.each(['1', '2', '3'])('a client that mixes two files (C4), seed %s', (seed) => {
    const create = perform({ f: 'create', path: '/a' });
    const write = (bytes: number) => perform({ f: 'write', path: '/a', offset: 0, data: 'x'.repeat(bytes) });
    const rename = perform({ f: 'rename', path: '/a', to: '/b' });
    // The second client caches the first chunk of the old file, and then looks up the second chunk of the new one.
    const scripts = [
      [wait(SECOND), create, write(1), wait(900 * MILLISECOND), rename, create, write(CHUNK_BYTES)],
      [wait(1500 * MILLISECOND), write(1), wait(600 * MILLISECOND), write(2 * CHUNK_BYTES)],
    ];
    const programs = makeBarkfsPrograms(barkfsZoo.find(({ id }) => id === 'C4')!);
    expect(runScripts({ scripts, programs }, seed).report.violations).toMatchObject([
      { property: WRITE_WHOLE, seen: expect.stringContaining('c2 wrote to file 1 and file 2') },
    ]);
    expect(runScripts({ scripts }, seed).report.violations).toEqual([]);
  });
});

describe('harm in BarkFS', () => {
  const runs: readonly (readonly [claim: string, bug: string, seed: string, harm?: string])[] = [
    ['data missing from one replica is not lost', 'V2', '0'],
    ['data missing from every usable replica may still have a copy', 'V7', '202'],
    ['data is lost when its last replica is deleted', 'B25', '98', DURABILITY],
    ['data is lost when its last copy is corrupt without a disk fault', 'S3', '194', DURABILITY],
    ['leases for different versions may overlap', 'P2', '112'],
    ['masters that all make the same mistake agree', 'G4', '8'],
    ['masters with different metadata disagree', 'K3', '1', MASTERS_AGREE],
    ['a client sees a mistake that all masters make', 'K4', '1', NAMESPACE_LINEARIZABLE],
  ];
  it.for(sampled(runs, 1))('%s', ([, bug, seed, harm]) => {
    const { verdict, violations } = runSeed(findScenario('barkfs/swarm')!, seed, { bug, onlyHarm: true });
    expect(violations[0]?.property ?? verdict).toBe(harm ?? 'pass');
  });

  it.each([
    ['survives if each of its bytes is on some copy', 'write', ['a?', '?b'], undefined],
    ['is lost if one of its bytes is missing from every copy', 'write', ['a', 'a?'], 1],
    ['may be replaced by a write', 'write', ['xy'], undefined],
    ['is lost if another record replaces it everywhere', 'append', ['xy'], 0],
  ])('an acknowledged record %s', (_claim, laterKind, copies, lostByte) => {
    const mutations = [
      { kind: 'append', offset: 0, data: 'ab', acknowledged: true },
      { kind: laterKind, offset: 0, data: 'xy', acknowledged: false },
    ];
    expect(findLostMutation({ mutations } as never, copies)?.position).toBe(lostByte);
  });
});

// The first 100 bytes aren't throttled. The other 1,000 take a second, minus 10% for a fast clock.
it.each([
  ['reports a clone that is too fast', 899, { version: 2 }, [CLONE_LIMITS]],
  ['accepts a clone at the limit', 900, { version: 2 }, []],
  ['ignores a replica with a different version', 1, { version: 3 }, []],
])('the bandwidth check %s', (_claim, tookMillis, replica, expected) => {
  const violated: string[] = [];
  const replicas = new Map([[7, { ...replica, length: 1_100 }]]);
  const context = {
    view: { nowMicros: SECOND + tookMillis * MILLISECOND, stateOf: () => ({ replicas }), nameOf: String },
    options: { copyBytes: 100, cloneBytesPerSecond: 1_000, maxDriftPpm: 100_000 },
    state: { cloneOrders: new Map([['0:7@2', SECOND]]) },
    report: { violation: (property: string) => violated.push(property) },
  };
  checkCloneBandwidth(context as never, 0, { handle: 7, version: 2 });
  expect(violated).toEqual(expected);
});
