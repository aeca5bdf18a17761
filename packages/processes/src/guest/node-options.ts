/** Parses Node's own options, from the command line and from `NODE_OPTIONS`. */
import { ContractError } from '@barksim/sim-core';

export interface NodeOptions {
  readonly requires: readonly string[];
  readonly loaders: readonly string[];
  readonly imports: readonly string[];
  readonly envFiles: readonly { readonly file: string; readonly isOptional: boolean }[];
}

const WITH_VALUE = /^(?:-r|--require|--import|--(?:experimental-)?loader|--env-file|--env-file-if-exists)$/;

/** Options that we can ignore, because they tune the heap, only affect warnings, or enable default behavior. */
const IGNORED_OPTIONS = [
  'max[-_](?:old|semi)[-_]space[-_]size',
  'enable-source-maps',
  '(?:no|trace)-(?:warnings|deprecation)',
  'disable-warning',
  'experimental-(?:strip-types|transform-types|require-module|detect-module)',
];
const WITHOUT_EFFECT = new RegExp(`^--(?:${IGNORED_OPTIONS.join('|')})(?:=|$)`);

/** Loaders that are skipped, because barksim's own loader already handles TypeScript. */
const TYPESCRIPT_LOADERS = `
  tsx tsx/cjs tsx/esm ts-node/esm ts-node/register ts-node/register/transpile-only tsconfig-paths/register
  @swc-node/register @swc-node/register/esm-register esbuild-register jiti/register`.split(/\s+/);

export function namesTypeScriptLoader(words: readonly string[]): boolean {
  return words.some((word) => TYPESCRIPT_LOADERS.includes(word.replace(/^.*=/, '')));
}

/** Whether the options load tsx. This matters because it compiles with esbuild, which ignores decorator metadata. */
export function namesTsx(words: readonly string[]): boolean {
  return words.some((word) => /(?:^|=)tsx(?:\/esm)?$/.test(word));
}

/** Splits `NODE_OPTIONS` on whitespace, except inside double quotes. */
export function splitNodeOptions(text = ''): string[] {
  return (text.match(/(?:"[^"]*"|[^\s"])+/g) ?? []).map((word) => word.replaceAll('"', ''));
}

/** Whether this option takes the next argument as its value. */
export function takesValue(word: string): boolean {
  return WITH_VALUE.test(word);
}

/** Parses Node.js options. Throws ContractError for any that aren't simulated. */
export function parseNodeOptions(words: readonly string[]): NodeOptions {
  const given: { readonly name: string; readonly value: string }[] = [];
  const rest = [...words];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    if (WITHOUT_EFFECT.test(word)) continue;
    const [name = '', ...parts] = word.split('=');
    if (!WITH_VALUE.test(name))
      throw new ContractError(
        `the Node.js option ${name} is not available in a simulated process: ` +
          'expected --import, --require, --loader, --env-file or --env-file-if-exists',
      );
    const value = parts.length > 0 ? parts.join('=') : rest.shift();
    if (value === undefined)
      throw new ContractError(`the Node.js option ${name} is missing its value: expected a file`);
    if (!TYPESCRIPT_LOADERS.includes(value)) given.push({ name, value });
  }
  return {
    requires: given.filter(({ name }) => name === '-r' || name === '--require').map(({ value }) => value),
    loaders: given.filter(({ name }) => name.endsWith('-loader')).map(({ value }) => value),
    imports: given.filter(({ name }) => name === '--import').map(({ value }) => value),
    envFiles: given
      .filter(({ name }) => name.startsWith('--env-file'))
      .map(({ name, value }) => ({ file: value, isOptional: name !== '--env-file' })),
  };
}
