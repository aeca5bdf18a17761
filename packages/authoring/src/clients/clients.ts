/** Ready-made clients for common data types. The seed determines their requests. */
import { casRegister, counter, keyValue, mutex, queue, setModel } from '@barksim/checkers';
import { describeValue } from '@barksim/checkers/internal';
import type { ClientMix, Narrator, RandomStream, Typed } from '@barksim/sim-core';
import * as s from '@barksim/sim-core/schema';
import type { Program } from '../program.ts';
import {
  createClient,
  type ClientOptions,
  type ClientRequest,
  type ClientState,
  type LastOperation,
} from './client-program.ts';

type Client<Message extends Typed> = Program<ClientState, Message>;

interface Request<Type extends string> extends ClientRequest {
  readonly type: Type;
}

const KEYS_OPTION = s.object({ keys: s.nonEmpty(s.listOf(s.text), 'at least one key') });

/** A request sent by `storeClients`. */
export type StoreRequest =
  | (Request<'get'> & { readonly key: string })
  | (Request<'put'> & { readonly key: string; readonly value: string });

/**
 * Creates clients for a key-value store. A `get` must return the value, or null if the key doesn't exist.
 *
 * By default, the clients use the keys `x` and `y` or, in some runs, a new key for each write. Pass `keys` to restrict
 * them to a fixed set.
 *
 * @example
 * import { storeClients, type StoreRequest } from 'barksim';
 *
 * const client = storeClients<StoreRequest | { type: 'answer'; id: number; result: unknown }>({
 *   request: (request, node) => [node.find('server'), request],
 *   answers: { answer: (message) => message },
 * });
 */
export function storeClients<Message extends Typed>({
  keys,
  ...options
}: ClientOptions<StoreRequest, Message> & { readonly keys?: readonly string[] }): Client<Message> {
  s.checkOptions({ keys }, KEYS_OPTION, 'the clients');
  return createClient(
    {
      records: keyValue(),
      draw(random, id, name, last, mix): StoreRequest {
        const key = random.pick(keys ?? ['x', 'y']);
        const value = `${name}-${id}`;
        const isRead = random.chance(mix?.readPpm ?? 500_000);
        if (keys !== undefined || mix?.onlyAppends !== true)
          return isRead ? { type: 'get', id, key } : { type: 'put', id, key, value };
        const lastKey = (last?.request as StoreRequest | undefined)?.key ?? key;
        return isRead ? { type: 'get', id, key: lastKey } : { type: 'put', id, key: `key-${value}`, value };
      },
      readBack: ({ id, key }) => ({ [key]: { type: 'get', id, key } as const }),
    },
    options,
  );
}

/** A request sent by `registerClients`. */
export type RegisterRequest =
  | Request<'read'>
  | (Request<'write'> & { readonly value: string })
  | (Request<'cas'> & { readonly expected: unknown; readonly value: string });

/**
 * Creates clients for a register. A `cas` (compare-and-set) must return whether it replaced the expected value.
 *
 * @example
 * import { registerClients, type RegisterRequest } from 'barksim';
 *
 * const client = registerClients<RegisterRequest | { type: 'answer'; id: number; result: unknown }>({
 *   request: (request, node) => [node.find('server'), request],
 *   answers: { answer: (message) => message },
 * });
 */
export function registerClients<Message extends Typed>(
  options: ClientOptions<RegisterRequest, Message>,
): Client<Message> {
  return createClient(
    {
      records: casRegister(),
      readBack: ({ id }) => ({ register: { type: 'read', id } as const }),
      draw(random, id, name, last, mix): RegisterRequest {
        const value = `${name}-${id}`;
        if (mix?.onlyAppends === true) return drawReplacement({ id, value }, last, random.chance(mix.readPpm));
        const type = drawRegisterType(random, mix);
        if (type === 'read') return { type, id };
        if (type === 'write') return { type, id, value };
        return { type, id, expected: last?.request.type === 'read' ? last.result : null, value };
      },
    },
    options,
  );
}

