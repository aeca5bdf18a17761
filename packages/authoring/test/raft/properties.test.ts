import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { RaftKitOptions, RaftMessageView, RaftView } from '../../src/entries/raft.ts';
import { PROPERTIES, PROPERTY_NAMES, type RaftProperty } from '../../src/raft/properties.ts';
import { DISK, entries, MESSAGES, ScriptedCluster, type Entry } from './scripted-cluster.ts';

const cluster = (options?: Partial<RaftKitOptions>, first?: Partial<RaftView<Entry>>, count?: number) =>
  new ScriptedCluster(options, first, count);

const WITH_DISK = { disk: DISK };
const WITH_ALL = { disk: DISK, ...MESSAGES };
const FIGURE_2 = { followsFigure2: true };
const WITHOUT_VOTES = { log: [], commitIndex: 0 };
const ack = (term: number, matchIndex: number): RaftMessageView => ({
  type: 'append-reply',
  term,
  success: true,
  matchIndex,
});
const vote = (term: number): RaftMessageView => ({ type: 'vote', term, granted: true });
const refusal = (term: number): RaftMessageView => ({ type: 'vote', term, granted: false });
const append = (term: number, prevLogIndex: number, prevLogTerm: number): RaftMessageView => ({
  type: 'append-entries',
  term,
  prevLogIndex,
  prevLogTerm,
});
const request = (term: number): RaftMessageView => ({ type: 'request-vote', term, lastLogIndex: 0, lastLogTerm: 0 });

function unsynced(scripted: ScriptedCluster): ScriptedCluster {
  scripted.syncs = false;
  return scripted;
}

const voted = () => cluster(MESSAGES).stand(0, 1).change(1, { term: 1, votedFor: 0 }).send(1, 0, vote(1));

function refusesAgain(scripted: ScriptedCluster): ScriptedCluster {
  Object.assign(scripted.world, { handled: request(1), handledFrom: 0 });
  return scripted.send(1, 0, refusal(1));
}

function wiped(scripted: ScriptedCluster): ScriptedCluster {
  scripted.world.startedFaults.push({ kind: 'wipe-disk', nodes: [1], at: 0 });
  return scripted;
}

function torn(scripted: ScriptedCluster): ScriptedCluster {
  scripted.world.startedFaults.push({ kind: 'crash', nodes: [1], at: 0, survives: 'subset' });
  return scripted;
}

/** The other two nodes agree, while the second one is down. */
function withoutSecond(scripted: ScriptedCluster, { isRestarting }: { isRestarting: boolean }): ScriptedCluster {
  scripted.commit().change(2, { term: 1, log: entries(1, 1), commitIndex: 2 });
  scripted.down.add(1);
  if (isRestarting) scripted.restarting.add(1);
  return scripted;
}

function ended(scripted: ScriptedCluster): ScriptedCluster {
  scripted.world.nowMicros = 200;
  scripted.observer.atTheEnd!();
  const { recovery, world, violations } = scripted;
  if (recovery.check(world as never) !== undefined) violations.push(recovery.property);
  return scripted;
}

