import { payloadText } from '@barksim/sim-core';
import { DiskError } from '@barksim/authoring/protocols';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { makeChunkServerProgram } from '../../src/barkfs/chunk-server/chunk-server-program.ts';
import type { ChunkServerState } from '../../src/barkfs/chunk-server/chunk-server-state.ts';
import { isReplicaCell, REPLICA_LOG, replicaCellName } from '../../src/barkfs/chunk-server/replica-log.ts';
import type { BarkfsMessage } from '../../src/barkfs/messages.ts';
import { makeBarkfsOptions } from '../../src/barkfs/options.ts';
import { OutboxHost, settle, type SentMessage } from './outbox-host.ts';

const MASTER = 0;
const SELF = 1;
const PEER = 2;
const CLIENT = 9;
const OPTIONS = makeBarkfsOptions(
  { masters: [MASTER], chunkServers: [SELF, PEER] },
  {
    chunkBytes: 64,
    checksumBlockBytes: 8,
    copyBytes: 16,
    cloneBytesPerSecond: Infinity,
    scrubBytes: 16,
    checkpointRecords: 10,
  },
);
const program = makeChunkServerProgram();

let host: OutboxHost;
let state: ChunkServerState;
let serial: number;

function boot(): SentMessage[] {
  host.monotonicMicros += 1_000;
  state = program.start(host, OPTIONS);
  settle(program, state, host);
  const sent = host.takeSent();
  deliver({ type: 'registered', acceptedAt: 0, term: 1, session: host.monotonicMicros }, MASTER);
  return sent;
}

function deliver(message: BarkfsMessage, from: number): SentMessage[] {
  program.onMessage(state, message, from, host);
  settle(program, state, host);
  return host.takeSent();
}

/** Advances the clock and fires a tick. */
function tick(micros = 0): SentMessage[] {
  host.monotonicMicros += micros;
  program.onTimer(state, { type: 'tick' }, host);
  settle(program, state, host);
  return host.takeSent();
}

const create = (): BarkfsMessage => ({
  type: 'adopt-version',
  term: 1,
  session: state.session,
  handle: 7,
  version: 1,
  create: true,
});

function mutation(offset: number, data: string): BarkfsMessage {
  serial += 1;
  return { type: 'mutation', mutation: { handle: 7, version: 1, serial, kind: 'write', offset, data } };
}

function read(): string | undefined {
  const [reply] = deliver(
    { type: 'read', isLeased: false, request: 1, handle: 7, version: 1, offset: 0, length: 64 },
    CLIENT,
  );
  return reply?.message.type === 'read-reply' ? payloadText(reply.message.data) : undefined;
}

beforeEach(() => {
  host = new OutboxHost(SELF);
  serial = 0;
  boot();
});

