import { expect, it } from 'vitest';
import { collectReplacements } from '../src/realm/realm.ts';

function allowsNew(callee: Function): boolean {
  try {
    return Reflect.construct(Object, [], callee) !== undefined;
  } catch {
    return false;
  }
}

it('each replaced built-in matches its original in name, length and support for `new`', () => {
  const different = collectReplacements().filter(([owner, key, { value }]) => {
    if (typeof value !== 'function') return false;
    const original: unknown = Reflect.get(owner, key);
    if (typeof original !== 'function') return false;
    return (
      value.name !== original.name || value.length !== original.length || (allowsNew(original) && !allowsNew(value))
    );
  });
  expect(different.map(([, key]) => key)).toEqual([]);
});
