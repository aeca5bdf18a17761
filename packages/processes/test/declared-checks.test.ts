import { expect, it } from 'vitest';
import { findDeclaredChecks } from '../src/loader/declared-checks.ts';

it.each([
  ["always(sum(a, [b, c]) > 0, 'positive', `it is ${f(a, b)}`)", ['positive']],
  ['inside.always(ok, "first"); (0, inside.always)(ok, `second`)', ['first', 'second']],
  ["// always(ok, 'in a comment')\n'always(ok, \"in a text\")'", []],
  ["always(ok, name); always(ok, 'a' + b); always(ok, `${a}`)", []],
  ["if (late) always(false, 'unreachable'); else always(true, 'unreachable')", []],
  ["import { always as check } from 'barksim/inside'; check(ok, 'renamed')", ['renamed']],
  ["const PAID = 'orders are paid'; always(ok, PAID)", ['orders are paid']],
])('finds the checks with literal names in %s', (source, names) => {
  expect(findDeclaredChecks(`import { always } from 'barksim/inside';\n${source}`, false)).toEqual(names);
});

it('ignores an unrelated `always` function in a dependency', () => {
  expect(findDeclaredChecks("import { always } from 'ramda'; always(ok, 'text')", true)).toEqual([]);
});
