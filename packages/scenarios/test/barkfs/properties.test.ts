/**
 * Checks that each faulty program violates the expected property. Most run in the swarm, but a script is used where the
 * swarm usually hits another property first. test/known-bugs.test.ts covers the remaining properties.
 */
import { wrapHost } from '@barksim/authoring/protocols';
import type { BarkfsOptions, Errno } from '@barksim/barkfs-nodes/barkfs';
import { MILLISECOND, MINUTE, runSeed, SECOND, type Fault } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { seedsBelow, StoredRuns } from '../../../../testing/stored-runs.ts';
import { sampled, SLOW } from '../../../../testing/test-kit.ts';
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
  INTACT_BLOCKS_READ,
  INTEGRITY,
  LEASES_EXTENDED,
  MASTERS_AGREE,
  METADATA_FOLLOWS_LOG,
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
import { barkfsSwarm } from '../../src/barkfs/swarm.ts';
import { barkfsZoo } from '../../src/barkfs/zoo/index.ts';
import { CHUNK_BYTES, perform, runScripts, swarmWith, wait, type ScriptRun } from './script-runs.ts';

const seeds = new StoredRuns<string>(new URL('../golden/barkfs-properties.json', import.meta.url));
const candidates = (): string[] => seedsBelow(3_000);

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

/** Makes clients report successful operations as failed: writes and appends, or else reads. */
function failingWith(errno: Errno, reply: 'mutation-reply' | 'read-reply' = 'mutation-reply'): ProgramChanges {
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
        client.onMessage(state, message, from, message.type === reply ? wrapHost(host, { history }) : host);
      },
    }),
  };
}

/** The faulty programs, and the property that each one violates. */
const MUTATIONS: readonly (readonly [what: string, ProgramChanges, property: string])[] = [
  ['a primary that does not wait for its secondaries', { chunkServerRules: { isComplete: () => true } }, REDUNDANCY],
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
  ['a lease with one replica', { masterRules: { hasEnoughReplicas: (count) => count > 0 } }, REDUNDANCY],
  ['clones without a fence', { masterRules: { mustFenceBeforeClone: () => false } }, REDUNDANCY],
  ['a new lease before the old one has expired', { masterRules: { leaseIsOver: () => true } }, UNIQUE_PRIMARY],
  [
    'a master whose leases expire too early',
    { masterRules: { leaseExpiry: (now, options) => now + options.leaseMicros / 2 } },
    UNIQUE_PRIMARY,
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
  ],
  [
    'a secondary that ignores versions',
    {
      chunkServerRules: {
        acceptsMutation: (replica, mutation) => replica.corruptBlocks.length === 0 && mutation.serial > replica.serial,
      },
    },
    REPLICA_ORDER,
  ],
  [
    'a master that uses stale replicas',
    { masterRules: { replicaIsCurrent: (replica) => replica.corruptBlocks.length === 0 } },
    NO_STALE_PARTICIPATION,
  ],
  [
    'a chunk server that adopts lower versions (HDFS-7065)',
    { chunkServerRules: { mayAdopt: () => true } },
    VERSION_MONOTONIC,
  ],
  ['cached locations that never expire', { fileClientRules: { cacheIsFresh: () => true } }, READ_FRESHNESS],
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
  ],
  ['checksums that are not verified', { chunkServerRules: { blocksAreIntact: () => true } }, INTEGRITY],
  ['records that exceed their chunk', { chunkServerRules: { recordFits: () => true } }, SIZE_LIMITS],
  ['a primary that accepts too many mutations', withServerOptions({ maxMutationsInProgress: 1_000 }), SIZE_LIMITS],
  ['a chunk server that does not verify idle replicas', withServerOptions({ scrubMicros: MINUTE }), CORRUPTION_FOUND],
  ['a master that does not re-replicate', { masterRules: { missingReplicas: () => 0 } }, REPLICATION_RESTORED],
  [
    'a primary that writes the wrong bytes',
    changingRequests((write) => ({ ...write, data: write.data.toUpperCase() })),
    WRITE_WHOLE,
  ],
  ['a client that reports an applied write as failed', failingWith('ENOENT'), FAILURE_HAS_NO_EFFECT],
  ['a client that gives up immediately', failingWith('EAGAIN'), ERRORS_HAVE_CAUSE],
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
  ],
];

