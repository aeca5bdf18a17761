/** Decides which modules are the user's own code, and maps their compiled code back to the source files. */
import fs from 'node:fs';
import { SourceMap, type SourceMapPayload, type SourceMapping } from 'node:module';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

/** barksim's own code, which is excluded by path because a linked package isn't in `node_modules`. */
export const BARKSIM_DIRECTORY = path.dirname(fileURLToPath(import.meta.url)) + path.sep;

const PACKAGE = /[\\/]node_modules[\\/]/;
const TEST = /\.(?:sim|test|spec)\.\w+$/;
const MAP_COMMENT = /^\/\/[#@] sourceMappingURL=(\S+)\s*$/gm;
const INLINE_MAP = /^data:[^,]*;base64,/;

/** A source location. Lines and columns start at 0. */
export interface Place {
  readonly file: string;
  readonly line: number;
  readonly column: number;
}

/** Maps a position in compiled code to the user's source. Returns undefined for code that the user didn't write. */
export type Locate = (line: number, column: number) => Place | undefined;

/**
 * Returns a function that maps compiled positions to absolute source locations, or undefined for third-party or
 * unmappable modules. `text` is the module before barksim compiled it, and `maps` are the source maps that, applied in
 * order, translate a compiled position to a position in `text`.
 */
export function locatorOf(
  file: string,
  text: string,
  maps: readonly SourceMapPayload[],
  includesTests = false,
): Locate | undefined {
  const isWanted = (each: string): boolean => isOwnFile(each) && (includesTests || !TEST.test(each));
  if (!isWanted(file)) return undefined;
  const sources = readSourceMap(file, text, isWanted);
  // A hook, a planted bug or the process itself may have changed the source.
  if (sources === undefined && countLines(text) !== countLines(fs.readFileSync(file, 'utf8'))) return undefined;
  const steps = maps.map((map) => new SourceMap(map));
  return (line, column) => {
    let place: Place | undefined = { file, line, column };
    for (const step of steps) place &&= follow(step, place);
    if (place === undefined) return undefined;
    return sources === undefined ? { ...place, file } : followMaps(sources)(place.line, place.column);
  };
}

/** Returns a function that looks up compiled positions in a source map. The resulting paths are absolute. */
export function followMaps({ map, files }: Sources): Locate {
  return (line, column) => {
    const place = follow(map, { file: '', line, column });
    const file = place && files.get(place.file);
    return file === undefined ? undefined : { ...place!, file };
  };
}

/**
 * How far to look for the next mapped token. Source maps skip some, such as imported names or the `if` in `else if`.
 */
const LOOKAHEAD_COLUMNS = 120;

/** Looks a location up in a source map. Returns undefined for compiler-generated code. */
function follow(map: SourceMap, { line, column }: Place): Place | undefined {
  const entryAt = (at: number): SourceMapping | undefined => {
    const entry = map.findEntry(line, at);
    return 'originalSource' in entry && entry.generatedLine === line ? entry : undefined;
  };
  let next: SourceMapping | undefined;
  for (let at = column; next === undefined && at <= column + LOOKAHEAD_COLUMNS; at += 1)
    if (entryAt(at)?.generatedColumn === at) next = entryAt(at);
  const entry = next ?? entryAt(column);
  return entry?.originalSource === undefined
    ? undefined
    : { file: entry.originalSource, line: entry.originalLine, column: entry.originalColumn };
}

export interface Sources {
  readonly map: SourceMap;
  /** The absolute paths of the files that passed `isWanted`, keyed by their name in the source map. */
  readonly files: ReadonlyMap<string, string>;
}

/** Reads a module's source map. Returns undefined if it is missing or invalid, or if no source passes `isWanted`. */
export function readSourceMap(file: string, text: string, isWanted: (source: string) => boolean): Sources | undefined {
  const [, url] = [...text.matchAll(MAP_COMMENT)].at(-1) ?? [];
  if (url === undefined) return undefined;
  try {
    const isInline = INLINE_MAP.test(url);
    const base = isInline ? pathToFileURL(file) : new URL(url, pathToFileURL(file));
    const json = isInline ? Buffer.from(url.replace(INLINE_MAP, ''), 'base64') : fs.readFileSync(base);
    const payload = JSON.parse(json.toString()) as SourceMapPayload;
    const files = new Map<string, string>();
    for (const source of payload.sources.filter((name) => name !== null)) {
      const found = new URL(payload.sourceRoot ? `${payload.sourceRoot}/${source}` : source, base);
      const original = found.protocol === 'file:' ? fileURLToPath(found) : '';
      if (isWanted(original)) files.set(source, original);
    }
    return files.size === 0 ? undefined : { map: new SourceMap(payload), files };
  } catch {
    return undefined;
  }
}

function isOwnFile(file: string): boolean {
  return !PACKAGE.test(file) && !file.startsWith(BARKSIM_DIRECTORY) && fs.existsSync(file);
}

function countLines(text: string): number {
  return text.split('\n').length;
}
