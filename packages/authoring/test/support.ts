/** A key-value store on one server, for the tests of this package. */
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

interface Table {
  readonly values: Readonly<Record<string, string>>;
  /** The last request of each client. */
  readonly done: Readonly<Record<number, number>>;
}

const table = (node: Node): Table => node.disk.cell<Table>('table').read() ?? { values: {}, done: {} };

const RULES = {
  /** Retries must not execute twice. */
  isNew: ({ done }: Table, from: number, id: number): boolean => id > (done[from] ?? 0),
  answersAtOnce: false,
};

function store(rules: Partial<typeof RULES> = {}) {
  const { isNew, answersAtOnce } = { ...RULES, ...rules };
  return program({
    start: (_node: Node<Message>) => ({ writes: 0 }),
    on: {
      get(_state, { id, key }, from, node) {
        node.sendWhenDurable(from, { type: 'answer', id, result: table(node).values[key] ?? null });
      },
      put(state, { id, key, value }, from, node) {
        const { values, done } = table(node);
        if (isNew({ values, done }, from, id)) {
          state.writes += 1;
          node.disk.cell('table').write({ values: { ...values, [key]: value }, done: { ...done, [from]: id } });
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
