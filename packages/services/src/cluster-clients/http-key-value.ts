/** A ready-made test of a replicated key-value store with an HTTP API. */
import { types } from 'node:util';
import { linearizable, type Check, type Duration } from '@barksim/authoring';
import { DURATION, toMicros, type Cluster } from '@barksim/authoring/internal';
import { register } from '@barksim/checkers';
import { checkArguments, checkName, ContractError, rememberCaller } from '@barksim/sim-core';
import * as s from '@barksim/sim-core/schema';
import type { TestContext, TestFunctions } from '../workload/test-options.ts';
import { CLIENT_HOST, ClusterClient, type ClientContext, type ClientHost } from './cluster-client.ts';
import { KeyValueClient } from './key-value-client.ts';
import { RequestTemplate } from './request-template.ts';

/** A request is a method, `GROUP:PORT/PATH`, and any body. `{key}` and `{value}` stand for short words. */
export interface HttpKeyValueOptions {
  /** Such as `PUT kv:8000/keys/{key} {value}`. A success promises that the value is stored. */
  readonly write: string;
  /** Such as `GET kv:8000/keys/{key}`. The value may be anywhere in the reply. Status 404 means that there is none. */
  readonly read: string;
  /** Matches the body of an error that means the same as status 404, such as `/key not found/`. */
  readonly missing?: RegExp;
  /** Matches the body of a reply that is no result despite its status 2xx or 404, such as `/not the leader/`. */
  readonly refusal?: RegExp;
  /** The time after which a client turns to the next member. Default: 2 s. */
  readonly timeout?: Duration;
}

interface Store {
  readonly group: string;
  clientOf(context: TestContext): KeyValueClient;
}

/** A cluster's idle time costs more than its requests, and a fault shows nothing without one. */
const LOAD = { clients: 5, steps: 60 };
/** Few enough that their writes race. */
const SHARED_KEYS = ['key1', 'key2'];
/** Probability that a read asks for the most recent write, which a stale member is most likely to lack. */
const NEWEST_PPM = 600_000;

/** The functions carry their store, so that no other option of the scenario can replace its check. */
const storesOfFunctions = new WeakMap<object, Store>();

/**
 * Returns the options of a scenario that writes and reads many keys at all members of a cluster, with a burst around
 * each fault. The history must be linearizable, whatever other `checks` the scenario has. After the faults, the cluster
 * must take a write, each member must answer, and those that serve reads must have every acknowledged write.
 *
 * Throws ScenarioError if an option is invalid.
 *
 * @example
 * import { defineScenario, httpKeyValue } from 'barksim';
 * import { linuxServer } from 'barksim/servers';
 *
 * export default defineScenario({
 *   name: 'kv',
 *   nodes: { kv: [3, linuxServer({ command: './kv', args: ({ name, peers }) => [name, ...peers], port: 8000 })] },
 *   ...httpKeyValue({ write: 'PUT kv:8000/keys/{key} {value}', read: 'GET kv:8000/keys/{key}' }),
 * });
 */
export function httpKeyValue(options: HttpKeyValueOptions): Required<TestFunctions> & { readonly test: typeof LOAD } {
  const store = checkArguments(rememberCaller(httpKeyValue), () => readStore(options));
  const functions: Required<TestFunctions> = {
    setup: (context) => store.clientOf(context).waitUntilServed(),
    workload: {
      insert(context) {
        const client = store.clientOf(context);
        return client.cluster.step(context, (member, value) => client.write(member, value));
      },
      write(context) {
        const client = store.clientOf(context);
        const key = context.random.pick(SHARED_KEYS);
        return client.cluster.step(context, (member, value) => client.write(member, value, key));
      },
      read(context) {
        const client = store.clientOf(context);
        // The user's own `setup` may have written nothing.
        const keys = client.keys.length > 0 ? client.keys : SHARED_KEYS;
        const key = context.random.pick(context.random.chance(NEWEST_PPM) ? keys.slice(-1) : keys);
        return client.cluster.step(context, (member) => client.read(member, key));
      },
    },
    finalCheck: (context) => store.clientOf(context).readEverything(),
  };
  for (const each of listFunctions(functions)) storesOfFunctions.set(each, store);
  return { ...functions, test: LOAD };
}

/** Returns undefined if none of the functions comes from `httpKeyValue`. */
export function findStore(functions: TestFunctions): Store | undefined {
  return listFunctions(functions).flatMap((each) => storesOfFunctions.get(each) ?? [])[0];
}

/** Whether the final check is known to notice a loss of all data: it reads the key that the setup has written. */
export function noticesLoss({ setup, finalCheck }: TestFunctions): boolean {
  return [setup, finalCheck].every((each) => each !== undefined && storesOfFunctions.has(each));
}

/** Returns the checks that these functions bring along. */
export function checksOf(functions: TestFunctions): Check[] {
  return findStore(functions) === undefined ? [] : [linearizable(register())];
}

/** Throws ContractError if a ready-made function calls a group that the scenario lacks. */
export function bindGroup(functions: TestFunctions, { roster }: Cluster): void {
  const group = findStore(functions)?.group;
  if (group !== undefined) checkName(group, Object.keys(roster.groups), `group '${group}' in \`write\``);
}

function listFunctions({ setup, workload = {}, finalCheck }: TestFunctions): object[] {
  return [setup, ...Object.values(workload), finalCheck].filter((each) => each !== undefined);
}

const BODY_PATTERN = s.satisfying(types.isRegExp, 'a regular expression for the response body');
const OPTIONS = s.object<HttpKeyValueOptions>({
  write: s.anything,
  read: s.anything,
  missing: BODY_PATTERN,
  refusal: BODY_PATTERN,
  timeout: DURATION,
});

function readStore(options: HttpKeyValueOptions): Store {
  s.checkOptions(options, OPTIONS, 'httpKeyValue()');
  const { missing, refusal, timeout = '2s' } = options;
  const write = new RequestTemplate('write', options.write);
  const read = new RequestTemplate('read', options.read);
  if (!write.hasValue) throw new ContractError('`write` sends no value: expected {value} in its path or its body');
  if (read.hasValue) throw new ContractError('`read` has {value}: expected only {key}');
  if (read.group !== write.group)
    throw new ContractError(`\`read\` calls ${read.group}: expected ${write.group}, like \`write\``);
  const settings = { missing, refusal, timeoutMicros: toMicros(timeout, '`timeout`') };
  const clients = new WeakMap<ClientHost, KeyValueClient>();
  return {
    group: write.group,
    clientOf(context) {
      const host = (context as ClientContext)[CLIENT_HOST];
      const store = host.findStore();
      if (store === undefined)
        host.refuse(
          'all functions of httpKeyValue() are wrapped, so nothing checks its history: expected at least one of them directly in `setup`, `workload` or `finalCheck`',
        );
      if (store !== this) host.refuse('the scenario uses two httpKeyValue() clients: expected only one');
      if (!clients.has(host))
        clients.set(host, new KeyValueClient(new ClusterClient(host, write.group, settings), { write, read }));
      return clients.get(host)!;
    },
  };
}
