/** A module hook of Node.js that replaces the source of some modules. */
import type { InitializeHook, LoadHook } from 'node:module';

let sources: ReadonlyMap<string, string>;

export const initialize: InitializeHook<ReadonlyMap<string, string>> = (sourcesByUrl) => {
  sources = sourcesByUrl;
};

export const load: LoadHook = (url, context, nextLoad) => {
  const source = sources.get(url);
  return source === undefined ? nextLoad(url, context) : { format: 'module', source, shortCircuit: true };
};
