/** Finds native binaries for the real machine, since a simulated process always asks for the Linux x64 builds. */
import fs from 'node:fs';
import path from 'node:path';
import process from 'node:process';

type Machine = Pick<NodeJS.Process, 'platform' | 'arch'>;

const LIBRARY_SUFFIXES: Readonly<Record<string, string>> = { linux: '-gnu', win32: '-msvc' };

/** Maps a package name such as `@scope/hash-linux-x64-gnu` to its equivalent for the real machine. */
export function toHostPackage(specifier: string, { platform, arch }: Machine = process): string {
  return specifier.replace(
    /^((?:@[^/]+\/)?\w[^/]*-|@[^/]+\/)linux-x64(-gnu)?(?=\/|$)/,
    (_all, name: string, library?: string) =>
      `${name}${platform}-${arch}${library === undefined ? '' : (LIBRARY_SUFFIXES[platform] ?? '')}`,
  );
}

/** Maps a file in `prebuilds/linux-x64` to the matching binary for the real machine, if there is one. */
export function toHostBinary(file: string, { platform, arch }: Machine = process): string {
  const given = path.dirname(file);
  const folder = path.join(path.dirname(given), `${platform}-${arch}`);
  if (path.basename(given) !== 'linux-x64' || folder === given || !fs.existsSync(folder)) return file;
  const name = fs.readdirSync(folder).find((each) => each.endsWith('.node') && !each.includes('musl'));
  return name === undefined ? file : path.join(folder, name);
}
