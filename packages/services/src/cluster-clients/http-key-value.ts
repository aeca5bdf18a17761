/** A built-in workload and checks for a replicated key-value store with an HTTP API. */
import { types } from 'node:util';
import { linearizable, type Check, type Duration } from '@barksim/authoring';
import { DURATION, toMicros, type Cluster } from '@barksim/authoring/internal';
import { register } from '@barksim/checkers';
import { checkArguments, checkName, ContractError, rememberCaller } from '@barksim/sim-core';
import * as s from '@barksim/sim-core/schema';
import { MAX_VALUE_BYTES, TEST_NODE } from '../workload/planned-steps.ts';
import type { TestContext, TestFunctions } from '../workload/test-options.ts';
import { CLIENT_HOST, ClusterClient, type ClientContext, type ClientHost } from './cluster-client.ts';
import { KeyValueClient } from './key-value-client.ts';
import { RequestTemplate } from './request-template.ts';

/**
 * Write each request as a method, `GROUP:PORT/PATH` and an optional body. The `{key}` and `{value}` placeholders are
 * replaced with strings that need no escaping.
 */
export interface HttpKeyValueOptions {
  /** The write request, such as `PUT kv:8000/keys/{key} {value}`. A 2xx response must mean the value is stored. */
  readonly write: string;
  /**
   * The read request, such as `GET kv:8000/keys/{key}`. The value can appear anywhere in the response body. Status 404
   * means that the key doesn't exist.
   */
  readonly read: string;
  /** Matches response bodies that mean the key doesn't exist, such as `/key not found/`. */
  readonly missing?: RegExp;
  /** Matches response bodies that signal a refusal despite a 2xx or 404 status, such as `/not the leader/`. */
  readonly refusal?: RegExp;
  /** How long a client waits for a response before it tries the next member. Default: 2 s. */
  readonly timeout?: Duration;
  /**
   * The size up to which values are padded, depending on the seed. 0 keeps them short and alphanumeric. Default:
   * 16,384, or 0 if `{value}` is in the path.
   */
  readonly maxValueBytes?: number;
}

interface Store {
  readonly group: string;
  readonly maxValueBytes: number;
  clientOf(context: TestContext): KeyValueClient;
}

/**
 * The default number of clients and steps. It is high because faults only reveal bugs under traffic, and extra requests
 * cost little compared with simulating the cluster itself.
 */
const LOAD = { clients: 5, steps: 60 };
/** Spans several pages, but stays below the body limits of common HTTP servers. */
const DEFAULT_VALUE_BYTES = 16_384;
/** Keys that all clients write to. There are only two, so that writes race. */
const SHARED_KEYS = ['key1', 'key2'];
/** Probability that a read asks for the most recent write, which a stale member is most likely to be missing. */
const NEWEST_PPM = 600_000;

/** Tags the functions that `httpKeyValue` returns, so that a scenario using any of them gets the history check. */
const storesOfFunctions = new WeakMap<object, Store>();

/**
 * Returns scenario options that test a replicated key-value store. Clients write and read many keys on all members of
 * the cluster, with a burst of requests around each fault. The history is checked for linearizability, in addition to
 * the scenario's own `checks`. Once the faults are over, the cluster must accept a write, every member must respond,
 * and members that serve reads must have every acknowledged write.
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

/** Returns the key-value store that these functions test, or undefined if none of them comes from `httpKeyValue`. */
export function findStore(functions: TestFunctions): Store | undefined {
  return listFunctions(functions).flatMap((each) => storesOfFunctions.get(each) ?? [])[0];
}

/** Whether the setup comes from `httpKeyValue`, which retries its requests, so that faults may interrupt it. */
export function hasRetryingSetup({ setup }: TestFunctions): boolean {
  return setup !== undefined && storesOfFunctions.has(setup);
}

/** Whether the final check is known to detect total data loss, because it reads the key that the setup wrote. */
export function noticesLoss({ setup, finalCheck }: TestFunctions): boolean {
  return [setup, finalCheck].every((each) => each !== undefined && storesOfFunctions.has(each));
}

/** Returns the history checks that `httpKeyValue` adds, if the functions come from it. */
export function checksOf(functions: TestFunctions): Check[] {
  return findStore(functions) === undefined ? [] : [linearizable(register())];
}

/** Throws ContractError if the `httpKeyValue` requests are addressed to a node group that isn't in the scenario. */
export function bindGroup(functions: TestFunctions, { roster }: Cluster): void {
  const group = findStore(functions)?.group;
  const servers = Object.keys(roster.groups).filter((name) => name !== TEST_NODE);
  if (group !== undefined) checkName(group, servers, `group '${group}' in \`write\``);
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
  maxValueBytes: s.integer(0, MAX_VALUE_BYTES),
});

function readStore(options: HttpKeyValueOptions): Store {
  s.checkOptions(options, OPTIONS, 'httpKeyValue()');
  const { missing, refusal, timeout = '2s' } = options;
  const write = new RequestTemplate('write', options.write);
  const read = new RequestTemplate('read', options.read);
  if (!write.hasValue) throw new ContractError('`write` must contain {value} in its path or body');
  if (read.hasValue) throw new ContractError('`read` must not contain {value}, only {key}');
  if (read.group !== write.group)
    throw new ContractError(`\`read\` calls ${read.group}, but \`write\` calls ${write.group}: use the same group`);
  const settings = { missing, refusal, timeoutMicros: toMicros(timeout, '`timeout`') };
  const clients = new WeakMap<ClientHost, KeyValueClient>();
  return {
    group: write.group,
    maxValueBytes: options.maxValueBytes ?? (write.hasValueInPath ? 0 : DEFAULT_VALUE_BYTES),
    clientOf(context) {
      const host = (context as ClientContext)[CLIENT_HOST];
      const store = host.findStore();
      if (store === undefined)
        host.refuse(
          'barksim cannot check the history if httpKeyValue() functions are only called from your own functions: ' +
            'pass at least one of them directly to `setup`, `workload` or `finalCheck`',
        );
      if (store !== this) host.refuse('the scenario uses two httpKeyValue() clients, but only one is supported');
      if (!clients.has(host))
        clients.set(host, new KeyValueClient(new ClusterClient(host, write.group, settings), { write, read }));
      return clients.get(host)!;
    },
  };
}
