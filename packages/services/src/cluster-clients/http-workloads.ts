/** Ready-made tests of a replicated store with an HTTP API. They follow Jepsen's workloads `register` and `set`. */
import { types } from 'node:util';
import { linearizable, type Check, type Duration } from '@barksim/authoring';
import { toMicros, type Cluster } from '@barksim/authoring/internal';
import { register } from '@barksim/checkers';
import { checkArguments, checkName, checkOptionNames, ContractError, rememberCaller } from '@barksim/sim-core';
import type { Step, TestContext, TestFunctions } from '../workload/test-options.ts';
import { ClusterClient, type Reply, type Try } from './cluster-client.ts';
import { RequestTemplate } from './request-template.ts';

/** A request is a method, `GROUP:PORT/PATH`, and any body. `{value}` stands for a word such as `id7x1`. */
export interface HttpStoreOptions {
  /** Such as `PUT kv:8000/keys/x {value}`. A success promises that the value is stored. */
  readonly write: string;
  /** Such as `GET kv:8000/keys/x`. The values may stand anywhere in the reply. Status 404 means that there is none. */
  readonly read: string;
  /** Matches the body of an error that means the same as status 404, such as `/key not found/`. */
  readonly missing?: RegExp;
  /** Matches the body of a reply that is no result despite its status 2xx or 404, such as `/not the leader/`. */
  readonly refusal?: RegExp;
  /** The time after which a client turns to the next member. Default: 2 s. */
  readonly timeout?: Duration;
}

interface Store extends Readonly<Record<'write' | 'read', RequestTemplate>> {
  clientOf(context: TestContext): ClusterClient;
}

type StoreTest = Required<TestFunctions> & { readonly test: typeof LOAD };

/** The idle time of a cluster costs more than its requests, and a fault shows nothing without one. */
const LOAD = { clients: 5, steps: 80 };
const SHOWN_VALUES = 5;

const groupsOfSteps = new WeakMap<Step, string>();

/**
 * Returns the options of a scenario that writes and reads one key at all members of a cluster. The history must be
 * linearizable. After the faults, each member must answer, and the cluster must take a write.
 *
 * Throws ScenarioError if an option is invalid.
 *
 * @example
 * import { defineScenario, httpRegister } from 'barksim';
 * import { linuxServer } from 'barksim/servers';
 *
 * export default defineScenario({
 *   name: 'kv',
 *   nodes: { kv: [3, linuxServer({ command: './kv', args: ({ name, peers }) => [name, ...peers], port: 8000 })] },
 *   ...httpRegister({ write: 'PUT kv:8000/keys/x {value}', read: 'GET kv:8000/keys/x' }),
 * });
 */
export function httpRegister(options: HttpStoreOptions): StoreTest & { readonly checks: Check[] } {
  const store = checkArguments(rememberCaller(httpRegister), () => readStore(options, 'httpRegister()'));
  const read = (client: ClusterClient) => async (member: string) => {
    const { history } = client.host;
    const id = history.invoke({ f: 'read' });
    const reply = await readAt(client, store, member);
    if (reply.outcome === 'ok') history.ok(id, reply.values.join(' and ') || null);
    else history.fail(id, reply.text);
    return reply;
  };
  const write = (client: ClusterClient) => (member: string, value: string) =>
    recordWrite(client, { f: 'write', value }, () => client.send(store.write, member, value));
  return {
    test: LOAD,
    async setup(context) {
      const client = store.clientOf(context);
      await client.waitFor('a write', write(client));
      await waitForValue(client, store);
    },
    workload: { write: stepOf(store, write), read: stepOf(store, read) },
    async finalCheck(context) {
      const client = store.clientOf(context);
      await client.askAll(read(client));
      await client.expectWrite(write(client));
    },
    checks: [linearizable(register())],
  };
}

/**
 * Returns the options of a scenario that adds values at all members of a cluster. After the faults, each member that serves
 * reads must have every acknowledged value, and the cluster must take a write. Reads may be stale until then.
 *
 * `{key}` stands for a new key for each value. A `read` without it returns all values.
 * Throws ScenarioError if an option is invalid.
 *
 * @example
 * import { httpSet } from 'barksim';
 *
 * const test = httpSet({ write: 'PUT kv:8000/keys/{key} {value}', read: 'GET kv:8000/keys/{key}' });
 */
