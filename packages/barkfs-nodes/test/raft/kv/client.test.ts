import { ScriptedNode } from '@barksim/sim-core/testing';
import { describe, expect, it } from 'vitest';
import type {
  KeyValueClientOptions,
  KeyValueClientState,
  KeyValueClientTimer,
  RaftMessage,
} from '../../../src/index.ts';
import { makeKeyValueClient, PLAIN_CLIENT } from '../../../src/index.ts';

const OPTIONS: KeyValueClientOptions = {
  serverCount: 5,
  slot: 2,
  keyCount: 3,
  thinkMinMicros: 1_000,
  thinkMaxMicros: 1_000,
  retryMinMicros: 50_000,
  retryMaxMicros: 50_000,
  putPpm: 1_000_000,
  casPpm: 0,
  ...PLAIN_CLIENT,
};

class Client extends ScriptedNode<KeyValueClientState, RaftMessage, KeyValueClientTimer, KeyValueClientOptions> {
  constructor(options: Partial<KeyValueClientOptions> = {}) {
    super(makeKeyValueClient(), { ...OPTIONS, ...options }, 7);
  }
}

/** Returns a client that has sent its first operation. */
function asking(options: Partial<KeyValueClientOptions> = {}): Client {
  const client = new Client(options);
  client.endSync();
  client.fire('next-operation');
  return client;
}

describe('a key-value client', () => {
  it('sends nothing until its session number is durable', () => {
    const client = new Client();
    expect(client.host.timers.size).toBe(0);
    client.endSync();
    expect(client.host.timers.size).toBe(1);
  });

  it('starts a new session after each boot', () => {
    const client = new Client();
    expect(client.state.session).toBe(1);
    client.endSync();
    client.restart();
    expect(client.state.session).toBe(2);
  });

  it('writes unique values', () => {
    const client = asking();
    expect(client.host.operations).toMatchObject([
      { operation: { f: 'put', key: 1, value: 10_000_012, session: 1, sequence: 1 } },
    ]);
  });

  it('retries with the same session and sequence on the next server, as one operation', () => {
    const client = asking();
    client.fire('retry');
    expect(client.host.sent.map(({ to }) => to)).toEqual([2, 3]);
    expect(client.host.sent[1]!.message).toEqual(client.host.sent[0]!.message);
    expect(client.host.operations).toMatchObject([{ outcome: 'open' }]);
  });

  it('immediately tries other servers, up to a limit, if a server does not know the leader', () => {
    const client = asking({ asksOn: true });
    const know = (leader: number) => ({ type: 'not-leader', session: 1, sequence: 1, leader }) as const;
    for (const server of [2, 3, 4, 0, 1]) client.receive(server, know(-1));
    expect(client.host.sent.map(({ to }) => to)).toEqual([2, 3, 4, 0]);
    client.fire('retry');
    client.receive(1, know(4));
    expect(client.host.sent.map(({ to }) => to)).toEqual([2, 3, 4, 0, 1, 4]);
  });

  it('tries every server, even if outdated hints skip some', () => {
    const client = asking({ asksOn: true });
    client.receive(2, { type: 'not-leader', session: 1, sequence: 1, leader: 0 });
    client.receive(0, { type: 'not-leader', session: 1, sequence: 1, leader: -1 });
    expect(client.host.sent.map(({ to }) => to)).toEqual([2, 0, 3]);
  });

  it('waits for the next retry if a server does not know the leader, unless `asksOn` is set', () => {
    const client = asking();
    client.receive(2, { type: 'not-leader', session: 1, sequence: 1, leader: -1 });
    expect(client.host.sent.map(({ to }) => to)).toEqual([2]);
  });

  it('completes an operation once, even if it gets several replies', () => {
    const client = asking();
    const reply = { type: 'client-reply', session: 1, sequence: 1, result: null } as const;
    client.receive(4, reply);
    client.receive(4, reply);
    expect(client.host.operations).toMatchObject([{ outcome: 'ok', result: null }]);
    expect(client.state.server).toBe(4);
  });

  it('ignores replies to other operations and sessions', () => {
    const client = asking();
    client.receive(2, { type: 'client-reply', session: 1, sequence: 2, result: null });
    client.receive(2, { type: 'client-reply', session: 2, sequence: 1, result: null });
    expect(client.host.operations).toMatchObject([{ outcome: 'open' }]);
  });

  it('follows the hint from the last server it asked', () => {
    const client = asking();
    client.receive(3, { type: 'not-leader', session: 1, sequence: 1, leader: 0 });
    expect(client.host.sent).toHaveLength(1);
    client.receive(2, { type: 'not-leader', session: 1, sequence: 1, leader: 0 });
    expect(client.host.sent.map(({ to }) => to)).toEqual([2, 0]);
  });

  it('follows a limited number of hints, and then waits for the next retry', () => {
    const client = asking();
    for (let i = 0; i < 10; i += 1) {
      const { server } = client.state;
      client.receive(server, { type: 'not-leader', session: 1, sequence: 1, leader: server === 0 ? 1 : 0 });
    }
    expect(client.host.sent).toHaveLength(4);
  });

  it('sends some gets as direct reads, to the known leader or to a random server', () => {
    const direct = { putPpm: 0, directReadPpm: 1_000_000 };
    const client = asking(direct);
    expect(client.host.sent[0]).toMatchObject({
      to: 2,
      message: { type: 'read-request', session: 1, sequence: 1, command: { f: 'get' } },
    });
    const anywhere = asking({ ...direct, anyServerPpm: 1_000_000 });
    anywhere.receive(4, { type: 'client-reply', session: 1, sequence: 1, result: null });
    expect(anywhere.host.operations).toMatchObject([{ outcome: 'ok', result: null }]);
    expect(anywhere.state.server).toBe(2);
  });

  it('gives up with an unknown outcome after `giveUpAfterTries` attempts', () => {
    const client = asking({ giveUpAfterTries: 2 });
    client.fire('retry');
    expect(client.host.operations).toMatchObject([{ outcome: 'open' }]);
    client.fire('retry');
    expect(client.host.operations).toMatchObject([{ outcome: 'unknown' }]);
    client.fire('next-operation');
    expect(client.state.sequence).toBe(2);
    client.receive(4, { type: 'client-reply', session: 1, sequence: 1, result: null });
    expect(client.host.operations).toMatchObject([{ outcome: 'unknown' }, { outcome: 'open' }]);
  });

  it('requests leadership transfers if `transferPpm` is set', () => {
    const client = asking({ transferPpm: 1_000_000 });
    expect(client.host.sent[0]).toMatchObject({ to: 2, message: { type: 'transfer-leadership', target: 2 } });
    expect(client.host.sent).toHaveLength(2);
  });

  it('stops requesting transfers at `transfersUntilMicros`', () => {
    const client = asking({ transferPpm: 1_000_000, transfersUntilMicros: 0 });
    expect(client.host.sent).toMatchObject([{ message: { type: 'client-request' } }]);
  });
});

