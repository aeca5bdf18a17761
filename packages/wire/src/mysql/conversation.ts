/** Pairs the commands on a MySQL or MariaDB connection with their results. Compressed traffic isn't parsed. */
import { decodeUtf8 } from '../bytes.ts';
import type { ConversationEvents, SqlBatch, SqlConversation, TransactionStatus } from '../sql-sessions/conversation.ts';
import { secretsOfRow, secretsOfStatement } from '../sql/secret-values.ts';
import { kindsOfStatements } from '../sql/statement-kind.ts';
import { SqlStatement, type SqlError } from '../sql/statement.ts';
import { readDatabase, readGreeting, readLogin, type Framing, type Greeting } from './login.ts';
import { COMMAND, FieldReader, PacketSplitter, readError, REPLY, type Packet } from './packets.ts';
import { PreparedStatement } from './prepared-statement.ts';
import {
  readEnd,
  readList,
  readPreparation,
  readResult,
  STATUS,
  type ReplyReader,
  type Result,
  type ResultEnd,
  type ResultSource,
} from './replies.ts';
import { toStandardForm, withBackslashes, type StandardForm } from './standard-form.ts';

/**
 * The errors that roll back the whole transaction, not just one statement: a snapshot conflict (MariaDB), a failed
 * commit, too many locks, and a deadlock. We need this list because error packets don't include the session status.
 */
const ENDS_TRANSACTION = ['1020', '1180', '1206', '1213'];
/** MariaDB sends progress reports for long statements as error packets with this prefix. */
const PROGRESS = '\xff\xff\xff';
/** In MariaDB, this statement id refers to the most recently prepared statement. */
const LAST_PREPARED = 0xff_ff_ff_ff;
const USE = /(?:^|;)\s*use\s+(?:"([^"]+)"|(\w+))/i;

interface AwaitedReply {
  readonly reader: ReplyReader<unknown>;
  /** The SQL text, if the command prepares a statement. */
  readonly preparedText: string | undefined;
}

export class MysqlConversation implements SqlConversation {
  status: TransactionStatus = 'idle';
  isAutocommit = true;
  greeting: Greeting | undefined = undefined;
  user: string | undefined = undefined;
  database: string | undefined = undefined;
  readonly pending: SqlBatch[] = [];
  readonly #events: ConversationEvents;
  readonly #fromClient = new PacketSplitter();
  readonly #fromServer = new PacketSplitter();
  /** The reply parser for each command in `pending`, in the same order. */
  readonly #awaited: AwaitedReply[] = [];
  readonly #prepared = new Map<number, PreparedStatement>();
  #phase: 'greeting' | 'login' | 'commands' | 'file' | 'unreadable' = 'greeting';
  #framing: Framing = {};
  #batchCount = 0;

  constructor(events: ConversationEvents) {
    this.#events = events;
  }

  get pid(): number | undefined {
    return this.greeting?.sessionId;
  }

  get isClientsTurn(): boolean {
    return this.greeting !== undefined && this.pending.length === 0;
  }

  fromClient(bytes: string): void {
    if (this.#phase !== 'unreadable') for (const packet of this.#fromClient.add(bytes)) this.#onClientPacket(packet);
  }

  fromServer(bytes: string): void {
    if (this.#phase !== 'unreadable') for (const { body } of this.#fromServer.add(bytes)) this.#onServerPacket(body);
  }

  #onClientPacket({ sequence, body }: Packet): void {
    if (this.#phase === 'greeting') this.#logIn(body);
    else if (this.#phase === 'file') this.#phase = body === '' ? 'commands' : 'file';
    else if (sequence === 0) this.#onCommand(body[0], new FieldReader(body, 1));
  }

  #logIn(body: string): void {
    const login = this.greeting && readLogin(body, this.greeting);
    if (login === undefined) return;
    this.user = login.user;
    this.database = login.database;
    this.#framing = login.framing;
    this.#beginLogin();
  }

  #beginLogin(): void {
    this.#phase = 'login';
    const batch = this.#await(this.#readLoginReply());
    this.#events.onLogin?.(batch);
  }

  #onCommand(command: string | undefined, fields: FieldReader): void {
    switch (command) {
      case COMMAND.query:
        if (this.#framing.hasQueryAttributes === true) PreparedStatement.skipAttributes(fields);
        return this.#execute([new SqlStatement(this.#readText(fields).text)]);
      case COMMAND.useDatabase:
        return this.#execute([new SqlStatement(`USE "${decodeUtf8(fields.rest())}"`)]);
      case COMMAND.prepare:
        return this.#prepare(new PreparedStatement(this.#readText(fields)));
      case COMMAND.execute: {
        const prepared = this.#findPrepared(fields);
        return this.#execute([prepared.readExecution(fields, this.#framing.hasQueryAttributes)], prepared);
      }
      case COMMAND.executeBulk: {
        const prepared = this.#findPrepared(fields);
        return this.#execute(prepared.readBulkExecution(fields), prepared);
      }
      case COMMAND.sendLongData:
        return this.#findPrepared(fields).addLongData(fields);
      case COMMAND.closeStatement:
        return void this.#prepared.delete(fields.integer(4));
      case COMMAND.changeUser:
        this.database = readDatabase(fields);
        return this.#beginLogin();
      case COMMAND.fetch:
      case COMMAND.listFields:
        return void this.#await(readList());
      case COMMAND.quit:
        return;
      default:
        this.#await(this.#readShortReply());
    }
  }

  #readText(fields: FieldReader): StandardForm {
    return toStandardForm(decodeUtf8(fields.rest()), this.database);
  }

