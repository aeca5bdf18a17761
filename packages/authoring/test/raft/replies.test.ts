/** The kit judges a process by the HTTP responses that it sends. */
import { expect, it } from 'vitest';
import type { RaftMessageView, RaftView } from '../../src/entries/raft.ts';
import { MessageDescriber, type Sent } from '../../src/raft/packets.ts';
import { ScriptedCluster } from './scripted-cluster.ts';

const KIT = { group: 'n', view: (state: RaftView) => state, message: ({ json }: any) => json };
const REQUEST_VOTE: RaftMessageView = { type: 'request-vote', term: 1, lastLogIndex: 0, lastLogTerm: 0 };
const APPEND: RaftMessageView = { type: 'append-entries', term: 1, prevLogIndex: 0, prevLogTerm: 0 };

function segment(to: 'client' | 'server', message: RaftMessageView): Sent {
  const line = to === 'server' ? 'POST /raft HTTP/1.1' : 'HTTP/1.1 200 OK';
  const body = JSON.stringify(message);
  return {
    type: 'data',
    connection: 1,
    to,
    sequence: 0,
    bytes: `${line}\r\ncontent-length: ${body.length}\r\n\r\n${body}`,
  };
}

const processes = (): ScriptedCluster => new ScriptedCluster(KIT, undefined, 3, ['connections']);

/** n1 sends a request. n2 changes its view, and responds. Returns the violations. */
function exchange(
  cluster: ScriptedCluster,
  request: RaftMessageView,
  change: Partial<RaftView>,
  reply: RaftMessageView,
) {
  return cluster.send(0, 1, segment('server', request)).change(1, change).send(1, 0, segment('client', reply))
    .violations;
}

it.each([
  ['grants its vote', { term: 1, votedFor: 0 }, true, []],
  ['refuses without handling the request', { term: 0 }, false, []],
  ['adopts the term, and refuses the only candidate', { term: 1 }, false, ['raft/grants-vote']],
])('the kit judges a voter that %s', (_what, change, granted, violations) => {
  const reply = { type: 'vote', term: change.term, granted } as const;
  expect(exchange(processes().stand(0, 1), REQUEST_VOTE, change, reply)).toEqual(violations);
});

it('a voter may refuse a candidate that has a rival', () => {
  const rivals = processes().stand(0, 1).stand(2, 1);
  expect(exchange(rivals, REQUEST_VOTE, { term: 1 }, { type: 'vote', term: 1, granted: false })).toEqual([]);
});

it.each([
  [1, true, []],
  [0, false, []],
  [0, true, ['raft/later-term-adopted']],
])('a follower in term %i that replies %s to the leader of term 1 violates %j', (term, success, violations) => {
  const reply = { type: 'append-reply', term, success, matchIndex: null } as const;
  expect(exchange(processes().elect(0, 1, [2]), APPEND, { term }, reply)).toEqual(violations);
});

it('a story names a message at the segment that completes it, even after a retransmission', () => {
  const whole = segment('server', APPEND);
  const first = { ...whole, bytes: whole.bytes!.slice(0, -5) };
  const last = { ...whole, bytes: whole.bytes!.slice(-5), sequence: 1 };
  const describer = new MessageDescriber(KIT);
  expect(describer.describe(last)).toBeUndefined();
  const lines = [first, first, last].map((data) => ({ kind: 'send', from: 'n1', to: 'n2', data }));
  describer.follow({ node: 'n1', nodeNames: ['n1', 'n2'], lines, memory: new Map() } as never);
  expect([describer.describe(first), describer.describe(last)]).toEqual([undefined, APPEND]);
});
