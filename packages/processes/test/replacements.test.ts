import { expect, it } from 'vitest';
import { collectReplacements } from '../src/realm/realm.ts';

function allowsNew(callee: Function): boolean {
  try {
    return Reflect.construct(Object, [], callee) !== undefined;
  } catch {
    return false;
  }
}

it('each replaced built-in has the name and the length of its original, and allows `new` if that does', () => {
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
