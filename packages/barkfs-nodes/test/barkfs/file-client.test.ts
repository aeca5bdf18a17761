/** Unit tests for the client library. `packages/scenarios/test/barkfs/file-client.test.ts` runs it in a cluster. */
import { beforeEach, describe, expect, it } from 'vitest';
import { makeFileClient } from '../../src/barkfs/client/file-client.ts';
import type { FileClientState } from '../../src/barkfs/client/file-client-state.ts';
import type { BarkfsMessage } from '../../src/barkfs/messages.ts';
import { makeBarkfsOptions } from '../../src/barkfs/options.ts';
import { OutboxHost } from './outbox-host.ts';

const MASTER = 0;
const OPTIONS = makeBarkfsOptions({ masters: [MASTER], chunkServers: [1, 2, 3] });
const files = makeFileClient();

describe('a file client', () => {
  let host: OutboxHost;
  let state: FileClientState;

  beforeEach(() => {
    host = new OutboxHost(9);
    state = files.createState(OPTIONS, host);
  });

  /** Starts an operation and returns its id and request number. */
  function start(operation: Parameters<typeof files.start>[1]): { id: number; request: number } {
    const id = files.start(state, operation, host);
    return { id, request: lastRequest() };
  }

  function lastRequest(): number {
    const message = host.takeSent().at(-1)?.message;
    return message !== undefined && 'request' in message ? message.request : 0;
  }

  const receive = (message: BarkfsMessage) => files.onMessage(state, message, MASTER, host);

  it('runs operations concurrently and reports each one when its reply arrives', () => {
    const first = start({ f: 'list', path: '/a' });
    const second = start({ f: 'list', path: '/b' });
    const reply = (request: number, name: string) =>
      receive({ type: 'namespace-result', request, result: { names: [name] } });
    expect(reply(second.request, 'b')).toEqual([{ id: second.id, outcome: 'ok', result: { names: ['b'] } }]);
    expect(reply(first.request, 'a')).toEqual([{ id: first.id, outcome: 'ok', result: { names: ['a'] } }]);
    expect(reply(first.request, 'again')).toEqual([]);
  });

  it('reports an outcome only after `start` returns, even if no request is needed', () => {
    const id = files.start(state, { f: 'append', path: '/a', record: 'r'.repeat(OPTIONS.appendMaxBytes + 1) }, host);
    const [pending] = host.timers.values();
    expect(files.onTimer(state, pending!.timer, host)).toEqual([{ id, outcome: 'failed', errno: 'EINVAL' }]);
  });

  it('opens a session before its first change', () => {
    const { request } = start({ f: 'create', path: '/a' });
    receive({ type: 'session-opened', request, session: 5 });
    expect(host.takeSent()).toMatchObject([{ message: { type: 'change-namespace', session: 5 } }]);
  });

  it('reports an unknown outcome for a change that is canceled after being sent', () => {
    const unsent = start({ f: 'create', path: '/a' });
    expect(files.cancel(state, unsent.id, host)).toMatchObject({ outcome: 'failed' });
    const sent = start({ f: 'create', path: '/a' });
    receive({ type: 'session-opened', request: sent.request, session: 5 });
    expect(files.cancel(state, sent.id, host)).toMatchObject({ id: sent.id, outcome: 'unknown' });
    expect(files.cancel(state, sent.id, host)).toBeUndefined();
    expect(host.timers.size).toBe(0);
  });

  it('reports an unknown outcome for a change if the masters have closed its session', () => {
    const { id, request } = start({ f: 'create', path: '/a' });
    receive({ type: 'session-opened', request, session: 5 });
    const change = lastRequest();
    const ended = receive({ type: 'session-closed', request: change, session: 5 });
    expect(ended).toEqual([{ id, outcome: 'unknown', errno: 'ESTALE' }]);
    start({ f: 'create', path: '/b' });
    expect(state.session).toBe(0);
  });
});
