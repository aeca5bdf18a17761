import { describe, expect, it } from 'vitest';
import { StateWatcher } from '../../src/timeline/state-watcher.ts';

const createState = () => ({
  term: 2,
  log: [{ term: 1 }, { term: 2 }],
  leases: new Map([['a', { owner: 1, expiry: 9 }]]),
  votes: new Set([1]),
  peers: {} as Record<string, number>,
});

type State = ReturnType<typeof createState>;

function readsOf(handler: (state: State) => unknown): string[] {
  const watcher = new StateWatcher(createState());
  handler(watcher.state as State);
  return watcher.stop().map((path) => path.join('.'));
}

describe('a watched state', () => {
  it.each<[string, (state: State) => unknown, string[]]>([
    ['a field of an item', (state) => state.log.at(-1)!.term, ['log.length', 'log.1.term']],
    ['a field of a Map value', (state) => state.leases.get('a')!.owner, ['leases.a.owner']],
    ['a key that is missing', (state) => [state.leases.has('b'), 'c' in state.peers], ['leases.b', 'peers.c']],
    [
      'a Map that is iterated',
      (state) => [...state.leases].map(([, { expiry }]) => expiry),
      ['leases', 'leases.a.expiry'],
    ],
    ['a Set as a whole', (state) => state.votes.has(2), ['votes']],
    ['no read for a value that was just written', (state) => [(state.term = 3), state.term], []],
    ['no read for an object that is only written to', (state) => (state.log[0]!.term = 5), []],
  ])('records %s', (_what, handler, expected) => {
    expect(readsOf(handler)).toEqual(expected);
  });

  it('behaves like the state itself', () => {
    const handler = (state: State): unknown[] => {
      const lease = state.leases.get('a')!;
      state.log.push(state.log[0]!);
      state.leases.set('b', lease);
      state.votes.forEach((vote) => (state.peers[vote] = state.votes.size));
      return [state.log.indexOf(state.log[2]!), [...state.leases.values()].includes(lease), JSON.stringify(state)];
    };
    const plain = createState();
    const watched = createState();
    expect(handler(new StateWatcher(watched).state as State)).toEqual(handler(plain));
    expect(watched).toEqual(plain);
  });
});
