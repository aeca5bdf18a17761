// @ts-check
import fs from 'node:fs';

/** A package that runs `observe-host.mjs` as `main.mjs`, with the modules that it loads. */
export const OBSERVING_FILES = {
  'main.mjs': fs.readFileSync(new URL('observe-host.mjs', import.meta.url), 'utf8'),
  'package.json': '{}',
  'typed.ts': `interface Unused {\n  name: string;\n}\nexport const stack = (): unknown => new Error().stack;`,
  'lib/common.cjs': `exports.paths = module.paths;
    exports.stack = new Function('return () => import("a"), new Error().stack');`,
  'lib/invalid.mjs': 'export {',
  'lib/invalid.cjs': 'exports.a = {',
  'lib/invalid.json': '{',
  'lib/async.mjs': 'await 0; export {};',
};

/**
 * @param {string} output any text that includes the program's line
 * @returns {Record<string, unknown>}
 */
export function readObservations(output) {
  const [digits] = /[\da-f]{1000,}/.exec(output) ?? [];
  if (digits === undefined) throw new Error(`${output}\nExpected the program's observations.`);
  return JSON.parse(Buffer.from(digits, 'hex').toString());
}
