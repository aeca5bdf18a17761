import { expect, it } from 'vitest';
import { createHooks } from '../src/typescript-hooks.ts';

it.each([
  ['import', new URL('../package.json', import.meta.url).href],
  ['require', '../package.json'],
])('a relative %s gets a specifier that Node.js accepts', (condition, passed) => {
  const context = {
    conditions: [condition, 'node'],
    importAttributes: {},
    importAssertions: {},
    parentURL: import.meta.url,
  };
  const { resolve } = createHooks(import.meta.url, () => {});
  expect(resolve('../package.json', context, (url) => ({ url }))).toEqual({ url: passed });
});
