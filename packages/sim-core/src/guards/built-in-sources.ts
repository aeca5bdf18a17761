/**
 * Tells barksim's files from the user's, and finds the built-in nodes' sources, which a user can step through.
 *
 * The module hooks of the line debugger load this file by itself, so it imports nothing.
 */

/** Matches the sources of Raft and BarkFS, and of their known bugs. The group is the path below `packages/`. */
export const BUILT_IN_SOURCE = /[\\/]((?:barkfs-nodes[\\/]src|scenarios[\\/]src[\\/]\w+[\\/]zoo)[\\/].+\.ts)$/;

/** The folder of the bundle that has copies of them. */
export const SOURCE_COPIES = 'sources';

/**
 * Returns the file to open for a path from a source map of barksim, or undefined if that is no source of a built-in
 * node. The maps lead to the repository. An installed package has only the copies.
 */
export function findBuiltInSource(mapped: string): string | undefined {
  const [, name] = BUILT_IN_SOURCE.exec(mapped) ?? [];
  if (name === undefined) return undefined;
  // oxlint-disable-next-line eslint/no-restricted-globals -- no run calls this
  const [fs, path] = [process.getBuiltinModule('node:fs'), process.getBuiltinModule('node:path')];
  return [mapped, path.join(import.meta.dirname, SOURCE_COPIES, name)].find((file) => fs.existsSync(file));
}

/** The file or URL of a stack frame, without a query, and its line. */
const POSITION = /(?:\(|at (?:async )?)((?:file:\/\/|\/|[A-Z]:\\).*?)(?:\?[^:]*)?:(\d+):\d+\)?$/;
/** The frames below these have started the run. */
const ENGINE_ENTRY = /^\s+at World\.(?:step|bootAll) /;
/** The path of one of barksim's own files, relative to the folder with its packages. */
const PACKAGE_CODE = /^[\w-]+[\\/](?:src|dist|bundle)[\\/]/;

interface Frame {
  readonly file: string;
  readonly line: number;
  /** The file belongs to neither barksim nor an installed package. */
  readonly isOfUser: boolean;
  /** The function only awaits the one that has thrown. */
  readonly isAwaiting: boolean;
}

/** Returns the stack frames that have a file, innermost first. A browser finds none. */
export function listFrames(exception: unknown): Frame[] {
  if (import.meta.dirname === undefined || !(exception instanceof Error)) return [];
  // oxlint-disable-next-line eslint/no-restricted-globals -- no run calls this
  const { fileURLToPath } = process.getBuiltinModule('node:url');
  const packages = import.meta.dirname.replace(/[^\\/]+[\\/](?:bundle|\w+[\\/]guards)$/, '');
  const frames: Frame[] = [];
  for (const text of exception.stack?.match(/^ +at .*/gm) ?? []) {
    const [, location, line] = POSITION.exec(text) ?? [];
    if (location === undefined) continue;
    const file = location.startsWith('file:') ? fileURLToPath(location) : location;
    const isBarksim = file.startsWith(packages) && PACKAGE_CODE.test(file.slice(packages.length));
    if (isBarksim && ENGINE_ENTRY.test(text)) break;
    const isOfUser = !isBarksim && !file.includes('node_modules');
    frames.push({ file, line: Number(line), isOfUser, isAwaiting: text.includes(' at async ') });
  }
  return frames;
}

/**
 * Returns the user's line that has caused an unexpected exception, such as `shop.sim.ts:12`. That makes it a usage error.
 * Returns undefined if barksim or something outside of the simulation has failed.
 */
export function findMistake(exception: unknown): string | undefined {
  if (exception instanceof Error && exception.name === 'OutsideError') return undefined;
  // A string has no stack, but barksim never throws one.
  if (typeof exception === 'string') return 'an unknown line: throw an Error to see it';
  const frame = listFrames(exception).find(({ isOfUser, isAwaiting }) => isOfUser && !isAwaiting);
  return frame && `${frame.file.split(/[\\/]/).at(-1)}:${frame.line}`;
}
