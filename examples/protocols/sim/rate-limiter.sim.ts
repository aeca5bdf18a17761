/**
 * A rate limiter: for each request, a gateway locks a shared bucket and takes a token. Locks expire, so each one has a
 * fencing number that lets the bucket reject earlier holders (Kleppmann, "How to do distributed locking", 2016).
 */
import { always, defineScenario, eventually, MILLISECOND, program, type Node } from 'barksim';

const CAPACITY = 5;

type Message =
  | { type: 'acquire' }
  | { type: 'granted' | 'read' | 'written'; lock: number }
  | { type: 'tokens' | 'write'; lock: number; tokens: number };

const locks = program({
  start: (node: Node<Message>) => ({ lock: node.disk.cell<number>('lock').read() ?? 0, expires: 0 }),
  on: {
    acquire(state, _message, from, node) {
      if (node.clock.monotonic() < state.expires) return;
      state.lock += 1;
      state.expires = node.clock.monotonic() + 20 * MILLISECOND;
      node.disk.cell('lock').write(state.lock);
      node.sendWhenDurable(from, { type: 'granted', lock: state.lock });
    },
  },
});

/** `added` counts the tokens added so far. `lock` is the highest lock number that the bucket has seen. */
type Bucket = { tokens: number; added: number; lock: number };

/** Creates the bucket. Reads need fencing too, because a gateway computes its write from the count it read. */
const createBucket = (checked: readonly ('read' | 'write')[] = ['read', 'write']) =>
  program({
    start(node: Node<Message>): Bucket {
      node.after('50ms', 'add');
      return node.disk.cell<Bucket>('bucket').read() ?? { tokens: CAPACITY, added: 0, lock: 0 };
    },
    timers: {
      add(state, node) {
        node.after('50ms', 'add');
        if (state.tokens === CAPACITY) return;
        state.tokens += 1;
        state.added += 1;
        node.disk.cell('bucket').write(state);
      },
    },
    on: {
      read(state, { lock }, from, node) {
        if (checked.includes('read')) state.lock = Math.max(lock, state.lock);
        node.disk.cell('bucket').write(state);
        node.sendWhenDurable(from, { type: 'tokens', lock, tokens: state.tokens });
      },
      write(state, { lock, tokens }, from, node) {
        if (checked.includes('write') && lock < state.lock) return;
        Object.assign(state, { lock, tokens });
        node.disk.cell('bucket').write(state);
        node.sendWhenDurable(from, { type: 'written', lock });
      },
    },
  });

const gateway = program({
  start(node: Node<Message>) {
    node.after('1ms', 'request');
    return { served: 0, usedLock: 0 };
  },
  timers: {
    request(_state, node) {
      node.send(node.find('locks'), { type: 'acquire' });
      node.after(node.random.int(5, 50) * MILLISECOND, 'request');
    },
  },
  on: {
    granted: (_state, { lock }, _from, node) => node.send(node.find('bucket'), { type: 'read', lock }),
    tokens(_state, { lock, tokens }, bucket, node) {
      if (tokens > 0) node.send(bucket, { type: 'write', lock, tokens: tokens - 1 });
    },
    written(state, { lock }) {
      // Messages can arrive twice, but a lock is only good for one request.
      if (lock <= state.usedLock) return;
      state.usedLock = lock;
      state.served += 1;
    },
  },
});

export default defineScenario({
  name: 'rate-limiter',
  duration: '4s',
  nodes: { locks, bucket: createBucket(), gateway: [3, gateway] },
  checks: [
    always('gateways keep to the limit', ({ bucket, gateway }) => {
      const served = gateway.reduce((sum, { state }) => sum + state.served, 0);
      const allowed = CAPACITY + bucket.state.added;
      return served <= allowed || `the gateways served ${served} requests, but only ${allowed} were allowed`;
    }),
    eventually(
      'requests are served',
      ({ gateway }) => gateway.every(({ state }) => state.served !== 0) || 'a gateway served no requests',
    ),
  ],
  bugs: {
    'ignores-old-locks': { bucket: createBucket(['read']) },
    'checks-only-writes': { bucket: createBucket(['write']) },
  },
});
