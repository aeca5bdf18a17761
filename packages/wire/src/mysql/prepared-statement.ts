/** Reads the parameters with which a client of MySQL executes a prepared statement. */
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
  /** Those of the last result. MariaDB repeats them only if they have changed. */
  columns: readonly Column[] = [];
  readonly #parameterCount: number;
  /** A client may send them only once. */
  #types: ValueType[] = [];
  /** The parameters that the client has sent ahead, by position. */
  readonly #longData = new Map<number, string>();

  constructor({ text, parameterCount }: StandardForm) {
    this.text = text;
    this.#parameterCount = parameterCount;
  }

  /** Skips the attributes before the text of a query. They have the form of parameters. */
  static skipAttributes(fields: FieldReader): void {
    const count = fields.packedInteger();
    fields.packedInteger();
    if (count > 0) new PreparedStatement({ text: '', parameterCount: 0 }).#readParameters(fields, count, true);
  }

  addLongData(fields: FieldReader): void {
    const position = fields.integer(2);
    this.#longData.set(position, (this.#longData.get(position) ?? '') + fields.rest());
  }

  /** `fields` are those after the id of the statement. Attributes follow the parameters. */
  readExecution(fields: FieldReader, hasAttributes = false): SqlStatement {
    // Flags, and a count that is always 1.
    fields.bytes(5);
    const count = hasAttributes ? fields.packedInteger() : this.#parameterCount;
    const values = this.#readParameters(fields, count, hasAttributes);
    this.#longData.clear();
    return new SqlStatement(this.text, values.slice(0, this.#parameterCount));
  }

  /** Returns the statement once for each row of parameters. Only MariaDB has this command. */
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
      if (hasNames) fields.packedBytes();
    }
  }
}
