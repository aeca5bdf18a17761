// Runs transactions for clients. A transaction that writes also locks the keys that it reads, which rules out write
// skew. Only each client's last request id is on disk, so that a duplicated request never runs twice.
import { program, type Node, type NodeId, type TransactionRequest } from 'barksim';
import { shardOf, type Message } from './messages.ts';

type Phase = 'start' | 'read' | 'prewrite' | 'stamp' | 'commit';
type Transaction = {
  client: NodeId;
  id: number;
  steps: TransactionRequest['value'];
  keys: string[];
  phase: Phase;
  missing: string[];
  lists: Record<string, string[]>;
  result: unknown[];
  start: number;
  commit: number;
};
type LastIds = Record<NodeId, number>;
type State = { open: Record<string, Transaction>; lastIds: LastIds };

const RESEND = '20ms';

const writes = (transaction: Transaction, key: string) =>
  transaction.steps.some((step) => step[0] === 'append' && step[1] === key);

function ask(txn: string, transaction: Transaction, node: Node<Message>) {
  const { phase, start, commit } = transaction;
  const primary = transaction.keys[0]!;
  if (phase === 'start' || phase === 'stamp')
    return node.sendWhenDurable(node.find('oracle'), { type: 'askTime', txn, phase });
  if (phase === 'commit')
    return node.send(shardOf(primary, node), { type: 'commit', txn, key: primary, start, commit });
  for (const key of transaction.missing) {
    const to = shardOf(key, node);
    if (phase === 'read') node.send(to, { type: 'read', txn, key, start });
    else
      node.send(to, {
        type: 'prewrite',
        txn,
        key,
        lock: { start, primary, list: writes(transaction, key) ? transaction.lists[key]! : null },
      });
  }
}

function enter(phase: Phase, txn: string, transaction: Transaction, node: Node<Message>) {
  transaction.phase = phase;
  transaction.missing = [...transaction.keys];
  ask(txn, transaction, node);
}

function finish(state: State, txn: string, transaction: Transaction, ok: boolean, node: Node<Message>) {
  delete state.open[txn];
  node.send(
    transaction.client,
    ok ? { type: 'answer', id: transaction.id, result: transaction.result } : { type: 'aborted', id: transaction.id },
  );
  if (transaction.phase === 'read') return;
  for (const key of transaction.keys)
    node.send(shardOf(key, node), {
      type: 'resolve',
      key,
      start: transaction.start,
      commit: ok ? transaction.commit : null,
    });
}

export const gateway = program({
  start: (node: Node<Message>): State => ({ open: {}, lastIds: { ...node.disk.cell<LastIds>('lastIds').read() } }),
  timers: {
    resend(state, node, txn: string) {
      const transaction = state.open[txn];
      if (transaction === undefined) return;
      ask(txn, transaction, node);
      node.after(RESEND, 'resend', txn);
    },
  },
  on: {
    txn(state, { id, value: steps }, client, node) {
      const txn = `${client}.${id}`;
      if (id <= (state.lastIds[client] ?? 0)) return;
      state.lastIds[client] = id;
      node.disk.cell<LastIds>('lastIds').write({ ...state.lastIds });
      const keys = [...new Set(steps.map((step) => step[1]))];
      const transaction: Transaction = {
        client,
        id,
        steps,
        keys,
        phase: 'start',
        missing: [],
        lists: {},
        result: [],
        start: 0,
        commit: 0,
      };
      state.open[txn] = transaction;
      ask(txn, transaction, node);
      node.after(RESEND, 'resend', txn);
    },
    time(state, { txn, phase, time }, _from, node) {
      const transaction = state.open[txn];
      if (transaction?.phase !== phase) return;
      if (phase === 'start') transaction.start = time;
      else transaction.commit = time;
      enter(phase === 'start' ? 'read' : 'commit', txn, transaction, node);
    },
    value(state, { txn, key, list }, _from, node) {
      const transaction = state.open[txn];
      if (transaction?.phase !== 'read') return;
      transaction.lists[key] = list;
      transaction.missing = transaction.missing.filter((other) => other !== key);
      if (transaction.missing.length > 0) return;
      for (const step of transaction.steps) {
        if (step[0] === 'append') transaction.lists[step[1]]!.push(step[2]);
        transaction.result.push(step[0] === 'append' ? [...step] : ['r', step[1], [...transaction.lists[step[1]]!]]);
      }
      if (transaction.keys.some((each) => writes(transaction, each))) enter('prewrite', txn, transaction, node);
      else finish(state, txn, transaction, true, node);
    },
    prewritten(state, { txn, key, ok }, _from, node) {
      const transaction = state.open[txn];
      if (transaction?.phase !== 'prewrite') return;
      if (!ok) return finish(state, txn, transaction, false, node);
      transaction.missing = transaction.missing.filter((each) => each !== key);
      if (transaction.missing.length === 0) enter('stamp', txn, transaction, node);
    },
    committed(state, { txn, ok }, _from, node) {
      const transaction = state.open[txn];
      if (transaction?.phase === 'commit') finish(state, txn, transaction, ok, node);
    },
  },
});
