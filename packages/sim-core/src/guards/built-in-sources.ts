/**
 * Distinguishes barksim's files from the user's, and locates the built-in nodes' sources so users can step through
 * them.
 *
 * This file must not import anything, because the line debugger's module hooks load it on its own.
 */

/** Matches Raft and BarkFS source files, including their known bugs. Captures the path relative to `packages/`. */
export const BUILT_IN_SOURCE = /[\\/]((?:barkfs-nodes[\\/]src|scenarios[\\/]src[\\/]\w+[\\/]zoo)[\\/].+\.ts)$/;

/** The bundle folder that holds copies of the built-in sources. */
export const SOURCE_COPIES = 'sources';

/**
 * Resolves a path from barksim's source maps to a file on disk, or returns undefined if it isn't Raft or BarkFS source
 * code. The maps point into the repository, so an installed package falls back to its bundled copies.
 */
export function findBuiltInSource(mapped: string): string | undefined {
  const [, name] = BUILT_IN_SOURCE.exec(mapped) ?? [];
  if (name === undefined) return undefined;
  // oxlint-disable-next-line eslint/no-restricted-globals -- never called during a run
  const { getBuiltinModule } = process;
  const fs = getBuiltinModule('node:fs');
  const path = getBuiltinModule('node:path');
  return [mapped, path.join(import.meta.dirname, SOURCE_COPIES, name)].find((file) => fs.existsSync(file));
}

/** Captures a stack frame's file or URL (without the query string) and its line number. */
const POSITION = /(?:\(|at (?:async )?)((?:file:\/\/|\/|[A-Z]:\\).*?)(?:\?[^:]*)?:(\d+):\d+\)?$/;
/** Matches the engine's entry points. Frames below these belong to the code that started the run. */
const ENGINE_ENTRY = /^\s+at World\.(?:step|bootAll) /;
/** Matches barksim's own files, given a path relative to its packages folder. */
const PACKAGE_CODE = /^[\w-]+[\\/](?:src|dist|bundle)[\\/]/;

interface Frame {
  readonly file: string;
  readonly line: number;
  /** Whether the file is the user's own code, rather than part of barksim or an installed package. */
  readonly isUserCode: boolean;
  /** Whether this is an async frame that was only awaiting the function that threw. */
  readonly isAwaiting: boolean;
}

/** Returns an exception's stack frames that point to a file, innermost first. Returns an empty list in browsers. */
export function listFrames(exception: unknown): Frame[] {
  if (import.meta.dirname === undefined || !(exception instanceof Error)) return [];
  // oxlint-disable-next-line eslint/no-restricted-globals -- never called during a run
  const { fileURLToPath } = process.getBuiltinModule('node:url');
  const packages = import.meta.dirname.replace(/[^\\/]+[\\/](?:bundle|\w+[\\/]guards)$/, '');
  const frames: Frame[] = [];
  for (const text of exception.stack?.match(/^ +at .*/gm) ?? []) {
    const [, location, line] = POSITION.exec(text) ?? [];
    if (location === undefined) continue;
    const file = location.startsWith('file:') ? fileURLToPath(location) : location;
    const isBarksim = file.startsWith(packages) && PACKAGE_CODE.test(file.slice(packages.length));
    if (isBarksim && ENGINE_ENTRY.test(text)) break;
    const isUserCode = !isBarksim && !file.includes('node_modules');
    frames.push({ file, line: Number(line), isUserCode, isAwaiting: text.includes(' at async ') });
  }
  return frames;
}

/**
 * Returns the location in user code that caused an unexpected exception, such as `shop.sim.ts:12`, so that it can be
 * reported as a usage error. Returns undefined if the failure came from barksim or from outside the simulation.
 */
export function findUserErrorLocation(exception: unknown): string | undefined {
  if (exception instanceof Error && exception.name === 'OutsideError') return undefined;
  // A thrown string has no stack trace, but it must be the user's, because barksim never throws strings.
  if (typeof exception === 'string') return 'an unknown line (throw an Error to get a stack trace)';
  const frame = listFrames(exception).find(({ isUserCode, isAwaiting }) => isUserCode && !isAwaiting);
  return frame && `${frame.file.split(/[\\/]/).at(-1)}:${frame.line}`;
}