const VIOLATIONS: readonly (readonly [RaftProperty, string, () => ScriptedCluster])[] = [
  ['raft/election-safety', 'two nodes lead a term', () => cluster({}, {}).elect(0, 1).elect(2, 1, [1])],
  [
    'raft/leader-append-only',
    'a leader truncates',
    () =>
      cluster()
        .replicate()
        .change(0, { log: entries(1) }),
  ],
  [
    'raft/log-matching',
    'commands differ',
    () =>
      cluster()
        .replicate()
        .change(1, { log: [{ term: 1 }, { term: 1, command: 'x' }] }),
  ],
  [
    'raft/log-matching',
    'a log has a hole',
    () =>
      cluster()
        .replicate()
        .change(2, { term: 1, log: [undefined!, { term: 1 }] }),
  ],
  [
    'raft/log-matching',
    'earlier entries differ',
    () =>
      cluster({}, WITHOUT_VOTES)
        .replicate()
        .elect(2, 2, [1])
        .change(2, { log: entries(2, 2) })
        .change(1, { log: entries(1, 2) }),
  ],
  ['raft/leader-completeness', 'a leader lacks a commit', () => cluster({}, WITHOUT_VOTES).commit().elect(2, 2, [1])],
  [
    'raft/state-machine-safety',
    'commits differ',
    () =>
      cluster({ except: ['raft/log-matching'] })
        .commit()
        .change(2, { term: 1, log: [{ term: 1, command: 'x' }], commitIndex: 1 }),
  ],
  ['raft/monotone-term', 'a term decreases', () => cluster().change(0, { term: 2 }).change(0, { term: 1 })],
  [
    'raft/monotone-term',
    'a node restarts without a term',
    () => cluster().change(0, { term: 2 }).restart(0, { term: undefined! }),
  ],
  [
    'raft/later-term-adopted',
    'a later term is ignored',
    () => cluster(MESSAGES).change(0, { term: 2 }).send(0, 1, ack(2, 0)).receive(1, 0, ack(2, 0)),
  ],
  [
    'raft/role-transitions',
    'a follower becomes leader',
    () => cluster().change(0, { term: 1 }).change(0, { role: 'leader' }),
  ],
  [
    'raft/role-transitions',
    'a candidate gives up, and then wins',
    () => cluster().stand(0, 1).change(0, { role: 'follower' }).change(0, { role: 'leader' }),
  ],
  [
    'raft/role-transitions',
    'a candidate ignores its leader',
    () =>
      cluster(MESSAGES)
        .elect(0, 1)
        .stand(2, 1)
        .receive(2, 0, append(1, 0, 0)),
  ],
  [
    'raft/role-transitions',
    'a candidate ignores its quorum',
    () => cluster(MESSAGES).stand(0, 1).receive(0, 0, vote(1)).receive(0, 1, vote(1)),
  ],
  [
    'raft/follows-leader',
    'a node follows an old leader',
    () => cluster().elect(0, 1).change(2, { term: 2, leader: 'n1' }),
  ],
  [
    'raft/waits-for-leader',
    'a heartbeat has just arrived',
    () =>
      cluster({ ...MESSAGES, electionTimeout: '1s' })
        .elect(0, 1)
        .receive(1, 0, append(1, 0, 0))
        .stand(1, 2),
  ],
  ['raft/elected-by-quorum', 'nobody has voted', () => cluster().elect(0, 1, [])],
  ['raft/elected-by-quorum', 'the votes are not on disk', () => unsynced(cluster(WITH_DISK)).elect(0, 1)],
  ['raft/elected-by-quorum', 'a restart forgets a vote', () => cluster().elect(0, 1).restart(1, { votedFor: null })],
  [
    'raft/elected-by-quorum',
    'the vote was never sent',
    () => cluster(MESSAGES).send(2, 0, { type: 'vote', term: 0, granted: false }).elect(0, 1),
  ],
  [
    'raft/elected-by-quorum',
    'only the new voters of a joint configuration vote',
    () => cluster({}, { members: { voters: [0, 1], outgoing: ['n1', 'n3'] } }).elect(0, 1),
  ],
  ['raft/vote-once', 'a vote changes', () => cluster().elect(0, 1).change(1, { votedFor: null })],
  ['raft/vote-once', 'two votes are sent', () => cluster(MESSAGES).send(1, 0, vote(1)).send(1, 2, vote(1))],
  [
    'raft/votes-for-candidate',
    'a vote carries over to a later term',
    () => cluster().elect(0, 1).change(1, { term: 2 }),
  ],
  [
    'raft/election-restriction',
    'a voter compacted its whole log when it committed',
    () => cluster().replicate().change(0, { log: [], firstIndex: 3, commitIndex: 2 }).elect(2, 2, [0]),
  ],
  ['raft/election-restriction', 'a shorter log gets a vote', () => cluster().replicate().elect(2, 2, [1])],
  [
    'raft/grants-vote',
    'a candidate with an equal log is refused',
    () => cluster(MESSAGES).stand(0, 1).send(0, 1, request(1)).receive(1, 0, request(1), { term: 1 }),
  ],
  ['raft/grants-vote', 'a vote is not repeated', () => refusesAgain(voted())],
  [
    'raft/log-terms-ordered',
    'an entry is from the future',
    () =>
      cluster()
        .replicate()
        .change(2, { log: entries(1) }),
  ],
  [
    'raft/entries-from-leader',
    'a follower invents an entry',
    () =>
      cluster()
        .replicate()
        .change(1, { log: entries(1, 1, 1) }),
  ],
  [
    'raft/previous-entry',
    'its term is wrong',
    () =>
      cluster(MESSAGES)
        .replicate()
        .send(0, 1, append(1, 2, 0)),
  ],
  [
    'raft/match-index',
    'the follower lacks the entry',
    () =>
      cluster()
        .replicate()
        .receive(0, 2, ack(1, 2), { matchIndex: [2, 0, 2] }),
  ],
  [
    'raft/match-index',
    'it decreases',
    () =>
      cluster(FIGURE_2)
        .replicate()
        .receive(0, 1, ack(1, 2), { matchIndex: [2, 2, 0] })
        .receive(0, 1, ack(1, 1), { matchIndex: [2, 1, 0] }),
  ],
  ['raft/index-order', 'a commit is beyond the log', () => cluster().commit().change(2, { commitIndex: 1 })],
  [
    'raft/index-order',
    'no snapshot covers compacted entries',
    () =>
      cluster()
        .commit()
        .change(0, { log: entries(1), firstIndex: 2, snapshotIndex: 0 }),
  ],
  ['raft/monotone-commit', 'a commit index decreases', () => cluster().commit().change(0, { commitIndex: 1 })],
  [
    'raft/commits-own-term',
    'a leader commits an old entry, as in figure 8',
    () => cluster().replicate().elect(0, 2).change(0, { commitIndex: 2 }),
  ],
  ['raft/commit-follows-leader', 'a follower commits first', () => cluster().replicate().change(1, { commitIndex: 1 })],
  [
    'raft/committed-on-quorum',
    'a leader commits alone and compacts immediately',
    () =>
      cluster()
        .elect(0, 1)
        .change(0, { log: entries(1) })
        .change(0, { log: [], firstIndex: 2, commitIndex: 1 }),
  ],
  [
    'raft/committed-on-quorum',
    'only the leader has it',
    () =>
      cluster()
        .elect(0, 1)
        .change(0, { log: entries(1), commitIndex: 1 }),
  ],
  [
    'raft/committed-on-quorum',
    'a learner is counted toward the quorum',
    () =>
      cluster({}, { ...WITHOUT_VOTES, members: { voters: [0, 1], learners: [2] } })
        .elect(0, 1)
        .change(0, { log: entries(1) })
        .change(2, { term: 1, log: entries(1) })
        .change(0, { commitIndex: 1 }),
  ],
  [
    'raft/committed-on-quorum',
    'it is not on any disk',
    () =>
      unsynced(cluster(WITH_DISK).elect(0, 1))
        .change(0, { log: entries(1) })
        .change(1, { log: entries(1) })
        .change(0, { commitIndex: 1 }),
  ],
  ['raft/committed-on-quorum', 'a restart loses it', () => cluster().commit().restart(1, { log: [] })],
  [
    'raft/committed-entries-stay',
    'a follower truncates',
    () =>
      cluster()
        .commit()
        .change(1, { log: entries(1) }),
  ],
  [
    'raft/durable-term',
    'it is sent before a sync',
    () =>
      unsynced(cluster({ ...WITH_ALL, ...FIGURE_2 }))
        .stand(0, 1)
        .send(0, 1, request(1)),
  ],
  [
    'raft/durable-term',
    'an ack follows a refusal before a sync',
    () => unsynced(cluster(WITH_ALL)).change(1, { term: 1 }).send(1, 0, refusal(1)).send(1, 0, ack(1, 0)),
  ],
  [
    'raft/durable-term',
    'a restart forgets the term of an ack',
    () => cluster(MESSAGES).change(1, { term: 1 }).send(1, 0, ack(1, 0)).restart(1, { term: 0 }),
  ],
  [
    'raft/durable-term',
    'a restart forgets it',
    () =>
      cluster({ ...MESSAGES, ...FIGURE_2 })
        .stand(0, 1)
        .send(0, 1, request(1))
        .restart(0, { term: 0 }),
  ],
  ['raft/durable-vote', 'it is sent before a sync', () => cluster(WITH_ALL).change(1, { term: 1 }).send(1, 0, vote(1))],
  [
    'raft/durable-ack',
    'it is sent before a sync',
    () => cluster(WITH_ALL).replicate().change(2, { term: 1 }).send(2, 0, ack(1, 1)),
  ],
  [
    'raft/durable-ack',
    'the follower lacks the entry',
    () => cluster(MESSAGES).replicate().change(2, { term: 1 }).send(2, 0, ack(1, 1)),
  ],
  [
    'raft/durable-ack',
    'a restart loses the entry',
    () => cluster(MESSAGES).replicate().send(1, 0, ack(1, 2)).restart(1, { log: [] }),
  ],
  ['raft/restores-disk', 'the vote is not read', () => cluster(WITH_DISK).stand(0, 1).restart(0, { votedFor: null })],
  [
    'raft/committed-on-quorum',
    'a node discards its log because of a torn file',
    () => torn(cluster().commit()).restart(1, { log: [], commitIndex: 0, hasLostData: true }),
  ],
  ['raft/losses-have-cause', 'the disk had no fault', () => cluster().restart(0, { hasLostData: true })],
  ['raft/recovery', 'there is no leader', () => ended(cluster())],
  ['raft/recovery', 'a follower stays behind', () => ended(cluster().commit().change(1, { commitIndex: 2 }))],
  [
    'raft/recovery',
    'there is no leader, and a disk has bit rot',
    () => {
      const scripted = cluster();
      scripted.world.startedFaults.push({ kind: 'bit-rot', node: 1, at: 0 });
      return ended(scripted);
    },
  ],
  ['raft/recovery', 'a member keeps stopping', () => ended(withoutSecond(cluster(), { isRestarting: true }))],
];

