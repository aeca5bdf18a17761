/** A key-value store on one server, as a user writes it, with some typical bugs. */
import { defineScenario, linearizable, program, storeClients, type Node, type StoreRequest } from '@barksim/authoring';

type Message = StoreRequest | { type: 'answer'; id: number; result: string | null };

interface Table {
  values: Record<string, string>;
  /** The last `put` of each client. */
  done: Record<string, number>;
}

const RULES = {
  /** Retries must not execute twice. */
  isNew: (id: number, lastId: number): boolean => id > lastId,
  /** What is left after a crash. */
  saved: (table: Table): Table => table,
  lastIdOf: (done: Table['done'], client: number): number => done[client] ?? 0,
  answersAfterSaving: true,
  writesToDisk: (_id: number): boolean => true,
};

const lastOf = (values: Table['values']): Table['values'] => Object.fromEntries(Object.entries(values).slice(-1));

const createStore = (bug: Partial<typeof RULES> = {}) => {
  const rules = { ...RULES, ...bug };
  const tableOf = (node: Node) => node.disk.cell<Table>('table');
  return program({
    start: (node: Node<Message>): Table => tableOf(node).read() ?? { values: {}, done: {} },
    on: {
      get(state, { id, key }, client, node) {
        node.sendWhenDurable(client, { type: 'answer', id, result: state.values[key] ?? null });
      },
      put(state, { id, key, value }, client, node) {
        if (rules.isNew(id, rules.lastIdOf(state.done, client))) {
          state.values[key] = value;
          state.done[client] = id;
          if (rules.writesToDisk(id)) tableOf(node).write(rules.saved(state));
        }
        const answer = { type: 'answer', id, result: null } as const;
        if (rules.answersAfterSaving) node.sendWhenDurable(client, answer);
        else node.send(client, answer);
      },
    },
  });
};

export const store = defineScenario({
  name: 'store',
  duration: '3s',
  nodes: {
    store: createStore(),
    client: [
      3,
      storeClients<Message>({
        request: (request, node) => [node.find('store'), request],
        answers: { answer: (message) => message },
      }),
    ],
  },
  faults: ['crash', 'partition', 'loss', 'slow-link', 'pause'],
  checks: [linearizable()],
  bugs: {
    'executes-retries': { store: createStore({ isNew: () => true }) },
    'forgets-clients': { store: createStore({ saved: ({ values }) => ({ values, done: {} }) }) },
    'mixes-clients': { store: createStore({ lastIdOf: (done) => Math.max(0, ...Object.values(done)) }) },
    'saves-one-key': { store: createStore({ saved: ({ values, done }) => ({ values: lastOf(values), done }) }) },
    'answers-before-saving': { store: createStore({ answersAfterSaving: false }) },
    'saves-every-second-write': { store: createStore({ writesToDisk: (id) => id % 2 === 0 }) },
  },
});
