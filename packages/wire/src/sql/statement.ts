/** SQL statements and their results, of any database. */
import { kindOfStatement, type StatementKind } from './statement-kind.ts';

/** A parameter or a column, in the text form of PostgreSQL. */
export type SqlValue = string | null;

export interface SqlText {
  /** With parameters such as `$1`. The text of a simple query may have several statements. */
  readonly text: string;
  readonly values: readonly SqlValue[];
}

export class SqlStatement implements SqlText {
  readonly text: string;
  readonly values: readonly SqlValue[];
  #kind: StatementKind | undefined = undefined;

  constructor(text: string, values: readonly SqlValue[] = []) {
    this.text = text;
    this.values = values;
  }

  get kind(): StatementKind {
    return (this.#kind ??= kindOfStatement(this.text));
  }
}

export interface SqlResult {
  /** Such as `UPDATE 1`. A COMMIT of a failed transaction has `ROLLBACK`. */
  readonly tag: string;
  /** Empty if the client has not asked for the names. */
  readonly columns: readonly string[];
  readonly rows: readonly (readonly SqlValue[])[];
}

export interface SqlError {
  /** The SQLSTATE, such as `40001`. For MySQL, the number of the error. */
  readonly code: string;
  readonly message: string;
  readonly detail: string | undefined;
  /** The place in the text of the statement, in characters from 1. */
  readonly position: number | undefined;
}
