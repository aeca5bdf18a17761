/** Gives access to Node's internal modules, and creates copies of them with their dependencies replaced. */
import process from 'node:process';
import vm from 'node:vm';
import { outsideOfGuests } from '../guest/current-guest.ts';
import { memoize } from '../memoize.ts';
import { findInLoader } from '../node-internals/loader-variables.ts';
import { binding } from '../node-internals/private-parts.ts';

/** Returns one of Node's internal modules, such as `internal/timers`. */
export function internalModule(id: string): any {
  return outsideOfGuests(() => findInLoader('requireBuiltin')(id));
}

export function internalBinding(name: string): any {
  return outsideOfGuests(() => findInLoader('internalBinding')(name));
}

/** The dependencies to inject into a copied module. Modules and bindings are keyed by name. */
interface Replacements {
  /** Default: the real `process`, which is only safe if the module doesn't read its environment or change it. */
  readonly process?: object;
  readonly modules?: Readonly<Record<string, unknown>>;
  readonly bindings?: Readonly<Record<string, unknown>>;
}

const PARAMETERS = ['exports', 'require', 'module', 'process', 'internalBinding', 'primordials'];
const compile = memoize((id: string) =>
  outsideOfGuests(() => vm.compileFunction(binding('natives', id)[id], PARAMETERS, { filename: `node:${id}` })),
);

/** Evaluates a fresh copy of one of Node's modules, and returns its exports. */
export function copyInternalModule(id: string, replacements: Replacements = {}): any {
  const { modules = {}, bindings = {}, process: ownProcess = process } = replacements;
  const module = { exports: {} };
  const require = (name: string): unknown => modules[name] ?? internalModule(name);
  const getBinding = (name: string): unknown => bindings[name] ?? internalBinding(name);
  compile(id)(module.exports, require, module, ownProcess, getBinding, findInLoader('primordials'));
  return module.exports;
}
