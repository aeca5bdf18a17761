/** A Redis server: the commands of version 7.2 on strings, lists, hashes, sets and sorted sets, without a cluster. */
import type { Server } from 'node:net';
import { Journal, type Persistence } from '../journal.ts';
import { Connection, feedSession, listen, type PortOptions } from '../process/listen.ts';
import { offerTables } from '../process/offer-tables.ts';
import type { TemporaryServer } from '../temporary/temporary-server.ts';
import { parseFloatArgument, parseInteger } from './arguments.ts';
import { Client } from './client.ts';
import type { Call, Command } from './command.ts';
import { CONNECTION_COMMANDS } from './commands/connection.ts';
import { HASH_COMMANDS } from './commands/hashes.ts';
import { KEY_COMMANDS } from './commands/keys.ts';
import { LIST_COMMANDS } from './commands/lists.ts';
import { PUB_SUB_COMMANDS } from './commands/pub-sub.ts';
import { SCRIPT_COMMANDS } from './commands/scripts.ts';
import { SET_COMMANDS } from './commands/sets.ts';
import { SORTED_SET_COMMANDS } from './commands/sorted-sets.ts';
import { STRING_COMMANDS } from './commands/strings.ts';
import { TRANSACTION_COMMANDS } from './commands/transactions.ts';
import { Database } from './database.ts';
import { NULL_ARRAY, RedisError, status, type Reply } from './reply.ts';
import { ScriptEngine } from './lua/script-engine.ts';
import { tablesOfKeys } from './tables.ts';

export interface RedisSettings extends PortOptions {
  readonly persistence: Persistence;
}

const DATABASE_COUNT = 16;

const COMMANDS: ReadonlyMap<string, Command> = new Map(
  Object.entries({
    ...CONNECTION_COMMANDS,
    ...KEY_COMMANDS,
    ...STRING_COMMANDS,
    ...HASH_COMMANDS,
    ...LIST_COMMANDS,
    ...SET_COMMANDS,
    ...SORTED_SET_COMMANDS,
    ...TRANSACTION_COMMANDS,
    ...PUB_SUB_COMMANDS,
    ...SCRIPT_COMMANDS,
  }),
);

/** Commands that run at once after MULTI. */
const NOT_QUEUED = /^(multi|exec|discard|watch|quit|reset)$/;
const FOR_SUBSCRIBERS = /^([ps]?(un)?subscribe|ping|quit|reset)$/;

/** A client that waits for an element in one of its keys. */
interface Waiter {
  readonly client: Client;
  readonly db: Database;
  readonly keys: readonly string[];
  readonly timer: NodeJS.Timeout | undefined;
  /** Returns undefined if the key has no element. */
  readonly attempt: (key: string) => Reply | undefined;
}

export class RedisServer {
  readonly databases: readonly Database[] = Array.from({ length: DATABASE_COUNT }, () => new Database(() => this.#now));
  readonly clients = new Set<Client>();
  readonly scripts = new ScriptEngine();
  readonly #journal: Journal;
  #now = Date.now();
  #lastClientId = 0;
  /** In the order in which they started to wait. */
  readonly #waiters = new Set<Waiter>();
  /** Clients whose blocking command has ended, and who may have sent more requests. */
  readonly #resumed = new Set<Client>();
  readonly #withOutput = new Set<Client>();
  /** Keys whose changes are not in the journal, by database. */
  readonly #unsaved: readonly Set<string>[] = this.databases.map(() => new Set());
  /** Whether a transaction or a script is running. Blocking commands then do not wait. */
  #isAtomic = false;

  constructor(persistence: Persistence) {
    this.#journal = new Journal(persistence, (changes: readonly [number, string, any][]) => {
      for (const [index, key, stored] of changes) this.databases[index]!.restore(key, stored);
    });
  }

