import { beforeEach, describe, expect, it } from 'vitest';
import { findLostBlocks } from '../../src/barkfs/master/damaged-chunks.ts';
import { coordinationOf } from '../../src/barkfs/master/master-context.ts';
import { makeMasterProgram } from '../../src/barkfs/master/master-program.ts';
import type { LeadingState, MasterNode, MasterOptions, MasterState } from '../../src/barkfs/master/master-state.ts';
import type { BarkfsMessage } from '../../src/barkfs/messages.ts';
import { LAST_CHUNK } from '../../src/barkfs/messages.ts';
import { makeBarkfsOptions } from '../../src/barkfs/options.ts';
import { DEFAULT_RAFT_OPTIONS } from '../../src/raft/options.ts';
import { OutboxHost, type SentMessage } from './outbox-host.ts';

const MASTER = 0;
const SERVERS = [1, 2, 3];
const CLIENT = 9;
const OPTIONS = makeBarkfsOptions({ masters: [MASTER], chunkServers: SERVERS });
const MASTER_OPTIONS: MasterOptions = { ...DEFAULT_RAFT_OPTIONS, clusterSize: 1, barkfs: OPTIONS };
const program = makeMasterProgram();

describe('a master', () => {
  let host: OutboxHost;
  let state: MasterState;

  /** Delivers a message. The resulting writes aren't durable until `settle` is called. */
  function deliver(message: BarkfsMessage, from: number): SentMessage[] {
    program.onMessage(state, message, from, host);
    return host.takeSent();
  }

  /** Makes all writes durable, which commits them, and delivers the master's messages to itself. */
  function settle(): SentMessage[] {
    for (const timer of host.endSync()) program.onTimer(state, timer, host);
    const sent = host.takeSent();
    for (const { to, message } of sent) if (to === MASTER) program.onMessage(state, message, MASTER, host);
    return sent.filter(({ to }) => to !== MASTER);
  }

  function receivers(sent: readonly SentMessage[]): number[] {
    return sent.map(({ to }) => to).sort((a, b) => a - b);
  }

  function tick(): SentMessage[] {
    program.onTimer(state, { type: 'tick', term: state.currentTerm }, host);
    return host.takeSent();
  }

  function boot(): void {
    state = program.start(host, MASTER_OPTIONS);
    settle();
  }

  function lead(): void {
    program.onTimer(state, { type: 'election-timeout' }, host);
    settle();
    settle();
    for (const server of SERVERS) register(server);
  }

  function register(server: number, about: Partial<Extract<BarkfsMessage, { type: 'register' }>> = {}): SentMessage[] {
    return deliver(
      { type: 'register', sentAt: host.monotonicMicros, replicas: [], leases: [], rack: 0, freeBytes: 1e9, ...about },
      server,
    );
  }

  function sessionOf(server: number): number {
    return (state.leading as LeadingState).servers.get(server)!.session;
  }

  function findPrimary(request: number, failedVersion = 0): BarkfsMessage {
    return { type: 'find-primary', request, path: '/a', index: LAST_CHUNK, after: 0, failedVersion };
  }

  function adopted(server: number, version: number): SentMessage[] {
    const session = sessionOf(server);
    return deliver(
      {
        type: 'version-adopted',
        digest: 0,
        corruptBlocks: [],
        session,
        sentAt: host.monotonicMicros,
        handle: 1,
        version,
      },
      server,
    );
  }

  function createFile(): SentMessage[] {
    deliver({ type: 'open-session', request: 1 }, CLIENT);
    settle();
    return deliver(
      { type: 'change-namespace', session: 1, request: 2, firstOpen: 2, change: { f: 'create', path: '/a' } },
      CLIENT,
    );
  }

  /** Starts creating chunk 1, and stops once the `adopt-version` messages are sent. */
  function createChunk(): SentMessage[] {
    createFile();
    settle();
    deliver(findPrimary(2), CLIENT);
    settle();
    return settle();
  }

  beforeEach(() => {
    host = new OutboxHost(MASTER);
    program.format!(host.disk, MASTER, MASTER_OPTIONS);
    boot();
    lead();
  });

  it('applies a change and replies only once it is durable', () => {
    expect(createFile()).toEqual([]);
    const stat: BarkfsMessage = { type: 'query-namespace', request: 2, query: 'stat', path: '/a' };
    expect(deliver(stat, 8)).toMatchObject([{ message: { result: { errno: 'ENOENT' } } }]);
    expect(settle()).toMatchObject([{ to: CLIENT, message: { request: 2, result: { done: true } } }]);
  });

  it.each([
    ['is lost if every server has reported', [], [0]],
    ['is not lost while a server that the leader has never seen may hold one more', [4], []],
  ])('decides that a block that is corrupt on as many replicas as the goal %s', (_claim, unseen, lost) => {
    createChunk();
    for (const server of SERVERS) adopted(server, 1);
    settle();
    const barkfs = { ...OPTIONS, chunkServers: [...SERVERS, ...unseen] };
    const master = { ...state, options: { ...state.options, barkfs } } as MasterNode;
    for (const server of SERVERS) master.leading.fullyReported.add(server);
    const chunk = { ...master.machine.chunks.get(1)!, version: 2, settledVersion: 2 };
    for (const replica of coordinationOf(master, 1).replicas)
      Object.assign(replica, { version: 2, corruptBlocks: [0] });
    expect(findLostBlocks(master, chunk, master.leading.settledAt)).toEqual(lost);
  });

  it('does not declare a block lost while an abandoned clone may have saved it', () => {
    createChunk();
    for (const server of SERVERS) adopted(server, 1);
    settle();
    const master = { ...state, options: { ...state.options, barkfs: OPTIONS } } as MasterNode;
    const chunk = { ...master.machine.chunks.get(1)!, version: 1, settledVersion: 1 };
    function reportCorruption(server: number, pending: number[] = [], reportedAt = host.monotonicMicros): void {
      host.monotonicMicros += 1;
      const { session, acceptedAt } = master.leading.servers.get(server)!;
      const changed = [{ handle: 1, version: 1, digest: 0, corruptBlocks: [0] }];
      const about = { reportedAt, changed, pending, extend: [], freeBytes: 1e9, diskIsFull: false };
      deliver({ type: 'heartbeat', session, acceptedAt, sentAt: host.monotonicMicros, ...about }, server);
      settle();
    }
    host.monotonicMicros = master.leading.settledAt;
    coordinationOf(master, 1).clone = { version: 1, sources: [1], target: 3, startedAt: host.monotonicMicros };

    for (const server of SERVERS.toReversed()) reportCorruption(server);
    expect(coordinationOf(master, 1).clone).toBeNull();
    expect(findLostBlocks(master, chunk, host.monotonicMicros)).toEqual([]);
    // This heartbeat may have been in flight since before the clone started.
    reportCorruption(3, [], 0);
    expect(findLostBlocks(master, chunk, host.monotonicMicros)).toEqual([]);
    reportCorruption(3, [1]);
    expect(findLostBlocks(master, chunk, host.monotonicMicros)).toEqual([]);
    reportCorruption(3);
    expect(findLostBlocks(master, chunk, host.monotonicMicros)).toEqual([0]);
  });

  it('redirects clients and chunk servers if it is not the leader', () => {
    boot();
    const stat: BarkfsMessage = { type: 'query-namespace', request: 2, query: 'stat', path: '/a' };
    expect(deliver(stat, CLIENT)).toMatchObject([{ to: CLIENT, message: { type: 'other-master', request: 2 } }]);
    expect(register(1)).toMatchObject([{ to: 1, message: { type: 'other-master', request: 0, leader: -1 } }]);
  });

  it('logs a new chunk and its version before it contacts chunk servers', () => {
    createFile();
    settle();
    expect(deliver(findPrimary(2), CLIENT)).toEqual([]);
    expect(settle()).toEqual([]);
    const asked = settle();
    expect(receivers(asked)).toEqual(SERVERS);
    expect(asked[0]?.message).toMatchObject({ type: 'adopt-version', handle: 1, version: 1, create: true });
  });

  it('sends the location only once the replicas, the log and the primary have the version', () => {
    createChunk();
    expect([...adopted(1, 1), ...adopted(2, 1)]).toEqual([]);
    expect(settle()).toEqual([]);
    expect(adopted(3, 1)).toEqual([]);
    // The first server becomes primary.
    host.random.choose(0);
    const [grant] = settle();
    expect(grant).toMatchObject({ to: 1, message: { type: 'grant-lease', version: 1, secondaries: [2, 3] } });
    const session = sessionOf(1);
    const replies = deliver({ type: 'lease-held', session, handle: 1, version: 1 }, 1);
    expect(replies).toMatchObject([
      { to: CLIENT, message: { type: 'chunk-found', request: 2, primary: 1, version: 1 } },
    ]);
  });

  it('retries at a higher version without a server that does not reply', () => {
    createChunk();
    adopted(1, 1);
    adopted(2, 1);
    host.monotonicMicros += OPTIONS.roundTimeoutMicros + 1;
    tick();
    const asked = settle();
    expect(receivers(asked)).toEqual([1, 2]);
    expect(asked).toMatchObject([{ message: { version: 2 } }, { message: { version: 2 } }]);
    expect(adopted(3, 1)).toEqual([]);
    expect(state.machine.chunks.get(1)).toMatchObject({ version: 0, proposedVersion: 2 });
  });

  it('continues without a replica that became corrupt during the round', () => {
    createChunk();
    adopted(1, 1);
    const session = sessionOf(3);
    host.monotonicMicros += 1;
    const report = { handle: 1, version: 1, digest: 0, corruptBlocks: [0] };
    deliver(
      {
        type: 'heartbeat',
        session,
        acceptedAt: session,
        sentAt: host.monotonicMicros,
        changed: [report],
        reportedAt: 0,
        pending: [],
        extend: [],
        freeBytes: 1e9,
        diskIsFull: false,
      },
      3,
    );
    expect(
      deliver(
        {
          type: 'version-adopted',
          digest: 0,
          corruptBlocks: [],
          session,
          sentAt: host.monotonicMicros - 1,
          handle: 1,
          version: 1,
        },
        3,
      ),
    ).toEqual([]);
    tick();
    const asked = settle();
    expect(receivers(asked)).toEqual([1, 2]);
    expect(asked).toMatchObject([{ message: { version: 2 } }, { message: { version: 2 } }]);
  });

  it.each([
    ['settles if its replicas remain', [], true],
    ['does not settle if too many of its replicas are deleted before it ends', [1, 2], false],
  ])('has a fence that %s', (_claim, deleted: number[], isSettled) => {
    createChunk();
    Object.assign((state.leading as LeadingState).coordination.get(1)!.round!, { purpose: 'fence' });
    adopted(1, 1);
    adopted(2, 1);
    host.monotonicMicros += 1;
    for (const server of deleted)
      deliver({ type: 'replica-deleted', session: sessionOf(server), sentAt: host.monotonicMicros, handle: 1 }, server);
    adopted(3, 1);
    settle();
    expect(state.machine.chunks.get(1)).toMatchObject({ version: 1, settledVersion: isSettled ? 1 : 0 });
  });

  it('does not create replicas on servers with a full disk', () => {
    const session = sessionOf(2);
    host.monotonicMicros += 1;
    deliver(
      {
        type: 'heartbeat',
        session,
        acceptedAt: session,
        sentAt: host.monotonicMicros,
        changed: [],
        reportedAt: 0,
        pending: [],
        extend: [],
        freeBytes: 0,
        diskIsFull: true,
      },
      2,
    );
    expect(receivers(createChunk())).toEqual([1, 3]);
  });

  it('does not treat a delayed registration as proof that a chunk is lost', () => {
    const session = sessionOf(1);
    createChunk();
    for (const server of SERVERS) adopted(server, 1);
    settle();
    host.monotonicMicros += OPTIONS.serverTimeoutMicros + 2 * OPTIONS.leaseMicros;
    tick();
    for (const server of SERVERS) register(server, { sentAt: session });
    expect(deliver(findPrimary(3), CLIENT)).toEqual([]);

    const heartbeat = {
      reportedAt: 0,
      pending: [],
      session,
      acceptedAt: session,
      changed: [],
      extend: [],
      freeBytes: 1e9,
      diskIsFull: false,
    };
    expect(deliver({ type: 'heartbeat', sentAt: host.monotonicMicros, ...heartbeat }, 1)).toMatchObject([
      { message: { type: 'unknown-session' } },
    ]);
  });

  it('does not grant leases after a restart until all earlier ones have expired', () => {
    createChunk();
    for (const server of SERVERS) adopted(server, 1);
    settle();
    boot();
    lead();
    const replicas = [{ handle: 1, version: 1, digest: 0, corruptBlocks: [] }];
    host.monotonicMicros += 1;
    for (const server of SERVERS) register(server, { replicas });
    expect([...deliver(findPrimary(3), CLIENT), ...settle()]).toEqual([]);
    host.monotonicMicros += OPTIONS.leaseMicros;
    expect([...deliver(findPrimary(4), CLIENT), ...settle()]).toEqual([]);
    host.monotonicMicros += OPTIONS.leaseMicros;
    deliver(findPrimary(5), CLIENT);
    expect(settle()).toMatchObject(SERVERS.map((to) => ({ to, message: { type: 'adopt-version', version: 2 } })));
  });

  it("takes over an earlier leader's lease when the primary registers", () => {
    createChunk();
    for (const server of SERVERS) adopted(server, 1);
    settle();
    boot();
    lead();
    host.monotonicMicros += 1;
    register(2, { leases: [{ handle: 1, version: 1, secondaries: [1, 3] }] });
    const location = { type: 'chunk-found', primary: 2, replicas: [2, 1, 3], version: 1 };
    expect(deliver(findPrimary(3), CLIENT)).toMatchObject([{ to: CLIENT, message: location }]);
  });

  it('sends readers to current replicas only, and deletes replicas of unknown chunks', () => {
    createChunk();
    for (const server of SERVERS) adopted(server, 1);
    settle();
    const replicas = [
      { handle: 1, version: 0, digest: 0, corruptBlocks: [] },
      { handle: 8, version: 1, digest: 0, corruptBlocks: [] },
    ];
    register(3, { sentAt: host.monotonicMicros + 1, replicas });
    const deletions = tick().filter(({ message }) => message.type === 'delete-replica');
    expect(deletions).toMatchObject([{ to: 3, message: { handle: 8 } }]);
    const found = deliver(
      { type: 'find-locations', request: 5, path: '/a', index: 0, following: 0, failedVersion: 0 },
      CLIENT,
    );
    expect(found).toMatchObject([{ message: { replicas: [1, 2], version: 1 } }]);
  });

  it('restarts an append if the path now refers to a different file', () => {
    createChunk();
    for (const server of SERVERS) adopted(server, 1);
    // The first server becomes primary.
    host.random.choose(0);
    settle();
    const session = sessionOf(1);
    deliver({ type: 'lease-held', session, handle: 1, version: 1 }, 1);
    const next: BarkfsMessage = { type: 'find-primary', request: 7, path: '/a', index: 1, after: 77, failedVersion: 0 };
    expect(deliver(next, CLIENT)).toMatchObject([{ message: { type: 'chunk-found', index: 0, handle: 1 } }]);
    expect(deliver({ ...next, request: 8, after: 1 }, CLIENT)).toEqual([]);
    settle();
    expect(state.machine.files.get(1)?.chunks).toEqual([1, 2]);
  });
});