describe('the kit reports', () => {
  it.each(VIOLATIONS)('%s if %s', (property, _when, play) => {
    expect(play().violations[0]).toBe(property);
  });

  it('each property that docs/reference/raft-kit.md lists', () => {
    expect([...new Set(VIOLATIONS.map(([property]) => property))]).toEqual(PROPERTY_NAMES);
    const page = readFileSync(new URL('../../../../docs/reference/raft-kit.md', import.meta.url), 'utf8');
    for (const [name, { expected, needs }] of Object.entries(PROPERTIES))
      expect(page).toContain(
        `| \`${name}\` | ${expected} | ${needs.map((need) => `\`${need}\``).join(', ')} |`.replace('|  |', '| |'),
      );
  });
});

function afterAbort(scripted: ScriptedCluster, node: number): ScriptedCluster {
  scripted.observer.afterAbort!(node);
  scripted.down.add(node);
  return scripted;
}

const FROM_ZERO = { log: [], firstIndex: 0, commitIndex: -1 };

const CORRECT: readonly (readonly [string, () => ScriptedCluster])[] = [
  [
    'a run that recovers',
    () =>
      ended(
        cluster(WITH_ALL)
          .commit()
          .change(1, { commitIndex: 2 })
          .change(2, { term: 1, log: entries(1, 1), commitIndex: 2 }),
      ),
  ],
  ['a member that a fault keeps down', () => ended(withoutSecond(cluster(), { isRestarting: false }))],
  [
    'a member that keeps stopping after its disk was damaged',
    () => ended(wiped(withoutSecond(cluster(), { isRestarting: true }))),
  ],
  [
    'a candidate that asks for votes while storing its term',
    () => unsynced(cluster(WITH_ALL)).stand(0, 1).send(0, 1, request(1)).restart(0, { term: 0 }),
  ],
  [
    'a refusal with a term that is not stored',
    () => unsynced(cluster(WITH_ALL)).change(1, { term: 1 }).send(1, 0, refusal(1)),
  ],
  [
    'a late ack that lowers the match index',
    () =>
      cluster()
        .replicate()
        .receive(0, 1, ack(1, 2), { matchIndex: [2, 2, 0] })
        .receive(0, 1, ack(1, 1), { matchIndex: [2, 1, 0] }),
  ],
  [
    'a next index at the match index',
    () =>
      cluster()
        .replicate()
        .receive(0, 1, ack(1, 2), { matchIndex: [2, 2, 0], nextIndex: [3, 2, 1] }),
  ],
  ['elections without a log', () => ended(cluster({}, {}).elect(0, 1, [1, 2]))],
  [
    'a zero-based log',
    () => cluster({}, FROM_ZERO).replicate().change(0, { commitIndex: 1 }).change(1, { commitIndex: 0 }),
  ],
  [
    'entries that exist before the first leader',
    () => cluster({}, { term: 1, log: entries(1), commitIndex: 1 }).elect(0, 2),
  ],
  [
    'copies of entries that differ in irrelevant fields',
    () =>
      cluster({ contentOf: () => null })
        .replicate()
        .change(1, { log: [{ term: 1 }, { term: 1, command: 'x' }] }),
  ],
  [
    'a snapshot from the leader',
    () => cluster().commit().change(2, { term: 1, firstIndex: 3, snapshotIndex: 2, commitIndex: 2 }),
  ],
  [
    'a view with only the tail of the log',
    () =>
      cluster()
        .commit()
        .change(1, { log: entries(1), firstIndex: 2 })
        .change(1, { log: entries(1, 1), firstIndex: 1 }),
  ],
  ['a commit index that restarts at 0', () => cluster().commit().restart(0, { commitIndex: 0 })],
  [
    'a restart of a node that stores nothing',
    () => cluster({ disk: 'none' }).commit().restart(1, { term: 0, votedFor: null, log: [] }),
  ],
  ['a torn file that a node takes for a loss', () => torn(cluster().commit()).restart(1, { hasLostData: true })],
  [
    'a loss caused by a fault',
    () => wiped(cluster().commit()).restart(1, { term: 0, votedFor: null, log: [], hasLostData: true }),
  ],
  [
    'what a leader did in a handler that crashed',
    () => afterAbort(cluster().replicate(), 0).change(1, { log: entries(1, 1, 1), commitIndex: 2 }),
  ],
  ['a candidacy that ends within one event', () => cluster().elect(0, 1).change(2, { term: 1, votedFor: 2 })],
  [
    'a vote in a term that its candidate entered and left within one event',
    () => cluster().change(0, { term: 2 }).change(1, { term: 1, votedFor: 0 }),
  ],
  [
    'a leader that is elected and steps down in one event',
    () =>
      cluster().stand(0, 1).change(0, { term: 2, role: 'follower', votedFor: null }).change(1, { term: 1, leader: 0 }),
  ],
  [
    'a follower that replaces entries and acknowledges the new ones in one event',
    () => {
      const scripted = cluster(MESSAGES)
        .elect(0, 1)
        .change(0, { log: entries(1) })
        .elect(2, 2, [1])
        .change(2, { log: entries(2) });
      scripted.change(0, { term: 2, role: 'follower', votedFor: null }).observer.onSend!(0, 2, ack(2, 1));
      return scripted.change(0, { log: entries(2) });
    },
  ],
  [
    'a match index after an ack that has no index',
    () =>
      cluster(MESSAGES)
        .replicate()
        .send(1, 0, ack(1, 1))
        .send(1, 0, { type: 'append-reply', term: 1, success: true, matchIndex: null })
        .receive(0, 1, ack(1, 2), { matchIndex: [0, 2, 0] }),
  ],
  [
    'a follower that removes acknowledged entries in a later term, and crashes before it stores that term',
    () =>
      cluster(MESSAGES, WITHOUT_VOTES, 5)
        .elect(0, 1, [1, 2])
        .change(0, { log: entries(1, 1) })
        .change(1, { log: entries(1, 1) })
        .send(1, 0, ack(1, 2))
        .elect(4, 2, [2, 3])
        .change(4, { log: entries(2) })
        .change(1, { term: 2, log: entries(2) })
        .restart(1, { term: 1 }),
  ],
  [
    'a voter that refuses a late copy of a request after the election',
    () => refusesAgain(voted().change(0, { role: 'leader' })),
  ],
  ['a failure to recover without a quorum', () => ended(afterAbort(afterAbort(cluster(), 0), 1))],
  [
    'an old leader that replaces an entry that a later leader committed elsewhere',
    () =>
      cluster({}, WITHOUT_VOTES, 5)
        .elect(0, 1, [1, 2])
        .change(0, { log: entries(1) })
        .change(1, { log: entries(1) })
        .elect(4, 2, [2, 3])
        .change(4, { log: entries(2) })
        .elect(0, 3, [2, 3])
        .change(0, { log: entries(1, 3) })
        .change(2, { log: entries(1, 3) })
        .change(3, { log: entries(1, 3) })
        .change(0, { commitIndex: 2 })
        .change(1, { term: 2, log: entries(2) }),
  ],
];

it.each(CORRECT)('the kit accepts %s', (_what, play) => {
  expect(play().violations).toEqual([]);
});

it('the number of entries read per event does not depend on the log length', () => {
  const countReads = (length: number): number => {
    let reads = 0;
    const log = entries(...Array<number>(length).fill(1));
    const counted = new Proxy(log, {
      get(target, key) {
        reads += 1;
        return Reflect.get(target, key);
      },
    });
    const scripted = cluster().elect(0, 1).change(0, { log: counted }).change(1, { log: counted });
    scripted.change(0, { commitIndex: length }).change(1, { commitIndex: length });
    reads = 0;
    log.push({ term: 1 });
    scripted
      .change(0, {})
      .change(1, {})
      .change(0, { commitIndex: length + 1 })
      .change(1, { commitIndex: length + 1 });
    expect(scripted.elect(1, 2, [0]).violations).toEqual([]);
    return reads;
  };
  expect(countReads(5_000)).toBe(countReads(5));
});

it.each<[string, Partial<RaftKitOptions>, object]>([
  ["unknown field 'comitIndex' in n1's view; did you mean commitIndex?", {}, { comitIndex: 0 }],
  ['n1\'s `term` is "1": expected an integer', {}, { term: '1' }],
  ['n1\'s `role` is "Leader": expected one of', {}, { role: 'Leader' }],
  ['n1\'s `votedFor` is "10.0.0.1": expected one of the names n1, n2, n3', {}, { votedFor: '10.0.0.1' }],
  ["n1's `commitIndex` is undefined", {}, { log: [] }],
  [
    "n1's `commitIndex` is -1: expected an integer >= 0, or >= -1 with `firstIndex: 0`",
    {},
    { log: [], commitIndex: -1 },
  ],
  ["n1's `log` is undefined", {}, { log: undefined, commitIndex: undefined }],
  ["n1's `votedFor` is undefined", {}, { role: 'leader', votedFor: undefined }],
  ["n1's `log` is {}: expected an array", {}, { log: {}, commitIndex: 0 }],
  ['or a `termOf` option that returns one', {}, { log: [{ Term: 1 }], commitIndex: 0 }],
  ['`ids` has n2, n1, n3: expected n1, n2, n3, in this order', { ids: { n2: 2, n1: 1, n3: 3 } }, {}],
  ["n1's `members.voters` is 7", {}, { members: { voters: [7] } }],
  ['`view` for n1 threw TypeError', { view: (state) => state.raft.view }, {}],
  ['`disk` has no `termAt`', { disk: { hardState: () => undefined } }, { log: [], commitIndex: 0 }],
  ["unknown property 'raft/election'", { except: ['raft/election' as RaftProperty] }, {}],
])('reports a usage error: %s', (message, options, view) => {
  expect(() => cluster(options, view)).toThrow(message);
});

it('the error for an incomplete message says which field is missing', () => {
  const reply = { type: 'append-reply', term: 1, success: true } as RaftMessageView;
  expect(() => cluster(MESSAGES).send(0, 1, reply)).toThrow('invalid `matchIndex` in the result of `message`');
});

it('an error about the result of `message` shows the message', () => {
  expect(() => cluster({ message: () => ({}) as RaftMessageView }).send(0, 1, vote(1))).toThrow(
    'the message is {"type":"vote","term":1,"granted":true}',
  );
});

it('a `message` that never returns anything is an error', () => {
  const silent = cluster({ message: () => undefined }).elect(0, 1);
  expect(() => ended(silent.send(1, 0, vote(1)))).toThrow('the `message` function never returned a value');
});

it('undeclared one-based ids cause an error in the first election', () => {
  expect(() => cluster().change(0, { term: 1, role: 'candidate', votedFor: 1 })).toThrow(
    'n1 starts an election with a vote for id 1, which barksim maps to n2',
  );
});

it('a candidate that keeps an earlier vote is a violation, not an error in `ids`', () => {
  const { violations } = cluster().elect(0, 1).change(1, { term: 2, role: 'candidate' });
  expect(violations).toEqual(['raft/votes-for-candidate']);
});

it('properties count as unchecked until a leader is elected, or commits', () => {
  const counts = (scripted: ScriptedCluster) => scripted.observer.countChecks!();
  expect(counts(cluster())).toMatchObject({ 'raft/election-safety': 0, 'raft/log-matching': 0 });
  expect(counts(cluster().commit())).toMatchObject({ 'raft/election-safety': 1, 'raft/log-matching': 2 });
  const withSentinel = cluster({}, { log: entries(0), firstIndex: 0, commitIndex: 0 });
  expect(counts(withSentinel)).toMatchObject({ 'raft/log-matching': 0 });
  expect(counts(cluster({}, {}))).not.toHaveProperty(['raft/log-matching']);
});

it('an unreadable disk is a usage error before the first fault, and a violation after it', () => {
  const scripted = cluster({
    disk: { hardState: (disk) => ({ term: disk.readCell('all').term, votedFor: null }), termAt: () => undefined },
  });
  scripted.disks[0] = undefined as never;
  expect(() => scripted.restart(0)).toThrow('`disk.hardState` threw TypeError');
  scripted.world.startedFaults.push({ kind: 'crash', nodes: [0], at: 0, until: 1 });
  expect(scripted.restart(0).violations[0]).toBe('raft/restores-disk');
});

it('a busy cluster counts as stuck after 100 election timeouts, but a quiet one gets the full time limit', () => {
  const scripted = cluster({ electionTimeout: '1s' });
  const isStuck = (seconds: number, events: number) =>
    scripted.recovery.gracePeriod!.isExhausted!(scripted.world as never, seconds * 1e6, events);
  expect([isStuck(100, 30_000), isStuck(99, 1e6), isStuck(300, 29_999)]).toEqual([true, false, false]);
});

it('a leader must keep an entry that it stored and committed, even if a quorum of other nodes holds it', () => {
  const scripted = cluster(WITH_DISK)
    .commit()
    .change(2, { term: 1, log: entries(1, 1) });
  expect(scripted.restart(0, { log: [], commitIndex: 0 }).violations).toEqual(['raft/committed-entries-stay']);
});

describe('with printed views, which may be late', () => {
  const printing = (options: object = { ids: { n1: 0, n2: 1, n3: 2 } }) =>
    new ScriptedCluster(options, undefined, 3, ['connections', 'threads']);
  const LEADS = { term: 1, role: 'leader', votedFor: 0, log: entries(1), commitIndex: 1 } as const;
  const FOLLOWS = { ...LEADS, role: 'follower' } as const;

  it('a leader may show a commit before its followers show anything, and the other way around', () => {
    expect(printing().change(0, LEADS).violations).toEqual([]);
    expect(printing().change(1, FOLLOWS).change(0, LEADS).violations).toEqual([]);
  });

  it('a missing quorum is only reported once its nodes have restarted', () => {
    const cluster = printing().change(0, LEADS).restart(1);
    expect(cluster.violations).toEqual([]);
    expect(cluster.restart(2).violations).toEqual(['raft/elected-by-quorum', 'raft/committed-on-quorum']);
  });

  it('a vote is only checked if the log is unchanged', () => {
    const vote = (log: ReturnType<typeof entries>) =>
      printing().change(1, FOLLOWS).stand(2, 2).change(1, { term: 2, votedFor: 2, log });
    expect(vote(entries(1)).violations).toEqual(['raft/election-restriction']);
    expect(vote(entries(1, 2)).violations).toEqual([]);
  });

  it('a later leader must have the committed entries', () => {
    const { violations } = printing().change(0, LEADS).change(2, { term: 2, role: 'leader', votedFor: 2 });
    expect(violations).toEqual(['raft/leader-completeness']);
  });

  it('numeric ids require the `ids` option', () => {
    expect(() => printing({}).change(0, LEADS)).toThrow('the `ids` option');
  });

  it('each node must print its state in a run without faults', () => {
    const cluster = printing({ view: (view: { term: number }) => (view.term > 0 ? view : undefined) }).change(0, {
      term: 1,
    });
    expect(() => cluster.recovery.check(cluster.world as never)).toThrow('n2, n3 never printed');
  });

  it('a disabled property does not count as checked', () => {
    expect(printing().change(0, LEADS).observer.countChecks!()).not.toHaveProperty('raft/role-transitions');
  });
});
