/** The options of Node.js itself, from its command line and from `NODE_OPTIONS`. */
import { ContractError } from '@barksim/sim-core';

export interface NodeOptions {
  readonly requires: readonly string[];
  readonly loaders: readonly string[];
  readonly imports: readonly string[];
  readonly envFiles: readonly { readonly file: string; readonly isOptional: boolean }[];
}

const WITH_VALUE = /^(?:-r|--require|--import|--(?:experimental-)?loader|--env-file|--env-file-if-exists)$/;

/** They tune the heap, change only warnings, or turn on what a simulated process always has. */
const WITHOUT_EFFECT =
  /^--(?:max[-_](?:old|semi)[-_]space[-_]size|enable-source-maps|(?:no|trace)-(?:warnings|deprecation)|disable-warning|experimental-(?:strip-types|transform-types|require-module|detect-module))(?:=|$)/;

/** The loader of a simulated process is the substitute for these. */
const TYPESCRIPT_LOADERS = `
  tsx tsx/cjs tsx/esm ts-node/esm ts-node/register ts-node/register/transpile-only tsconfig-paths/register
  @swc-node/register @swc-node/register/esm-register esbuild-register jiti/register`.split(/\s+/);

export function namesTypeScriptLoader(words: readonly string[]): boolean {
  return words.some((word) => TYPESCRIPT_LOADERS.includes(word.replace(/^.*=/, '')));
}

/** tsx compiles with esbuild, which ignores `emitDecoratorMetadata`. */
export function namesTsx(words: readonly string[]): boolean {
  return words.some((word) => /(?:^|=)tsx(?:\/esm)?$/.test(word));
}

/** Splits the value of `NODE_OPTIONS`, in which double quotes protect spaces. */
export function splitNodeOptions(text = ''): string[] {
  return (text.match(/(?:"[^"]*"|[^\s"])+/g) ?? []).map((word) => word.replaceAll('"', ''));
}

/** Whether the next word belongs to this option. */
export function takesValue(word: string): boolean {
  return WITH_VALUE.test(word);
}

/** Throws ContractError for an option that is not simulated. */
export function parseNodeOptions(words: readonly string[]): NodeOptions {
  const given: { readonly name: string; readonly value: string }[] = [];
  const rest = [...words];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    if (WITHOUT_EFFECT.test(word)) continue;
    const [name = '', ...parts] = word.split('=');
    if (!WITH_VALUE.test(name))
      throw new ContractError(
        `the option ${name} of Node.js is not available in a simulated process: expected --import, --require, --loader, --env-file or --env-file-if-exists`,
      );
    const value = parts.length > 0 ? parts.join('=') : rest.shift();
    if (value === undefined) throw new ContractError(`the option ${name} of Node.js has no value: expected a file`);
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