function drawRegisterType(random: RandomStream, mix: ClientMix | null): RegisterRequest['type'] {
  if (mix === null) return random.pick(['read', 'read', 'write', 'cas']);
  return random.chance(mix.readPpm) ? 'read' : random.pick(['write', 'cas']);
}

/**
 * Returns a `cas` on the last value that the client saw, or a read if that value is unknown or `isRead` is set. Unlike
 * a blind write, a `cas` verifies the previous value, so it can't hide a lost write.
 */
function drawReplacement(
  next: { id: number; value: string },
  last: LastOperation | null,
  isRead: boolean,
): RegisterRequest {
  const request = last?.request as RegisterRequest | undefined;
  if (!isRead && request?.type === 'read')
    return { type: 'cas', id: next.id, expected: last!.result, value: next.value };
  if (!isRead && request?.type === 'cas' && last!.result === true)
    return { type: 'cas', id: next.id, expected: request.value, value: next.value };
  return { type: 'read', id: next.id };
}

/** A request sent by `counterClients`. */
export type CounterRequest = Request<'read'> | (Request<'add'> & { readonly value: number });

/**
 * Creates clients for a counter. A `read` must return a number.
 *
 * @example
 * import { counterClients, type CounterRequest } from 'barksim';
 *
 * const client = counterClients<CounterRequest | { type: 'answer'; id: number; result: unknown }>({
 *   request: (request, node) => [node.find('server'), request],
 *   answers: { answer: (message) => message },
 * });
 */
export function counterClients<Message extends Typed>(
  options: ClientOptions<CounterRequest, Message>,
): Client<Message> {
  return createClient(
    {
      records: counter(),
      draw: (random, id, _name, _last, mix): CounterRequest =>
        random.chance(mix?.readPpm ?? 500_000) ? { type: 'read', id } : { type: 'add', id, value: random.int(1, 5) },
      readBack: ({ id }) => ({ counter: { type: 'read', id } as const }),
    },
    options,
  );
}

/** A request sent by `setClients`. */
export type SetRequest = Request<'read'> | (Request<'add'> & { readonly value: string });

/**
 * Creates clients for a grow-only set. A `read` must return a list of all elements.
 *
 * @example
 * import { setClients, type SetRequest } from 'barksim';
 *
 * const client = setClients<SetRequest | { type: 'answer'; id: number; result: unknown }>({
 *   request: (request, node) => [node.find('server'), request],
 *   answers: { answer: (message) => message },
 * });
 */
export function setClients<Message extends Typed>(options: ClientOptions<SetRequest, Message>): Client<Message> {
  return createClient(
    {
      records: setModel(),
      draw: (random, id, name, _last, mix): SetRequest =>
        random.chance(mix?.readPpm ?? 300_000) ? { type: 'read', id } : { type: 'add', id, value: `${name}-${id}` },
      readBack: ({ id }) => ({ set: { type: 'read', id } as const }),
    },
    options,
  );
}

/** A request sent by `queueClients`. */
export type QueueRequest = Request<'dequeue'> | (Request<'enqueue'> & { readonly value: string });

/**
 * Creates clients for a queue. A `dequeue` must return the element, or null if the queue is empty.
 *
 * @example
 * import { queueClients, type QueueRequest } from 'barksim';
 *
 * const client = queueClients<QueueRequest | { type: 'answer'; id: number; result: unknown }>({
 *   request: (request, node) => [node.find('server'), request],
 *   answers: { answer: (message) => message },
 * });
 */
export function queueClients<Message extends Typed>(options: ClientOptions<QueueRequest, Message>): Client<Message> {
  return createClient(
    {
      records: queue(),
      draw: (random, id, name, _last, mix): QueueRequest =>
        random.chance(mix?.readPpm ?? 500_000)
          ? { type: 'dequeue', id }
          : { type: 'enqueue', id, value: `${name}-${id}` },
      readBack: ({ type, id }) => (type === 'enqueue' ? { [id]: { type: 'dequeue', id } as const } : {}),
    },
    options,
  );
}