  #findPrepared(fields: FieldReader): PreparedStatement {
    const id = fields.integer(4);
    return this.#prepared.get(id) ?? new PreparedStatement({ text: `EXECUTE ${id}`, parameterCount: 0 });
  }

  #prepare(prepared: PreparedStatement): void {
    this.#prepared.set(LAST_PREPARED, prepared);
    this.#noteSecrets(secretsOfStatement({ text: prepared.text, values: [] }));
    this.#await(this.#readPreparation(prepared), prepared.text);
    this.#events.onPreparation?.('PREPARE', 'prepare a statement');
  }

  /** Records a statement and waits for its result. For a bulk execution, only the first set of parameters is kept. */
  #execute(executions: readonly SqlStatement[], prepared?: PreparedStatement): void {
    this.#noteSecrets(executions.flatMap(secretsOfStatement));
    const statement = executions[0]!;
    const batch = this.#await(this.#readResults(statement, prepared));
    batch.statements.push(statement);
    this.#events.onStatement?.(statement, batch);
  }

  #noteSecrets(values: readonly string[]): void {
    for (const value of values)
      for (const spelling of new Set([value, withBackslashes(value)])) this.#events.onSecret?.(spelling);
  }

  #await(reader: ReplyReader<unknown>, preparedText?: string): SqlBatch {
    this.#batchCount += 1;
    const batch = { id: `${this.pid}/${this.#batchCount}`, statements: [], results: [] };
    this.pending.push(batch);
    this.#awaited.push({ reader, preparedText });
    reader.next();
    return batch;
  }

  #onServerPacket(body: string): void {
    if (body.startsWith(PROGRESS)) return;
    if (body.startsWith(REPLY.error)) this.#onError(readError(body));
    else if (this.greeting === undefined) this.greeting = readGreeting(body);
    else if (this.#awaited[0]?.reader.next(body).done === true) this.#endBatch();
  }

  #onError(error: SqlError): void {
    // A server at its connection limit sends an error before the client has even tried to log in.
    if (this.#phase === 'greeting') this.#beginLogin();
    const [batch] = this.pending;
    if (batch === undefined) return;
    batch.error = error;
    // After a failed login, the server closes the connection, which ends the batch.
    if (this.#phase === 'login') return;
    const { preparedText } = this.#awaited[0]!;
    if (preparedText !== undefined) batch.statements.push(new SqlStatement(preparedText));
    if (ENDS_TRANSACTION.includes(error.code)) this.status = 'idle';
    this.#endBatch();
  }

  #endBatch(): void {
    this.#awaited.shift();
    const batch = this.pending.shift()!;
    this.#events.onBatch?.(batch);
  }

  #noteStatus({ status }: ResultEnd): void {
    this.status = (status & STATUS.inTransaction) === 0 ? 'idle' : 'open';
    this.isAutocommit = (status & STATUS.autocommit) !== 0;
  }

  *#readLoginReply(): ReplyReader {
    let body = yield;
    while (!body.startsWith(REPLY.ok)) body = yield;
    this.#noteStatus(readEnd(body));
    this.#phase = this.#framing.isCompressed === true ? 'unreadable' : 'commands';
  }

  *#readShortReply(): ReplyReader {
    const body = yield;
    if (body.startsWith(REPLY.ok)) this.#noteStatus(readEnd(body));
  }

  *#readPreparation(prepared: PreparedStatement): ReplyReader {
    const { id, columns } = yield* readPreparation(this.#framing);
    prepared.columns = columns;
    this.#prepared.set(id, prepared);
  }

  *#readResults({ text, kind }: SqlStatement, prepared: PreparedStatement | undefined): ReplyReader {
    const kinds = text.includes(';') ? kindsOfStatements(text) : [kind];
    const source: ResultSource = {
      framing: this.#framing,
      prepared,
      onRow: (columns, row) => this.#noteSecrets(secretsOfRow(columns, row)),
      onFileRequest: () => void (this.#phase = 'file'),
    };
    for (let hasMore = true; hasMore;) {
      const result = yield* readResult(source);
      const verb = kinds[0]?.verb ?? kind.verb;
      // A stored procedure sends its result sets before the result of the CALL itself.
      if (verb !== 'CALL' || result.columns.length === 0) kinds.shift();
      if (verb === 'USE') this.database = USE.exec(text)?.findLast(Boolean) ?? this.database;
      this.pending[0]!.results.push({ tag: tagOf(verb, result), columns: result.columns, rows: result.rows });
      this.#noteStatus(result);
      hasMore = (result.status & STATUS.moreResults) !== 0;
    }
  }
}

/** Returns the command tag that PostgreSQL would send for this result. */
function tagOf(verb: string, { columns, rows, affectedRows }: Result): string {
  if (columns.length > 0 && verb !== 'SHOW') return `SELECT ${rows.length}`;
  if (verb === 'INSERT' || verb === 'REPLACE') return `INSERT 0 ${affectedRows}`;
  return verb === 'UPDATE' || verb === 'DELETE' ? `${verb} ${affectedRows}` : verb;
}
