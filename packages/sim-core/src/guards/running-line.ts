/** Finds the line that a state machine is running, so that a report can name it and the debugger can open there. */
/* oxlint-disable eslint/no-restricted-globals, eslint/no-restricted-imports -- reads source files, and changes no run */
import type { SourceMap, SourceOrigin } from 'node:module';
import type { SourcePlace } from '../trace/call-records.ts';
import { findBuiltInSource } from './built-in-sources.ts';
import { framesOf } from './call-site.ts';
import { withoutGuards } from './guards.ts';

/** The file or URL of a frame, without a query, and its line and column. */
const POSITION = /(?:\(|at (?:async )?)((?:file:\/\/|\/|[A-Z]:\\).*?)(?:\?[^:]*)?:(\d+):(\d+)\)?$/;
/** The frames below these have started the run. */
const ENGINE_ENTRY = /^\s+at World\.(?:step|bootAll) /;
/** The path of a file of barksim, relative to the folder with its packages. */
const PACKAGE_CODE = /^[\w-]+[\\/](?:src|dist|bundle)[\\/]/;
const MAX_FRAMES = 50;

/**
 * Returns the innermost running line of a state machine: in a file of the user, or in the sources of a built-in node.
 * Returns undefined if no such line is on the stack, and in a browser. Takes a stack trace, which is slow.
 */
export function placeOfCaller(): SourcePlace | undefined {
  // Only Node.js has it.
  if (import.meta.dirname === undefined) return undefined;
  return withoutGuards(() => {
    const path = process.getBuiltinModule('node:path');
    const packages = import.meta.dirname.replace(/[^\\/]+[\\/](?:bundle|\w+[\\/]guards)$/, '');
    for (const frame of framesOf(currentStack())) {
      const position = positionOf(frame);
      if (position === undefined) continue;
      const isBarksim = position.file.startsWith(packages) && PACKAGE_CODE.test(position.file.slice(packages.length));
      if (isBarksim && ENGINE_ENTRY.test(frame)) break;
      const { file, line } = isBarksim ? originalOf(position) : position;
      const own = isBarksim ? findBuiltInSource(file) : file.includes('node_modules') ? undefined : file;
      if (own !== undefined) return { file: path.relative('', own).replaceAll(path.sep, '/'), line };
    }
    return undefined;
  });
}

/** Node.js, or a test runner, writes the lines of the sources into it. */
function currentStack(): string | undefined {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = MAX_FRAMES;
  const { stack } = new Error('the current stack');
  Error.stackTraceLimit = stackTraceLimit;
  return stack;
}

/** An absolute path. Lines and columns start at 1. */
interface Position {
  readonly file: string;
  readonly line: number;
  readonly column: number;
}

function positionOf(frame: string): Position | undefined {
  const [, location, line, column] = POSITION.exec(frame) ?? [];
  if (location === undefined) return undefined;
  const file = location.startsWith('file:') ? process.getBuiltinModule('node:url').fileURLToPath(location) : location;
  return { file, line: Number(line), column: Number(column) };
}

const sourceMaps = new Map<string, SourceMap>();

/** Test runners leave the positions in the compiled files of barksim as they are. */
function originalOf(position: Position): Position {
  const { file, line, column } = position;
  const [fs, path] = [process.getBuiltinModule('node:fs'), process.getBuiltinModule('node:path')];
  if (!sourceMaps.has(file) && fs.existsSync(`${file}.map`)) {
    const payload = JSON.parse(fs.readFileSync(`${file}.map`, 'utf8'));
    sourceMaps.set(file, new (process.getBuiltinModule('node:module').SourceMap)(payload));
  }
  const origin = sourceMaps.get(file)?.findOrigin(line, column) ?? {};
  if (!('fileName' in origin)) return position;
  const { fileName, lineNumber, columnNumber } = origin as SourceOrigin;
  return { file: path.resolve(path.dirname(file), fileName), line: lineNumber, column: columnNumber };
}
