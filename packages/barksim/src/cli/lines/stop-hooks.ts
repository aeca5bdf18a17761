/** A module hook that instruments state machines for the line debugger, both the user's and the built-in ones. */
import fs from 'node:fs';
import type { LoadHookSync, SourceMapPayload } from 'node:module';
import { fileURLToPath } from 'node:url';
import { cachedOnDisk } from '@barksim/processes/disk-cache';
import {
  addLineStops,
  followMaps,
  readSourceMap,
  type CompiledNames,
  type Locate,
  type StopOptions,
} from '@barksim/processes/line-stops';
import { BUILT_IN_SOURCE, findBuiltInSource } from '@barksim/sim-core/built-in-sources';

const BUNDLE = new URL('.', import.meta.url).href;

export function createLoadHook(tracksReads: boolean): LoadHookSync {
  return (url, context, nextLoad) => {
    const module = nextLoad(url, context);
    const isBundled = url.startsWith(BUNDLE);
    if (!url.startsWith('file:') || (!isBundled && url.includes('/node_modules/'))) return module;
    const { format, source } = module;
    if ((format !== 'module' && format !== 'commonjs') || !source) return module;
    const code = typeof source === 'string' ? source : new TextDecoder().decode(source as Uint8Array);
    const file = fileURLToPath(url);
    const options = { sourceType: format, stopsAtTopLevel: false, tracksReads } as const;
    if (!isBundled) return { ...module, source: addLineStops(code, { ...options, locate: locateOwn(file, code) }) };
    const map = readBuiltInMap(file);
    if (map === undefined) return module;
    const key = `stops ${tracksReads} ${file} ${map}`;
    return { ...module, source: cachedOnDisk(key, code, () => addBuiltInStops(file, code, options)) };
  };
}

function locateOwn(file: string, code: string): Locate {
  const isOwn = (source: string): boolean => !source.includes('node_modules') && fs.existsSync(source);
  const sources = readSourceMap(file, code, isOwn);
  return sources === undefined ? (line, column) => ({ file, line, column }) : followMaps(sources);
}

/** Reads the source map of a file in barksim's bundle. Returns undefined if the file has no built-in programs. */
function readBuiltInMap(file: string): string | undefined {
  if (!fs.existsSync(`${file}.map`)) return undefined;
  const map = fs.readFileSync(`${file}.map`, 'utf8');
  const { sources } = JSON.parse(map) as SourceMapPayload;
  return sources.some((source) => BUILT_IN_SOURCE.test(source ?? '')) ? map : undefined;
}

function addBuiltInStops(file: string, code: string, options: Omit<StopOptions, 'locate'>): string {
  const sources = readSourceMap(file, code, (source) => BUILT_IN_SOURCE.test(source))!;
  const files = new Map([...sources.files].map(([name, mapped]) => [name, findBuiltInSource(mapped)!]));
  const locate = followMaps({ ...sources, files });
  const renamed = findRenamed(code, locate);
  return addLineStops(code, { ...options, locate, compiledNamesOf: (source) => renamed.get(source) ?? {} });
}

/** Returns the names that the bundler changed to avoid collisions, such as `onTimer$1`, grouped by source file. */
function findRenamed(code: string, locate: Locate): Map<string, CompiledNames> {
  const renamed = new Map<string, CompiledNames>();
  for (const [line, text] of code.split('\n').entries()) {
    for (const { 0: compiled, 1: name, index } of text.matchAll(/\b(\w+)\$\d+\b/g)) {
      const file = locate(line, index)?.file;
      if (file !== undefined) renamed.set(file, { ...renamed.get(file), [name!]: compiled });
    }
  }
  return renamed;
}
