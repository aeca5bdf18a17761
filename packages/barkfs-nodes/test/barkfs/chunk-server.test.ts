import { payloadBytes, payloadText } from '@barksim/sim-core';
import { beforeEach, describe, expect, it } from 'vitest';
import { zeroBytes } from '../../src/barkfs/bytes.ts';
import { makeChunkServerProgram } from '../../src/barkfs/chunk-server/chunk-server-program.ts';
import type { ChunkServerState } from '../../src/barkfs/chunk-server/chunk-server-state.ts';
import type { BarkfsMessage, OrderedMutation } from '../../src/barkfs/messages.ts';
import { clockMarginMicros, makeBarkfsOptions } from '../../src/barkfs/options.ts';
import { OutboxHost, settle, type SentMessage } from './outbox-host.ts';

const MASTER = 0;
const SELF = 1;
const PEER = 2;
const OTHER_PEER = 3;
const CLIENT = 9;
const OPTIONS = makeBarkfsOptions(
  { masters: [MASTER], chunkServers: [SELF, PEER, OTHER_PEER] },
  { chunkBytes: 64, appendMaxBytes: 16, checksumBlockBytes: 8 },
);
const program = makeChunkServerProgram();

describe('a chunk server', () => {
  let host: OutboxHost;
  let state: ChunkServerState;
  let session: number;

  function boot(): void {
    state = program.start(host, OPTIONS);
    session = host.monotonicMicros;
    settle(program, state, host);
    host.takeSent();
    deliver({ type: 'registered', acceptedAt: 0, term: 1, session }, MASTER);
  }

  /** Delivers a message, completes all disk I/O, and returns what the server sent. */
  function deliver(message: BarkfsMessage, from: number): SentMessage[] {
    program.onMessage(state, message, from, host);
    settle(program, state, host);
    return host.takeSent();
  }

  function adopt(version: number, create = false): SentMessage[] {
    return deliver({ type: 'adopt-version', term: 1, session, handle: 7, version, create }, MASTER);
  }

  function becomePrimary(version: number, secondaries: readonly number[]): SentMessage[] {
    adopt(version, true);
    return deliver({ type: 'grant-lease', term: 1, session, handle: 7, version, secondaries }, MASTER);
  }

  function receiveMutation(mutation: Partial<OrderedMutation>): SentMessage[] {
    const whole: OrderedMutation = {
      handle: 7,
      version: 1,
      serial: 1,
      kind: 'write',
      offset: 0,
      data: '',
      ...mutation,
    };
    return deliver({ type: 'mutation', mutation: whole }, PEER);
  }

  function append(request: number, data: string, version = 1): SentMessage[] {
    return deliver({ type: 'append', session: 1, request, firstOpen: request, handle: 7, version, data }, CLIENT);
  }

  function stored(): { readonly version: number; readonly data: string } | undefined {
    const replica = state.replicas.get(7);
    if (replica === undefined) return undefined;
    return { version: replica.version, data: payloadText(host.disk.file(replica.file).read(0, replica.length)) };
  }

  function corruptByte(position: number): void {
    host.disk.file(state.replicas.get(7)!.file).write(position, payloadBytes('!'));
  }

  beforeEach(() => {
    host = new OutboxHost(SELF);
    boot();
  });

  describe('as primary (§3.1, §3.3)', () => {
    it('forwards a mutation with its serial number and offset, and replies once all secondaries have it', () => {
      becomePrimary(1, [PEER, OTHER_PEER]);
      append(1, 'abc');
      const forwarded = append(2, 'de').map(({ to, message }) => [to, message]);
      const mutation: OrderedMutation = { handle: 7, version: 1, serial: 2, kind: 'append', offset: 3, data: 'de' };
      expect(forwarded).toEqual([
        [PEER, { type: 'mutation', mutation }],
        [OTHER_PEER, { type: 'mutation', mutation }],
      ]);
      const ack: BarkfsMessage = {
        type: 'mutation-ack',
        handle: 7,
        version: 1,
        serial: 2,
        applied: true,
        diskIsFull: false,
      };
      expect(deliver(ack, PEER)).toEqual([]);
      expect(deliver(ack, PEER)).toEqual([]);
      const [answer] = deliver(ack, OTHER_PEER);
      expect(answer).toMatchObject({
        to: CLIENT,
        message: { request: 2, outcome: 'ok', offset: 3 },
      });
      expect(stored()?.data).toBe('abcde');
    });

    it('reports an error if a secondary fails', () => {
      becomePrimary(1, [PEER, OTHER_PEER]);
      append(1, 'abc');
      const refusal: BarkfsMessage = {
        type: 'mutation-ack',
        handle: 7,
        version: 1,
        serial: 1,
        applied: false,
        diskIsFull: false,
      };
      expect(deliver(refusal, PEER)).toMatchObject([{ to: CLIENT, message: { outcome: 'failed' } }]);
      expect(deliver({ ...refusal, applied: true }, OTHER_PEER)).toEqual([]);
    });

    it("reports when a secondary's disk is full", () => {
      becomePrimary(1, [PEER]);
      append(1, 'abc');
      const refusal: BarkfsMessage = {
        type: 'mutation-ack',
        handle: 7,
        version: 1,
        serial: 1,
        applied: false,
        diskIsFull: true,
      };
      expect(deliver(refusal, PEER)).toMatchObject([{ to: CLIENT, message: { outcome: 'no-space', serial: 1 } }]);
    });

    it('reports an error if a secondary does not reply', () => {
      becomePrimary(1, [PEER]);
      append(1, 'abc');
      host.monotonicMicros += OPTIONS.mutationTimeoutMicros + 1;
      program.onTimer(state, { type: 'tick' }, host);
      expect(host.takeSent()).toContainEqual(
        expect.objectContaining({ to: CLIENT, message: expect.objectContaining({ outcome: 'failed' }) }),
      );
    });

    it('pads the chunk if a record does not fit', () => {
      becomePrimary(1, []);
      for (let request = 1; request <= 3; request += 1) append(request, 'r'.repeat(16));
      append(4, 'r'.repeat(8));
      expect(append(5, 'r'.repeat(9))).toMatchObject([{ message: { outcome: 'chunk-full' } }]);
      expect(stored()?.data).toBe('r'.repeat(56) + zeroBytes(8));
    });

    it('applies a duplicate request once, and repeats the reply', () => {
      becomePrimary(1, []);
      const [first] = append(4, 'abc');
      expect(append(4, 'abc')).toEqual([first]);
      expect(append(3, 'old')).toEqual([]);
      expect(stored()?.data).toBe('abc');
    });

    it('counts its lease from when it adopted the version, and subtracts the margin', () => {
      adopt(1, true);
      const adoptedAt = host.monotonicMicros;
      host.monotonicMicros += 50_000;
      deliver({ type: 'grant-lease', term: 1, session, handle: 7, version: 1, secondaries: [] }, MASTER);
      const end = adoptedAt + OPTIONS.leaseMicros - clockMarginMicros(OPTIONS);
      host.monotonicMicros = end - 1;
      expect(append(1, 'abc')).toMatchObject([{ message: { outcome: 'ok' } }]);
      host.monotonicMicros = end;
      expect(append(2, 'abc')).toMatchObject([{ message: { outcome: 'no-lease' } }]);
      expect(stored()?.data).toBe('abc');
    });

    it('ignores a lease that expired in transit', () => {
      adopt(1, true);
      host.monotonicMicros += OPTIONS.leaseMicros;
      expect(
        deliver({ type: 'grant-lease', term: 1, session, handle: 7, version: 1, secondaries: [] }, MASTER),
      ).toEqual([]);
      expect(append(1, 'abc')).toMatchObject([{ message: { outcome: 'no-lease' } }]);
    });

    it('counts an extension from when it asked for it', () => {
      becomePrimary(1, []);
      append(1, 'a');
      host.monotonicMicros += 100_000;
      program.onTimer(state, { type: 'tick' }, host);
      const asked = host.monotonicMicros;
      expect(host.takeSent()).toMatchObject([{ message: { type: 'heartbeat', extend: [{ handle: 7, version: 1 }] } }]);
      host.monotonicMicros += 1_000_000;
      const extended = [{ handle: 7, version: 1 }];
      deliver({ type: 'heartbeat-reply', term: 1, session, sentAt: asked, extended }, MASTER);
      host.monotonicMicros = asked + OPTIONS.leaseMicros - clockMarginMicros(OPTIONS) - 1;
      expect(append(2, 'b')).toMatchObject([{ message: { outcome: 'ok' } }]);
      host.monotonicMicros += 1;
      expect(append(3, 'c')).toMatchObject([{ message: { outcome: 'no-lease' } }]);
    });

    it('loses its lease when it adopts a higher version or restarts', () => {
      becomePrimary(1, []);
      adopt(2);
      expect(append(1, 'abc')).toMatchObject([{ message: { outcome: 'no-lease' } }]);
      becomePrimary(3, []);
      boot();
      expect(append(2, 'abc', 3)).toMatchObject([{ message: { outcome: 'no-lease' } }]);
    });
  });

  describe('as secondary (§3.1)', () => {
    beforeEach(() => void adopt(1, true));

    it("applies a mutation at the primary's offset and fills gaps with zeros", () => {
      const [ack] = receiveMutation({ serial: 2, kind: 'append', offset: 5, data: 'abc' });
      expect(ack).toMatchObject({ to: PEER, whenDurable: true, message: { serial: 2, applied: true } });
      expect(stored()?.data).toBe(`${zeroBytes(5)}abc`);
      receiveMutation({ serial: 3, kind: 'append', offset: 3, data: 'xyz' });
      expect(stored()?.data).toBe(`${zeroBytes(3)}xyzbc`);
    });

    it('rejects mutations for a different version', () => {
      adopt(2);
      expect(receiveMutation({ version: 1, data: 'abc' })).toMatchObject([{ message: { applied: false } }]);
      expect(receiveMutation({ version: 3, data: 'abc' })).toMatchObject([{ message: { applied: false } }]);
      expect(stored()?.data).toBe('');
    });

    it('rejects old serial numbers, even after a restart', () => {
      receiveMutation({ serial: 3, data: 'new' });
      expect(receiveMutation({ serial: 2, data: 'old' })).toMatchObject([{ message: { applied: false } }]);
      boot();
      expect(receiveMutation({ serial: 3, data: 'old' })).toMatchObject([{ message: { applied: false } }]);
      expect(stored()?.data).toBe('new');
    });
  });

  describe('with corrupt data (§5.2)', () => {
    beforeEach(() => {
      adopt(1, true);
      receiveMutation({ data: 'abcdefghijklmnopqrstuvwx' });
      corruptByte(9);
    });

    const read = (offset: number, length: number): BarkfsMessage => ({
      type: 'read',
      isLeased: false,
      request: 1,
      handle: 7,
      version: 1,
      offset,
      length,
    });

    it('serves the intact blocks and reports the corrupt one to the master', () => {
      expect(deliver(read(2, 22), CLIENT)).toMatchObject([{ message: { data: 'cdefgh', chunkLength: 24 } }]);
      expect(deliver(read(8, 16), CLIENT)).toMatchObject([{ message: { type: 'read-refused', reason: 'corrupt' } }]);
      expect(deliver(read(16, 8), CLIENT)).toMatchObject([{ message: { type: 'read-reply', data: 'qrstuvwx' } }]);
      program.onTimer(state, { type: 'tick' }, host);
      expect(host.takeSent()).toMatchObject([{ message: { changed: [{ handle: 7, corruptBlocks: [1] }] } }]);
    });

    it('ignores a delete command that predates the corruption', () => {
      host.monotonicMicros += 10;
      deliver(read(8, 8), CLIENT);
      const order = { type: 'delete-replica', term: 1, session, handle: 7, version: 1 } as const;
      deliver({ ...order, corruptAt: host.monotonicMicros - 1 }, MASTER);
      expect(stored()).toBeDefined();
      deliver({ ...order, corruptAt: host.monotonicMicros }, MASTER);
      expect(stored()).toBeUndefined();
    });

    it('rejects a write that changes part of the corrupt block', () => {
      expect(receiveMutation({ serial: 2, offset: 12, data: 'XY' })).toMatchObject([{ message: { applied: false } }]);
      expect(stored()?.data).toContain('!');
    });

    it('accepts a write that replaces the whole corrupt block', () => {
      expect(receiveMutation({ serial: 2, offset: 4, data: 'X'.repeat(16) })).toMatchObject([
        { message: { applied: true } },
      ]);
      expect(deliver(read(0, 24), CLIENT)).toMatchObject([{ message: { data: `abcd${'X'.repeat(16)}uvwx` } }]);
    });

    it('sends another server only the blocks before the corrupt one', () => {
      const pull = (offset: number): SentMessage[] =>
        deliver({ type: 'pull-chunk', handle: 7, version: 1, offset }, PEER);
      expect([...pull(0), ...pull(8)]).toMatchObject([{ message: { data: 'abcdefgh' } }, { message: { data: '' } }]);
    });
  });

  describe('with its master (§4.4, §4.5)', () => {
    it('registers until the master replies', () => {
      state = program.start(host, OPTIONS);
      for (let tries = 0; tries < 3; tries += 1) {
        expect(host.takeSent()).toMatchObject([{ to: MASTER, message: { type: 'register' } }]);
        program.onTimer(state, { type: 'tick' }, host);
      }
    });

    it('waits for its next tick if the master redirects it to itself', () => {
      state = program.start(host, OPTIONS);
      host.takeSent();
      expect(deliver({ type: 'other-master', request: 0, leader: MASTER }, MASTER)).toEqual([]);
    });

    it('registers again if a new leader accepts an outdated registration', () => {
      adopt(1, true);
      host.monotonicMicros += 1_000;
      deliver({ type: 'heartbeat-reply', term: 1, session, sentAt: host.monotonicMicros, extended: [] }, MASTER);
      deliver({ type: 'unknown-session', term: 2, session, acceptedAt: 0 }, MASTER);
      deliver({ type: 'registered', acceptedAt: 0, term: 2, session }, MASTER);
      program.onTimer(state, { type: 'tick' }, host);
      settle(program, state, host);
      expect(host.takeSent()).toMatchObject([{ message: { type: 'register', replicas: [{ handle: 7, version: 1 }] } }]);
    });

    it('ignores commands from a deposed leader', () => {
      deliver({ type: 'registered', acceptedAt: 0, term: 2, session }, MASTER);
      expect(adopt(1, true)).toEqual([]);
    });

    it('ignores messages from an earlier session', () => {
      const earlier = session;
      host.monotonicMicros += 1_000;
      boot();
      deliver({ type: 'adopt-version', term: 1, session: earlier, handle: 7, version: 1, create: true }, MASTER);
      expect(stored()).toBeUndefined();
      deliver({ type: 'registered', acceptedAt: 0, term: 1, session: earlier }, MASTER);
      expect(state.session).toBe(session);
    });

    it('acknowledges a version once it is durable, and never adopts a lower one', () => {
      expect(adopt(3, true)).toMatchObject([{ to: MASTER, whenDurable: true, message: { version: 3 } }]);
      expect(adopt(2)).toEqual([]);
      expect(stored()?.version).toBe(3);
    });

    it('does not report a version in heartbeats before it is durable', () => {
      const reported = (): unknown => {
        program.onTimer(state, { type: 'tick' }, host);
        const [heartbeat] = host.takeSent();
        return heartbeat?.message.type === 'heartbeat' ? heartbeat.message.changed : undefined;
      };
      program.onMessage(
        state,
        { type: 'adopt-version', term: 1, session, handle: 7, version: 3, create: true },
        MASTER,
        host,
      );
      host.takeSent();
      expect(reported()).toEqual([]);
      settle(program, state, host);
      expect(reported()).toEqual([{ handle: 7, version: 3, digest: expect.any(Number), corruptBlocks: [] }]);
    });

    it('does not create a replica of a chunk that already has content', () => {
      expect(adopt(2)).toEqual([]);
      expect(stored()).toBeUndefined();
    });

    it('ignores a delayed command to delete a replica that is now good', () => {
      adopt(2, true);
      deliver({ type: 'delete-replica', term: 1, session, handle: 7, version: 1 }, MASTER);
      deliver({ type: 'delete-replica', term: 1, session, handle: 7, version: 2, corruptAt: 0 }, MASTER);
      expect(stored()?.version).toBe(2);
      deliver({ type: 'delete-replica', term: 1, session, handle: 7, version: 2 }, MASTER);
      expect(stored()).toBeUndefined();
    });

    it('ignores a delayed command to create a replica that has since been deleted', () => {
      adopt(1, true);
      deliver({ type: 'delete-replica', term: 1, session, handle: 7, version: 1 }, MASTER);
      expect(adopt(1, true)).toEqual([]);
      expect(stored()).toBeUndefined();
    });

    it('accepts a copy only if the master requested it', () => {
      const copy: BarkfsMessage = { type: 'chunk-copy', handle: 7, version: 4, offset: 0, data: 'copied', length: 6 };
      adopt(3, true);
      expect(deliver(copy, PEER)).toEqual([]);
      expect(
        deliver({ type: 'clone-chunk', term: 1, session, handle: 7, version: 4, sources: [PEER] }, MASTER),
      ).toMatchObject([{ to: PEER, message: { type: 'pull-chunk', version: 4, offset: 0 } }]);
      expect(deliver(copy, PEER)).toMatchObject([{ to: MASTER, whenDurable: true, message: { type: 'chunk-cloned' } }]);
      expect(stored()).toMatchObject({ version: 4, data: 'copied' });
    });

    it('does not replace a higher version with a late copy, even if it is corrupt', () => {
      adopt(5, true);
      receiveMutation({ version: 5, data: 'newer' });
      deliver({ type: 'clone-chunk', term: 1, session, handle: 7, version: 4, sources: [PEER] }, MASTER);
      corruptByte(0);
      deliver({ type: 'read', isLeased: false, request: 1, handle: 7, version: 5, offset: 0, length: 5 }, CLIENT);
      const copy: BarkfsMessage = { type: 'chunk-copy', handle: 7, version: 4, offset: 0, data: 'older', length: 5 };
      expect(deliver(copy, PEER)).toEqual([]);
      expect(stored()?.version).toBe(5);
    });
  });

  it('assembles a copy from sources with different lengths and different missing blocks', () => {
    const piece = (offset: number, data: string, length: number, from: number): SentMessage[] =>
      deliver({ type: 'chunk-copy', handle: 7, version: 4, offset, data, length }, from);
    deliver({ type: 'clone-chunk', term: 1, session, handle: 7, version: 4, sources: [PEER, OTHER_PEER] }, MASTER);
    expect(piece(0, '', 20, PEER)).toMatchObject([{ to: OTHER_PEER, message: { type: 'pull-chunk', offset: 0 } }]);
    piece(0, 'abcdefgh', 24, OTHER_PEER);
    expect(piece(8, '', 24, OTHER_PEER)).toMatchObject([{ to: PEER, message: { type: 'pull-chunk', offset: 8 } }]);
    piece(8, 'ijklmnopqrst', 20, PEER);
    expect(stored()).toMatchObject({ version: 4, data: 'abcdefghijklmnopqrst' });
  });

  it('does not treat a copy as complete when an earlier copy becomes durable', () => {
    const order = { type: 'clone-chunk', term: 1, session, handle: 7, version: 4 } as const;
    deliver({ ...order, sources: [PEER] }, MASTER);
    program.onMessage(
      state,
      { type: 'chunk-copy', handle: 7, version: 4, offset: 0, data: 'woof', length: 4 },
      PEER,
      host,
    );
    deliver({ ...order, sources: [OTHER_PEER] }, MASTER);
    expect(stored()).toBeUndefined();
  });

  it('forwards each pushed piece immediately and reassembles the pieces for the mutation', () => {
    adopt(1, true);
    const pushed = { client: CLIENT, request: 5 };
    const push = (offset: number, data: string): SentMessage[] =>
      deliver({ type: 'push-data', ...pushed, offset, data, length: 4, chain: [OTHER_PEER] }, CLIENT);
    expect(push(2, 'of')).toMatchObject([{ to: OTHER_PEER, message: { data: 'of', chain: [] } }]);
    push(0, 'wo');
    receiveMutation({ pushed });
    expect(stored()?.data).toBe('woof');
  });

  it.each([
    [true, { type: 'read-reply', data: 'woof' }],
    [false, { type: 'read-refused', reason: 'unsettled' }],
  ])('holds a strict read until the secondary replies (applied: %s)', (applied, message) => {
    becomePrimary(1, [PEER]);
    append(1, 'woof');
    const chunk = { handle: 7, version: 1 };
    expect(deliver({ type: 'read', isLeased: true, request: 2, ...chunk, offset: 0, length: 4 }, CLIENT)).toEqual([]);
    const sent = deliver({ type: 'mutation-ack', ...chunk, serial: 1, applied, diskIsFull: false }, PEER);
    expect(sent.at(-1)).toMatchObject({ to: CLIENT, message });
  });
});