describe('the BarkFS properties catch', () => {
  it.for(sampled(MUTATIONS, 1))('%s', async ([what, changes, property], context) => {
    const scenario = swarmWith(makeBarkfsPrograms(changes));
    await seeds.replay(context, what, {
      isShownBy: (seed) => runSeed(scenario, seed).violations[0]?.property === property,
      candidates,
      controlOf: (seed) => runSeed(barkfsSwarm, seed),
    });
  });

  it('a master that keeps dead servers', SLOW, () => {
    // With eight chunks, the server that crashes is sure to have a replica.
    const data = 'x'.repeat(8 * CHUNK_BYTES);
    const run: ScriptRun = {
      scripts: [[perform({ f: 'create', path: '/a' }), perform({ f: 'write', path: '/a', offset: 0, data })]],
      faults: [{ kind: 'crash', nodes: [1], at: 3 * SECOND }],
      settings: {
        chunkServerCount: 4,
        quietFromMicros: 3 * SECOND,
        registrationBoundMicros: 3 * SECOND,
        replicationBoundMicros: 6 * SECOND,
      },
    };
    const programs = makeBarkfsPrograms({ masterRules: { serverIsSilent: () => false } });
    expect(runScripts({ ...run, programs }).report.violations).toMatchObject([{ property: REPLICATION_RESTORED }]);
    expect(runScripts(run).report.violations).toEqual([]);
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
  const create = perform({ f: 'create', path: '/a' });
  const write = perform({ f: 'write', path: '/a', offset: 0, data: 'x' });

  /** After five seconds, the master deletes the first chunk's replicas from every server except the `spared` ones. */
  const deleting = (...spared: number[]): ProgramChanges => ({
    wrapMaster: (master) => ({
      ...master,
      onTimer(state, timer, host) {
        master.onTimer(state, timer, host);
        if (timer.type !== 'tick' || host.clock.monotonic() < 5 * SECOND) return;
        for (const { server, version } of state.leading!.coordination.get(1)!.replicas) {
          const { session } = state.leading!.servers.get(server)!;
          if (spared.includes(server)) continue;
          host.send(server, { type: 'delete-replica', session, term: state.currentTerm, handle: 1, version });
        }
      },
    }),
  });

  it.each<[claim: string, rule: string, run: ScriptRun]>([
    [
      'data on a single replica is not lost',
      REDUNDANCY,
      { scripts: [[create, write]], settings: { chunkServerCount: 3 }, programs: makeBarkfsPrograms(deleting(1)) },
    ],
    [
      'data on only a stale replica is not lost',
      REDUNDANCY,
      {
        // Repeating the write changes no data, but it raises the version, which the crashed server misses.
        scripts: [[create, write, wait(3 * SECOND), write]],
        faults: [{ kind: 'crash', nodes: [1], at: SECOND }],
        settings: { chunkServerCount: 3 },
        programs: makeBarkfsPrograms(deleting()),
      },
    ],
    [
      'leases for different versions may overlap',
      UNIQUE_PRIMARY,
      {
        scripts: [[create, write, wait(2 * SECOND), write]],
        faults: [{ kind: 'isolation', nodes: ['primary'], at: SECOND }],
        settings: { options: { leaseMicros: 8 * SECOND } },
        programs: makeBarkfsPrograms(barkfsZoo.find(({ id }) => id === 'P2')!),
      },
    ],
    [
      'masters that all make the same mistake agree',
      METADATA_FOLLOWS_LOG,
      {
        scripts: [[create]],
        settings: { masterCount: 3 },
        programs: makeBarkfsPrograms({
          wrapMetadata: (machine) => ({
            ...machine,
            apply(metadata, operation) {
              metadata.nextHandle += 1;
              return machine.apply(metadata, operation);
            },
          }),
        }),
      },
    ],
  ])('%s', SLOW, (_claim, rule, run) => {
    const { violations, brokenRules } = runScripts({ ...run, onlyHarm: true }).report;
    expect(violations).toEqual([]);
    expect(brokenRules.map((broken) => broken.rule)).toContain(rule);
  });

  const corruptingAll: ProgramChanges = {
    wrapChunkServer: (server) => ({
      ...server,
      onTimer(state, timer, host) {
        if (timer.type === 'tick' && host.clock.monotonic() > 2 * SECOND) {
          for (const { file } of state.replicas.values()) host.disk.file(file).write(0, new Uint8Array(1));
          host.disk.sync();
        }
        server.onTimer(state, timer, host);
      },
    }),
  };
  it.each([
    ['replica is deleted', deleting()],
    ['copy is corrupt without a disk fault', corruptingAll],
  ])('data is lost when its last %s', SLOW, (_what, changes) => {
    // The later writes push the first one out of the chunk servers' logs, which would count as a copy.
    const writes = Array.from({ length: 30 }, (_, offset) => perform({ f: 'write', path: '/a', offset, data: 'x' }));
    const { report } = runScripts({
      scripts: [[create, ...writes]],
      settings: { options: { checkpointRecords: 8 } },
      programs: makeBarkfsPrograms(changes),
      onlyHarm: true,
    });
    expect(report.violations).toMatchObject([{ property: DURABILITY }]);
  });

  const harmful: readonly [claim: string, bug: string, harm: string][] = [
    ['masters with different metadata disagree', 'K3', MASTERS_AGREE],
    ['a client sees a mistake that all masters make', 'K4', NAMESPACE_LINEARIZABLE],
  ];
  it.for(harmful)('%s', SLOW, async ([claim, bug, harm], context) => {
    await seeds.replay(context, claim, {
      isShownBy: (seed) => runSeed(barkfsSwarm, seed, { bug, onlyHarm: true }).violations[0]?.property === harm,
      candidates,
      controlOf: (seed) => runSeed(barkfsSwarm, seed, { onlyHarm: true }),
    });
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

it("doesn't excuse EIO for an intact chunk just because a server with a faulty disk has restarted", () => {
  const faults: Fault[] = [
    { kind: 'bit-rot', node: 1, filePrefix: 'none', at: SECOND },
    { kind: 'crash', nodes: [1], at: 2 * SECOND, until: 2 * SECOND + 1 },
  ];
  const script = [
    perform({ f: 'create', path: '/a' }),
    perform({ f: 'write', path: '/a', offset: 0, data: 'woof' }),
    wait(3 * SECOND),
    perform({ f: 'read', path: '/a', offset: 0, length: 4 }),
  ];
  const programs = makeBarkfsPrograms(failingWith('EIO', 'read-reply'));
  const { report } = runScripts({ scripts: [script], programs, faults, durationMicros: 7 * SECOND });
  expect(report.violations[0]?.property).toBe(INTACT_BLOCKS_READ);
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