describe('replicas on disk', () => {
  it('are updated without rewriting existing data', () => {
    deliver(create(), MASTER);
    deliver(mutation(0, 'a'.repeat(50)), PEER);
    const write = vi.spyOn(host.disk.file(state.replicas.get(7)!.file), 'write');
    deliver(mutation(50, 'new'), PEER);
    expect(write.mock.calls.map(([offset, bytes]) => [offset, payloadText(bytes)])).toEqual([[50, 'new']]);
  });

  it('are not read at boot', () => {
    deliver(create(), MASTER);
    deliver(mutation(0, 'abc'), PEER);
    const file = host.disk.file(state.replicas.get(7)!.file);
    const reads = [vi.spyOn(file, 'read'), vi.spyOn(file, 'readPayload')];
    boot();
    for (const spy of reads) expect(spy).not.toHaveBeenCalled();
    expect(read()).toBe('abc');
  });

  it('are complete after a failed sync and a power loss', () => {
    deliver(create(), MASTER);
    deliver(mutation(0, 'abc'), PEER);
    // The mutation is logged and applied to the file, but the file's sync fails.
    program.onMessage(state, mutation(3, 'def'), PEER, host);
    for (const timer of host.endSync()) program.onTimer(state, timer, host);
    host.failSync();
    boot();
    host.crash();
    boot();
    expect(read()).toBe('abcdef');
  });

  it('are dropped and reported as missing if a log record is corrupt', () => {
    deliver(create(), MASTER);
    deliver(mutation(0, 'abc'), PEER);
    host.disk.damageRecord(REPLICA_LOG, 1, 'ECORRUPT');
    expect(boot()).toMatchObject([{ message: { type: 'register', replicas: [] } }]);
    expect(host.disk.fileNames()).toEqual([]);
  });

  it("don't come back from a checkpoint if the server stops right after it has dropped a corrupt log", () => {
    deliver(create(), MASTER);
    host.monotonicMicros += OPTIONS.checkpointMicros;
    tick();
    deliver(mutation(0, 'abc'), PEER);
    host.disk.damageRecord(REPLICA_LOG, host.disk.log(REPLICA_LOG).lastIndex, 'ECORRUPT');
    expect(host.disk.cellNames().filter(isReplicaCell)).toHaveLength(1);
    // This boot ends before its first sync.
    makeChunkServerProgram().start(host, OPTIONS);
    expect(host.disk.cellNames().filter(isReplicaCell)).toEqual([]);
  });

  it("are eventually compacted out of an idle server's log", () => {
    deliver(create(), MASTER);
    deliver(mutation(0, 'x'), PEER);
    const log = host.disk.log(REPLICA_LOG);
    tick();
    expect(log.firstIndex).toBe(1);
    host.monotonicMicros += OPTIONS.checkpointMicros;
    tick();
    expect(log.firstIndex).toBe(log.lastIndex + 1);
  });

  it('are lost if their cell is corrupt, and the server starts without them', () => {
    deliver(create(), MASTER);
    for (let i = 0; i <= OPTIONS.checkpointRecords; i += 1) deliver(mutation(i, 'x'), PEER);
    tick();
    vi.spyOn(host.disk.cell(replicaCellName(7)), 'read').mockImplementation(() => {
      throw new DiskError('ECORRUPT', 'read', 'a cell');
    });
    expect(boot()).toMatchObject([{ message: { type: 'register', replicas: [] } }]);
    expect([host.disk.fileNames(), host.disk.cellNames()]).toEqual([[], ['format']]);
  });

  it('survive corruption of the cell that marks the disk as used', () => {
    deliver(create(), MASTER);
    vi.spyOn(host.disk.cell('format'), 'read').mockImplementation(() => {
      throw new DiskError('ECORRUPT', 'read', 'a cell');
    });
    expect(boot()).toMatchObject([{ message: { type: 'register', replicas: [{ handle: 7 }] } }]);
  });

  it("keep the log's length bounded", () => {
    deliver(create(), MASTER);
    for (let i = 0; i < 100; i += 1) {
      deliver(mutation(i % 50, 'x'), PEER);
      tick();
      const log = host.disk.log(REPLICA_LOG);
      expect(log.lastIndex - log.firstIndex).toBeLessThanOrEqual(OPTIONS.checkpointRecords);
    }
    host.crash();
    boot();
    expect(read()).toBe('x'.repeat(50));
  });
});

describe('a server with a full disk', () => {
  beforeEach(() => {
    deliver(create(), MASTER);
    deliver(mutation(0, 'abc'), PEER);
  });

  it('refuses mutations, and tells the master', () => {
    host.disk.fill();
    expect(deliver(mutation(3, 'def'), PEER)).toMatchObject([{ message: { applied: false, diskIsFull: true } }]);
    expect(tick()).toMatchObject([{ message: { type: 'heartbeat', diskIsFull: true } }]);
    expect(read()).toBe('abc');
  });

  it('keeps a mutation in the log until the file has space', () => {
    program.onMessage(state, mutation(3, 'def'), PEER, host);
    host.disk.fill();
    settle(program, state, host);
    host.takeSent();
    expect(read()).toBe('abcdef');
    expect(host.disk.file(state.replicas.get(7)!.file).length).toBe(3);
    host.disk.makeSpace();
    tick();
    expect(host.disk.file(state.replicas.get(7)!.file).length).toBe(6);
  });
});

