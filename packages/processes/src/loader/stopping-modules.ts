/** Instruments the user's modules so that the debugger can stop at each line. Only the debugger's thread does this. */
import type { SourceMapPayload } from 'node:module';
import vm from 'node:vm';
import { hideMarksAlways } from '../code-coverage/counting.ts';
import { addLineStops, TRACKER, type StopOptions, type StopTracker } from '../code-coverage/line-stops.ts';
import { locatorOf } from '../code-coverage/own-sources.ts';

const IMPORT = /\bimport\s*(?!\s|type\s)([\w$\s,{}*]+?)\s*from\s*['"](.+?)['"]/g;
const COMPILED_IMPORT = /\b(__vite_ssr_import_\d+__) = (?:await)?\s*__vite_ssr_import__\(['"](.+?)['"]/g;

let tracking: Pick<StopOptions, 'tracksReads'> | undefined;

/** Makes instrumented code report each line it runs to `tracker`. Call this once, before such code is loaded. */
export function trackStops(tracker: StopTracker, options: Pick<StopOptions, 'tracksReads'>): void {
  tracking = options;
  hideMarksAlways();
  (vm.runInThisContext(`let ${TRACKER}; (tracker) => { ${TRACKER} = tracker; }`) as Function)(tracker);
}

export function tracksStops(): boolean {
  return tracking !== undefined;
}

interface Module {
  readonly file: string;
  /** The original source, before barksim compiled it. */
  readonly text: string;
  readonly maps: readonly SourceMapPayload[];
  readonly format: 'module' | 'commonjs';
}

/** Adds debugger stops if the module is the user's own code. Unlike code coverage, this includes test files. */
export function withStops(code: string, { file, text, maps, format }: Module): string {
  const locate = locatorOf(file, text, maps, true);
  if (locate === undefined) return code;
  const imports = findImports(text, code);
  const options = { sourceType: format, locate, stopsAtTopLevel: true, compiledNamesOf: () => imports };
  return addLineStops(code, { ...options, ...tracking });
}

/** Maps each imported name to the expression that it was compiled to. */
function findImports(text: string, code: string): Record<string, string> {
  const variables = new Map([...code.matchAll(COMPILED_IMPORT)].map(([, variable, source]) => [source, variable]));
  const imports: Record<string, string> = {};
  for (const [, clause, source] of text.matchAll(IMPORT)) {
    const variable = variables.get(source);
    if (variable === undefined) continue;
    const [unnamed = '', named = ''] = clause!.split(/[{}]/);
    for (const [, star, name] of unnamed.matchAll(/(\*\s*as\s+)?([\w$]+)/g))
      imports[name!] ??= star ? variable : `${variable}.default`;
    for (const [, exported, name] of named.matchAll(/(?:type\s+)?([\w$]+)(?:\s+as\s+([\w$]+))?/g))
      imports[name ?? exported!] ??= `${variable}.${exported}`;
  }
  return imports;
}
