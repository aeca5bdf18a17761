/**
 * Counts how often a run's processes reach each line and error handler. A module's counters are shared across nodes and
 * restarts.
 *
 * Programs can send stack traces or function source code over the network, so the counters are hidden from both.
 * Otherwise, collecting coverage would change the run.
 */
import path from 'node:path';
import { addCounts, type CodeCoverage } from '@barksim/sim-core';
import { projectDirectory } from '../current-project.ts';
import { withoutCounters, type CountedPlace } from './add-counters.ts';

export interface CountedModule {
  readonly file: string;
  /** The lines of the instrumented script. */
  readonly lines: readonly string[];
  readonly places: readonly CountedPlace[];
}

class Counters {
  readonly counts: Float64Array;

  constructor(count: number) {
    this.counts = new Float64Array(count);
  }

  /** Wraps an error callback to count its calls. A non-function can never be called, so it is marked as covered. */
  wrap(id: number, callback: unknown): unknown {
    if (typeof callback !== 'function') {
      this.counts[id]! += 1;
      return callback;
    }
    return new Proxy(callback, {
      apply: (target, receiver, args) => {
        this.counts[id]! += 1;
        return Reflect.apply(target, receiver, args);
      },
    });
  }
}

/** The modules that the run has loaded, or undefined if coverage isn't being collected. */
let loaded: Map<CountedModule, Counters> | undefined;
const linesByFile = new Map<string, readonly string[]>();

export function isCounting(): boolean {
  return loaded !== undefined;
}

let hidesAlways = false;

/** Hides instrumentation from programs even when coverage is off, because the line debugger also inserts code. */
export function hideMarksAlways(): void {
  hidesAlways = true;
}

/** Whether programs contain inserted code that has to be hidden from them. */
export function hasMarks(): boolean {
  return hidesAlways || isCounting();
}

/** Remembers the lines of an instrumented script, so that columns in stack traces can be corrected. */
export function noteMarkedLines(file: string, lines: readonly string[]): void {
  linesByFile.set(file, lines);
}

export function startCounting(): void {
  loaded = new Map();
}

export function endCounting(): CodeCoverage {
  const modules = [...(loaded ?? [])];
  loaded = undefined;
  linesByFile.clear();
  return modules.reduce((sum, [{ places }, { counts }]) => addCounts(sum, coverageOf(places, counts)), {});
}

/** Converts counters to coverage. Each line gets the count of its most frequently executed statement. */
function coverageOf(places: readonly CountedPlace[], counts: Float64Array): CodeCoverage {
  const files: Record<string, Record<'lines' | 'handlers', Record<string, number>>> = {};
  for (const [id, { file, line, column, handler }] of places.entries()) {
    const { lines, handlers } = (files[file] ??= { lines: {}, handlers: {} });
    if (handler === undefined) lines[line + 1] = Math.max(lines[line + 1] ?? 0, counts[id]!);
    else handlers[`${line + 1}:${column + 1} ${handler}`] = counts[id]!;
  }
  const nameOf = (file: string): string => path.relative(projectDirectory(), file).replaceAll(path.sep, '/');
  return Object.fromEntries(Object.entries(files).map(([file, counted]) => [nameOf(file), counted]));
}

export function countersOf(module: CountedModule): Counters {
  noteMarkedLines(module.file, module.lines);
  return loaded!.getOrInsertComputed(module, () => new Counters(module.places.length));
}

/** Returns the column that a stack frame would have without counters. Lines and columns start at 1. */
export function columnWithoutCounters(file: string, line: number, column: number): number {
  const text = linesByFile.get(file)?.[line - 1];
  return text === undefined ? column : withoutCounters(text.slice(0, column - 1)).length + 1;
}

// oxlint-disable-next-line typescript/unbound-method -- is called with a receiver
const { toString: textOfFunction } = Function.prototype;

/** Replaces `Function.prototype.toString` to hide the counters. It is a proxy so that it still looks native itself. */
export const textWithoutCounters = new Proxy(textOfFunction, {
  apply: (target, receiver) => withoutCounters(Reflect.apply(target, receiver, []) as string),
});
