/** Two-phase commit: all participants commit a transaction, or none does (Gray, 1978). */
import { always, defineScenario, eventually, program, type Node, type NodeId } from 'barksim';

type Status = 'prepared' | 'commit' | 'abort';
type Message = { type: 'prepare' | 'vote' | 'decision'; transaction: number; status: Status };
const diskOf = (node: Node) => node.disk.cell<Record<number, Status>>('status');

/** The coordinator announces a decision once it is on disk. The buggy version announces it immediately. */
const coordinator = (announce: 'sendWhenDurable' | 'send' = 'sendWhenDurable') => {
  function set(all: Record<number, Status>, transaction: number, status: Status, node: Node<Message>): void {
    all[transaction] = status;
    diskOf(node).write(all);
    const type = status === 'prepared' ? 'prepare' : 'decision';
    node[announce](node.group('participant'), { type, transaction, status });
  }
  return program({
    start(node: Node<Message>) {
      node.after('10ms', 'begin');
      return { status: diskOf(node).read() ?? {}, votes: [] as NodeId[] };
    },
    timers: {
      begin(state, node) {
        const last = Object.keys(state.status).length;
        if (state.status[last] === 'prepared') set(state.status, last, 'abort', node);
        if (last === 20) return;
        state.votes = [];
        set(state.status, last + 1, 'prepared', node);
        node.after('40ms', 'begin');
      },
    },
    on: {
      vote({ status, votes }, { transaction, status: vote }, from, node) {
        const decision = status[transaction]!;
        if (decision !== 'prepared') return node[announce](from, { type: 'decision', transaction, status: decision });
        if (!votes.includes(from)) votes.push(from);
        if (vote === 'abort') set(status, transaction, 'abort', node);
        else if (votes.length === node.group('participant').length) set(status, transaction, 'commit', node);
      },
    },
  });
};

/** A participant resends its commit vote until the decision arrives. `inDoubt` is its status while it waits. */
const participant = (inDoubt: Status = 'prepared') =>
  program({
    start(node: Node<Message>) {
      node.after('30ms', 'ask');
      return { status: diskOf(node).read() ?? {} };
    },
    timers: {
      ask({ status }, node) {
        for (const transaction of Object.keys(status).map(Number)) {
          if (status[transaction] !== 'prepared') continue;
          status[transaction] = inDoubt;
          node.send(node.find('coordinator'), { type: 'vote', transaction, status: 'commit' });
        }
        node.after('30ms', 'ask');
      },
    },
    on: {
      prepare({ status }, { transaction }, from, node) {
        // A duplicate must not change the vote.
        if (transaction in status) return;
        const vote = node.random.chance(900_000) ? 'commit' : 'abort';
        status[transaction] = vote === 'commit' ? 'prepared' : 'abort';
        diskOf(node).write(status);
        node.sendWhenDurable(from, { type: 'vote', transaction, status: vote });
      },
      decision(state, { transaction, status }, _from, node) {
        state.status[transaction] = status;
        diskOf(node).write(state.status);
      },
    },
  });

export default defineScenario({
  name: 'two-phase-commit',
  duration: '2s',
  nodes: { coordinator: coordinator(), participant: [3, participant()] },
  explore: { nodes: { participant: 2 }, timers: 2, symmetric: ['participant'] },
  checks: [
    always('participants decide alike', ({ coordinator, participant }) => {
      for (const transaction of Object.keys(coordinator.state.status).map(Number)) {
        const committed = participant.find(({ state }) => state.status[transaction] === 'commit');
        const aborted = participant.find(({ state }) => state.status[transaction] === 'abort');
        if (committed && aborted) return `${committed.name} committed ${transaction}, and ${aborted.name} aborted it`;
      }
      return true;
    }),
    eventually(
      'no participant waits',
      ({ participant }) =>
        !participant.some(({ state }) => Object.values(state.status).includes('prepared')) || 'a decision is missing',
    ),
  ],
  bugs: {
    'answers-before-saving': { coordinator: coordinator('send') },
    'aborts-in-doubt': { participant: participant('abort') },
  },
});
