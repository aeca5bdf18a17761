/** Parses MySQL replies. Packets are untyped, so their meaning depends on the command and the preceding packets. */
import { decodeUtf8 } from '../bytes.ts';
import type { SqlValue } from '../sql/statement.ts';
import type { Framing } from './login.ts';
import { FieldReader, MAX_BODY_BYTES, REPLY } from './packets.ts';
import type { Column, PreparedStatement } from './prepared-statement.ts';
import { hasBit, readBinaryValue, textOf } from './values.ts';

/** A parser that receives the next packet body from each `yield`. Error packets end the reply and never reach it. */
export type ReplyReader<Result = void> = Generator<void, Result, string>;

export const STATUS = { inTransaction: 1, autocommit: 2, moreResults: 8, openCursor: 64 };

export interface ResultEnd {
  readonly affectedRows: number;
  /** A bit mask of `STATUS` flags. */
  readonly status: number;
}

export interface Result extends ResultEnd {
  /** The column names. Empty if the statement has no result set. */
  readonly columns: readonly string[];
  readonly rows: readonly (readonly SqlValue[])[];
}

export interface ResultSource {
  readonly framing: Framing;
  /** The statement being executed, or undefined for a plain text query. */
  readonly prepared: PreparedStatement | undefined;
  onRow(columns: readonly string[], row: readonly SqlValue[]): void;
  /** Called when the client is about to send a file for LOAD DATA LOCAL. */
  onFileRequest(): void;
}

const EOF_BYTES = 5;
/** The type's offset from the end of a column definition. We count backward because MariaDB may insert fields. */
const TYPE_FROM_END = 6;
const UNSIGNED_COLUMN = 32;
/** The number of reserved bits at the start of a binary row's NULL bitmap. */
const UNUSED_BITS = 2;

/** Parses an OK or EOF packet. */
export function readEnd(body: string): ResultEnd {
  if (body.length === EOF_BYTES) return { affectedRows: 0, status: new FieldReader(body, 3).integer(2) };
  const fields = new FieldReader(body, 1);
  const affectedRows = fields.lengthEncodedInteger();
  // Skip the last insert id.
  fields.lengthEncodedInteger();
  return { affectedRows, status: fields.integer(2) };
}

export function* readResult({ framing, prepared, onRow, onFileRequest }: ResultSource): ReplyReader<Result> {
  let first = yield;
  if (first.startsWith(REPLY.requestFile)) {
    onFileRequest();
    first = yield;
  }
  if (first.startsWith(REPLY.ok)) return { ...readEnd(first), columns: [], rows: [] };
  const head = new FieldReader(first);
  const count = head.lengthEncodedInteger();
  const isCached = framing.cachesColumns === true && head.integer(1) === 0;
  const types = isCached ? (prepared?.columns ?? []) : yield* readColumns(count);
  if (prepared !== undefined) prepared.columns = types;
  const columns = types.map(({ name }) => name);
  const rows: SqlValue[][] = [];
  if (framing.omitsEof !== true) {
    const end = readEnd(yield);
    if ((end.status & STATUS.openCursor) !== 0) return { ...end, columns, rows };
  }
  const end = yield* readList((body) => {
    rows.push(prepared === undefined ? readTextRow(body, types) : readBinaryRow(body, types));
    onRow(columns, rows.at(-1)!);
  });
  return { ...end, columns, rows };
}

export function* readPreparation(framing: Framing): ReplyReader<{ id: number; columns: Column[] }> {
  const fields = new FieldReader(yield, 1);
  const id = fields.integer(4);
  const columnCount = fields.integer(2);
  const parameterCount = fields.integer(2);
  yield* readColumns(parameterCount);
  if (parameterCount > 0 && framing.omitsEof !== true) yield;
  const columns = yield* readColumns(columnCount);
  if (columnCount > 0 && framing.omitsEof !== true) yield;
  return { id, columns };
}

export function* readList(onItem?: (body: string) => void): ReplyReader<ResultEnd> {
  for (;;) {
    const body = yield;
    // A row can start with the same byte, but only if it is long enough to fill a packet.
    if (body.startsWith(REPLY.end) && body.length < MAX_BODY_BYTES) return readEnd(body);
    onItem?.(body);
  }
}

function* readColumns(count: number): ReplyReader<Column[]> {
  const columns: Column[] = [];
  while (columns.length < count) columns.push(readColumn(yield));
  return columns;
}

export function readColumn(body: string): Column {
  const fields = new FieldReader(body);
  // Skip the catalog, database, table alias and table name.
  for (let skipped = 0; skipped < 4; skipped += 1) fields.lengthEncodedBytes();
  const name = decodeUtf8(fields.lengthEncodedBytes());
  const type = new FieldReader(body.slice(-TYPE_FROM_END));
  return { name, code: type.integer(1), isUnsigned: (type.integer(2) & UNSIGNED_COLUMN) !== 0 };
}

function readTextRow(body: string, columns: readonly Column[]): SqlValue[] {
  const fields = new FieldReader(body);
  return columns.map(() => fields.lengthEncodedBytesOrNull()).map((bytes) => bytes && textOf(bytes));
}

function readBinaryRow(body: string, columns: readonly Column[]): SqlValue[] {
  const fields = new FieldReader(body, 1);
  const nulls = fields.bytes(Math.ceil((columns.length + UNUSED_BITS) / 8));
  return columns.map((column, at) => (hasBit(nulls, at + UNUSED_BITS) ? null : readBinaryValue(fields, column)));
}
