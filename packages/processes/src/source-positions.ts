/** Maps positions in compiled code back to the user's source files. */
import fs from 'node:fs';
import { SourceMap, type SourceMapPayload } from 'node:module';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { textAt, type RuntimeProbe, type Shortcut, type SourcePlace } from '@barksim/sim-core';
import { ignoringErrors } from './cache-directory.ts';
import { columnWithoutCounters, hasMarks } from './code-coverage/counting.ts';
import { BARKSIM_DIRECTORY } from './code-coverage/own-sources.ts';
import { projectDirectory } from './current-project.ts';
import { memoize } from './memoize.ts';
import { isOfPromiseHooks } from './node-internals/ticks.ts';
import { toProjectPath } from './paths/build-overlay.ts';
import { toSimulatedPath } from './paths/paths.ts';

/** Each loaded file's source maps, starting with the one for the code that runs. Empty if it wasn't transformed. */
const mapsByFile = new Map<string, readonly SourceMapPayload[]>();
/** Parses source maps on demand, because few files ever appear in a stack trace. */
const parseMap = memoize((map: SourceMapPayload) => new SourceMap(map), new WeakMap());

export function registerSource(file: string, maps: readonly SourceMapPayload[]): void {
  mapsByFile.set(file, maps);
}

/** Maps a position in a build output to its source location, with a real path. Lines and columns start at 1. */
type LocateSource = (line: number, column: number) => SourcePlace;

const bundles = new Map<string, LocateSource>();

export function registerBundle(file: string, locate: LocateSource): void {
  bundles.set(file, locate);
}

export function isBundle(file: string): boolean {
  return bundles.has(file);
}

/** A zero-based line and column. */
export interface Position {
  readonly line: number;
  readonly column: number;
}

export function locateOriginal(file: string, compiled: Position): Position {
  let position = compiled;
  for (const map of mapsByFile.get(file) ?? []) {
    const entry = parseMap(map).findEntry(position.line, position.column);
    if ('originalLine' in entry) position = { line: entry.originalLine, column: entry.originalColumn };
  }
  return position;
}

/** A 1-based position in a loaded file. */
interface Place {
  readonly file: string;
  readonly line: number;
  readonly column: number;
}

type MapFile = (file: string) => string;

const unchanged = <Value>(value: Value): Value => value;
const formatPlace = ({ file, line, column }: Place): string => `${file}:${line}:${column}`;

function toOriginalPlace({ file, line, column }: Place): Place {
  const position = locateOriginal(file, { line: line - 1, column: column - 1 });
  return { file, line: position.line + 1, column: position.column + 1 };
}

function withoutCounters({ file, line, column }: Place): Place {
  return { file, line, column: columnWithoutCounters(file, line, column) };
}

