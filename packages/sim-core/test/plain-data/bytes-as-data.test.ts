import { expect, it } from 'vitest';
import { copyData, copyDataAndBytes } from '../../src/plain-data/plain-data.ts';

it('copies a Buffer as a string only where bytes are accepted', () => {
  const log = [{ command: Buffer.from([104, 255]) }];
  expect(copyDataAndBytes(log, 'log')).toEqual([{ command: 'h\xff' }]);
  expect(() => copyData(log, 'log')).toThrow('log[0].command is a Buffer');
});

it('copies an array that overrides `map` as a plain array', () => {
  const immutable = Object.defineProperty([1], 'map', { value: () => immutable });
  expect(Object.hasOwn(copyData(immutable), 'map')).toBe(false);
});
