import { expect, it } from 'vitest';
import { resolve } from '../../src/project/typescript-hooks.ts';

it.each([
  ['import', new URL('../../package.json', import.meta.url).href],
  ['require', '../../package.json'],
])('a relative %s gets a specifier that Node.js accepts', (condition, passed) => {
  const context = {
    conditions: [condition, 'node'],
    importAttributes: {},
    importAssertions: {},
    parentURL: import.meta.url,
  };
  expect(resolve('../../package.json', context, (url) => ({ url }))).toEqual({ url: passed });
});

it('lists the entries of barksim if a file imports another one', () => {
  const context = { conditions: ['import'], importAttributes: {}, importAssertions: {}, parentURL: import.meta.url };
  expect(() => resolve('barksim/checkers', context, (url) => ({ url }))).toThrow(
    /unknown import 'barksim\/checkers': expected barksim, .*barksim\/protocols/,
  );
});