const LINE_AND_COLUMN = /:(\d+):(\d+)/g;
/** Matches where a path or file URL may start in a stack frame. */
const FILE_START = /(?<=\(|at |async )(?:\/|[a-z]:\\|file:\/\/)/gi;
const MAX_PATH_LENGTH = 4_096;

/**
 * Finds each `file:line:column` in a text. A path can contain any character, so no pattern can tell where it starts and
 * ends. Instead, it has to name a loaded file, after conversion with `toHost`.
 */
function* findPlaces(text: string, toHost: MapFile = unchanged): Generator<Place & { start: number; end: number }> {
  for (const { 0: suffix, 1: line, 2: column, index } of text.matchAll(LINE_AND_COLUMN)) {
    const nearby = text.slice(Math.max(0, index - MAX_PATH_LENGTH), index);
    const before = nearby.slice(nearby.lastIndexOf('\n') + 1);
    for (const start of before.matchAll(FILE_START)) {
      const name = before.slice(start.index);
      const file = toHost(fileOfName(name));
      if (!mapsByFile.has(file)) continue;
      yield {
        file,
        line: Number(line),
        column: Number(column),
        start: index - name.length,
        end: index + suffix.length,
      };
      break;
    }
  }
}

function replacePlaces(text: string, describe: (place: Place) => string, toHost?: MapFile): string {
  let result = '';
  let copied = 0;
  for (const place of findPlaces(text, toHost)) {
    result += text.slice(copied, place.start) + describe(place);
    copied = place.end;
  }
  return result + text.slice(copied);
}

/** Converts the simulated paths in a text's stack frames to real paths. */
export function withHostPaths(text: string, toHost: MapFile): string {
  return replacePlaces(text, formatPlace, toHost);
}

/** Converts the real paths in a text's stack frames to simulated paths. */
export function withSimulatedPaths(text: string, toInside: MapFile): string {
  return replacePlaces(text, (place) => formatPlace({ ...place, file: toInside(place.file) }));
}

/** Formats a call site for the program, with its simulated path and its position in the original file. */
export function describeCall(call: NodeJS.CallSite, toInside: MapFile): string {
  // Use the prototype's methods, because call sites shown to the program override them.
  const { toString, getFileName } = Object.getPrototypeOf(call);
  const text: string = toString.call(call);
  if (call.isEval()) return describeEval(text, toInside);
  const place = loadedPlaceOf(call);
  if (!mapsByFile.has(place.file)) return text;
  return text.replace(formatPlace({ ...place, file: getFileName.call(call) }), () =>
    formatPlace(shownPlace(place, toInside)),
  );
}

/** Like `describeCall`, for the place that called `eval`, which V8 only provides as text. */
export function describeEval(text: string, toInside: MapFile): string {
  const shown = replacePlaces(text, (place) => formatPlace(shownPlace(place, toInside)));
  // barksim calls `Function` on behalf of some modules.
  return shown.replace(/file:\/\/\S*:\d+:\d+/g, '<anonymous>');
}

/** Converts a position in running code to the one that the program sees. */
export function shownPlace(place: Place, toInside: MapFile): Place {
  return { ...toOriginalPlace(withoutCounters(place)), file: toInside(place.file) };
}

/** Adjusts the columns in a freshly captured stack trace to hide code coverage counters. */
function hideCounters(stack: string): string {
  return hasMarks() ? replacePlaces(stack, (place) => formatPlace(withoutCounters(place))) : stack;
}

const MAX_FRAMES = 50;

/** Formats a stack without Node's source map lookups, which are slow and would only cover barksim's frames. */
const formatCalls = (_error: Error, calls: NodeJS.CallSite[]): string => ['Error', ...calls].join('\n    at ');

/** Formats only the program's frames. Most frames belong to Node.js or barksim, and formatting them is slow. */
function formatProgramCalls(error: Error, calls: NodeJS.CallSite[]): string {
  const isOfProgram = (call: NodeJS.CallSite): boolean => {
    const file = call.getFileName();
    return file ? mapsByFile.has(fileOfName(file)) : call.isEval();
  };
  return formatCalls(error, calls.filter(isOfProgram));
}

/** Returns a stack trace of the program's frames, ignoring any custom formatter that the program has installed. */
export function currentStack(): string {
  return hideCounters(captureStack(currentStack, formatProgramCalls, MAX_FRAMES));
}

/** Like `currentStack`, but starts at the caller of `callee` and includes frames from Node.js and barksim. */
export function wholeStackOf(callee: Function): string {
  return hideCounters(captureStack(callee, formatCalls, MAX_FRAMES));
}

/** Returns `currentStack()`, or an empty string if the run doesn't need it. */
export function stackUnlessSkipped({ shortcuts }: RuntimeProbe, shortcut: Shortcut): string {
  return shortcuts.maySkip(shortcut) ? '' : currentStack();
}

function captureStack<Stack>(
  callee: Function,
  format: (error: Error, calls: NodeJS.CallSite[]) => Stack,
  maxFrames: number,
): Stack {
  const { stackTraceLimit, prepareStackTrace } = Error;
  Object.assign(Error, { stackTraceLimit: maxFrames, prepareStackTrace: format });
  const trace: { stack?: Stack } = {};
  Error.captureStackTrace(trace, callee);
  const { stack } = trace;
  Object.assign(Error, { stackTraceLimit, prepareStackTrace });
  return stack!;
}

/** The number of call sites to capture. It is high so that barksim's own frames don't crowd out the program's. */
export const MAX_CALLS = 100;

const listCalls = (_error: Error, calls: NodeJS.CallSite[]): NodeJS.CallSite[] => calls;

/** Returns the current process's call sites, innermost first, followed by its async callers. */
export function currentCalls(): NodeJS.CallSite[] {
  return callsInProcess(captureStack(currentCalls, listCalls, MAX_CALLS));
}

export function isCapturingStack(): boolean {
  const { prepareStackTrace: format } = Error;
  return format === formatCalls || format === formatProgramCalls || format === listCalls;
}

/** Removes the outer stack frames, which belong to the simulator code that called into the process. */
export function callsInProcess(stack: readonly NodeJS.CallSite[]): NodeJS.CallSite[] {
  // A process's code always runs inside `Guest.enter`.
  const entry = stack.findIndex((call) => call.getFunctionName() === 'enter' && ownerOfCall(call) === undefined);
  return stack.filter((call, at) => entry < 0 || at < entry || call.isAsync());
}

/** Caches URL-to-path conversions, because every stack trace contains many barksim frames with file URLs. */
const fileOfUrl = memoize((url: string) => {
  // A program can print any URL.
  return ignoringErrors(() => fileURLToPath(url)) ?? url;
});

function fileOfName(pathOrUrl: string): string {
  return pathOrUrl.startsWith('file:') ? fileOfUrl(pathOrUrl) : pathOrUrl;
}

function fileOfCall(call: NodeJS.CallSite): string {
  // Use the prototype's method, because call sites shown to the program override it to return the simulated path.
  return fileOfName(Object.getPrototypeOf(call).getFileName?.call(call) ?? call.getFileName() ?? '');
}

/** Returns `user` for a frame in the user's code or `ownPackages`, `package` for a dependency, or else undefined. */
export function ownerOfCall(
  call: NodeJS.CallSite,
  ownPackages: readonly string[] = [],
): 'user' | 'package' | undefined {
  const loaded = fileOfCall(call);
  if (!mapsByFile.has(loaded)) return undefined;
  const file = isBundle(loaded) ? sourceOfCall(call).file : loaded;
  if (ownPackages.length > 0 && ownPackages.includes(packageOf(file) ?? '')) return 'user';
  return isInPackage(file) || file.startsWith(BARKSIM_DIRECTORY) ? 'package' : 'user';
}

/** Returns a frame's 1-based line number in the original file. */
export function lineOfCall(call: NodeJS.CallSite): number {
  return sourceOfCall(call).line;
}

export function placeOfCall(call: NodeJS.CallSite): SourcePlace {
  const { file, line } = sourceOfCall(call);
  return { file: nameFile(file), line };
}

function sourceOfCall(call: NodeJS.CallSite): SourcePlace {
  return sourceAt(toOriginalPlace(loadedPlaceOf(call)));
}

export function loadedPlaceOf(call: NodeJS.CallSite): Place {
  return { file: fileOfCall(call), line: call.getLineNumber()!, column: call.getColumnNumber()! };
}

/** Maps a position in a loaded file to its source location, with a real path. */
function sourceAt({ file, line, column }: Place): SourcePlace {
  return bundles.get(file)?.(line, column) ?? { file, line };
}

/** Collapses a program's output to one line, dropping Node.js and barksim frames from any stack traces. */
export function inOneLine(text: string): string {
  return withProgramFrames(text).replace(/\s*\n\s*/g, ' ');
}

/** Removes all but the program's own frames from any stack traces in its output. */
export function withProgramFrames(text: string): string {
  const describe = (frame: string): string =>
    programFrames(frame).length === 0
      ? ''
      : replacePlaces(frame, (place) => {
          const { file, line } = sourceAt(place);
          return describePlace(file, line);
        });
  return text.replace(/\n +at .*/g, describe);
}

/** Shown instead of Node's error about a missing dynamic import callback, which a simulated program can't supply. */
const IMPORT_IN_EVAL =
  'import() in node:vm, or in dynamically built code passed to eval or new Function: ' +
  'not available in a simulated process; call import() in a module';

interface ErrorParts {
  /** The error's message, followed by its cause's message. */
  readonly message: string;
  /** The stack trace, with real file paths. */
  readonly stack: string;
  /** The innermost stack frame that is in the program's code, as a file and line. */
  readonly place: SourcePlace | undefined;
}

/** Returns an error's message. If an `AggregateError` has none, as when connecting fails, joins its inner messages. */
export function messageOfError(error: Error): string {
  if (error.message !== '' || !(error instanceof AggregateError) || !Array.isArray(error.errors)) return error.message;
  const messages = error.errors.flatMap((each: unknown) => (each instanceof Error ? each.message : []));
  return [...new Set(messages)].join('; ');
}

export function partsOfError(error: Error, toHost: (file: string) => string): ErrorParts {
  const stack = withHostPaths(String(error.stack), toHost);
  const message = messageOfError(error);
  const ofCause = error.cause instanceof Error ? messageOfError(error.cause) : message;
  const cause = ofCause === message ? '' : `: ${ofCause}`;
  const isImport = String((error as NodeJS.ErrnoException).code).startsWith('ERR_VM_DYNAMIC_IMPORT_CALLBACK_MISSING');
  const place = placeOfFrame(findCaller(stack, unchanged));
  return { message: (isImport ? IMPORT_IN_EVAL : message) + cause, stack, place };
}

/** Returns a copy of an error with its cause and source line in the message, and real paths in the stack trace. */
export function withPlace(error: Error, { message: plain, stack, place }: ErrorParts): Error {
  const message = textAt(plain, place);
  // DOMException's getters throw when called on any other object.
  const { name, code } = error as NodeJS.ErrnoException;
  const inherited = error instanceof DOMException ? { name: { value: name }, code: { value: code } } : {};
  return Object.create(error, { ...inherited, message: { value: message }, stack: { value: stack } }) as Error;
}

export const isInPackage = (file: string): boolean => toSimulatedPath(file).includes('/node_modules/');

/** Returns the program's innermost source line in a `currentStack` result, such as `src/server.ts:12`. */
export function locateCaller(stack: string): string | undefined {
  return describeFrame(findCaller(stack));
}

/** Like `locateCaller`, but returns the file and line as an object. */
export function placeInStack(stack: string): SourcePlace | undefined {
  return placeOfFrame(findCaller(stack));
}

/** Like `locateCaller`, but for an error's stack trace, which is already source-mapped. */
export function locateError(stack: string): string | undefined {
  return describeFrame(findCaller(stack, unchanged));
}

/** Like `locateError`, but never returns a line in a dependency. */
export function locateOwnError(stack: string): string | undefined {
  return describeFrame(programFrames(stack, unchanged).find(isOwnFrame));
}

/** Returns the innermost frame in the user's own code, falling back to the innermost one in a dependency. */
function findCaller(stack: string, toOriginal = toOriginalPlace): Frame | undefined {
  const frames = programFrames(stack, toOriginal);
  return frames.find(isOwnFrame) ?? frames[0];
}

/** Whether a frame is in the user's own code. Bundles include dependencies, so check their source maps. */
function isOwnFrame(frame: Frame): boolean {
  return !isInPackage(isBundle(frame.file) ? sourceOfFrame(frame).file : frame.file);
}

function sourceOfFrame(frame: Frame): SourcePlace {
  return sourceAt(frame.toOriginal(frame));
}

/** Returns a key that is equal for all stack traces with the same program frames. */
export function identifyCaller(stack: string): string {
  return programFrames(stack)
    .map(({ text }) => text.slice(text.lastIndexOf(path.sep)))
    .join();
}

/** Returns the program's innermost source line, even if it is in a dependency. */
export function locateCall(stack: string): string | undefined {
  return describeFrame(programFrames(stack)[0]);
}

/** Given a new promise's stack trace, returns the top-level line in `main` that called an async function, if any. */
export function locateTopLevelCall(stack: string, main: string): string | undefined {
  const [called, caller, ...others] = programFrames(stack);
  if (caller?.file !== main || others.length > 0 || isInPackage(called!.file)) return undefined;
  // Ignore promises that the function merely created, for example with `new Promise` or `fetch`.
  const [, creator] = stack.split('\n').filter((line) => !isOfPromiseHooks(line));
  return creator === called!.text ? describeFrame(caller) : undefined;
}

/** Returns the name of the dependency that contains the program's innermost frame, if any. */
export function findCallingPackage(stack: string): string | undefined {
  return packageOf(programFrames(stack)[0]?.file ?? '');
}

export function packageOf(file: string): string | undefined {
  return /.*\/node_modules\/((?:@[^/]+\/)?[^/]+)\//.exec(toSimulatedPath(file))?.[1];
}

interface Frame extends Place {
  readonly text: string;
  readonly toOriginal: typeof toOriginalPlace;
}

/** Returns the frames in the program's modules, leaving out Node.js and barksim. */
function programFrames(stack: string, toOriginal = toOriginalPlace): Frame[] {
  return stack.split('\n').flatMap((text) => {
    const [place] = findPlaces(text);
    return place === undefined ? [] : [{ ...place, text, toOriginal }];
  });
}

function describeFrame(frame: Frame | undefined): string | undefined {
  const place = placeOfFrame(frame);
  return place && `${place.file}:${place.line}`;
}

function placeOfFrame(frame: Frame | undefined): SourcePlace | undefined {
  if (frame === undefined) return undefined;
  const { file, line } = sourceOfFrame(frame);
  return { file: nameFile(file), line };
}

function describePlace(file: string, line: number | string): string {
  return `${nameFile(file)}:${line}`;
}

function nameFile(file: string): string {
  const name = toSimulatedPath(path.relative(projectDirectory(), toProjectPath(file)));
  // pnpm's paths are very long, so start at the package name.
  return name.replace(/^.*\/\.pnpm\/.*\/node_modules\//, '');
}

/** A position as reported by the inspector. Line numbers start at 0. */
type DebuggerPosition = readonly [
  url: string,
  position: { readonly lineNumber: number; readonly columnNumber?: number },
];

/** Maps inspector positions to `file:line` strings. The fuzzer uses this to report where a thread is hanging. */
function placesOf(positions: readonly DebuggerPosition[]): (string | null)[] {
  return positions.map(([url, { lineNumber, columnNumber = 0 }]) => {
    const file = fileOfName(url);
    if (!mapsByFile.has(file)) return null;
    return describePlace(file, locateOriginal(file, { line: lineNumber, column: columnNumber }).line + 1);
  });
}

Object.defineProperty(globalThis, Symbol.for('barksim.placesOf'), { value: placesOf, configurable: true });

/** Returns the first line in a loaded module that assigns to this property or, failing that, mentions it. */
export function findAssignment(name: string): string | undefined {
  const escaped = name.replace(/\W/g, String.raw`\$&`);
  const mention = new RegExp(`(?<![\\w$])${escaped}(?![\\w$])`);
  const assignment = new RegExp(`${mention.source}['"]?\\]?\\s*(?:[-+*/|&?]*=(?!=)|\\+\\+)`);
  for (const pattern of [assignment, mention]) {
    for (const file of mapsByFile.keys()) {
      // A process may have written the module to its simulated disk.
      if (!fs.existsSync(file)) continue;
      const at = fs
        .readFileSync(file, 'utf8')
        .split('\n')
        .findIndex((line) => pattern.test(line));
      if (at >= 0) return describePlace(file, at + 1);
    }
  }
  return undefined;
}
