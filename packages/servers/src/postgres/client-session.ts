/** Follows the session of one client, and tells its statements by transaction. */
import { formatDuration, MILLISECOND, type Micros } from '@barksim/sim-core';
import type { DeviceHost } from '@barksim/services/internal';
import { describeResult, describeSqlError, describeStatement } from '@barksim/wire';
import { PostgresConversation, type SqlBatch } from '@barksim/wire/postgres';
import type { Session } from '../real/relay.ts';

/** A statement outside of BEGIN and COMMIT is a transaction of its own. */
export interface Transaction {
  /** Counts the transactions of all clients in the run, from 1. Not the id that PostgreSQL gives it. */
  readonly number: number;
  /** On the monotonic clock of the server. */
  readonly startedAtMicros: Micros;
  /** Whether it has more than one batch. */
  isExplicit: boolean;
  hasWrites: boolean;
  lastBatch: SqlBatch;
  /** The names of the explicit transactions that have committed writes since it began. */
  readonly overlapping: string[];
}

export interface SessionEvents {
  nextTransactionNumber(): number;
  onStatement(text: string, database: string): void;
  /** Only for explicit transactions. */
  onCommitOfWrites(name: string): void;
  /** `description` says how it has ended, such as `transaction 7 of app1 commits`. */
  onTransactionEnd(description: () => string): void;
  onClose(session: ClientSession): void;
}

/** A shorter statement has not waited for a lock or a sync. */
const SLOW_MICROS: Micros = MILLISECOND;
const MAX_OVERLAPPING = 2;

export class ClientSession implements Session {
  /** The name of the client's node. */
  readonly client: string;
  /** Undefined while the session is idle. */
  transaction: Transaction | undefined = undefined;
  /** The sessions whose locks the current batch waits for. */
  blockers: readonly ClientSession[] = [];
  /** The batches that have ended since the last `tellBatches`. Those of a lower rank have ended earlier. */
  readonly untold: { readonly rank: number; readonly describe: () => string; readonly isDetail: boolean }[] = [];
  readonly #host: DeviceHost;
  readonly #events: SessionEvents;
  readonly #arrivalMicros = new WeakMap<SqlBatch, Micros>();
  readonly #conversation = new PostgresConversation({
    onStatement: ({ text }, batch) => this.#onStatement(text, batch),
    onBatch: (batch) => this.#onBatch(batch),
    // The packet with a row is traced before the client reads it.
    onSecret: (value) => this.#host.probe.noteSecret(value),
  });

  constructor(client: string, host: DeviceHost, events: SessionEvents) {
    this.client = client;
    this.#host = host;
    this.#events = events;
  }

  get pid(): number | undefined {
    return this.#conversation.pid;
  }

  /** The batch that the server is working on. */
  get running(): SqlBatch | undefined {
    const [batch] = this.#conversation.pending;
    return batch !== undefined && batch.statements.length > 0 ? batch : undefined;
  }

  /** Such as `transaction 7 of app1`, or `app1` outside of an explicit transaction. */
  get name(): string {
    return this.transaction?.isExplicit === true
      ? `transaction ${this.transaction.number} of ${this.client}`
      : this.client;
  }

  /** The name, with the running statement if no transaction identifies it. */
  get nameAsHolder(): string {
    const { name, running, transaction } = this;
    if (running === undefined || transaction?.isExplicit === true) return name;
    return `${name} (which runs \`${running.statements.map(describeStatement).join('; ')}\`)`;
  }

  onInput(bytes: string): void {
    this.#conversation.fromClient(bytes);
  }

  onData(bytes: string): void {
    this.#conversation.fromServer(bytes);
  }

  tellBatches(): void {
    for (const { describe, isDetail } of this.untold.splice(0)) this.#host.probe.note(describe, isDetail);
  }

  onClose(): void {
    this.tellBatches();
    const { name, transaction } = this;
    const [batch] = this.#conversation.pending;
    const reason = batch?.error === undefined ? '' : ` with ${describeSqlError(batch.error)}`;
    const description = (): string =>
      `the session of ${name} ends${reason}${transaction?.isExplicit ? ', and rolls back' : ''}`;
    if (transaction !== undefined || reason !== '') this.#host.probe.note(description);
    this.#events.onClose(this);
    this.#events.onTransactionEnd(description);
  }

  /** Tells what the server was doing for this session when it crashed. `host` is that of its next life. */
  tellCrash({ probe }: DeviceHost): void {
    const { name, transaction, running } = this;
    if (running !== undefined)
      probe.note(() => `${name} got no reply before the crash: ${describeBatch({ ...running, results: [] })}`);
    else if (transaction !== undefined) probe.note(() => `${name} was open at the crash, and is rolled back`);
  }

  #onStatement(text: string, batch: SqlBatch): void {
    this.#events.onStatement(text, this.#conversation.database!);
    if (!this.#arrivalMicros.has(batch)) this.#arrivalMicros.set(batch, this.#host.monotonicMicros());
    this.transaction ??= this.#begin(batch);
  }

  #begin(batch: SqlBatch): Transaction {
    const [number, startedAtMicros] = [this.#events.nextTransactionNumber(), this.#host.monotonicMicros()];
    return { number, startedAtMicros, isExplicit: false, hasWrites: false, lastBatch: batch, overlapping: [] };
  }

  #onBatch(batch: SqlBatch): void {
    const hasWaited = this.blockers.length > 0;
    this.blockers = [];
    if (batch.statements.length === 0) return;
    const isOver = this.#conversation.status === 'idle';
    const transaction = (this.transaction ??= this.#begin(batch));
    transaction.lastBatch = batch;
    if (!isOver && !transaction.isExplicit)
      this.#host.noteTransaction(this.#conversation.lastBatchId, transaction.number);
    transaction.isExplicit ||= !isOver;
    transaction.hasWrites ||= batch.statements.some(({ kind }) => kind.isWrite);
    const { name } = this;
    const tookMicros = this.#host.monotonicMicros() - (this.#arrivalMicros.get(batch) ?? Infinity);
    const took = tookMicros >= SLOW_MICROS ? ` [after ${formatDuration(tookMicros - (tookMicros % MILLISECOND))}]` : '';
    // One end can unblock other sessions at the same instant. The replies arrive in the order of the connections.
    const freesLocks = isOver || batch.error !== undefined;
    this.untold.push({
      rank: !hasWaited ? 0 : freesLocks ? 1 : 2,
      describe: () => `${name}: ${describeBatch(batch)}${took}`,
      isDetail: isSessionSetup(batch),
    });
    if (!isOver) return;
    this.transaction = this.running && this.#begin(this.running);
    const isCommit = transaction.isExplicit && batch.error === undefined && batch.results.at(-1)?.tag === 'COMMIT';
    if (isCommit && transaction.hasWrites) this.#events.onCommitOfWrites(name);
    this.#events.onTransactionEnd(() =>
      isCommit ? describeCommit(name, transaction) : `${name}: ${describeBatch(batch)}`,
    );
  }
}

