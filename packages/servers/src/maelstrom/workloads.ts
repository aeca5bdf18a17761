/** Requests and checks for https://github.com/jepsen-io/maelstrom/blob/main/doc/workloads.md */
import { linearizable, SECOND, uniqueResults, type Check, type Micros, type RandomStream } from '@barksim/authoring';
import type { Finding } from '@barksim/authoring/internal';
import { casRegister } from '@barksim/authoring/protocols';
import type { OperationRecord } from '@barksim/sim-core';
import type { Introduce } from './program-node.ts';
import { ERROR_CODES, type Body } from './protocol.ts';

interface Operation {
  /** Generates a request's fields, and the fields to record in the history. `unique` differs for every request. */
  readonly draw?: (random: RandomStream, unique: number, nowMicros: Micros) => [request: Body, recorded: Body];
  /** Describes a valid reply. */
  readonly reply: string;
  readonly isValid?: (reply: Body, request: Body) => boolean;
  readonly resultOf?: (reply: Body) => unknown;
  /** Maps error codes that represent valid outcomes, such as "key does not exist", to the results to record. */
  readonly resultsOfErrors?: Readonly<Record<number, unknown>>;
}

export interface Workload {
  readonly nodeCount: number;
  /** The number of clients that talk to each node. Default: 1. */
  readonly clientsPerNode?: number;
  /** Whether non-leaders may reject all requests. If so, clients try other nodes once the faults have ended. */
  readonly mayHaveLeader?: true;
  /** Whether every request must succeed until the first fault. */
  readonly neverFails?: true;
  /** The operations, keyed by request type. */
  readonly operations: Readonly<Record<string, Operation>>;
  /** How long a client waits for a reply. Default: 5 s, as in Maelstrom. */
  readonly timeoutMicros?: Micros;
  /** How long to send requests and inject faults. Default: 10 s. */
  readonly loadMicros?: Micros;
  readonly introduce?: Introduce;
  readonly checks?: readonly Check[];
  /** For eventually consistent workloads, checks one final read on each node against all the writes. */
  readonly finalRead?: {
    readonly name: string;
    check(result: any, writes: readonly OperationRecord[]): Finding | undefined;
  };
}

/** The largest random value. It is small so that compare-and-set often succeeds. */
const MAX_VALUE = 4;
/** How often clients switch to a new key, so that timed-out operations don't pile up and slow down the checker. */
const KEY_MICROS: Micros = 10 * SECOND;

const keyAt = (nowMicros: Micros): number => Math.floor(nowMicros / KEY_MICROS);
const twice = (fields: Body): [Body, Body] => [fields, fields];

export const WORKLOADS: Readonly<Record<string, Workload>> = {
  echo: {
    nodeCount: 1,
    neverFails: true,
    operations: {
      echo: {
        draw: (_random, unique) => twice({ echo: `Please echo ${unique}` }),
        reply: 'echo_ok with the same "echo"',
        isValid: (reply, request) => reply['echo'] === request['echo'],
      },
    },
  },
  'unique-ids': {
    nodeCount: 3,
    neverFails: true,
    operations: {
      generate: {
        reply: 'generate_ok with an "id"',
        isValid: ({ id }) => id !== undefined,
        resultOf: ({ id }) => id?.$integer ?? id,
      },
    },
    checks: [uniqueResults()],
  },
  broadcast: {
    nodeCount: 5,
    introduce: (nodes) => [{ type: 'topology', topology: gridOf(nodes) }],
    operations: {
      broadcast: { draw: (_random, value) => [{ message: value }, { value }], reply: 'broadcast_ok' },
      read: {
        reply: 'read_ok with a list "messages"',
        // Go writes an empty list as null.
        isValid: ({ messages }) => messages === null || Array.isArray(messages),
        resultOf: ({ messages }) => messages ?? [],
      },
    },
    finalRead: { name: 'each node gets all acknowledged messages', check: checkMessages },
  },
  'g-counter': {
    nodeCount: 3,
    operations: {
      add: { draw: (random) => twice({ delta: random.int(0, MAX_VALUE) }), reply: 'add_ok' },
      read: {
        reply: 'read_ok with an integer "value"',
        isValid: ({ value }) => Number.isInteger(value),
        resultOf: ({ value }) => value,
      },
    },
    finalRead: { name: 'each node reads the sum of all additions', check: checkSum },
  },
  'lin-kv': {
    nodeCount: 3,
    clientsPerNode: 2,
    mayHaveLeader: true,
    timeoutMicros: SECOND,
    // The Raft implementation in Maelstrom's tutorial takes up to 4 s to elect a leader.
    loadMicros: 30 * SECOND,
    operations: {
      read: {
        draw: (_random, _unique, nowMicros) => twice({ key: keyAt(nowMicros) }),
        reply: 'read_ok with a "value"',
        isValid: ({ value }) => value !== undefined,
        resultOf: ({ value }) => value,
        resultsOfErrors: { [ERROR_CODES.keyDoesNotExist]: null },
      },
      write: {
        draw: (random, _unique, nowMicros) => twice({ key: keyAt(nowMicros), value: random.int(0, MAX_VALUE) }),
        reply: 'write_ok',
      },
      cas: {
        draw(random, _unique, nowMicros) {
          const key = keyAt(nowMicros);
          const from = random.int(0, MAX_VALUE);
          const to = random.int(0, MAX_VALUE);
          return [
            { key, from, to },
            { key, expected: from, value: to },
          ];
        },
        reply: 'cas_ok',
        resultOf: () => true,
      },
    },
    checks: [linearizable(casRegister())],
  },
};

/** Returns each node's neighbors in a square grid, which is Maelstrom's default topology. */
function gridOf(nodes: readonly string[]): Record<string, string[]> {
  const side = Math.ceil(Math.sqrt(nodes.length));
  const distance = (one: number, other: number): number =>
    Math.abs((one % side) - (other % side)) + Math.abs(Math.floor(one / side) - Math.floor(other / side));
  return Object.fromEntries(nodes.map((name, at) => [name, nodes.filter((_, other) => distance(at, other) === 1)]));
}

function checkMessages(messages: readonly unknown[], writes: readonly OperationRecord[]): Finding | undefined {
  const lost = writes.filter(({ outcome, operation }) => outcome === 'ok' && !messages.includes(operation.value));
  if (lost.length > 0)
    return {
      seen: `is missing message ${lost[0]!.operation.value}${lost.length > 1 ? ' and later ones' : ''}`,
      evidence: lost[0]!.returnedEventIndex,
    };
  const invented = messages.find((message) => !writes.some(({ operation }) => operation.value === message));
  return invented === undefined ? undefined : { seen: `has ${JSON.stringify(invented)}, which no client sent` };
}

function checkSum(value: number, writes: readonly OperationRecord[]): Finding | undefined {
  const sumOf = (records: readonly OperationRecord[]): number =>
    records.reduce((sum, { operation }) => sum + operation.delta, 0);
  const least = sumOf(writes.filter(({ outcome }) => outcome === 'ok'));
  const most = sumOf(writes.filter(({ outcome }) => outcome !== 'failed'));
  if (value >= least && value <= most) return undefined;
  return { seen: `reads ${value}, but the sum is ${least === most ? least : `between ${least} and ${most}`}` };
}
