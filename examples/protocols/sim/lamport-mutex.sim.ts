/**
 * Mutual exclusion with logical clocks (Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System",
 * 1978). Each worker has the same queue of requests. The oldest request wins.
 *
 * The algorithm assumes that messages arrive in order and that workers don't crash.
 */
import { always, defineScenario, eventually, MILLISECOND, program, type Node, type NodeId } from 'barksim';

const VISITS = 5;

type Message = { type: 'request' | 'ack' | 'release'; time: number };

interface State {
  isInside: boolean;
  /** The logical clock. */
  time: number;
  /** The time of each worker's request, or null. */
  requests: (number | null)[];
  /** The time of the last message from each worker. */
  heard: number[];
  visits: number;
}

const rules = {
  /** Orders requests by time. The lower worker id wins a tie. */
  isFirst: (mine: number, theirs: number, me: NodeId, id: NodeId) => mine < theirs || (mine === theirs && me <= id),
  /** A later message from a worker proves that it has no older request still in flight. */
  hasHeard: (mine: number, heard: number) => heard > mine,
};

const worker = ({ isFirst, hasHeard } = rules) => {
  function receive(state: State, time: number, from: NodeId, node: Node<Message>): void {
    state.time = Math.max(state.time, time) + 1;
    state.heard[from] = time;
    const mine = state.requests[node.id];
    if (mine === null || mine === undefined || state.isInside) return;
    if (!state.requests.every((theirs, id) => theirs === null || isFirst(mine, theirs, node.id, id))) return;
    if (!node.peers.every((id) => hasHeard(mine, state.heard[id]!))) return;
    state.isInside = true;
    node.after(node.random.int(1, 10) * MILLISECOND, 'leave');
  }
  return program({
    start(node: Node<Message>): State {
      node.after(node.random.int(1, 50) * MILLISECOND, 'enter');
      const workers = node.group('worker');
      return { isInside: false, time: 0, requests: workers.map(() => null), heard: workers.map(() => 0), visits: 0 };
    },
    timers: {
      enter(state, node) {
        state.time += 1;
        state.requests[node.id] = state.time;
        node.sendToPeers({ type: 'request', time: state.time });
      },
      leave(state, node) {
        state.time += 1;
        state.requests[node.id] = null;
        state.isInside = false;
        state.visits += 1;
        node.sendToPeers({ type: 'release', time: state.time });
        if (state.visits < VISITS) node.after(node.random.int(1, 50) * MILLISECOND, 'enter');
      },
    },
    on: {
      request(state, { time }, from, node) {
        state.requests[from] = time;
        receive(state, time, from, node);
        node.send(from, { type: 'ack', time: state.time });
      },
      ack: (state, { time }, from, node) => receive(state, time, from, node),
      release(state, { time }, from, node) {
        state.requests[from] = null;
        receive(state, time, from, node);
      },
    },
  });
};

export default defineScenario({
  name: 'lamport-mutex',
  duration: '5s',
  nodes: { worker: [4, worker()] },
  faults: { kinds: ['slow-link', 'pause'], orderedMessages: true },
  checks: [
    always('one worker is inside', ({ worker }) => {
      const inside = worker.filter(({ state }) => state.isInside);
      return inside.length <= 1 || `${inside.map(({ name }) => name).join(' and ')} hold the lock at the same time`;
    }),
    eventually(
      'all workers get in',
      ({ worker }) => worker.every(({ state }) => state.visits >= VISITS) || 'a worker is still waiting',
    ),
  ],
  bugs: {
    'enters-too-early': { worker: worker({ ...rules, hasHeard: () => true }) },
    'ignores-ties': { worker: worker({ ...rules, isFirst: (mine, theirs) => mine <= theirs }) },
  },
});
