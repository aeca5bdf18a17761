/**
 * Adds counters to the compiled code of a module. All lines stay as they are, and each inserted text is marked, so that
 * it can be hidden from the program.
 *
 * V8 has counters too, but for blocks. It counts the statements after a call that has thrown, and faults make calls throw.
 */
import { parse, type Program } from 'acorn';
import { applyWraps, type Wrap } from '../instrumentation/wraps.ts';
import { findErrorHandlers } from './error-handlers.ts';
import type { Locate, Place } from './own-sources.ts';
import { findStatements, withoutLinking, type Site } from './sites.ts';

/** Counted modules get their `Counters` under this name. */
const COUNTERS = '__barksim_counters__';

/** Marks a text that barksim inserts. */
export const mark = (text: string): string => (text === '' ? '' : `/*barksim(*/${text}/*)barksim*/`);
const MARKED = /\/\*barksim\(\*\/.*?\/\*\)barksim\*\//g;

/** The last parameter of the function around a counted module. */
export const COUNTERS_PARAMETER = mark(`, ${COUNTERS}`);

const INSERTIONS: Readonly<Record<Site['form'], (id: number) => readonly [before: string, after: string]>> = {
  statement: (id) => [`;${COUNTERS}.counts[${id}]++;`, ''],
  branch: (id) => [`{${COUNTERS}.counts[${id}]++;`, '}'],
  expression: (id) => [`(${COUNTERS}.counts[${id}]++,`, ')'],
  callback: (id) => [`${COUNTERS}.wrap(${id},`, ')'],
};

export interface CountedPlace extends Place {
  /** See `Site`. */
  readonly handler: string | undefined;
}

export interface CountedCode {
  readonly code: string;
  /** By the number of their counter. */
  readonly places: readonly CountedPlace[];
}

/** Returns undefined if the parser does not know the syntax. */
export function addCounters(code: string, sourceType: 'module' | 'commonjs', locate: Locate): CountedCode | undefined {
  let program: Program;
  try {
    program = withoutLinking(parse(code, { ecmaVersion: 'latest', sourceType, locations: true }), code);
  } catch {
    return undefined;
  }
  const places: CountedPlace[] = [];
  const wraps: Wrap[] = [];
  for (const { form, start, end, named, handler } of [
    ...findStatements(program),
    ...findErrorHandlers(program, code),
  ]) {
    const place = locate(named.loc!.start.line - 1, named.loc!.start.column);
    if (place === undefined) continue;
    const [before, after] = INSERTIONS[form](places.length);
    wraps.push({ start, end, before: mark(before), after: mark(after) });
    places.push({ ...place, handler });
  }
  return { code: applyWraps(code, wraps), places };
}

/** Undoes `addCounters` for a part of the code. */
export function withoutCounters(code: string): string {
  return code.replace(MARKED, '');
}
