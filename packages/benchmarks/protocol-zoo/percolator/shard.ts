// Stores versions and locks. The lock on a transaction's primary key decides whether it commits.
import { program, type Node } from 'barksim';
import { shardOf, type Lock, type Message } from './messages.ts';

type Version = { start: number; commit: number; list: string[] | null };
type Row = { lock: Lock | null; versions: Version[]; rolledBack: number[] };
type State = { rows: Record<string, Row> };
type Change = { key: string; lock: Lock } | { key: string; start: number; commit: number | null };

const LOCK_LIFE = '60ms';

const rowOf = (state: State, key: string) => (state.rows[key] ??= { lock: null, versions: [], rolledBack: [] });
const commitOf = (row: Row, start: number) => row.versions.find((version) => version.start === start)?.commit ?? null;

function apply(state: State, change: Change) {
  const row = rowOf(state, change.key);
  if ('lock' in change) {
    row.lock = change.lock;
    return;
  }
  const { start, commit } = change;
  if (commit === null) row.rolledBack.push(start);
  if (row.lock?.start !== start) return;
  if (commit !== null) row.versions.push({ start, commit, list: row.lock.list });
  row.lock = null;
}

function record(state: State, change: Change, node: Node<Message>) {
  node.disk.log<Change>('changes').append(change);
  apply(state, change);
}

export const shard = program({
  start(node: Node<Message>): State {
    const state: State = { rows: {} };
    const log = node.disk.log<Change>('changes');
    for (let index = 1; index <= log.lastIndex; index += 1) apply(state, log.get(index));
    for (const [key, { lock }] of Object.entries(state.rows))
      if (lock) node.after(LOCK_LIFE, 'expire', { key, start: lock.start });
    return state;
  },
  timers: {
    expire(state, node, { key, start }: { key: string; start: number }) {
      const { lock } = rowOf(state, key);
      if (lock?.start !== start) return;
      node.send(shardOf(lock.primary, node), { type: 'askStatus', primary: lock.primary, key, start });
      node.after(LOCK_LIFE, 'expire', { key, start });
    },
  },
  on: {
    read(state, { txn, key, start }, from, node) {
      const row = rowOf(state, key);
      if (row.lock && row.lock.start < start) return;
      const version = row.versions.findLast(({ commit, list }) => list !== null && commit < start);
      node.sendWhenDurable(from, { type: 'value', txn, key, list: version?.list ?? [] });
    },
    prewrite(state, { txn, key, lock }, from, node) {
      const row = rowOf(state, key);
      const isOverwritten = row.versions.some(({ commit }) => commit > lock.start);
      if (row.lock === null && !isOverwritten && !row.rolledBack.includes(lock.start)) {
        record(state, { key, lock }, node);
        node.after(LOCK_LIFE, 'expire', { key, start: lock.start });
      }
      node.sendWhenDurable(from, { type: 'prewritten', txn, key, ok: row.lock?.start === lock.start });
    },
    commit(state, { txn, key, start, commit }, from, node) {
      const row = rowOf(state, key);
      if (row.lock?.start === start) record(state, { key, start, commit }, node);
      node.sendWhenDurable(from, { type: 'committed', txn, ok: commitOf(row, start) !== null });
    },
    askStatus(state, { primary, key, start }, from, node) {
      const commit = commitOf(rowOf(state, primary), start);
      if (commit === null) record(state, { key: primary, start, commit }, node);
      node.sendWhenDurable(from, { type: 'resolve', key, start, commit });
    },
    resolve(state, { key, start, commit }, _from, node) {
      record(state, { key, start, commit }, node);
    },
  },
});
