/** Database-independent types for SQL statements and their results. */
import { kindOfStatement, type StatementKind } from './statement-kind.ts';

/** A parameter or column value in PostgreSQL's text format. */
export type SqlValue = string | null;

export interface SqlText {
  /** The SQL, with placeholders such as `$1`. A simple query may contain several statements. */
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
  /** The command tag, such as `UPDATE 1`. Committing a failed transaction yields `ROLLBACK`. */
  readonly tag: string;
  /** The column names, or an empty array if the client didn't request them. */
  readonly columns: readonly string[];
  readonly rows: readonly (readonly SqlValue[])[];
}

export interface SqlError {
  /** The SQLSTATE, such as `40001`, or the error number for MySQL. */
  readonly code: string;
  readonly message: string;
  readonly detail: string | undefined;
  /** The 1-based character position of the error in the statement. */
  readonly position: number | undefined;
}
