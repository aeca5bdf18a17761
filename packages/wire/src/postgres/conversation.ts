/** Tracks a PostgreSQL connection and pairs each statement with its results. */
import type { ConversationEvents, SqlBatch, SqlConversation, TransactionStatus } from '../sql-sessions/conversation.ts';
import { secretsOfRow, secretsOfStatement } from '../sql/secret-values.ts';
import { SqlStatement, type SqlError, type SqlValue } from '../sql/statement.ts';
import { BodyReader, isLogin, MessageSplitter, type PostgresMessage } from './messages.ts';

const STATUSES: Readonly<Record<string, TransactionStatus>> = { I: 'idle', T: 'open', E: 'failed' };

export class PostgresConversation implements SqlConversation {
  readonly isAutocommit = true;
  status: TransactionStatus = 'idle';
  /** The backend's process id, or undefined until the login succeeds. */
  pid: number | undefined = undefined;
  user: string | undefined = undefined;
  /** The database requested at login. */
  database: string | undefined = undefined;
  readonly pending: SqlBatch[] = [];
  readonly #events: ConversationEvents;
  readonly #fromClient = new MessageSplitter('client');
  readonly #fromServer = new MessageSplitter('server');
  /** Whether the server's next byte is its reply to an encryption request. */
  #awaitsEncryption = false;
  /** The batch that the client is still adding statements to. */
  #unfinished: SqlBatch | undefined = undefined;
  /** Maps prepared statement names to their SQL. */
  readonly #prepared = new Map<string, string>();
  readonly #portals = new Map<string, SqlStatement>();
  /** Column names, cached by SQL text because clients request a prepared statement's columns only once. */
  readonly #columnsByText = new Map<string, readonly string[]>();
  #lastPrepared = '';
  #columns: readonly string[] | undefined = undefined;
  #rows: SqlValue[][] = [];
  #batchCount = 0;

  constructor(events: ConversationEvents) {
    this.#events = events;
  }

  get isClientsTurn(): boolean {
    return this.pending.length === 0;
  }

  /** Returns the messages that these bytes complete. */
  fromClient(bytes: string): readonly PostgresMessage[] {
    const messages = this.#fromClient.add(bytes);
    for (const message of messages) this.#onClientMessage(message);
    const has = (...types: readonly string[]): boolean => messages.some(({ type }) => types.includes(type));
    if (messages.some(isLogin)) this.#events.onLogin?.(this.pending[0]!);
    else if (has('')) this.#events.onPreparation?.('login', 'ask for encryption, or cancel a statement');
    else if (has('P') && !has('Q', 'E')) this.#events.onPreparation?.('PREPARE', 'prepare a statement');
    return messages;
  }

  fromServer(bytes: string): void {
    const start = this.#awaitsEncryption ? 1 : 0;
    this.#awaitsEncryption &&= bytes === '';
    for (const message of this.#fromServer.add(bytes.slice(start))) this.#onServerMessage(message);
  }

  #onClientMessage(message: PostgresMessage): void {
    const body = new BodyReader(message.body);
    switch (message.type) {
      case '':
        if (isLogin(message)) return this.#logIn(body);
        this.#awaitsEncryption = true;
        return;
      case 'Q':
        this.#addStatement(this.#noteSecrets(new SqlStatement(body.text())));
        this.#unfinished = undefined;
        return;
      case 'P':
        this.#openBatch();
        this.#prepared.set(body.text(), (this.#lastPrepared = body.text()));
        this.#noteSecrets(new SqlStatement(this.#lastPrepared));
        return;
      case 'B':
        return this.#bind(body);
      case 'E':
        return this.#addStatement(this.#portals.get(body.text()) ?? new SqlStatement(''));
      case 'S':
        // The server ignores a Sync during a COPY.
        if (this.#isCopying) return;
        this.#openBatch();
        this.#unfinished = undefined;
    }
  }

  #logIn(body: BodyReader): void {
    const parameters = new Map<string, string>();
    body.integer(4);
    for (let name = body.text(); name !== ''; name = body.text()) parameters.set(name, body.text());
    this.user = parameters.get('user');
    this.database = parameters.get('database') || this.user;
    this.#addBatch();
  }

