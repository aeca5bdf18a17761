/** Module hooks that apply a mutant's edit as its file loads, so the build stays as it is. */
import type { InitializeHook, LoadHook } from 'node:module';
import type { Mutant } from './catalog.ts';

let mutant: Mutant;

export const initialize: InitializeHook<Mutant> = (data) => {
  mutant = data;
};

export const load: LoadHook = async (url, context, nextLoad) => {
  const loaded = await nextLoad(url, context);
  if (url !== mutant.url) return loaded;
  const code = Buffer.from(loaded.source as Uint8Array).toString();
  const { start, end, replacement } = mutant.edit;
  return { ...loaded, source: code.slice(0, start) + replacement + code.slice(end) };
};
