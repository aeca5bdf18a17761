/** Decodes the parameters that a MySQL client binds to a prepared statement. */
import { SqlStatement, type SqlValue } from '../sql/statement.ts';
import type { FieldReader } from './packets.ts';
import type { StandardForm } from './standard-form.ts';
import { hasBit, readBinaryValue, textOf, type ValueType } from './values.ts';

export interface Column extends ValueType {
  readonly name: string;
}

const UNSIGNED = 0x80;
const BULK_HAS_TYPES = 0x80;

export class PreparedStatement {
  readonly text: string;
  /** The columns from the last result. MariaDB resends them only when they change. */
  columns: readonly Column[] = [];
  readonly #parameterCount: number;
  /** The parameter types. They are remembered because a client may send them only on the first execution. */
  #types: ValueType[] = [];
  /** Parameter values that the client sent in advance, keyed by position. */
  readonly #longData = new Map<number, string>();

  constructor({ text, parameterCount }: StandardForm) {
    this.text = text;
    this.#parameterCount = parameterCount;
  }

  /** Skips the query attributes, which precede the SQL text and are encoded like parameters. */
  static skipAttributes(fields: FieldReader): void {
    const count = fields.lengthEncodedInteger();
    fields.lengthEncodedInteger();
    if (count > 0) new PreparedStatement({ text: '', parameterCount: 0 }).#readParameters(fields, count, true);
  }

  addLongData(fields: FieldReader): void {
    const position = fields.integer(2);
    this.#longData.set(position, (this.#longData.get(position) ?? '') + fields.rest());
  }

  /** Parses an execute command, starting after the statement id. Attributes follow the parameters and are dropped. */
  readExecution(fields: FieldReader, hasAttributes = false): SqlStatement {
    // Skip the flags and the iteration count, which is always 1.
    fields.bytes(5);
    const count = hasAttributes ? fields.lengthEncodedInteger() : this.#parameterCount;
    const values = this.#readParameters(fields, count, hasAttributes);
    this.#longData.clear();
    return new SqlStatement(this.text, values.slice(0, this.#parameterCount));
  }

  /** Parses MariaDB's bulk execute command. Returns one statement per row of parameters. */
  readBulkExecution(fields: FieldReader): SqlStatement[] {
    if ((fields.integer(2) & BULK_HAS_TYPES) !== 0) this.#readTypes(fields, this.#parameterCount, false);
    const statements: SqlStatement[] = [];
    do {
      const values = this.#types.map((type) => (fields.integer(1) === 0 ? readBinaryValue(fields, type) : null));
      statements.push(new SqlStatement(this.text, values));
    } while (!fields.isAtEnd && this.#types.length > 0);
    return statements;
  }

  #readParameters(fields: FieldReader, count: number, hasNames: boolean): SqlValue[] {
    const nulls = fields.bytes(Math.ceil(count / 8));
    if (fields.integer(1) === 1) this.#readTypes(fields, count, hasNames);
    return this.#types.map((type, at) => {
      if (this.#longData.has(at)) return textOf(this.#longData.get(at)!);
      return hasBit(nulls, at) ? null : readBinaryValue(fields, type);
    });
  }

  #readTypes(fields: FieldReader, count: number, hasNames: boolean): void {
    this.#types = [];
    while (this.#types.length < count && !fields.isAtEnd) {
      this.#types.push({ code: fields.integer(1), isUnsigned: (fields.integer(1) & UNSIGNED) !== 0 });
      if (hasNames) fields.lengthEncodedBytes();
    }
  }
}
