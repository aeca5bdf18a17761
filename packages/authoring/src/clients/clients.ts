/** Ready-made clients for common data types. Each draws its requests from the seed. */
import { casRegister, counter, keyValue, mutex, queue, setModel } from '@barksim/checkers';
import type { Typed } from '@barksim/sim-core';
import type { Program } from '../program.ts';
import { createClient, type ClientOptions, type ClientRequest, type ClientState } from './client-program.ts';

type Client<Message extends Typed> = Program<ClientState, Message>;

interface Request<Type extends string> extends ClientRequest {
  readonly type: Type;
}

/** The requests of `storeClients`. */
export type StoreRequest =
  | (Request<'get'> & { readonly key: string })
  | (Request<'put'> & { readonly key: string; readonly value: string });

/**
 * Clients of a key-value store. The result of a `get` is the value, or null if the key is absent.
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
  keys = ['x', 'y'],
  ...options
}: ClientOptions<StoreRequest, Message> & { readonly keys?: readonly string[] }): Client<Message> {
  return createClient(
    {
      records: keyValue(),
      draw(random, id, name): StoreRequest {
        const key = random.pick(keys);
        return random.chance(500_000) ? { type: 'get', id, key } : { type: 'put', id, key, value: `${name}-${id}` };
      },
    },
    options,
  );
}

/** The requests of `registerClients`. */
export type RegisterRequest =
  | Request<'read'>
  | (Request<'write'> & { readonly value: string })
  | (Request<'cas'> & { readonly expected: unknown; readonly value: string });

/**
 * Clients of a register. The result of `cas` (compare-and-set) is whether it replaced the expected value.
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
      draw(random, id, name, last): RegisterRequest {
        const value = `${name}-${id}`;
        const type = random.pick(['read', 'read', 'write', 'cas'] as const);
        if (type === 'read') return { type, id };
        if (type === 'write') return { type, id, value };
        return { type, id, expected: last?.request.type === 'read' ? last.result : null, value };
      },
    },
    options,
  );
}

/** The requests of `counterClients`. */
export type CounterRequest = Request<'read'> | (Request<'add'> & { readonly value: number });

/**
 * Clients of a counter. The result of a `read` is a number.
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
      draw: (random, id): CounterRequest =>
        random.chance(500_000) ? { type: 'read', id } : { type: 'add', id, value: random.int(1, 5) },
    },
    options,
  );
}

/** The requests of `setClients`. */
export type SetRequest = Request<'read'> | (Request<'add'> & { readonly value: string });

/**
 * Clients of a set that only grows. The result of a `read` is a list of all elements.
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
      draw: (random, id, name): SetRequest =>
        random.chance(300_000) ? { type: 'read', id } : { type: 'add', id, value: `${name}-${id}` },
    },
    options,
  );
}

/** The requests of `queueClients`. */
export type QueueRequest = Request<'dequeue'> | (Request<'enqueue'> & { readonly value: string });

/**
 * Clients of a queue. The result of a `dequeue` is the element, or null if the queue is empty.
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
      draw: (random, id, name): QueueRequest =>
        random.chance(500_000) ? { type: 'dequeue', id } : { type: 'enqueue', id, value: `${name}-${id}` },
    },
    options,
  );
}

/** The requests of `lockClients`. */
export type LockRequest = Request<'acquire' | 'release'>;

/**
 * Clients that acquire and release a lock, and never give up. Check them with `mutualExclusion()`.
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
 * Whether the client has acquired the lock, and has not started to release it.
 *
 * @example
 * import { holdsLock, type NodeView } from 'barksim';
 *
 * const holderOf = (clients: readonly NodeView[]) => clients.find(({ isUp, state }) => isUp && holdsLock(state));
 */
export function holdsLock({ last, current }: ClientState): boolean {
  return last?.request.type === 'acquire' && current === null;
}

/** Reads a list, or appends a value to it. */
export type TransactionStep =
  | readonly [f: 'r', key: string, value: null]
  | readonly [f: 'append', key: string, value: string];

/** The requests of `transactionClients`. */
export type TransactionRequest = Request<'txn'> & { readonly value: readonly TransactionStep[] };

/**
 * Clients of a database of lists. The result of a transaction is the list of its steps, in which each `r` has the list
 * that it read: `[['r', 'x', ['client1-1']], ['append', 'y', 'client1-2']]`.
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
  return createClient(
    {
      records: 'transactions',
      draw(random, id, name): TransactionRequest {
        const steps = Array.from({ length: random.int(1, 4) }, (_, place): TransactionStep => {
          const key = random.pick(keys);
          return random.chance(500_000) ? ['r', key, null] : ['append', key, `${name}-${id}.${place + 1}`];
        });
        return { type: 'txn', id, value: steps };
      },
    },
    options,
  );
}
