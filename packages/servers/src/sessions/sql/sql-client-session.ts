/** A SQL client's session, which lasts as long as its connection. */
import type { DeviceHost } from '@barksim/services/internal';
import {
  accessOf,
  describeResult,
  describeSqlError,
  describeStatement,
  firstRowsOf,
  readsCatalog,
  type SentBatch,
  type SqlBatch,
  type SqlConversation,
  type SqlError,
  type SqlSession,
  type SqlStatement,
} from '@barksim/wire';
import type { Tap } from '../../supervised/server-link.ts';
import { ClientSession, type BatchEnd, type SessionEvents } from '../client-session.ts';
import type { Dialect } from './dialect.ts';

export interface SqlSessionEvents extends SessionEvents {
  onStatement(statement: SqlStatement, database: string | undefined): void;
  /** Called when a batch ends, before the session clears its transaction. */
  onBatch(session: SqlClientSession, batch: SqlBatch): void;
  /** Called when a client tries to log in with a user or database that doesn't exist. */
  onWrongLogin(advice: string): void;
}

export class SqlClientSession extends ClientSession<SqlBatch> {
  /**
   * The sessions that this transaction last had a lock conflict with, for deadlock reports. We save them because MySQL
   * only reports a deadlock after the rollback, when the conflict is already gone.
   */
  rivals: readonly SqlSession[] = [];
  readonly tap: Tap;
  readonly #dialect: Dialect;
  readonly #events: SqlSessionEvents;
  readonly #conversation: SqlConversation;

  constructor(client: string, host: DeviceHost, events: SqlSessionEvents, dialect: Dialect) {
    super(client, host, events);
    this.#dialect = dialect;
    this.#events = events;
    this.#conversation = dialect.follow({
      onStatement: (statement, batch) => {
        events.onStatement(statement, this.#conversation.database);
        if (this.transaction === undefined) this.rivals = [];
        this.beginBatch(batch);
      },
      onBatch: (batch) => {
        if (batch.statements.length === 0) return;
        events.onBatch(this, batch);
        this.endBatch(batch, endOf(batch, this.#conversation.status === 'idle'));
      },
      // Register secrets for masking here, because the packet is traced before the client reads it.
      onSecret: (value) => host.probe.noteSecret(value),
    });
    this.tap = { ...tapOf(this.#conversation, dialect), onClose: () => this.#onClose() };
  }

  get pid(): number | undefined {
    return this.#conversation.pid;
  }

  get running(): SqlBatch | undefined {
    const [batch] = this.#conversation.pending;
    return batch !== undefined && batch.statements.length > 0 ? batch : undefined;
  }

  asSent(batch: SqlBatch): SentBatch {
    return { id: batch.id, sql: sqlOf(batch) };
  }

  #onClose(): void {
    const { user, pending } = this.#conversation;
    // MySQL also sends an error to a client that has only probed the port.
    const error = user === undefined ? undefined : pending[0]?.error;
    const advice = error && adviseOnLogin(error, this.#conversation, this.#dialect);
    if (advice === undefined) return this.close(error && describeSqlError(error));
    this.#events.onWrongLogin(advice);
    this.close();
  }
}

export function tapOf(conversation: SqlConversation, dialect: Dialect): Tap {
  return {
    ...dialect.createLoginFilter?.(),
    fromClient: (bytes) => conversation.fromClient(bytes),
    fromServer: (bytes) => conversation.fromServer(bytes),
  };
}

/** Returns advice if the error means that the login used an unknown user or database. */
export function adviseOnLogin({ code }: SqlError, conversation: SqlConversation, dialect: Dialect): string | undefined {
  const option = dialect.loginOptions[code];
  if (option === undefined) return undefined;
  const name = conversation[option];
  return (
    `The ${option} "${name}" was rejected. ` +
    `If it does not exist, set it in the server's \`${option}\` option, or change the client's URL`
  );
}

function endOf(batch: SqlBatch, isOver: boolean): BatchEnd {
  const isFailed = batch.error !== undefined;
  return {
    isOver,
    isCommit: !isFailed && batch.results.at(-1)?.tag === 'COMMIT',
    isFailed,
    hasWrites: batch.statements.some(({ kind }) => kind.isWrite),
    isDetail: isSessionSetup(batch),
    describe: () => describeOutcome(batch),
  };
}

function describeOutcome(batch: SqlBatch): ReturnType<BatchEnd['describe']> {
  const { statements, results, error } = batch;
  const result = resultOf(batch);
  const last = error === undefined ? results.at(-1) : undefined;
  return {
    result,
    ...(last !== undefined && last.rows.length > 0 && { returned: firstRowsOf(last) }),
    accesses: statements.flatMap((statement, at) => accessOf(statement, results[at]) ?? []),
  };
}

function resultOf({ statements, results, error }: SqlBatch): string {
  if (error !== undefined) return describeSqlError(error);
  const last = results.at(-1);
  if (last === undefined) return '';
  const isFailedCommit = last.tag === 'ROLLBACK' && statements.at(-1)!.kind.verb === 'COMMIT';
  return isFailedCommit ? 'rolled back after an error' : describeResult(last);
}

function sqlOf({ statements }: SqlBatch): string {
  return statements.map(describeStatement).join('; ');
}

/** Formats a batch, for example as `update account set balance = 101 where id = 1 -> 1 row`. */
export function describeBatch(batch: SqlBatch): string {
  const result = resultOf(batch);
  return result === '' ? sqlOf(batch) : `${sqlOf(batch)} -> ${result}`;
}

/** Whether these statements are housekeeping that drivers send automatically. Reports hide them. */
function isSessionSetup({ statements, results, error }: SqlBatch): boolean {
  if (error !== undefined) return false;
  if (statements.every(({ text }) => readsCatalog(text))) return true;
  return results.every(({ tag }) => /^(?:SHOW|DEALLOCATE|DISCARD|RESET|$)/.test(tag));
}
