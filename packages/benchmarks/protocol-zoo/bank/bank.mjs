// Transfers between three branches, with two-phase commit. A branch locks its account for one transfer at a time.
import { MILLISECOND, program } from 'barksim';

const PATIENCE = 60 * MILLISECOND;

function record({ transfers, nextId, lastOrders }, node) {
  node.disk.cell('journal').write({ transfers, nextId, lastOrders });
}

function announce(transfer, node) {
  const silent = [transfer.source, transfer.target].filter((branch) => !transfer.confirmed.includes(branch));
  node.sendWhenDurable(silent, { type: 'outcome', id: transfer.id, outcome: transfer.phase });
}

function decide(state, transfer, outcome, node) {
  transfer.phase = outcome;
  record(state, node);
  announce(transfer, node);
}

export const clearing = program({
  start(node) {
    const state = node.disk.cell('journal').read() ?? { transfers: {}, nextId: 1, lastOrders: {} };
    for (const transfer of Object.values(state.transfers)) {
      if (transfer.phase === 'voting') decide(state, transfer, 'abort', node);
    }
    node.after('30ms', 'sweep');
    return state;
  },
  timers: {
    sweep(state, node) {
      const now = node.clock.monotonic();
      for (const transfer of Object.values(state.transfers)) {
        if (transfer.phase !== 'voting') announce(transfer, node);
        else if (now - transfer.since > PATIENCE) decide(state, transfer, 'abort', node);
      }
      node.after('30ms', 'sweep');
    },
  },
  on: {
    order(state, { number, source, target, amount }, teller, node) {
      if (number <= (state.lastOrders[teller] ?? 0)) return;
      state.lastOrders[teller] = number;
      const id = state.nextId;
      state.nextId += 1;
      const since = node.clock.monotonic();
      state.transfers[id] = { id, source, target, since, phase: 'voting', ready: [], confirmed: [] };
      record(state, node);
      const order = `${teller}/${number}`;
      node.sendWhenDurable(source, { type: 'reserve', id, order, change: -amount });
      node.sendWhenDurable(target, { type: 'reserve', id, order, change: amount });
    },
    vote(state, { id, isReady }, branch, node) {
      const transfer = state.transfers[id];
      if (transfer === undefined || transfer.phase !== 'voting') return;
      if (!isReady) return decide(state, transfer, 'abort', node);
      if (!transfer.ready.includes(branch)) transfer.ready.push(branch);
      if (transfer.ready.length === 2) decide(state, transfer, 'commit', node);
    },
    confirm(state, { id }, branch, node) {
      const transfer = state.transfers[id];
      if (transfer === undefined || transfer.confirmed.includes(branch)) return;
      transfer.confirmed.push(branch);
      if (transfer.confirmed.length < 2) return;
      delete state.transfers[id];
      record(state, node);
    },
  },
});

function store(account, node) {
  node.disk.cell('account').write(account);
}

function mayReserve(account, id, change) {
  if (account.hold !== null) return account.hold.id === id;
  return id > account.lastClosed && account.balance + change >= 0;
}

export const branch = program({
  start: (node) =>
    node.disk.cell('account').read() ?? { balance: 100, hold: null, lastClosed: 0, lastOrder: null, booked: 0 },
  on: {
    reserve(account, { id, order, change }, from, node) {
      const isReady = mayReserve(account, id, change);
      if (isReady) {
        account.hold = { id, order, change };
        store(account, node);
      }
      node.sendWhenDurable(from, { type: 'vote', id, isReady });
    },
    outcome(account, { id, outcome }, from, node) {
      if (account.hold !== null && account.hold.id === id) {
        if (outcome === 'commit') {
          account.balance += account.hold.change;
          account.lastOrder = account.hold.order;
          account.booked += 1;
        }
        account.hold = null;
      }
      account.lastClosed = Math.max(account.lastClosed, id);
      store(account, node);
      node.sendWhenDurable(from, { type: 'confirm', id });
    },
  },
});
