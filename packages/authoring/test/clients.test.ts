/** Runs each kind of client against a correct server and a buggy one. */
import { keyValue } from '@barksim/checkers';
import { runSeed, type Scenario } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { IS_LONG_RUN, sized, SLOW } from '../../../testing/test-kit.ts';
import type { TransactionStep } from '../src/clients/clients.ts';
import type { ClientRequest } from '../src/clients/client-program.ts';
import {
  counterClients,
  createClient,
  defineScenario,
  linearizable,
  lockClients,
  mutualExclusion,
  noLostWrites,
  program,
  queueClients,
  registerClients,
  sequentiallyConsistent,
  serializable,
  setClients,
  transactionClients,
  uniqueResults,
  type Check,
  type Node,
} from '../src/index.ts';

type Message = ClientRequest | { readonly type: 'answer'; readonly id: number; readonly result: unknown };

const SEEDS = sized(IS_LONG_RUN ? 8 : 2, 25);

/** Applies a request and returns its result, or undefined if the server shouldn't reply yet. */
type Apply = (data: any, request: any) => unknown;

/** Creates a server that executes each request only once. */
function server(data: () => object, apply: Apply) {
  const types = ['read', 'write', 'cas', 'add', 'enqueue', 'dequeue', 'acquire', 'release', 'txn'];
  const handle = (state: any, request: Message, client: number, node: Node): void => {
    const last = state.answers.get(client);
    if (last !== undefined && last.id > request.id) return;
    const result = last?.id === request.id ? last.result : apply(state.data, request);
    if (result === undefined) return;
    state.answers.set(client, { id: request.id, result });
    node.send(client, { type: 'answer', id: request.id, result });
  };
  return program<any, any>({
    start: () => ({ data: data(), answers: new Map() }),
    on: Object.fromEntries(types.map((type) => [type, handle])),
  });
}

const options = {
  request: (request: ClientRequest, node: Node) => [node.find('server'), request] as const,
  answers: { answer: (message: any) => message },
};

function findViolation(client: any, data: () => object, apply: Apply, property: Check) {
  const scenario: Scenario = defineScenario({
    name: 'clients',
    nodes: { server: server(data, apply), client: [3, client] },
    faults: ['loss', 'slow-link', 'duplication'],
    duration: IS_LONG_RUN ? '3s' : '1s',
    checks: [property],
  });
  for (let seed = 0; seed < SEEDS; seed += 1) {
    const { violations, inconclusive } = runSeed(scenario, `${seed}`);
    expect(inconclusive).toEqual([]);
    if (violations.length > 0) return violations[0]!;
  }
  return undefined;
}

const registerServer: Apply = (data, { type, value, expected }) => {
  if (type === 'read') return data.value;
  if (type === 'cas' && data.value !== expected) return false;
  data.value = value;
  return type === 'cas' ? true : null;
};

const queueServer: Apply = (data, { type, value }) => {
  if (type === 'dequeue') return data.items.shift() ?? null;
  data.items.push(value);
  return null;
};

const listServer: Apply = (data, { value }) =>
  value.map(([f, key, text]: TransactionStep) => {
    data[key] ??= [];
    if (f === 'append') data[key] = [...data[key], text];
    return [f, key, f === 'r' ? data[key] : text];
  });

const lockServer: Apply = (data, { type }) => {
  if (type === 'acquire' && data.isHeld) return undefined;
  data.isHeld = type === 'acquire';
  return null;
};

/** The bug affects the requests whose number is a multiple of `every`. */
function sometimes(every: number, correct: Apply, wrong: Apply): Apply {
  return (data, request) => {
    data.count = (data.count ?? 0) + 1;
    return (data.count % every === 0 ? wrong : correct)(data, request);
  };
}

const counterServer: Apply = (data, { type, value }) => {
  if (type === 'add') data.sum += value;
  return type === 'add' ? null : data.sum;
};

const setServer: Apply = (data, { type, value }) => {
  if (type === 'add') data.items = [...data.items, value];
  return type === 'add' ? null : data.items;
};

const ticketServer: Apply = (data) => (data.tickets += 1);

const forget: Apply = () => null;

it('lists the valid outcomes if an answer has another one', () => {
  const client = registerClients<any>({
    ...options,
    answers: { answer: ({ id }) => ({ id, outcome: 'abort' as any }) },
  });
  expect(() => findViolation(client, () => ({ value: null }), registerServer, linearizable())).toThrow(
    `returned the outcome "abort": expected 'ok', 'refused'`,
  );
});

it('needs at least one key', () => {
  expect(() => transactionClients<any>({ ...options, keys: [] })).toThrow('expected at least one key');
});

