// A single-partition store with Kafka-style replication: a controller chooses the leader and the
// in-sync replicas (ISR), followers fetch, and a record is committed once all in-sync replicas have it.
import { program, type Node, type NodeId, type StoreRequest } from 'barksim';

type Entry = { epoch: number; client: NodeId; request: StoreRequest };
type Metadata = { epoch: number; version: number; leader: NodeId; isr: NodeId[] };
type Position = { epoch: number; offset: number; lastEpoch: number };

export type Message =
  | StoreRequest
  | { type: 'answer'; id: number; result: string | null }
  | { type: 'notLeader'; id: number }
  | { type: 'heartbeat'; resigned: number }
  | { type: 'metadata'; metadata: Metadata }
  | { type: 'alterIsr'; version: number; isr: NodeId[] }
  | ({ type: 'fetch' } & Position)
  | ({ type: 'records'; entries: Entry[]; highWatermark: number } & Position)
  | ({ type: 'diverged'; keep: number } & Position);

type Controller = { metadata: Metadata; silence: Record<NodeId, number> };

function publish(state: Controller, change: Partial<Metadata>, node: Node<Message>) {
  state.metadata = { ...state.metadata, ...change, version: state.metadata.version + 1 };
  node.disk.cell('metadata').write(state.metadata);
  node.sendWhenDurable(node.group('broker'), { type: 'metadata', metadata: state.metadata });
}

export const controller = program({
  start(node: Node<Message>): Controller {
    node.after('20ms', 'tick');
    const brokers = [...node.group('broker')];
    const first = { epoch: 1, version: 1, leader: brokers[0]!, isr: brokers };
    return { metadata: node.disk.cell<Metadata>('metadata').read() ?? first, silence: {} };
  },
  timers: {
    tick(state, node) {
      node.after('20ms', 'tick');
      for (const broker of node.group('broker')) state.silence[broker] = (state.silence[broker] ?? 0) + 1;
      const { epoch, leader, isr } = state.metadata;
      const next = isr.find((broker) => broker !== leader && state.silence[broker]! <= 2);
      if (state.silence[leader]! > 5 && next !== undefined)
        publish(state, { epoch: epoch + 1, leader: next, isr: isr.filter((broker) => broker !== leader) }, node);
    },
  },
  on: {
    heartbeat(state, { resigned }, from, node) {
      state.silence[from] = 0;
      const { epoch, leader } = state.metadata;
      if (from === leader && resigned === epoch) publish(state, { epoch: epoch + 1 }, node);
      else node.sendWhenDurable(from, { type: 'metadata', metadata: state.metadata });
    },
    alterIsr(state, { version, isr }, from, node) {
      if (from === state.metadata.leader && version === state.metadata.version) publish(state, { isr }, node);
    },
  },
});

type Broker = {
  metadata: Metadata;
  role: 'starting' | 'leader' | 'follower';
  resigned: number; // The epoch in which this replica can't lead, because a restart wiped its leader state.
  log: Entry[];
  highWatermark: number;
  values: Record<string, string>;
  lastIds: Record<NodeId, number>;
  epochStart: number;
  offsets: Record<NodeId, number>;
  silence: Record<NodeId, number>;
  proposedIsr: NodeId[] | null;
};

const positionOf = ({ metadata, log }: Broker): Position => ({
  epoch: metadata.epoch,
  offset: log.length,
  lastEpoch: log.at(-1)?.epoch ?? 0,
});

function isCurrent(state: Broker, reply: Position) {
  const own = positionOf(state);
  return (
    state.role === 'follower' &&
    reply.epoch === own.epoch &&
    reply.offset === own.offset &&
    reply.lastEpoch === own.lastEpoch
  );
}

function append(state: Broker, entry: Entry, node: Node<Message>) {
  state.log.push(entry);
  node.disk.log<Entry>('log').append(entry);
}

function truncate(state: Broker, keep: number, node: Node<Message>) {
  if (keep >= state.log.length) return;
  state.log.length = keep;
  node.disk.log('log').truncateFrom(keep + 1);
}

function commit(state: Broker, upTo: number, node: Node<Message>) {
  if (upTo <= state.highWatermark) return;
  for (const { epoch, client, request } of state.log.slice(state.highWatermark, upTo)) {
    if (request.type === 'put' && request.id > (state.lastIds[client] ?? 0)) {
      state.values[request.key] = request.value;
      state.lastIds[client] = request.id;
    }
    const result = request.type === 'get' ? (state.values[request.key] ?? null) : null;
    if (state.role === 'leader' && epoch === state.metadata.epoch)
      node.sendWhenDurable(client, { type: 'answer', id: request.id, result });
  }
  state.highWatermark = upTo;
  node.disk.cell('highWatermark').write(upTo);
}