  connect(connection: Connection): Client {
    this.#lastClientId += 1;
    const client = new Client(this, connection, this.#lastClientId);
    this.clients.add(client);
    return client;
  }

  removeClient(client: Client): void {
    this.clients.delete(client);
    for (const waiter of this.#waiters) if (waiter.client === client) this.#endWaiting(waiter);
    this.#resumed.delete(client);
  }

  /** Throws RedisError if there is no such database. */
  database(index: string): Database {
    const db = this.databases[parseInteger(index)];
    if (db === undefined) throw new RedisError('ERR DB index is out of range');
    return db;
  }

  /** Executes a request of a client, or adds it to the transaction of the client. */
  handle(client: Client, words: readonly string[]): void {
    const name = words[0]!.toLowerCase();
    const { transaction } = client;
    this.#now = Date.now();
    if (client.isSubscriber && !FOR_SUBSCRIBERS.test(name)) {
      const text = `ERR Can't execute '${name}': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context`;
      client.reply({ kind: 'error', text });
      return;
    }
    if (transaction !== undefined && !NOT_QUEUED.test(name)) {
      const problem = findProblem(words);
      if (problem === undefined) transaction.requests.push(words);
      else transaction.hasError = true;
      client.reply(problem ?? status('QUEUED'));
      return;
    }
    const reply = this.run(client, words);
    if (reply !== undefined) client.reply(reply);
    this.#serveWaiters();
  }

  /** Executes a command. Returns undefined if the command has replied itself, or replies later. */
  run(client: Client, words: readonly string[]): Reply | undefined {
    const problem = findProblem(words);
    if (problem !== undefined) return problem;
    const [first, ...args] = words as [string, ...string[]];
    const name = first.toLowerCase();
    try {
      return COMMANDS.get(name)![1]({ name, client, db: client.db, server: this, now: this.#now }, ...args);
    } catch (error) {
      if (error instanceof RedisError) return { kind: 'error', text: error.message };
      throw error;
    }
  }

  runAtomically<Result>(action: () => Result): Result {
    const wasAtomic = this.#isAtomic;
    this.#isAtomic = true;
    try {
      return action();
    } finally {
      this.#isAtomic = wasAtomic;
    }
  }

  /**
   * Calls `attempt` for each key until it returns a reply. If there is none, the client waits until one of the keys has
   * changed, or for `timeout` seconds. 0 means forever.
   */
  waitForKeys(
    { client, db }: Call,
    keys: readonly string[],
    timeout: string,
    attempt: Waiter['attempt'],
  ): Reply | undefined {
    const seconds = parseFloatArgument(timeout, 'timeout is not a float or out of range');
    if (seconds < 0) throw new RedisError('ERR timeout is negative');
    for (const key of keys) {
      const reply = attempt(key);
      if (reply !== undefined) return reply;
    }
    if (this.#isAtomic) return NULL_ARRAY;
    const expire = (): void => {
      this.#endWaiting(waiter);
      client.reply(NULL_ARRAY);
      this.flush();
    };
    const timer = seconds === 0 ? undefined : setTimeout(expire, seconds * 1_000);
    const waiter: Waiter = { client, db, keys, timer, attempt };
    client.isBlocked = true;
    this.#waiters.add(waiter);
    return undefined;
  }

  #endWaiting(waiter: Waiter): void {
    clearTimeout(waiter.timer);
    this.#waiters.delete(waiter);
    waiter.client.isBlocked = false;
    this.#resumed.add(waiter.client);
  }

  /** Gives elements to the clients that wait for them: by key in the order of changes, then by who has waited longest. */
  #serveWaiters(): void {
    for (const [index, db] of this.databases.entries()) {
      // An element that moves to another list adds a key to the loop.
      for (const key of db.changedKeys) {
        for (const waiter of this.#waiters) {
          if (waiter.db !== db || !waiter.keys.includes(key)) continue;
          const reply = attemptOrSkip(waiter, key);
          if (reply === undefined) continue;
          this.#endWaiting(waiter);
          waiter.client.reply(reply);
        }
        this.#unsaved[index]!.add(key);
        db.changedKeys.delete(key);
      }
    }
  }

  noteOutput(client: Client): void {
    this.#withOutput.add(client);
  }

  /** Makes the changes durable, then sends the replies. */
  flush(): void {
    for (const client of this.#resumed) {
      this.#resumed.delete(client);
      client.executeRequests();
    }
    const changes = this.#unsaved.flatMap((keys, index) =>
      [...keys].map((key) => [index, key, this.databases[index]!.store(key)]),
    );
    if (changes.length > 0) this.#journal.append(changes);
    for (const keys of this.#unsaved) keys.clear();
    for (const client of this.#withOutput) client.sendOutput();
    this.#withOutput.clear();
  }
}

/** A key can have a type that the client does not wait for. */
function attemptOrSkip({ attempt }: Waiter, key: string): Reply | undefined {
  try {
    return attempt(key);
  } catch (error) {
    if (error instanceof RedisError) return undefined;
    throw error;
  }
}

/** Returns the error for an unknown command or a wrong number of arguments. */
function findProblem(words: readonly string[]): Reply | undefined {
  const [name, ...args] = words as [string, ...string[]];
  const command = COMMANDS.get(name.toLowerCase());
  if (command === undefined) {
    const start = args.map((arg) => `'${arg}' `).join('');
    const hint = "(barksim's model of Redis lacks it; use redisServer({ real: true }))";
    return { kind: 'error', text: `ERR unknown command '${name}', with args beginning with: ${start}${hint}` };
  }
  const [arity] = command;
  if (arity < 0 ? words.length >= -arity : words.length === arity) return undefined;
  return { kind: 'error', text: `ERR wrong number of arguments for '${name.toLowerCase()}' command` };
}

export function startRedis({ persistence, ...options }: RedisSettings): Server {
  const server = new RedisServer(persistence);
  offerTables(() =>
    tablesOfKeys(server.databases.flatMap((db, database) => db.listLasting().map((key) => ({ database, ...key })))),
  );
  return listen(options, (connection) => server.connect(connection));
}

export function temporaryRedis(): TemporaryServer {
  const server = new RedisServer('never');
  return { serve: (client) => feedSession(client, server.connect(new Connection(client, {}))) };
}
