import { expect, it } from 'vitest';
import { withNumberedParameters } from '../../src/sql/numbered-parameters.ts';

it.each([
  [' select ?, ?; ', 'select $1, $2', []],
  ['select ?3, ?1, ?', 'select $3, $1, $4', []],
  ['select :a, @b, :a, ?', 'select $1, $2, $1, $3', [':a', '@b', null]],
  ["select '?', `a?` /* ? */, ? -- ?", `select '?', "a?" /* ? */, $1 -- ?`, []],
])('the SQLite statement %j becomes %j', (sql, expected, names) => {
  expect(withNumberedParameters(sql, names)).toBe(expected);
});
