/**
 * Crashes a chunk server before each of its disk writes in turn. A random half of the unsynced writes survive, and one
 * of them is torn. After each restart, the server must have everything that it acknowledged, with correct checksums.
 */
import { payloadText } from '@barksim/sim-core';
import { ScriptedHost } from '@barksim/sim-core/testing';
import { describe, expect, it } from 'vitest';
import { makeChunkServerProgram } from '../../src/barkfs/chunk-server/chunk-server-program.ts';
import type { ChunkServerState } from '../../src/barkfs/chunk-server/chunk-server-state.ts';
import type { BarkfsMessage, MutationKind } from '../../src/barkfs/messages.ts';
import { makeBarkfsOptions } from '../../src/barkfs/options.ts';
import { settle } from './outbox-host.ts';

const MASTER = 0;
const SELF = 1;
const PEER = 2;
const CLIENT = 9;
const OPTIONS = makeBarkfsOptions(
  { masters: [MASTER], chunkServers: [SELF, PEER] },
  { chunkBytes: 64, checksumBlockBytes: 8, copyBytes: 16, checkpointRecords: 3 },
);
const program = makeChunkServerProgram();

class Crash extends Error {}

/** A chunk server on a disk that survives its crashes. */
class Server {
  readonly host = new ScriptedHost<BarkfsMessage, any>(SELF);
  state!: ChunkServerState;
  /** Number of writes until the server crashes. */
  writesLeft = Infinity;

  constructor() {
    Object.defineProperty(this.host, 'disk', { value: this.#watch(this.host.disk) });
  }

  #watch<T extends object>(target: T): T {
    return new Proxy(target, {
      get: (_, name) => {
        const value: unknown = Reflect.get(target, name, target);
        if (typeof value !== 'function') return value;
        return (...given: unknown[]): unknown => {
          if (WRITES.has(name) && (this.writesLeft -= 1) < 0) throw new Crash();
          const result: unknown = value.apply(target, given);
          return name === 'log' || name === 'cell' || name === 'file' ? this.#watch(result as object) : result;
        };
      },
    });
  }

  start(): void {
    this.host.monotonicMicros += 1_000_000;
    this.state = program.start(this.host, OPTIONS);
    this.deliver({ type: 'registered', acceptedAt: 0, term: 1, session: this.host.monotonicMicros }, MASTER);
  }

  /** Delivers a message without waiting for the disk. */
  deliver(message: BarkfsMessage, from: number): void {
    program.onMessage(this.state, message, from, this.host);
  }

  tick(): void {
    program.onTimer(this.state, { type: 'tick' }, this.host);
  }

  settle(): void {
    settle(program, this.state, this.host);
  }

  order(order: { type: 'adopt-version' | 'clone-chunk' | 'delete-replica'; [field: string]: unknown }): void {
    this.deliver({ session: this.state.session, term: 1, ...order } as BarkfsMessage, MASTER);
  }

  mutate(handle: number, version: number, serial: number, kind: MutationKind, offset: number, data: string): void {
    this.deliver({ type: 'mutation', mutation: { handle, version, serial, kind, offset, data } }, PEER);
  }

  /** Returns a replica's data, or the reason why it can't be read. */
  read(handle: number): string {
    this.host.sent = [];
    this.deliver(
      { type: 'read', isLeased: false, request: 1, handle, version: 0, offset: 0, length: OPTIONS.chunkBytes },
      CLIENT,
    );
    this.settle();
    const reply = this.host.sent.find(({ to }) => to === CLIENT)?.message;
    return reply?.type === 'read-reply' ? payloadText(reply.data) : (reply as { reason: string }).reason;
  }
}

const WRITES = new Set<PropertyKey>(['append', 'rewrite', 'truncateFrom', 'compactTo', 'write', 'remove', 'truncate']);

const COPY = 'copied, and longer than a single piece';

/** Each step, and what chunk 7 contains after it. */
const STEPS: readonly (readonly [(server: Server) => void, string])[] = [
  [(server) => server.order({ type: 'adopt-version', handle: 7, version: 1, create: true }), ''],
  [(server) => server.mutate(7, 1, 1, 'append', 0, 'abcdefghijkl'), 'abcdefghijkl'],
  [(server) => server.mutate(7, 1, 2, 'append', 12, 'mnopqrstuvwxyz'), 'abcdefghijklmnopqrstuvwxyz'],
  [(server) => server.mutate(7, 1, 3, 'write', 3, 'DEFGHIJKLMNOPQ'), 'abcDEFGHIJKLMNOPQrstuvwxyz'],
  [
    (server) => server.order({ type: 'adopt-version', handle: 7, version: 2, create: false }),
    'abcDEFGHIJKLMNOPQrstuvwxyz',
  ],
  [(server) => server.mutate(7, 2, 1, 'write', 0, 'ABC'), 'ABCDEFGHIJKLMNOPQrstuvwxyz'],
  [(server) => server.mutate(7, 2, 2, 'append', 28, '!'), 'ABCDEFGHIJKLMNOPQrstuvwxyz\0\0!'],
  [
    (server) => {
      server.order({ type: 'clone-chunk', handle: 7, version: 3, sources: [PEER] });
      for (let offset = 0; offset < COPY.length; offset += OPTIONS.copyBytes) {
        const data = COPY.slice(offset, offset + OPTIONS.copyBytes);
        server.deliver({ type: 'chunk-copy', handle: 7, version: 3, offset, data, length: COPY.length }, PEER);
      }
    },
    COPY,
  ],
  [(server) => server.mutate(7, 3, 1, 'write', 0, 'C'), `C${COPY.slice(1)}`],
  [(server) => server.mutate(7, 3, 2, 'append', COPY.length, '.'), `C${COPY.slice(1)}.`],
];

/** Returns the step in which the server crashed, and the last step that was durable at that point. */
function runSteps(server: Server, stepsPerSync: number): { readonly crashedIn: number; readonly durable: number } {
  let durable = -1;
  for (const [index, [step]] of STEPS.entries()) {
    try {
      step(server);
      // A copy only becomes a replica once its file is durable.
      if (index % stepsPerSync === 0 || STEPS[index]![1] === COPY) {
        server.settle();
        durable = index;
      }
      server.tick();
    } catch (error) {
      if (!(error instanceof Crash)) throw error;
      return { crashedIn: index, durable };
    }
  }
  return { crashedIn: STEPS.length - 1, durable };
}

describe('a chunk server that crashes at an arbitrary write', () => {
  it.each([1, 2, 3])('recovers all synced data (steps per sync: %i)', (stepsPerSync) => {
    const outcomes = new Set<string>();
    let crashes = 0;
    for (let writes = 0; ; writes += 1) {
      const server = new Server();
      server.start();
      server.settle();
      server.writesLeft = writes;
      const { crashedIn, durable } = runSteps(server, stepsPerSync);
      if (server.writesLeft >= 0) break;
      crashes += 1;
      server.writesLeft = Infinity;
      server.host.disk.losePowerDuringSync();
      server.host.crash();
      server.start();
      const expected = STEPS.slice(Math.max(0, durable), crashedIn + 1).map(([, data]) => data);
      if (durable < 0) expected.push('missing');
      const found = server.read(7);
      expect(expected, `after a crash before write ${writes}`).toContain(found);
      outcomes.add(found);
      // The files are complete now, and nothing depends on the page cache.
      server.host.crash();
      server.start();
      expect(server.read(7)).toBe(found);
    }
    expect(crashes).toBeGreaterThan(20);
    expect(outcomes.size).toBeGreaterThan(4);
  });
});