describe('a client with a session limit (dissertation 6.3)', () => {
  it('opens its session before its first operation, and retries on the next server', () => {
    const client = new Client({ opensSessions: true });
    client.endSync();
    expect(client.host.sent.map(({ message }) => message)).toEqual([
      { type: 'client-request', session: 1, sequence: 0, command: null },
    ]);
    client.fire('retry');
    expect(client.host.sent).toHaveLength(2);
    expect(client.host.sent[1]!.to).not.toBe(client.host.sent[0]!.to);
    expect(client.host.operations).toEqual([]);
    client.receive(1, { type: 'client-reply', session: 1, sequence: 0, result: null });
    client.fire('next-operation');
    expect(client.host.sent.at(-1)!.message).toMatchObject({ session: 1, sequence: 1 });
  });

  it('reports an unknown outcome and opens a new session when its session expires', () => {
    const client = new Client({ opensSessions: true });
    client.endSync();
    client.receive(1, { type: 'client-reply', session: 1, sequence: 0, result: null });
    client.fire('next-operation');
    client.host.sent = [];
    client.receive(1, { type: 'session-expired', session: 1, sequence: 1 });
    expect(client.host.operations).toMatchObject([{ outcome: 'unknown', result: 'the session has ended' }]);
    expect(client.host.sent).toEqual([]);
    client.endSync();
    expect(client.host.sent.map(({ message }) => message)).toEqual([
      { type: 'client-request', session: 2, sequence: 0, command: null },
    ]);
    client.receive(1, { type: 'session-expired', session: 1, sequence: 1 });
    expect(client.state.session).toBe(2);
  });
});
