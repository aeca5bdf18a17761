// A store on Multi-Paxos. Each replica is proposer, acceptor and learner, and reads go through the log too.
import { program } from 'barksim';

function promise(state, ballot, node) {
  if (ballot !== state.ballot) state.role = 'follower';
  if (ballot === state.promised) return;
  state.promised = ballot;
  node.disk.cell('promised').write(ballot);
}

function propose(state, slot, entry, node) {
  state.open[slot] = { entry, acks: [] };
  node.sendToGroup({ type: 'accept', ballot: state.ballot, slot, entry });
}

function learn(state, slot, entry, node) {
  state.learned[slot] ??= entry;
  while (state.learned[state.applied] !== undefined) {
    const { client, request } = state.learned[state.applied];
    state.applied += 1;
    if (request === undefined || request.id < (state.clients[client]?.id ?? -1)) continue;
    if (request.id !== state.clients[client]?.id) {
      if (request.type === 'put') state.values[request.key] = request.value;
      state.clients[client] = {
        id: request.id,
        result: request.type === 'get' ? (state.values[request.key] ?? null) : null,
      };
    }
    if (state.role === 'leader') node.send(client, { type: 'answer', ...state.clients[client] });
  }
}

function onRequest(state, request, client, node) {
  if (state.role !== 'leader') return node.send(client, { type: 'refusal', id: request.id });
  propose(state, state.next, { client, request }, node);
  state.next += 1;
}

export const replica = program({
  start(node) {
    const log = node.disk.log('votes');
    const votes = {};
    const promised = node.disk.cell('promised').read() ?? 0;
    for (let at = log.firstIndex; at <= log.lastIndex; at += 1) {
      let vote;
      try {
        vote = log.get(at);
      } catch (error) {
        if (error.code !== 'ETORN') throw error;
        log.truncateFrom(at);
        break;
      }
      votes[vote.slot] = vote;
    }
    node.after(node.random.int(10_000, 100_000), 'watch');
    node.after(25_000, 'tick');
    return {
      role: 'follower',
      promised,
      ballot: 0,
      votes,
      promises: {},
      first: 0,
      next: 0,
      open: {},
      learned: {},
      applied: 0,
      values: {},
      clients: {},
      heard: false,
    };
  },
  timers: {
    watch(state, node) {
      node.after(node.random.int(60_000, 120_000), 'watch');
      if (state.role === 'leader' || state.heard) return void (state.heard = false);
      state.ballot = ((state.promised >> 3) + 1) * 8 + node.id;
      promise(state, state.ballot, node);
      Object.assign(state, { role: 'candidate', promises: {}, first: state.applied });
      node.sendWhenDurable(node.group('replica'), { type: 'prepare', ballot: state.ballot, first: state.first });
    },
    tick(state, node) {
      node.after(25_000, 'tick');
      if (state.role !== 'leader') return;
      node.sendToPeers({ type: 'alive', ballot: state.ballot, applied: state.applied });
      for (const [slot, { entry }] of Object.entries(state.open).slice(0, 2))
        node.sendToGroup({ type: 'accept', ballot: state.ballot, slot: +slot, entry });
    },
  },
  on: {
    get: onRequest,
    put: onRequest,
    prepare(state, { ballot, first }, from, node) {
      if (ballot < state.promised) return;
      promise(state, ballot, node);
      state.heard = true;
      node.sendWhenDurable(from, {
        type: 'promise',
        ballot,
        votes: Object.values(state.votes).filter(({ slot }) => slot >= first),
      });
    },
    promise(state, { ballot, votes }, from, node) {
      if (state.role !== 'candidate' || ballot !== state.ballot) return;
      state.promises[from] = votes;
      if (Object.keys(state.promises).length < node.majority) return;
      const best = {};
      for (const vote of Object.values(state.promises).flat())
        if (best[vote.slot] === undefined || vote.ballot > best[vote.slot].ballot) best[vote.slot] = vote;
      Object.assign(state, {
        role: 'leader',
        open: {},
        next: Math.max(state.first, ...Object.keys(best).map((slot) => +slot + 1)),
      });
      for (let slot = state.first; slot < state.next; slot += 1) propose(state, slot, best[slot]?.entry ?? {}, node);
    },
    accept(state, { ballot, slot, entry }, from, node) {
      if (ballot < state.promised) return;
      promise(state, ballot, node);
      state.heard = true;
      if (state.votes[slot]?.ballot !== ballot)
        node.disk.log('votes').append((state.votes[slot] = { ballot, slot, entry }));
      node.sendWhenDurable(from, { type: 'accepted', ballot, slot });
    },
    accepted(state, { ballot, slot }, from, node) {
      const open = state.open[slot];
      if (state.role !== 'leader' || ballot !== state.ballot || open === undefined || open.acks.includes(from)) return;
      if (open.acks.push(from) < node.majority) return;
      delete state.open[slot];
      node.sendToPeers({ type: 'chosen', first: slot, entries: [open.entry] });
      learn(state, slot, open.entry, node);
    },
    alive(state, { ballot, applied }, from, node) {
      if (ballot < state.promised) return node.send(from, { type: 'replaced', ballot: state.promised });
      state.heard = true;
      if (applied > state.applied) node.send(from, { type: 'fetch', first: state.applied });
    },
    replaced(state, { ballot }, _from, node) {
      if (ballot > state.promised) promise(state, ballot, node);
    },
    fetch(state, { first }, from, node) {
      node.send(from, {
        type: 'chosen',
        first,
        entries: Array.from({ length: Math.max(0, state.applied - first) }, (_, at) => state.learned[first + at]),
      });
    },
    chosen(state, { first, entries }, _from, node) {
      entries.forEach((entry, at) => learn(state, first + at, entry, node));
    },
  },
});
