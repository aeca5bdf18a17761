/** A session of barksim itself, for checks and for the debugger. It sees what has been committed. */
import type { SqlBatch, SqlConversation } from '@barksim/wire';
import type { ServerLink } from '../real/server-link.ts';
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

  /** `onSecret` gets the values of secret columns. */
  constructor(dialect: Dialect, link: ServerLink, database: string, onSecret: (value: string) => void = () => {}) {
    this.#dialect = dialect;
    this.#link = link;
    this.#database = database;
    this.#onSecret = onSecret;
  }

  ask(sql: string): SqlBatch | undefined {
    const session = this.#session ?? this.#open();
    while (session.conversation.isClientsTurn) {
      session.login ??= this.#dialect.encodeLogin(this.#database, session.conversation);
      const step = session.login.shift();
      if (step === undefined) return this.#send(session, this.#dialect.encodeQuery(sql));
      this.#send(session, step);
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
    return conversation.isClientsTurn ? batch : undefined;
  }
}