it('names the refused write whose value a read returned', () => {
  const answer = (message: any) => (message.result === 'refused' ? { id: message.id, outcome: 'refused' } : message);
  const client = setClients<any>({ ...options, answers: { answer } });
  const refusesAdds: Apply = (data, request) => setServer(data, request) ?? 'refused';
  expect(findViolation(client, () => ({ items: [] }), refusesAdds, linearizable())?.seen).toMatch(
    /depends on a value that only (op\d+) \(add ".*", called by client\d\) wrote, but \1 was refused/,
  );
});

it("doesn't mistake a server with a field called `last` for a lock client", () => {
  const other = program({ start: () => ({ last: {} }) });
  const nodes = { server: server(() => ({}), lockServer), other, client: lockClients<any>(options) };
  const scenario = defineScenario({ name: 'lock', nodes, faults: [], duration: '100ms', checks: [mutualExclusion()] });
  expect(runSeed(scenario, '1').violations).toEqual([]);
});

describe.each([
  {
    kind: 'registerClients',
    client: registerClients<any>(options),
    data: () => ({ value: null }),
    correct: registerServer,
    wrong: sometimes(7, registerServer, (data, request) => registerServer({ ...data }, request)),
    checks: [linearizable(), sequentiallyConsistent()],
  },
  {
    kind: 'counterClients',
    client: counterClients<any>(options),
    data: () => ({ sum: 0 }),
    correct: counterServer,
    wrong: sometimes(9, counterServer, (data, request) => counterServer({ ...data }, request)),
    checks: [linearizable(), noLostWrites()],
  },
  {
    kind: 'setClients',
    client: setClients<any>(options),
    data: () => ({ items: [] }),
    correct: setServer,
    wrong: sometimes(9, setServer, (data, request) => (request.type === 'add' ? null : data.items)),
    checks: [linearizable(), noLostWrites()],
  },
  {
    kind: 'queueClients',
    client: queueClients<any>(options),
    data: () => ({ items: [] }),
    correct: queueServer,
    wrong: sometimes(9, queueServer, forget),
    checks: [linearizable()],
  },
  {
    kind: 'lockClients',
    client: lockClients<any>(options),
    data: () => ({ isHeld: false }),
    correct: lockServer,
    wrong: forget,
    checks: [mutualExclusion()],
  },
  {
    kind: 'transactionClients',
    client: transactionClients<any>(options),
    data: () => ({}),
    correct: listServer,
    wrong: sometimes(9, listServer, (data, request) => listServer({ ...data }, request)),
    checks: [serializable()],
  },
  {
    kind: 'custom clients',
    client: createClient<any, any>({ records: 'transactions', draw: (_random, id) => ({ type: 'add', id }) }, options),
    data: () => ({ tickets: 0 }),
    correct: ticketServer,
    wrong: sometimes(9, ticketServer, (data) => data.tickets),
    checks: [uniqueResults(), uniqueResults('add')],
  },
])('$kind', ({ kind, client, data, correct, wrong, checks }) => {
  it.each(checks.map((check) => [check(() => undefined).propertyNames![0]!, check] as const))(
    'pass with a correct server and catch one that violates: %s',
    // A queue has many legal orders, so its check takes seconds.
    kind === 'queueClients' ? SLOW : {},
    (name, property) => {
      expect(findViolation(client, data, correct, property)).toBeUndefined();
      expect(findViolation(client, data, wrong, property)).toMatchObject({ property: name });
    },
  );
});

describe('a node that records operations for two clients', () => {
  /** Records a write, then two overlapping reads that miss it. */
  function verdictOf(writer?: string, reader?: string): string {
    const recorder = program<{ ids: number[] }, any>({
      start(node) {
        const { history } = node;
        history.ok(history.invoke({ f: 'put', key: 'x', value: 1, session: writer }), null);
        node.after(1_000, 'end');
        return { ids: [1, 2].map(() => history.invoke({ f: 'get', key: 'x', session: reader })) };
      },
      timers: {
        end({ ids }, node) {
          for (const id of ids) node.history.ok(id, null);
        },
      },
    });
    const checks = [sequentiallyConsistent(keyValue())];
    return runSeed(defineScenario({ name: 'sessions', nodes: { recorder }, faults: [], checks }), '1').verdict;
  }

  it('only has to keep the order within each session', () => {
    expect([verdictOf('a', 'b'), verdictOf('a', 'a')]).toEqual(['pass', 'violation']);
  });

  it('must name the sessions', () => {
    expect(() => verdictOf()).toThrow('recorder has several operations in progress');
  });
});
