/** barksim's own SQL session, used for checks and the debugger. It only sees committed data. */
import type { SqlBatch, SqlConversation } from '@barksim/wire';
import type { ServerLink } from '../../supervised/server-link.ts';
import type { Asker, Dialect } from './dialect.ts';

interface MonitorSession {
  readonly connection: number;
  readonly conversation: SqlConversation;
  /** The login requests that remain to be sent. Undefined until the server is ready for the first one. */
  login?: string[];
}

export class Monitor implements Asker {
  readonly #dialect: Dialect;
  readonly #link: ServerLink;
  readonly #database: string;
  readonly #onSecret: (value: string) => void;
  /** Undefined until the first query, and after the server has ended the session. */
  #session: MonitorSession | undefined = undefined;
  /** The last query that didn't get an immediate reply. */
  #late: SqlBatch | undefined = undefined;

  /** `onSecret` is called with each value from a sensitive column, such as a password, so reports can redact it. */
  constructor(dialect: Dialect, link: ServerLink, database: string, onSecret: (value: string) => void = () => {}) {
    this.#dialect = dialect;
    this.#link = link;
    this.#database = database;
    this.#onSecret = onSecret;
  }

  /** Runs queries like `ask`, but waits for the reply, which may advance the server's clock. */
  get blocking(): Asker {
    const { replyTimeoutMicros } = this.#dialect;
    if (replyTimeoutMicros === undefined) return this;
    return { ask: (sql) => this.ask(sql, (isDone) => this.#link.runUntil(isDone, replyTimeoutMicros)) };
  }

  /** Returns true, once, if a query succeeded after `ask` gave up on it. The caller should then retry. */
  takeLateReply(): boolean {
    const late = this.#late;
    if (late === undefined || this.#session?.conversation.isClientsTurn !== true) return false;
    this.#late = undefined;
    return late.error === undefined;
  }

  /** Runs a query. `waitUntil` advances the server's clock. If it is omitted, the reply must be immediate. */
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
