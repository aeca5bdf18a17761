/** Compiles the user's modules with the stops of the line debugger. Only its thread does so. */
import fs from 'node:fs';
import type { SourceMapPayload } from 'node:module';
import path from 'node:path';
import vm from 'node:vm';
import { hideMarksAlways } from '../code-coverage/counting.ts';
import { addLineStops, TRACKER, type StopTracker } from '../code-coverage/line-stops.ts';
import { locatorOf, PROJECT_DIRECTORY, type Locate, type Place } from '../code-coverage/own-sources.ts';

let isTracked = false;

/** Call this once, before any module with stops loads. The tracker is no property of the global object. */
export function trackStops(tracker: StopTracker): void {
  isTracked = true;
  hideMarksAlways();
  (vm.runInThisContext(`let ${TRACKER}; (tracker) => { ${TRACKER} = tracker; }`) as Function)(tracker);
}

export function tracksStops(): boolean {
  return isTracked;
}

interface Module {
  readonly file: string;
  /** Before barksim has compiled it. */
  readonly text: string;
  readonly maps: readonly SourceMapPayload[];
  readonly format: 'module' | 'commonjs';
}

/** Returns the code unchanged unless the module is the user's. Unlike code coverage, that includes tests. */
export function withStops(code: string, { file, text, maps, format }: Module): string {
  const relative = locatorOf(file, text, maps, true);
  if (relative === undefined) return code;
  const locate: Locate = (line, column) => {
    const place = relative(line, column);
    return place && { ...place, file: path.resolve(PROJECT_DIRECTORY, place.file) };
  };
  const lines = new Map<string, string[]>();
  const nameAt = ({ file: source, line, column }: Place): string | undefined => {
    if (!lines.has(source)) lines.set(source, fs.readFileSync(source, 'utf8').split('\n'));
    return /^[\w$]+/.exec(lines.get(source)![line]?.slice(column) ?? '')?.[0];
  };
  return addLineStops(code, { sourceType: format, locate, stopsAtTopLevel: true, nameAt });
}
