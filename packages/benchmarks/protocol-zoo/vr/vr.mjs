// A store on Viewstamped Replication (Liskov and Cowling, 2012). A journal on disk replaces the recovery protocol, and
// backups enter a new view by state transfer. A replica's status is normal while `lastNormal` equals `view`.
import { program } from 'barksim';

const primaryOf = (view, node) => node.group('replica')[view % node.group('replica').length];
const isPrimary = ({ view, lastNormal }, node) => lastNormal === view && primaryOf(view, node) === node.id;

function apply(state, { keep = state.log.length, entries = [], ...views }) {
  Object.assign(state, views);
  state.log.splice(keep, Infinity, ...entries);
}

function change(state, record, node) {
  apply(state, record);
  node.disk.log('journal').append(record);
}

function execute(state, upTo, node) {
  for (const { client, request } of state.log.slice(state.commit, upTo)) {
    const { type, id, key, value } = request;
    state.commit += 1;
    if (type === 'put' && id > (state.lastPuts[client] ?? 0)) {
      state.values[key] = value;
      state.lastPuts[client] = id;
    }
    const result = type === 'get' ? (state.values[key] ?? null) : null;
    if (state.waiting[client] === id) node.send(client, { type: 'answer', id, result });
  }
}

function sendPrepare({ view, log, commit }, first, node) {
  node.sendWhenDurable(node.peers, { type: 'prepare', view, first, entries: log.slice(first), commit });
}

function onRequest(state, request, client, node) {
  if (!isPrimary(state, node)) return node.send(client, { type: 'refusal', id: request.id });
  state.waiting[client] = request.id;
  change(state, { entries: [{ client, request }] }, node);
  sendPrepare(state, state.log.length - 1, node);
}

function advanceView(state, view, node) {
  if (view <= state.view) return;
  change(state, { view }, node);
  state.silence = 0;
  state.reports = {};
  const { lastNormal, log } = state;
  node.sendWhenDurable(node.peers, { type: 'startViewChange', view });
  node.sendWhenDurable(primaryOf(view, node), { type: 'doViewChange', view, lastNormal, log });
}

function extend(state, { view, first, entries }, primary, node) {
  const { length } = state.log;
  if (first > length) return node.sendWhenDurable(primary, { type: 'getState', view, first: length });
  if (first + entries.length > length) change(state, { entries: entries.slice(length - first) }, node);
  node.sendWhenDurable(primary, { type: 'prepareOk', view, length: state.log.length });
}

export const replica = program({
  start(node) {
    node.after(node.random.int(1_000, 25_000), 'tick');
    const durable = { view: 0, lastNormal: 0, log: [] };
    const journal = node.disk.log('journal');
    for (let index = 1; index <= journal.lastIndex; index += 1) apply(durable, journal.get(index));
    return { ...durable, commit: 0, values: {}, lastPuts: {}, waiting: {}, acks: {}, reports: {}, silence: 0 };
  },
  timers: {
    tick(state, node) {
      node.after('25ms', 'tick');
      if (isPrimary(state, node)) return sendPrepare(state, state.log.length, node);
      state.silence += 1;
      if (state.silence > 4) advanceView(state, state.view + 1, node);
    },
  },
  on: {
    get: onRequest,
    put: onRequest,
    prepare(state, message, primary, node) {
      const { view, commit } = message;
      if (view < state.view) return;
      advanceView(state, view, node);
      state.silence = 0;
      if (state.lastNormal < view) {
        node.sendWhenDurable(primary, { type: 'getState', view, first: state.commit });
        return;
      }
      extend(state, message, primary, node);
      execute(state, commit, node);
    },
    prepareOk(state, { view, length }, backup, node) {
      if (view !== state.view || !isPrimary(state, node)) return;
      state.acks[backup] = Math.max(state.acks[backup] ?? 0, length);
      const lengths = [state.log.length, ...Object.values(state.acks)].toSorted((a, b) => b - a);
      execute(state, lengths[node.majority - 1] ?? 0, node);
    },
    getState(state, { view, first }, backup, node) {
      if (view !== state.view || !isPrimary(state, node)) return;
      node.sendWhenDurable(backup, { type: 'newState', view, first, entries: state.log.slice(first) });
    },
    newState(state, message, primary, node) {
      const { view, first, entries } = message;
      if (view !== state.view) return;
      if (state.lastNormal < view) change(state, { view, lastNormal: view, keep: first, entries }, node);
      extend(state, message, primary, node);
    },
    startViewChange: (state, { view }, _from, node) => advanceView(state, view, node),
    doViewChange(state, { view, lastNormal, log }, from, node) {
      advanceView(state, view, node);
      if (view !== state.view || state.lastNormal === view) return;
      state.reports[from] = { lastNormal, log };
      const reports = Object.values(state.reports);
      if (reports.length < node.majority) return;
      const [best] = reports.toSorted((a, b) => b.lastNormal - a.lastNormal || b.log.length - a.log.length);
      change(state, { view, lastNormal: view, keep: state.commit, entries: best.log.slice(state.commit) }, node);
      state.acks = {};
      sendPrepare(state, state.log.length, node);
    },
  },
});
