/** A session of barksim itself, for checks and for the debugger. It sees what has been committed. */
import { encodeLogin, encodeMessage, PostgresConversation, type SqlBatch } from '@barksim/wire/postgres';
import type { ServerLink } from '../real/server-link.ts';

export class Monitor {
  readonly #link: ServerLink;
  readonly #login: string;
  readonly #onSecret: (value: string) => void;
  /** Undefined until the first query, and after the server has ended the session. */
  #session: { readonly connection: number; readonly conversation: PostgresConversation } | undefined = undefined;

  /** `onSecret` gets the values of secret columns. */
  constructor(link: ServerLink, database: string, onSecret: (value: string) => void = () => {}) {
    this.#link = link;
    this.#onSecret = onSecret;
    this.#login = encodeLogin({
      user: 'postgres',
      database,
      application_name: 'barksim',
      // It must not hold up the clients, and the timeouts that they set do not apply to it.
      default_transaction_read_only: 'on',
      default_transaction_isolation: 'repeatable read',
      lock_timeout: '1ms',
      idle_session_timeout: '0',
    });
  }

  /** Returns undefined if the server cannot reply at once: it is starting, or a client has locked a whole table. */
  ask(sql: string): SqlBatch | undefined {
    const { connection, conversation } = this.#session ?? this.#open();
    if (conversation.pending.length > 0) return undefined;
    const batch = this.#send(connection, conversation, encodeMessage('Q', `${sql}\0`));
    return conversation.pending.length > 0 ? undefined : batch;
  }

  #open(): { readonly connection: number; readonly conversation: PostgresConversation } {
    const conversation = new PostgresConversation({ onSecret: this.#onSecret });
    let isClosed = false;
    const connection = this.#link.connect({
      onData: (bytes) => conversation.fromServer(bytes),
      onClose: () => {
        isClosed = true;
        this.#session = undefined;
      },
    });
    this.#send(connection, conversation, this.#login);
    if (!isClosed) this.#session = { connection, conversation };
    return { connection, conversation };
  }

  #send(connection: number, conversation: PostgresConversation, bytes: string): SqlBatch {
    conversation.fromClient(bytes);
    const batch = conversation.pending.at(-1)!;
    this.#link.send(connection, bytes);
    return batch;
  }
}