/** A request sent by `lockClients`. */
export type LockRequest = Request<'acquire' | 'release'>;

/**
 * Creates clients that acquire and release a lock, retrying indefinitely. Check them with `mutualExclusion()`.
 *
 * @example
 * import { lockClients, type LockRequest } from 'barksim';
 *
 * const client = lockClients<LockRequest | { type: 'answer'; id: number }>({
 *   request: (request, node) => [node.find('server'), request],
 *   answers: { answer: (message) => message },
 * });
 */
export function lockClients<Message extends Typed>(
  options: Omit<ClientOptions<LockRequest, Message>, 'attempts'>,
): Client<Message> {
  return createClient(
    {
      records: mutex(),
      draw: (_random, id, _name, last): LockRequest => ({
        type: last?.request.type === 'acquire' ? 'release' : 'acquire',
        id,
      }),
    },
    { ...options, attempts: Infinity },
  );
}

/**
 * Whether the client has acquired the lock and hasn't started releasing it.
 *
 * @example
 * import { holdsLock, type NodeView } from 'barksim';
 *
 * const holderOf = (clients: readonly NodeView[]) => clients.find(({ isUp, state }) => isUp && holdsLock(state));
 */
export function holdsLock({ last, current }: ClientState): boolean {
  return last?.request.type === 'acquire' && current === null;
}

/** A step in a transaction, which either reads a list or appends a value to it. */
export type TransactionStep =
  | readonly [f: 'r', key: string, value: null]
  | readonly [f: 'append', key: string, value: string];

/** A request sent by `transactionClients`. */
export type TransactionRequest = Request<'txn'> & { readonly value: readonly TransactionStep[] };

/**
 * Creates clients for a transactional database of lists. A transaction must return its steps, with each `r` step
 * containing the list that it read: `[['r', 'x', ['client1-1']], ['append', 'y', 'client1-2']]`.
 *
 * @example
 * import { transactionClients, type TransactionRequest } from 'barksim';
 *
 * const client = transactionClients<TransactionRequest | { type: 'answer'; id: number; result: unknown }>({
 *   request: (request, node) => [node.find('server'), request],
 *   answers: { answer: (message) => message },
 * });
 */
export function transactionClients<Message extends Typed>({
  keys = ['x', 'y', 'z'],
  ...options
}: ClientOptions<TransactionRequest, Message> & { readonly keys?: readonly string[] }): Client<Message> {
  s.checkOptions({ keys }, KEYS_OPTION, 'the clients');
  return createClient(
    {
      records: 'transactions',
      draw(random, id, name, _last, mix): TransactionRequest {
        const steps = Array.from({ length: random.int(1, 4) }, (_, place): TransactionStep => {
          const key = random.pick(keys);
          return random.chance(mix?.readPpm ?? 500_000)
            ? ['r', key, null]
            : ['append', key, `${name}-${id}.${place + 1}`];
        });
        return { type: 'txn', id, value: steps };
      },
      readBack: ({ id }) => ({
        lists: { type: 'txn', id, value: keys.map((key) => ['r', key, null] as const) } as const,
      }),
    },
    options,
  );
}

/** Shows a transaction as `txn append x "a", read y -> y is ["b"]`. */
export const TRANSACTION_NARRATOR: Narrator = {
  operation({ f, value: steps }) {
    if (!isListOfSteps(steps)) return `${f} ${describeValue(steps)}`;
    const texts = steps.map(([f, key, value]) => (f === 'r' ? `read ${key}` : `${f} ${key} ${describeValue(value)}`));
    return `${f} ${texts.join(', ')}`;
  },
  result(steps) {
    if (!isListOfSteps(steps)) return describeValue(steps);
    const reads = steps.filter(([f]) => f === 'r').map(([, key, list]) => `${key} is ${describeValue(list)}`);
    return reads.length === 0 ? 'ok' : reads.join(', ');
  },
};

function isListOfSteps(value: unknown): value is readonly TransactionStep[] {
  return Array.isArray(value) && value.length > 0 && value.every(Array.isArray);
}
