/** Names the calls on a connection to PostgreSQL after their statements, such as `UPDATE account to db`. */
import { PostgresConversation } from './conversation.ts';
import { kindOfStatement } from '../sql/statement-text.ts';

interface SqlCall {
  readonly kind: string;
  readonly isCommit?: boolean;
}

export class SqlCalls {
  readonly #server: string;
  readonly #kinds: StatementKinds;
  readonly #onSecret: ((value: string) => void) | undefined;
  readonly #conversation: PostgresConversation = new PostgresConversation({
    onStatement: ({ text }) => this.#calls.push(this.#kinds.next(text, this.#conversation)),
    onSecret: (value) => this.#onSecret?.(value),
  });
  /** The calls in the bytes that are being read. */
  #calls: SqlCall[] = [];

  constructor(server: string, onSecret?: (value: string) => void) {
    this.#server = server;
    this.#onSecret = onSecret;
    this.#kinds = new StatementKinds(server);
  }

  /** Returns the call that ends in these bytes, if any. Statements that are written together are one call. */
  onSent(bytes: string): SqlCall | undefined {
    const types = this.#conversation.fromClient(bytes).map(({ type }) => type);
    const calls = this.#calls.splice(0);
    if (calls.length > 0) return calls.find(({ isCommit }) => isCommit) ?? calls[0];
    if (types.includes('')) return { kind: `login to ${this.#server}` };
    return types.includes('P') ? { kind: `PREPARE to ${this.#server}` } : undefined;
  }

  onReceived(bytes: string): void {
    this.#conversation.fromServer(bytes);
  }
}

export class StatementKinds {
  readonly #server: string;
  /** The first write of the transaction. It tells the commits of different transactions apart. */
  #firstWrite: string | undefined = undefined;

  constructor(server: string) {
    this.#server = server;
  }

  /** Names the statement that the conversation has just read. */
  next(text: string, { status, pending }: PostgresConversation): SqlCall {
    const { name, isWrite } = kindOfStatement(text);
    const isAlone = status === 'idle' && pending.length === 1;
    if (isAlone || name === 'BEGIN') this.#firstWrite = undefined;
    if (isWrite) this.#firstWrite ??= name;
    const commitsWrites = name === 'COMMIT' && this.#firstWrite !== undefined;
    const kind = `${commitsWrites ? `COMMIT of ${this.#firstWrite}` : name} to ${this.#server}`;
    return { kind, isCommit: commitsWrites || (isWrite && isAlone) };
  }
}
