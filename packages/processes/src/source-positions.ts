/** Maps positions in compiled code back to the files of the user. */
import fs from 'node:fs';
import { SourceMap, type SourceMapPayload } from 'node:module';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { textAt, type RuntimeProbe, type Shortcut, type SourcePlace } from '@barksim/sim-core';
import { columnWithoutCounters, hasMarks } from './code-coverage/counting.ts';
import { BARKSIM_DIRECTORY } from './code-coverage/own-sources.ts';
import { projectDirectory } from './current-project.ts';
import { isOfPromiseHooks } from './node-internals/ticks.ts';
import { toProjectPath } from './paths/build-overlay.ts';

/** The source maps of each loaded file. The first one belongs to the code that runs. Empty for unchanged files. */
const mapsByFile = new Map<string, readonly SourceMapPayload[]>();
/** Few files ever appear in a stack trace. */
const parsedMaps = new WeakMap<SourceMapPayload, SourceMap>();

export function registerSource(file: string, maps: readonly SourceMapPayload[]): void {
  mapsByFile.set(file, maps);
}

/** Leads from a place in an output of a build to the real path of its source. Lines and columns count from 1. */
type LocateSource = (line: number, column: number) => SourcePlace;

const bundles = new Map<string, LocateSource>();

export function registerBundle(file: string, locate: LocateSource): void {
  bundles.set(file, locate);
}

export function isBundle(file: string): boolean {
  return bundles.has(file);
}

/** Counted from 0. */
export interface Position {
  readonly line: number;
  readonly column: number;
}

/** Returns the position in the original file. */
export function locateOriginal(file: string, compiled: Position): Position {
  let position = compiled;
  for (const map of mapsByFile.get(file) ?? []) {
    if (!parsedMaps.has(map)) parsedMaps.set(map, new SourceMap(map));
    const entry = parsedMaps.get(map)!.findEntry(position.line, position.column);
    if ('originalLine' in entry) position = { line: entry.originalLine, column: entry.originalColumn };
  }
  return position;
}

