/** Reads the replies of MySQL. A packet has no type: its meaning follows from the command and the packets before it. */
import { decodeUtf8 } from '../bytes.ts';
import type { SqlValue } from '../sql/statement.ts';
import type { Framing } from './login.ts';
import { FieldReader, MAX_BODY_BYTES, REPLY } from './packets.ts';
import type { Column, PreparedStatement } from './prepared-statement.ts';
import { hasBit, readBinaryValue, textOf } from './values.ts';

/** Each `yield` gets the body of the next packet. It never gets an error, which ends any reply. */
export type ReplyReader<Result = void> = Generator<void, Result, string>;

export const STATUS = { inTransaction: 1, autocommit: 2, moreResults: 8, openCursor: 64 };

export interface ResultEnd {
  readonly affectedRows: number;
  /** The flags of `STATUS`. */
  readonly status: number;
}

export interface Result extends ResultEnd {
  /** Empty unless the statement returns rows. */
  readonly columns: readonly string[];
  readonly rows: readonly (readonly SqlValue[])[];
}

export interface ResultSource {
  readonly framing: Framing;
  /** Undefined for a query in text form. */
  readonly prepared: PreparedStatement | undefined;
  onRow(columns: readonly string[], row: readonly SqlValue[]): void;
  /** The client sends a file for LOAD DATA LOCAL next. */
  onFileRequest(): void;
}

const SHORT_END_BYTES = 5;
/** The distance of the type from the end of a column's packet. MariaDB may add fields before it. */
const TYPE_FROM_END = 6;
const UNSIGNED_COLUMN = 32;
/** The first bits of a binary row stand for no column. */
const UNUSED_BITS = 2;

/** Reads an OK packet, or the short packet that ends a list. */
export function readEnd(body: string): ResultEnd {
  if (body.length === SHORT_END_BYTES) return { affectedRows: 0, status: new FieldReader(body, 3).integer(2) };
  const fields = new FieldReader(body, 1);
  const affectedRows = fields.packedInteger();
  // The generated id.
  fields.packedInteger();
  return { affectedRows, status: fields.integer(2) };
}

/** Reads the result of one statement. */
export function* readResult({ framing, prepared, onRow, onFileRequest }: ResultSource): ReplyReader<Result> {
  let first = yield;
  if (first.startsWith(REPLY.requestFile)) {
    onFileRequest();
    first = yield;
  }
  if (first.startsWith(REPLY.ok)) return { ...readEnd(first), columns: [], rows: [] };
  const head = new FieldReader(first);
  const count = head.packedInteger();
  const isCached = framing.cachesColumns === true && head.integer(1) === 0;
  const types = isCached ? (prepared?.columns ?? []) : yield* readColumns(count);
  if (prepared !== undefined) prepared.columns = types;
  const columns = types.map(({ name }) => name);
  const rows: SqlValue[][] = [];
  if (framing.omitsListEnds !== true) {
    const end = readEnd(yield);
    if ((end.status & STATUS.openCursor) !== 0) return { ...end, columns, rows };
  }
  const end = yield* readList((body) => {
    rows.push(prepared === undefined ? readTextRow(body, types) : readBinaryRow(body, types));
    onRow(columns, rows.at(-1)!);
  });
  return { ...end, columns, rows };
}

/** Reads the reply to the preparation of a statement. */
export function* readPreparation(framing: Framing): ReplyReader<{ id: number; columns: Column[] }> {
  const fields = new FieldReader(yield, 1);
  const [id, columnCount, parameterCount] = [fields.integer(4), fields.integer(2), fields.integer(2)];
  yield* readColumns(parameterCount);
  if (parameterCount > 0 && framing.omitsListEnds !== true) yield;
  const columns = yield* readColumns(columnCount);
  if (columnCount > 0 && framing.omitsListEnds !== true) yield;
  return { id, columns };
}

export function* readList(onItem?: (body: string) => void): ReplyReader<ResultEnd> {
  for (;;) {
    const body = yield;
    // A row that starts with the same byte has a very long value.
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
  // The catalog, the database, and two names of the table.
  for (let skipped = 0; skipped < 4; skipped += 1) fields.packedBytes();
  const name = decodeUtf8(fields.packedBytes());
  const type = new FieldReader(body.slice(-TYPE_FROM_END));
  return { name, code: type.integer(1), isUnsigned: (type.integer(2) & UNSIGNED_COLUMN) !== 0 };
}

function readTextRow(body: string, columns: readonly Column[]): SqlValue[] {
  const fields = new FieldReader(body);
  return columns.map(() => fields.packedBytesOrNull()).map((bytes) => bytes && textOf(bytes));
}

function readBinaryRow(body: string, columns: readonly Column[]): SqlValue[] {
  const fields = new FieldReader(body, 1);
  const nulls = fields.bytes(Math.ceil((columns.length + UNUSED_BITS) / 8));
  return columns.map((column, at) => (hasBit(nulls, at + UNUSED_BITS) ? null : readBinaryValue(fields, column)));
}
