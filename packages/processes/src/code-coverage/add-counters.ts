/**
 * Adds coverage counters to a module's compiled code. Line numbers are preserved, and every insertion is marked so that
 * it can be hidden from the program.
 *
 * We can't use V8's counters because they work per block. They count the statements after a call even if that call
 * threw, and faults often make calls throw.
 */
import { applyWraps, type Wrap } from '../instrumentation/wraps.ts';
import { findErrorHandlers } from './error-handlers.ts';
import type { Locate, Place } from './own-sources.ts';
import { findStatements, parseCompiled, type Site } from './sites.ts';

/** The variable through which an instrumented module accesses its `Counters`. */
const COUNTERS = '__barksim_counters__';

/** Wraps instrumentation code in marker comments, so that `withoutCounters` can strip it out again. */
export const mark = (text: string): string => (text === '' ? '' : `/*barksim(*/${text}/*)barksim*/`);
const MARKED = /\/\*barksim\(\*\/.*?\/\*\)barksim\*\//g;

/** The last parameter of an instrumented module's wrapper function. */
export const COUNTERS_PARAMETER = mark(`, ${COUNTERS}`);

const INSERTIONS: Readonly<Record<Site['form'], (id: number) => readonly [before: string, after: string]>> = {
  statement: (id) => [`;${COUNTERS}.counts[${id}]++;`, ''],
  branch: (id) => [`{${COUNTERS}.counts[${id}]++;`, '}'],
  expression: (id) => [`(${COUNTERS}.counts[${id}]++,`, ')'],
  callback: (id) => [`${COUNTERS}.wrap(${id},`, ')'],
};

export interface CountedPlace extends Place {
  /** The kind of error handler at this location, such as `catch`. Undefined for an ordinary statement. */
  readonly handler: string | undefined;
}

export interface CountedCode {
  readonly code: string;
  /** The source location of each counter, indexed by counter id. */
  readonly places: readonly CountedPlace[];
}

/** Instruments a module. Returns undefined if it can't be parsed. */
export function addCounters(code: string, sourceType: 'module' | 'commonjs', locate: Locate): CountedCode | undefined {
  const program = parseCompiled(code, { sourceType });
  if (program === undefined) return undefined;
  const places: CountedPlace[] = [];
  const wraps: Wrap[] = [];
  const sites = [...findStatements(program), ...findErrorHandlers(program, code)];
  for (const { form, start, end, named, handler } of sites) {
    const place = locate(named.loc!.start.line - 1, named.loc!.start.column);
    if (place === undefined) continue;
    const [before, after] = INSERTIONS[form](places.length);
    wraps.push({ start, end, before: mark(before), after: mark(after) });
    places.push({ ...place, handler });
  }
  return { code: applyWraps(code, wraps), places };
}

/** Removes everything that `addCounters` inserted from a piece of code. */
export function withoutCounters(code: string): string {
  return code.replace(MARKED, '');
}
