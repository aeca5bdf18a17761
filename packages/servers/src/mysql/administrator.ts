import type { SqlBatch } from '@barksim/wire';
import { encodeLogin, encodeQuery, MysqlConversation } from '@barksim/wire/mysql';
import { ServerError } from '../real/server-error.ts';
import type { LiveServer } from '../temporary/live-server.ts';
import { ADMINISTRATOR } from './options.ts';

/** A session of barksim at a temporary server. Unlike the monitor of a run, it writes, and waits for each reply. */
export class Administrator {
  readonly #server: LiveServer;
  readonly #conversation = new MysqlConversation({});
  readonly #connection: number;

  constructor(server: LiveServer) {
    this.#server = server;
    this.#connection = server.link.connect({ onData: (bytes) => this.#conversation.fromServer(bytes), onClose() {} });
    server.waitUntil(() => this.#conversation.isClientsTurn);
    this.#send(encodeLogin(ADMINISTRATOR, this.#conversation.greeting!.method));
    // A client cannot release its lock while this session waits.
    this.run('set autocommit = 1, lock_wait_timeout = 1');
  }

  attempt(sql: string): SqlBatch {
    return this.#send(encodeQuery(sql));
  }

  /** Returns the rows of the last statement. Throws ServerError if a statement fails. */
  run<Row extends readonly (string | null)[]>(sql: string): Row[] {
    const { error, results } = this.attempt(sql);
    if (error !== undefined) throw new ServerError(`the temporary MySQL has failed: ${error.message}`);
    return results.at(-1)!.rows as Row[];
  }

  #send(bytes: string): SqlBatch {
    this.#conversation.fromClient(bytes);
    const batch = this.#conversation.pending.at(-1)!;
    this.#server.link.send(this.#connection, bytes);
    this.#server.waitUntil(() => this.#conversation.isClientsTurn);
    return batch;
  }
}
