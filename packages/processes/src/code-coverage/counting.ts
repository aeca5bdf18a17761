/**
 * Counts the lines and error handlers that the processes of a run reach. All lives and all nodes share the counters of a
 * module.
 *
 * A program may send its stack traces or the text of its functions. These do not show the counters, so that the run
 * stays the same.
 */
import { addCounts, type CodeCoverage } from '@barksim/sim-core';
import { withoutCounters, type CountedPlace } from './add-counters.ts';

export interface CountedModule {
  readonly file: string;
  /** The lines of the script that runs. */
  readonly lines: readonly string[];
  readonly places: readonly CountedPlace[];
}

class Counters {
  readonly counts: Float64Array;

  constructor(count: number) {
    this.counts = new Float64Array(count);
  }

  /** Returns a function that counts its calls. Another value is no error handler, so reports must not miss it. */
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

/** The modules that the run has loaded. Undefined unless a run counts. */
let loaded: Map<CountedModule, Counters> | undefined;
const linesByFile = new Map<string, readonly string[]>();

export function isCounting(): boolean {
  return loaded !== undefined;
}

let hidesAlways = false;

/** For the thread of the line debugger, whose stops are marked like counters. */
export function hideMarksAlways(): void {
  hidesAlways = true;
}

/** Whether the code of programs has marked texts, which they must not see. */
export function hasMarks(): boolean {
  return hidesAlways || isCounting();
}

/** `lines` are those of the script that runs. */
export function noteMarkedLines(file: string, lines: readonly string[]): void {
  linesByFile.set(file, lines);
}

export function startCounting(): void {
  loaded = new Map();
}

/** Returns what the run has reached. */
export function endCounting(): CodeCoverage {
  const modules = [...(loaded ?? [])];
  loaded = undefined;
  linesByFile.clear();
  return modules.reduce((sum, [{ places }, { counts }]) => addCounts(sum, coverageOf(places, counts)), {});
}

/** A line has the count of its most frequent statement. */
function coverageOf(places: readonly CountedPlace[], counts: Float64Array): CodeCoverage {
  const files: Record<string, Record<'lines' | 'handlers', Record<string, number>>> = {};
  for (const [id, { file, line, column, handler }] of places.entries()) {
    const { lines, handlers } = (files[file] ??= { lines: {}, handlers: {} });
    if (handler === undefined) lines[line + 1] = Math.max(lines[line + 1] ?? 0, counts[id]!);
    else handlers[`${line + 1}:${column + 1} ${handler}`] = counts[id]!;
  }
  return files;
}

/** Returns the counters of a module for this run. */
export function countersOf(module: CountedModule): Counters {
  if (!loaded!.has(module)) loaded!.set(module, new Counters(module.places.length));
  noteMarkedLines(module.file, module.lines);
  return loaded!.get(module)!;
}

/** Returns the column that a frame of a stack trace would have without counters. Lines and columns start at 1. */
export function columnWithoutCounters(file: string, line: number, column: number): number {
  const text = linesByFile.get(file)?.[line - 1];
  return text === undefined ? column : withoutCounters(text.slice(0, column - 1)).length + 1;
}

// oxlint-disable-next-line typescript/unbound-method -- is called with a receiver
const { toString: textOfFunction } = Function.prototype;

/** Replaces `Function.prototype.toString` while a run counts. Unlike a function, a proxy has the text of native code. */
export const textWithoutCounters = new Proxy(textOfFunction, {
  apply: (target, receiver) => withoutCounters(Reflect.apply(target, receiver, []) as string),
});
