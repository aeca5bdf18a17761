/**
 * The TypeScript files of the built-in nodes, which a user steps through like their own.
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