  get #isCopying(): boolean {
    const statement = this.pending.at(-1)?.statements.at(-1);
    return this.#unfinished === undefined && /^\s*copy\b.*\bfrom\s+stdin/is.test(statement?.text ?? '');
  }

  #bind(body: BodyReader): void {
    const portal = body.text();
    const name = body.text();
    const formats = body.list(() => body.integer(2));
    const values = body.list((position) => body.value((formats[position] ?? formats[0]) === 1));
    const text = this.#prepared.get(name) ?? `EXECUTE ${name}`;
    this.#portals.set(portal, this.#noteSecrets(new SqlStatement(text, values)));
  }

  #noteSecrets(statement: SqlStatement): SqlStatement {
    if (this.#events.onSecret !== undefined)
      for (const value of secretsOfStatement(statement)) this.#events.onSecret(value);
    return statement;
  }

  #openBatch(): SqlBatch {
    return (this.#unfinished ??= this.#addBatch());
  }

  #addBatch(): SqlBatch {
    this.#batchCount += 1;
    const batch = { id: `${this.pid}/${this.#batchCount}`, statements: [], results: [] };
    this.pending.push(batch);
    return batch;
  }

  #addStatement(statement: SqlStatement): void {
    const batch = this.#openBatch();
    batch.statements.push(statement);
    this.#events.onStatement?.(statement, batch);
  }

  #onServerMessage({ type, body: bytes }: PostgresMessage): void {
    const body = new BodyReader(bytes);
    if (type === 'A') {
      body.integer(4);
      return this.#events.onNotification?.(body.text(), body.text());
    }
    const [batch] = this.pending;
    if (batch === undefined) return;
    const text = batch.statements[batch.results.length]?.text ?? this.#lastPrepared;
    switch (type) {
      case 'K':
        this.pid = body.integer(4);
        return;
      case 'T':
        // Skip the table, type and format that follow each column name.
        this.#columns = body.list(() => [body.text(), body.bytes(18)][0]!);
        this.#columnsByText.set(text, this.#columns);
        return;
      case 'D':
        return this.#addRow(
          text,
          body.list(() => body.value(false)),
        );
      case 'C':
      case 'I':
      case 's': {
        const columns = this.#columns ?? this.#columnsByText.get(text) ?? [];
        batch.results.push({ tag: body.text(), columns, rows: this.#rows });
        return this.#forgetRows();
      }
      case 'E':
        batch.error = readError(body);
        // The statement failed while being prepared, so it was never executed.
        if (batch.statements.length === 0 && text !== '') batch.statements.push(new SqlStatement(text));
        return;
      case 'Z':
        this.status = STATUSES[bytes] ?? 'idle';
        this.pending.shift();
        this.#forgetRows();
        this.#events.onBatch?.(batch);
    }
  }

  #addRow(text: string, row: SqlValue[]): void {
    this.#rows.push(row);
    if (this.#events.onSecret === undefined) return;
    const columns = this.#columns ?? this.#columnsByText.get(text) ?? [];
    for (const value of secretsOfRow(columns, row)) this.#events.onSecret(value);
  }

  #forgetRows(): void {
    this.#columns = undefined;
    this.#rows = [];
  }
}

function readError(body: BodyReader): SqlError {
  const fields = new Map<string, string>();
  for (let field = body.text(); field !== ''; field = body.text()) fields.set(field[0]!, field.slice(1));
  const position = fields.has('P') ? Number(fields.get('P')) : undefined;
  return { code: fields.get('C') ?? '', message: fields.get('M') ?? '', detail: fields.get('D'), position };
}