export function httpSet(options: HttpStoreOptions): StoreTest {
  const store = checkArguments(rememberCaller(httpSet), () => readStore(options, 'httpSet()'));
  // Each run evaluates the scenario's module again, and so has a list of its own.
  const acknowledged: string[] = [];
  const send = (client: ClusterClient) => (member: string, value: string) =>
    recordWrite(client, { f: 'add', value }, () => client.send(store.write, member, value));
  const add = (client: ClusterClient) => async (member: string, value: string) => {
    const reply = await send(client)(member, value);
    if (reply.outcome === 'ok') acknowledged.push(value);
    return reply;
  };
  return {
    test: LOAD,
    async setup(context) {
      const client = store.clientOf(context);
      await client.waitFor('a write', add(client));
      // A second write to the same key would replace the first.
      await client.waitFor('a second write', add(client));
      await waitForValue(client, store, acknowledged[0]);
    },
    workload: { add: stepOf(store, add) },
    async finalCheck(context) {
      const client = store.clientOf(context);
      const expected = [...acknowledged];
      // A new leader of Raft may apply older entries only after it has committed one of its own. That value is
      // not expected, or each try of this check would wait for the write of the try before.
      await client.expectWrite(send(client));
      await client.askAll((member) => expectValues(client, store, member, expected));
    },
  };
}

/** Throws ContractError if a ready-made step calls a group that the scenario lacks. */
export function bindGroups(workload: TestFunctions['workload'], { roster }: Cluster): void {
  for (const group of Object.values(workload ?? {}).flatMap((step) => groupsOfSteps.get(step) ?? []))
    checkName(group, Object.keys(roster.groups), `group '${group}' in \`write\``);
}

function readStore(options: HttpStoreOptions, caller: 'httpRegister()' | 'httpSet()'): Store {
  checkOptionNames(options, { write: true, read: true, missing: true, refusal: true, timeout: true }, caller);
  const { missing, refusal, timeout = '2s' } = options;
  const [write, read] = [new RequestTemplate('write', options.write), new RequestTemplate('read', options.read)];
  if (!write.hasValue) throw new ContractError('`write` sends no value: expected {value} in its path or its body');
  if (read.hasValue) throw new ContractError('`read` has {value}: expected a fixed key, or {key} in httpSet()');
  if ((write.hasKey || read.hasKey) && caller === 'httpRegister()')
    throw new ContractError('a register has no {key}: expected one fixed key, such as /keys/x');
  if (read.group !== write.group)
    throw new ContractError(`\`read\` calls ${read.group}: expected ${write.group}, like \`write\``);
  for (const [option, pattern] of Object.entries({ missing, refusal }))
    if (pattern !== undefined && !types.isRegExp(pattern))
      throw new ContractError(`invalid \`${option}\`: expected a regular expression for the body of a reply`);
  const settings = { missing, refusal, timeoutMicros: toMicros(timeout, '`timeout`') };
  return { write, read, clientOf: (context) => new ClusterClient(context, write.group, settings) };
}

function stepOf(store: Store, tryOf: (client: ClusterClient) => Try): Step {
  const step: Step = (context) => {
    const client = store.clientOf(context);
    return client.step(tryOf(client));
  };
  groupsOfSteps.set(step, store.write.group);
  return step;
}

/** No error proves that a write has had no effect: a leader may have lost its term after it has passed the write on. */
async function recordWrite({ host }: ClusterClient, operation: object, send: () => Promise<Reply>): Promise<Reply> {
  const id = host.history.invoke(operation);
  const reply = await send();
  if (reply.outcome === 'ok') host.history.ok(id, null);
  else host.history.unknown(id, reply.text);
  return reply;
}

/** A read that finds nothing has succeeded. */
async function readAt(client: ClusterClient, store: Store, member: string, value?: string): Promise<Reply> {
  const reply = await client.send(store.read, member, value);
  return reply.outcome === 'missing' ? { ...reply, outcome: 'ok', values: [] } : reply;
}

/** Shows that the two templates fit together. Otherwise, each value would seem to be lost. */
function waitForValue(client: ClusterClient, store: Store, value?: string): Promise<void> {
  const what = value === undefined ? 'the written value' : `${value}, the first of two added values,`;
  return client.waitFor(`a read of ${what}`, async (member) => {
    const reply = await readAt(client, store, member, value);
    const isFound = value === undefined ? reply.values.length === 1 : reply.values.includes(value);
    return isFound ? reply : { ...reply, outcome: 'missing' };
  });
}

/** Throws if the member serves any read, and lacks a value. Returns a reply that stands for all. */
async function expectValues(client: ClusterClient, store: Store, member: string, values: string[]): Promise<Reply> {
  const replies: Reply[] = [];
  for (const value of store.read.hasKey ? values : [undefined]) {
    const reply = await readAt(client, store, member, value);
    if (reply.outcome === 'silent') return reply;
    replies.push(reply);
  }
  const served = replies.filter(({ outcome }) => outcome === 'ok');
  if (served.length === 0) return replies[0]!;
  const lost = values.filter((value) => !served.some((reply) => reply.values.includes(value)));
  if (lost.length === 0) return served[0]!;
  throw new Error(`${member} lacks acknowledged values, such as ${lost.slice(0, SHOWN_VALUES).join(', ')}`);
}
