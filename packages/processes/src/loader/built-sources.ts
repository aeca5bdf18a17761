/** Follows a build's source maps, so that reports point to the user's source lines instead of the bundle. */
import fs from 'node:fs';
import { SourceMap, type SourceMapping } from 'node:module';
import path from 'node:path';
import { unescape } from 'node:querystring';
import { ignoringErrors } from '../cache-directory.ts';
import { onRealMachine } from '../guest/current-guest.ts';
import { memoize } from '../memoize.ts';
import { toProjectPath } from '../paths/build-overlay.ts';
import { isBundle, registerBundle } from '../source-positions.ts';

/** The prefixes that bundlers add to project-relative paths. */
const SCHEME = /^(?:webpack:\/\/(?:@[^/]*\/)?[^/]*\/|turbopack:\/\/\/\[project]\/|(?:file:\/\/)?\/\.\/\w+\/)/;

/** Registers the file's source map if the file is build output. The map is read when a report first needs it. */
export function followBuildMap(file: string): void {
  if (toProjectPath(file) === file || isBundle(file)) return;
  const mapOf = memoize((bundle: string) => onRealMachine(() => readMap(bundle)));
  const sourceOf = memoize((name: string) => onRealMachine(() => findSource(toProjectPath(file), name)));
  registerBundle(file, (line, column) => {
    const entry: Partial<SourceMapping> = mapOf(file)?.findEntry(line - 1, column - 1) ?? {};
    if (entry.originalSource === undefined) return { file, line };
    return { file: sourceOf(entry.originalSource), line: entry.originalLine! + 1 };
  });
}

function readMap(file: string): SourceMap | undefined {
  return ignoringErrors(() => new SourceMap(JSON.parse(fs.readFileSync(`${file}.map`, 'utf8'))));
}

/** Finds a source file. One that isn't in the project is bundler or framework code, and is treated as a dependency. */
function findSource(bundle: string, name: string): string {
  const relative = unescape(name).replace(SCHEME, '').replace(/\?.*/, '');
  for (let folder = path.dirname(bundle); folder !== path.dirname(folder); folder = path.dirname(folder))
    if (fs.existsSync(path.join(folder, relative))) return path.join(folder, relative);
  return path.join(bundle, '../node_modules', path.basename(relative));
}