describe('a copy', () => {
  const order = (): BarkfsMessage => ({
    type: 'clone-chunk',
    term: 1,
    session: state.session,
    handle: 7,
    version: 4,
    sources: [PEER],
  });
  const piece = (offset: number, data: string): BarkfsMessage => ({
    type: 'chunk-copy',
    handle: 7,
    version: 4,
    offset,
    data,
    length: 20,
  });

  it('requests one piece at a time and becomes a replica once it is complete and durable', () => {
    expect(deliver(order(), MASTER)).toMatchObject([{ to: PEER, message: { type: 'pull-chunk', offset: 0 } }]);
    expect(deliver(piece(0, 'a'.repeat(16)), PEER)).toMatchObject([{ message: { type: 'pull-chunk', offset: 16 } }]);
    expect(state.replicas.has(7)).toBe(false);
    expect(deliver(piece(16, 'bbbb'), PEER)).toMatchObject([{ to: MASTER, message: { type: 'chunk-cloned' } }]);
    expect(read()).toBe(`${'a'.repeat(16)}bbbb`);
  });

  it('requests a lost piece again, and continues if the master repeats the command', () => {
    deliver(order(), MASTER);
    deliver(piece(0, 'a'.repeat(16)), PEER);
    expect(tick(OPTIONS.mutationTimeoutMicros + 1)).toContainEqual(
      expect.objectContaining({ message: { type: 'pull-chunk', handle: 7, version: 4, offset: 16 } }),
    );
    deliver(order(), MASTER);
    expect(deliver(piece(16, 'bbbb'), PEER)).toMatchObject([{ message: { type: 'chunk-cloned' } }]);
  });

  it('is abandoned if the source does not reply or the disk is full', () => {
    deliver(order(), MASTER);
    deliver(piece(0, 'a'.repeat(16)), PEER);
    tick(OPTIONS.cloneTimeoutMicros + 1);
    expect([state.clones, host.disk.fileNames()]).toEqual([[], []]);
    deliver(order(), MASTER);
    host.disk.fill();
    expect(deliver(piece(0, 'a'.repeat(16)), PEER)).toEqual([]);
    expect(state.clones).toEqual([]);
    expect(tick()).toMatchObject([{ message: { type: 'heartbeat', diskIsFull: true } }]);
  });
});

describe('background verification', () => {
  beforeEach(() => {
    deliver(create(), MASTER);
    deliver(mutation(0, 'a'.repeat(40)), PEER);
  });

  it('reads a few blocks per interval', () => {
    const load = vi.spyOn(host.disk.file(state.replicas.get(7)!.file), 'prefetch');
    for (let i = 0; i < 4; i += 1) {
      tick(OPTIONS.scrubMicros);
      tick();
    }
    expect(load.mock.calls.map(([offset, length]) => [offset, length])).toEqual([
      [0, 16],
      [16, 16],
      [32, 16],
      [0, 16],
    ]);
  });

  it('starts at a random replica after each boot', () => {
    deliver({ ...create(), handle: 8 } as BarkfsMessage, MASTER);
    const firstHandles = [0, 1].map((position) => {
      boot();
      vi.spyOn(host.random, 'pick').mockImplementationOnce((items) => items[position]!);
      tick(OPTIONS.scrubMicros);
      return state.scrub.handle;
    });
    expect(firstHandles).toEqual([7, 8]);
  });

  it('marks a block as corrupt if it is unreadable twice in a row', () => {
    host.disk.damageFile(state.replicas.get(7)!.file);
    tick(OPTIONS.scrubMicros);
    expect(state.replicas.get(7)!.corruptBlocks).toEqual([]);
    tick(OPTIONS.scrubMicros);
    expect(state.replicas.get(7)!.corruptBlocks).toEqual([0]);
  });
});
