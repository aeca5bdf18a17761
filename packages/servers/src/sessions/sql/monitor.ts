/** A session of barksim itself, for checks and for the debugger. It sees what has been committed. */
import type { SqlBatch, SqlConversation } from '@barksim/wire';
import type { ServerLink } from '../../supervised/server-link.ts';
import type { Asker, Dialect } from './dialect.ts';

interface MonitorSession {
  readonly connection: number;
  readonly conversation: SqlConversation;
  /** The requests of the login that are still to be sent. Undefined until the server waits for the first one. */
  login?: string[];
}

export class Monitor implements Asker {
  readonly #dialect: Dialect;
  readonly #link: ServerLink;
  readonly #database: string;
  readonly #onSecret: (value: string) => void;
  /** Undefined until the first query, and after the server has ended the session. */
  #session: MonitorSession | undefined = undefined;
  /** The last query that has got no reply at once. */
  #late: SqlBatch | undefined = undefined;

  /** `onSecret` gets the values of secret columns. */
  constructor(dialect: Dialect, link: ServerLink, database: string, onSecret: (value: string) => void = () => {}) {
    this.#dialect = dialect;
    this.#link = link;
    this.#database = database;
    this.#onSecret = onSecret;
  }

  /** An asker for queries that cannot be repeated later. It may move the clock of the server ahead of that of its node. */
  get patient(): Asker {
    const { patienceMicros } = this.#dialect;
    if (patienceMicros === undefined) return this;
    return { ask: (sql) => this.ask(sql, (isDone) => this.#link.runUntil(isDone, patienceMicros)) };
  }

  /** Returns true once after a query has succeeded too late for its caller, who should then ask again. */
  takeLateReply(): boolean {
    const late = this.#late;
    if (late === undefined || this.#session?.conversation.isClientsTurn !== true) return false;
    this.#late = undefined;
    return late.error === undefined;
  }

  /** `waitUntil` lets the clock of the server run. Without it, a reply must come at once. */
  ask(sql: string, waitUntil?: (isDone: () => boolean) => unknown): SqlBatch | undefined {
    const session = this.#session ?? this.#open();
    const isIdle = (): boolean => session.conversation.isClientsTurn;
    const awaitTurn = (): boolean => {
      waitUntil?.(isIdle);
      return isIdle();
    };
    while (awaitTurn()) {
      session.login ??= this.#dialect.encodeLogin(this.#database, session.conversation);
      const step = session.login.shift();
      const batch = this.#send(session, step ?? this.#dialect.encodeQuery(sql));
      if (step !== undefined) continue;
      if (awaitTurn()) return batch;
      this.#late = batch;
      break;
    }
    return undefined;
  }

  #open(): MonitorSession {
    const conversation = this.#dialect.follow({ onSecret: this.#onSecret });
    let isClosed = false;
    const connection = this.#link.connect({
      onData: (bytes) => conversation.fromServer(bytes),
      onClose: () => {
        isClosed = true;
        this.#session = undefined;
      },
    });
    const session = { connection, conversation };
    if (!isClosed) this.#session = session;
    return session;
  }

  #send({ connection, conversation }: MonitorSession, bytes: string): SqlBatch | undefined {
    conversation.fromClient(bytes);
    const batch = conversation.pending.at(-1);
    this.#link.send(connection, bytes);
    return batch;
  }
}