/** Matches `(/path/server.ts:12:7)` and `at /path/server.ts:12:7`. Frameworks have folders such as `(shop)`. */
const PLACE = /(?<=\(|at |async )(?:file:\/\/)?(\/(?:[^():]|(?<=\/)\([\w.-]+\))+):(\d+):(\d+)/g;

const FIRST_PLACE = new RegExp(PLACE.source);

/** Replaces the positions in a stack trace by those in the original files. */
export function mapStack(stack: string): string {
  return stack.replace(PLACE, (place, file: string, line: string, column: string) => {
    const maps = mapsByFile.get(file);
    if (maps === undefined || maps.length === 0) return place;
    const position = locateOriginal(file, { line: Number(line) - 1, column: Number(column) - 1 });
    return `${file}:${position.line + 1}:${position.column + 1}`;
  });
}

/** Replaces the files in the frames of stack traces. Processes see other paths than barksim. */
export function mapFiles(text: string, map: (file: string) => string): string {
  return text.replace(PLACE, (place, file: string) => place.replace(file, () => map(file)));
}

/** Moves the positions in a new stack trace to where they are without the counters of code coverage. */
export function hideCounters(stack: string): string {
  if (!hasMarks()) return stack;
  return stack.replace(
    PLACE,
    (place, file: string, line: string, column: string) =>
      place.slice(0, -column.length) + columnWithoutCounters(file, Number(line), Number(column)),
  );
}

const MAX_FRAMES = 50;

/** Node.js would look up each frame in source maps, if they are enabled. That is slow, and only maps the frames of barksim. */
const formatCalls = (_error: Error, calls: NodeJS.CallSite[]): string => ['Error', ...calls].join('\n    at ');

/** Most frames are those of Node.js and barksim, and their texts take long to write. */
function formatProgramCalls(error: Error, calls: NodeJS.CallSite[]): string {
  const isOfProgram = (call: NodeJS.CallSite): boolean => {
    const file = call.getFileName();
    return file ? mapsByFile.has(file.startsWith('file://') ? file.slice('file://'.length) : file) : call.isEval();
  };
  return formatCalls(error, calls.filter(isOfProgram));
}

/** Returns the frames of the program on the stack, even if the program has changed how Node.js writes them. */
export function currentStack(): string {
  return captureStack(currentStack, formatProgramCalls);
}

/** The same for the call of `callee`, with the frames of Node.js and barksim. */
export function wholeStackOf(callee: Function): string {
  return captureStack(callee, formatCalls);
}

/** Returns `currentStack()`, or an empty string if the run can do without. */
export function stackUnlessSkipped({ shortcuts }: RuntimeProbe, shortcut: Shortcut): string {
  return shortcuts.maySkip(shortcut) ? '' : currentStack();
}

function captureStack(callee: Function, format: typeof formatCalls): string {
  const { stackTraceLimit, prepareStackTrace } = Error;
  Object.assign(Error, { stackTraceLimit: MAX_FRAMES, prepareStackTrace: format });
  const trace: { stack?: string } = {};
  Error.captureStackTrace(trace, callee);
  const { stack } = trace;
  Object.assign(Error, { stackTraceLimit, prepareStackTrace });
  return hideCounters(stack ?? '');
}

/** The frames of barksim come before those of asynchronous callers. */
const MAX_CALLS = 100;

const listCalls = (_error: Error, calls: NodeJS.CallSite[]): NodeJS.CallSite[] => calls;

/** Returns the calls of the running process that are on the stack, innermost first, and then those that await them. */
export function currentCalls(): NodeJS.CallSite[] {
  const { stackTraceLimit, prepareStackTrace } = Error;
  Object.assign(Error, { stackTraceLimit: MAX_CALLS, prepareStackTrace: listCalls });
  const trace = { stack: [] as NodeJS.CallSite[] };
  Error.captureStackTrace(trace, currentCalls);
  const { stack } = trace;
  Object.assign(Error, { stackTraceLimit, prepareStackTrace });
  return callsInProcess(stack);
}

/** Whether a function of this file is taking a stack trace. */
export function isCapturingStack(): boolean {
  const { prepareStackTrace: format } = Error;
  return format === formatCalls || format === formatProgramCalls || format === listCalls;
}

/** Leaves out the calls that have led to the current event of a process. */
export function callsInProcess(stack: readonly NodeJS.CallSite[]): NodeJS.CallSite[] {
  // `Guest.enter` starts all code of a process.
  const entry = stack.findIndex((call) => call.getFunctionName() === 'enter' && ownerOfCall(call) === undefined);
  return stack.filter((call, at) => entry < 0 || at < entry || call.isAsync());
}

/** Each error of a process has many frames of barksim, whose files are URLs. */
const filesByUrl = new Map<string, string>();

function fileOfCall(call: NodeJS.CallSite): string {
  // A call that a program has seen has its own method, with the path inside the simulation.
  const file: string = Object.getPrototypeOf(call).getFileName?.call(call) ?? call.getFileName() ?? '';
  if (!file.startsWith('file:')) return file;
  if (!filesByUrl.has(file)) filesByUrl.set(file, fileURLToPath(file));
  return filesByUrl.get(file)!;
}

/** Returns undefined for code of Node.js and barksim. The code of `ownPackages` is the user's. */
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

/** Returns the line in the original file, from 1. */
export function lineOfCall(call: NodeJS.CallSite): number {
  return sourceOfCall(call).line;
}

export function placeOfCall(call: NodeJS.CallSite): SourcePlace {
  const { file, line } = sourceOfCall(call);
  return { file: nameFile(file).replaceAll(path.sep, '/'), line };
}

function sourceOfCall(call: NodeJS.CallSite): SourcePlace {
  const file = fileOfCall(call);
  const { line, column } = locateOriginal(file, {
    line: call.getLineNumber()! - 1,
    column: call.getColumnNumber()! - 1,
  });
  return sourceAt(file, line + 1, column + 1);
}

/** Takes a place in a loaded file, counted from 1. Returns a real path. */
function sourceAt(file: string, line: number | string, column: number | string): SourcePlace {
  return bundles.get(file)?.(Number(line), Number(column)) ?? { file, line: Number(line) };
}

/** Shortens a text that a program has printed. Omits the frames of Node.js and barksim in the stack traces of errors. */
export function inOneLine(text: string): string {
  return withProgramFrames(text).replace(/\s*\n\s*/g, ' ');
}

/** Returns a text that a program has printed, with only its own frames in stack traces. */
export function withProgramFrames(text: string): string {
  const describe = (frame: string): string =>
    programFrames(frame).length === 0
      ? ''
      : frame.replace(PLACE, (_place, loaded: string, ...[row, column]: string[]) => {
          const { file, line } = sourceAt(loaded, row!, column!);
          return describePlace(file, line);
        });
  return text.replace(/\n +at .*/g, describe);
}

/** Node's own message asks for a callback, which the program cannot give. */
const IMPORT_IN_EVAL =
  'import() in code from node:vm, or in computed code of eval or new Function: not available in a simulated process; call import() in a module';

interface ErrorParts {
  /** With that of the cause. */
  readonly message: string;
  /** Names the real files. */
  readonly stack: string;
  /** The innermost line of the program. */
  readonly place: SourcePlace | undefined;
}

/** Returns the message. An `AggregateError` without one, as from a failed connect, gets those of its errors. */
export function messageOfError(error: Error): string {
  if (error.message !== '' || !(error instanceof AggregateError) || !Array.isArray(error.errors)) return error.message;
  const messages = error.errors.flatMap((each: unknown) => (each instanceof Error ? each.message : []));
  return [...new Set(messages)].join('; ');
}

export function partsOfError(error: Error, toHost: (file: string) => string): ErrorParts {
  const stack = mapFiles(String(error.stack), toHost);
  const message = messageOfError(error);
  const ofCause = error.cause instanceof Error ? messageOfError(error.cause) : message;
  const cause = ofCause === message ? '' : `: ${ofCause}`;
  const isImport = String((error as NodeJS.ErrnoException).code).startsWith('ERR_VM_DYNAMIC_IMPORT_CALLBACK_MISSING');
  const place = placeOfFrame(findCaller(stack, unchanged), unchanged);
  return { message: (isImport ? IMPORT_IN_EVAL : message) + cause, stack, place };
}

/** Adds the cause and the line of the program to the message of an error, and names the real files in its stack. */
export function withPlace(error: Error, { message: plain, stack, place }: ReturnType<typeof partsOfError>): Error {
  const message = textAt(plain, place);
  // The getters of a DOMException refuse any other object.
  const { name, code } = error as NodeJS.ErrnoException;
  const inherited = error instanceof DOMException ? { name: { value: name }, code: { value: code } } : {};
  return Object.create(error, { ...inherited, message: { value: message }, stack: { value: stack } }) as Error;
}

const unchanged = (text: string): string => text;
const isInPackage = (file: string): boolean => file.includes('/node_modules/');

/** Returns the innermost line of the program in a `currentStack`, such as `src/server.ts:12`. */
export function locateCaller(stack: string): string | undefined {
  return describeFrame(findCaller(stack));
}

/** The same as data. */
export function placeInStack(stack: string): SourcePlace | undefined {
  return placeOfFrame(findCaller(stack));
}

/** The same for the stack of an error, which already has the original lines. */
export function locateError(stack: string): string | undefined {
  return describeFrame(findCaller(stack, unchanged), unchanged);
}

/** Like `locateError`, but never names a line of a package. */
export function locateOwnError(stack: string): string | undefined {
  const frame = findCaller(stack, unchanged);
  return frame !== undefined && isOwnFrame(frame, unchanged) ? describeFrame(frame, unchanged) : undefined;
}

/** Prefers frames outside of packages. */
function findCaller(stack: string, toOriginal = mapStack): Frame | undefined {
  const frames = programFrames(stack);
  return frames.find((frame) => isOwnFrame(frame, toOriginal)) ?? frames[0];
}

/** A bundle also has the code of packages. */
function isOwnFrame(frame: Frame, toOriginal: typeof mapStack): boolean {
  return !isInPackage(isBundle(frame.file) ? sourceOfFrame(frame, toOriginal).file : frame.file);
}

function sourceOfFrame({ text }: Frame, toOriginal: typeof mapStack): SourcePlace {
  const [, file, line, column] = FIRST_PLACE.exec(toOriginal(text))!;
  return sourceAt(file!, line!, column!);
}

/** Returns a text that is the same for all stacks with the same lines of the program. */
export function identifyCaller(stack: string): string {
  return programFrames(stack)
    .map(({ text }) => text.slice(text.lastIndexOf('/')))
    .join();
}

/** Returns the innermost line of the program, also if it belongs to a package. */
export function locateCall(stack: string): string | undefined {
  return describeFrame(programFrames(stack)[0]);
}

/** Given the stack of a new promise: returns the line at the top level of `main` that has called an async function. */
export function locateTopLevelCall(stack: string, main: string): string | undefined {
  const [called, caller, ...others] = programFrames(stack);
  if (caller?.file !== main || others.length > 0 || isInPackage(called!.file)) return undefined;
  // Otherwise the function has only created the promise, for example with `new Promise` or `fetch`.
  const [, creator] = stack.split('\n').filter((line) => !isOfPromiseHooks(line));
  return creator === called!.text ? describeFrame(caller) : undefined;
}

/** Returns the package that has the innermost line of the program, or undefined if that line is not in a package. */
export function findCallingPackage(stack: string): string | undefined {
  return packageOf(programFrames(stack)[0]?.file ?? '');
}

/** Returns the name of the installed package that has this file. */
export function packageOf(file: string): string | undefined {
  return /.*\/node_modules\/((?:@[^/]+\/)?[^/]+)\//.exec(file)?.[1];
}

interface Frame {
  readonly file: string;
  readonly text: string;
}

/** The frames of loaded modules, without those of Node.js and barksim. */
function programFrames(stack: string): Frame[] {
  return stack.split('\n').flatMap((text) => {
    const [, file] = FIRST_PLACE.exec(text) ?? [];
    return file !== undefined && mapsByFile.has(file) ? [{ file, text }] : [];
  });
}

function describeFrame(frame: Frame | undefined, toOriginal = mapStack): string | undefined {
  const place = placeOfFrame(frame, toOriginal);
  return place && `${place.file}:${place.line}`;
}

function placeOfFrame(frame: Frame | undefined, toOriginal = mapStack): SourcePlace | undefined {
  if (frame === undefined) return undefined;
  const { file, line } = sourceOfFrame(frame, toOriginal);
  return { file: nameFile(file), line };
}

function describePlace(file: string, line: number | string): string {
  return `${nameFile(file)}:${line}`;
}

function nameFile(file: string): string {
  // The paths of pnpm fill a whole line. The name of the package is enough.
  return path.relative(projectDirectory(), toProjectPath(file)).replace(/^.*\/\.pnpm\/.*\/node_modules\//, '');
}

/** Positions as debuggers give them. Line numbers start at 0. */
type DebuggerPosition = readonly [
  url: string,
  position: { readonly lineNumber: number; readonly columnNumber?: number },
];

/** The fuzzer calls this through the inspector, to name the function in which a thread hangs. */
function placesOf(positions: readonly DebuggerPosition[]): (string | null)[] {
  return positions.map(([url, { lineNumber, columnNumber = 0 }]) => {
    const file = url.startsWith('file:') ? fileURLToPath(url) : url;
    if (!mapsByFile.has(file)) return null;
    return describePlace(file, locateOriginal(file, { line: lineNumber, column: columnNumber }).line + 1);
  });
}

Object.defineProperty(globalThis, Symbol.for('barksim.placesOf'), { value: placesOf, configurable: true });

/** Returns the line of a loaded module that assigns to this property, or that mentions it. */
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
