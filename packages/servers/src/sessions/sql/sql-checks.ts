/** A scenario's SQL checks. */
import {
  aboutQuery,
  describeRows,
  describeSqlError,
  describeStatement,
  firstRowsOf,
  looksLikeSql,
  type SqlBatch,
} from '@barksim/wire';
import type { QueryLanguage } from '../database-server.ts';
import type { CheckAnswer } from '../query-checks.ts';
import type { Dialect } from './dialect.ts';

export const SQL: QueryLanguage<string> = {
  isQuery: looksLikeSql,
  parseCheck(query) {
    const expected = `no rows from: ${describeStatement({ text: query, values: [] })}`;
    return { query, expected, about: aboutQuery(query) };
  },
};

export function answerOf(batch: SqlBatch | undefined, dialect: Pick<Dialect, 'causeOf'>): CheckAnswer {
  if (batch === undefined) return { type: 'no-reply' };
  const { error, results } = batch;
  if (error !== undefined) return { type: dialect.causeOf(error), problem: `fails with ${describeSqlError(error)}` };
  if (results.length !== 1 || !/^(?:SELECT|SHOW)/.test(results[0]!.tag))
    return { type: 'invalid', problem: 'is not a single SELECT' };
  const found = firstRowsOf(results[0]!);
  return found.count === 0 ? { type: 'no-rows' } : { type: 'rows', rows: describeRows(found) };
}