/** A race needs two transactions. The story of a violation tells those that this sentence names. */
function describeCommit(name: string, { overlapping }: Transaction): string {
  const others = overlapping.slice(-MAX_OVERLAPPING).join(' and ');
  return others === '' ? `${name} commits` : `${name} commits; it overlaps with ${others}`;
}

/** Returns such as `update account set balance = 101 where id = 1 -> 1 row`. */
export function describeBatch({ statements, results, error }: SqlBatch): string {
  const text = statements.map(describeStatement).join('; ');
  if (error !== undefined) return `${text} -> ${describeSqlError(error)}`;
  const last = results.at(-1);
  const isFailedCommit = last?.tag === 'ROLLBACK' && statements.at(-1)!.kind.verb === 'COMMIT';
  const outcome = isFailedCommit ? 'rolled back, because of its error' : last === undefined ? '' : describeResult(last);
  return outcome === '' ? text : `${text} -> ${outcome}`;
}

const READS_CATALOG =
  /^\s*(?:select|with)\b.*\b(?:(?:from|join)\s+"?(?:pg_catalog|information_schema|pg_(?:type|class|namespace|range))\b|version\(\))/is;

/** Stories leave out what drivers send by themselves. */
function isSessionSetup({ statements, results, error }: SqlBatch): boolean {
  if (error !== undefined) return false;
  if (statements.every(({ text }) => READS_CATALOG.test(text))) return true;
  return results.every(({ tag }) => /^(?:SHOW|DEALLOCATE|DISCARD|RESET|$)/.test(tag));
}