function advance(state: Broker, node: Node<Message>) {
  const members = [...state.metadata.isr, ...(state.proposedIsr ?? [])];
  const offsets = members.map((member) => (member === node.id ? state.log.length : (state.offsets[member] ?? 0)));
  commit(state, Math.min(...offsets), node);
}

function fetchMore(state: Broker, node: Node<Message>) {
  node.sendWhenDurable(state.metadata.leader, { type: 'fetch', ...positionOf(state) });
}

function propose(state: Broker, isr: NodeId[], node: Node<Message>) {
  state.proposedIsr = isr;
  node.sendWhenDurable(node.find('controller'), { type: 'alterIsr', version: state.metadata.version, isr });
}

function request(state: Broker, request: StoreRequest, client: NodeId, node: Node<Message>) {
  if (state.role !== 'leader') return node.send(client, { type: 'notLeader', id: request.id });
  append(state, { epoch: state.metadata.epoch, client, request }, node);
  advance(state, node);
}

export const broker = program({
  start(node: Node<Message>): Broker {
    node.after(node.random.int(1_000, 20_000), 'tick');
    const metadata = node.disk.cell<Metadata>('metadata').read() ?? { epoch: 0, version: 0, leader: -1, isr: [] };
    const stored = node.disk.log<Entry>('log');
    const log = Array.from({ length: stored.lastIndex }, (_, index) => stored.get(index + 1));
    const state: Broker = {
      metadata,
      role: 'starting',
      resigned: metadata.epoch,
      log,
      highWatermark: 0,
      values: {},
      lastIds: {},
      epochStart: 0,
      offsets: {},
      silence: {},
      proposedIsr: null,
    };
    commit(state, Math.min(node.disk.cell<number>('highWatermark').read() ?? 0, log.length), node);
    return state;
  },
  timers: {
    tick(state, node) {
      node.after('20ms', 'tick');
      node.send(node.find('controller'), { type: 'heartbeat', resigned: state.resigned });
      if (state.role === 'follower') fetchMore(state, node);
      if (state.role !== 'leader') return;
      for (const peer of node.peers) state.silence[peer] = (state.silence[peer] ?? 0) + 1;
      const alive = state.metadata.isr.filter((member) => (state.silence[member] ?? 0) <= 8);
      if (state.proposedIsr !== null) propose(state, state.proposedIsr, node);
      else if (alive.length < state.metadata.isr.length) propose(state, alive, node);
    },
  },
  on: {
    get: request,
    put: request,
    metadata(state, { metadata }, _from, node) {
      if (metadata.version < state.metadata.version) return;
      const changesRole = metadata.epoch > state.metadata.epoch || state.role === 'starting';
      if (metadata.version > state.metadata.version) {
        state.metadata = metadata;
        state.proposedIsr = null;
        node.disk.cell('metadata').write(metadata);
      }
      if (changesRole && metadata.leader !== node.id) {
        state.role = 'follower';
      } else if (changesRole && metadata.epoch > state.resigned) {
        Object.assign(state, { role: 'leader', epochStart: state.log.length, offsets: {}, silence: {} });
      }
      if (state.role === 'leader') advance(state, node);
    },
    fetch(state, { epoch, offset, lastEpoch }, from, node) {
      if (state.role !== 'leader' || epoch !== state.metadata.epoch) return;
      const position = { epoch, offset, lastEpoch };
      if (offset > 0 && state.log[offset - 1]?.epoch !== lastEpoch)
        return node.sendWhenDurable(from, {
          type: 'diverged',
          ...position,
          keep: Math.min(offset - 1, state.log.length),
        });
      state.offsets[from] = offset;
      state.silence[from] = 0;
      const hasCaughtUp = offset >= state.highWatermark && offset >= state.epochStart;
      if (hasCaughtUp && state.proposedIsr === null && !state.metadata.isr.includes(from))
        propose(state, [...state.metadata.isr, from], node);
      advance(state, node);
      const entries = state.log.slice(offset, offset + 20);
      node.sendWhenDurable(from, { type: 'records', ...position, entries, highWatermark: state.highWatermark });
    },
    records(state, reply, _from, node) {
      if (!isCurrent(state, reply)) return;
      for (const entry of reply.entries) append(state, entry, node);
      commit(state, Math.min(reply.highWatermark, state.log.length), node);
      if (reply.entries.length > 0) fetchMore(state, node);
    },
    diverged(state, reply, _from, node) {
      if (!isCurrent(state, reply)) return;
      truncate(state, reply.keep, node);
      fetchMore(state, node);
    },
  },
});
