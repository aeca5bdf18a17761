/** A single-server key-value store for this package's tests. */
import {
  defineScenario,
  linearizable,
  program,
  progress,
  storeClients,
  type Node,
  type StoreRequest,
} from '../src/index.ts';

export type Message = StoreRequest | { readonly type: 'answer'; readonly id: number; readonly result: string | null };

/** Each key has its own cell, because a cell is copied whenever it is used, and some runs have thousands of keys. */
interface Row {
  readonly value: string | null;
  /** Each client's last request. */
  readonly done: Readonly<Record<number, number>>;
}

const rowOf = (node: Node, key: string): Row => node.disk.cell<Row>(key).read() ?? { value: null, done: {} };

const RULES = {
  /** Retries must not execute twice. */
  isNew: ({ done }: Row, from: number, id: number): boolean => id > (done[from] ?? 0),
  answersAtOnce: false,
};

function store(rules: Partial<typeof RULES> = {}) {
  const { isNew, answersAtOnce } = { ...RULES, ...rules };
  return program({
    start: (_node: Node<Message>) => ({ writes: 0 }),
    on: {
      get(_state, { id, key }, from, node) {
        node.sendWhenDurable(from, { type: 'answer', id, result: rowOf(node, key).value });
      },
      put(state, { id, key, value }, from, node) {
        const row = rowOf(node, key);
        if (isNew(row, from, id)) {
          state.writes += 1;
          node.disk.cell(key).write({ value, done: { ...row.done, [from]: id } });
        }
        if (answersAtOnce) node.send(from, { type: 'answer', id, result: null });
        else node.sendWhenDurable(from, { type: 'answer', id, result: null });
      },
    },
  });
}

const client = storeClients<Message>({
  request: (request, node) => [node.find('store'), request],
  answers: { answer: (message) => message },
});

export const storeScenario = defineScenario({
  name: 'store',
  nodes: { store: store(), client: [3, client] },
  faults: ['crash', 'partition', 'loss', 'pause', 'duplication'],
  checks: [linearizable(), progress()],
  bugs: {
    'executes-retries': { store: store({ isNew: () => true }) },
    'answers-at-once': { store: store({ answersAtOnce: true }) },
  },
});
