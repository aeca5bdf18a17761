/** Lets Next.js build without a network, and gives its server actions the same ids in every build. */
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { ignoringErrors } from '@barksim/processes';
import { withWorkspace, type ProjectCopy } from '../confinement/project-copy.ts';

export interface ServerAction {
  /** The name under which the action is exported. */
  readonly name: string;
  /** A hash of the server action's file and name. Unlike its Next.js id, it is the same in every build. */
  readonly stableHash: string;
}

/** Server actions, keyed by the hash in their Next.js id. */
export type ServerActions = ReadonlyMap<string, ServerAction>;

interface ActionManifest {
  readonly encryptionKey?: string;
  readonly node?: Readonly<Record<string, unknown>>;
}

/** The manifests written by `next build` and, since version 16, by `next dev`. */
const MANIFESTS = ['.next/server', '.next/dev/server'].map((folder) => `${folder}/server-reference-manifest.json`);
/** The length of the SHA-1 hash that ends a server action's id. Since Next.js 15, one more byte precedes it. */
const HASH_LENGTH = 40;
const HASH = /(?<![\da-f])([\da-f]{2})?([\da-f]{40})(?![\da-f])/g;
/** The names that the compiler gives to functions with their own `'use server'`. */
const INLINE_NAMES = Array.from({ length: 50 }, (_, at) => [`$$ACTION_${at}`, `$$RSC_SERVER_ACTION_${at}`]).flat();
const GOOGLE_FONTS = /(?<=['"])next\/font\/google(?=['"])/g;
/** The stub that replaces `next/font/google`. Both names have the same length, so column numbers don't change. */
const NO_FONTS = 'next/font/absent';

/** Patches to append to Next.js modules, for settings that have no flag. Incompatible patches are ignored. */
const ADDED_LINES = {
  // Lets reports point to the user's source lines. `next.config.js` still takes precedence.
  'dist/server/config-shared.js':
    'Object.assign(defaultConfig.experimental, ' +
    '{ serverSourceMaps: true, serverMinification: false, turbopackMinify: false });',
  // Pin the build id, which is random by default, because recorded request paths contain it.
  'dist/build/generate-build-id.js':
    "const generate = generateBuildId; generateBuildId = (own) => generate(own, () => 'barksim');",
  // Skip output file tracing, which can take half the build time.
  'dist/build/collect-build-traces.js':
    'const collect = collectBuildTraces; ' +
    "collectBuildTraces = async (job) => job.config.output === 'standalone' && collect(job);",
};

/** Patches Next.js in the project copy. Does nothing if `app` doesn't use Next.js. */
export function prepareNext(copy: ProjectCopy, app: string): void {
  const next = findNext(app);
  if (next === undefined) return;
  for (const [name, line] of Object.entries(ADDED_LINES)) addLine(copy, path.join(next, name), line);
  removeGoogleFonts(copy, next, app);
}

function addLine(copy: ProjectCopy, file: string, line: string): void {
  if (!fs.existsSync(file)) return;
  const text = `${fs.readFileSync(file, 'utf8')}\ntry { ${line} } catch {}\n`;
  if (copy.makeRoomFor(file)) fs.writeFileSync(file, text);
}

/** Replaces Google fonts with unstyled stubs, because the build would try to download them. */
function removeGoogleFonts(copy: ProjectCopy, next: string, app: string): void {
  const list = path.join(next, 'dist/compiled/@next/font/dist/google/font-data.json');
  if (!fs.existsSync(list)) return;
  const names = Object.keys(JSON.parse(fs.readFileSync(list, 'utf8'))).map((name) => name.replaceAll(' ', '_'));
  const exports = names.map((name) => `exports[${JSON.stringify(name)}] = font;\n`).join('');
  const standIn = path.join(next, '..', NO_FONTS);
  copy.add(
    `${standIn}.js`,
    `const font = () => ({ className: '', variable: '', style: { fontFamily: '' } });\n${exports}`,
  );
  copy.add(`${standIn}.d.ts`, "export * from './google';\n");
  for (const [file, text] of readSources(app))
    if (text.search(GOOGLE_FONTS) >= 0 && copy.makeRoomFor(file))
      fs.writeFileSync(file, text.replaceAll(GOOGLE_FONTS, NO_FONTS));
}

/** Removes the bundler's cache, which is larger than the build itself. */
export function removeLeftovers(copy: ProjectCopy, app: string): void {
  const cache = path.join(app, '.next/cache');
  if (fs.existsSync(cache)) copy.makeRoomFor(cache);
}

/**
 * Returns the server actions that Next.js compiled in a folder. Their ids depend on a random key and the folder's path,
 * so recorded requests only match one build. Older manifests don't list action names, so we find them by hashing every
 * word in the sources.
 */
export function findActions(app: string): ServerActions {
  const manifests = MANIFESTS.map((name) => path.join(app, name))
    .filter((file) => fs.existsSync(file))
    .map((file) => JSON.parse(fs.readFileSync(file, 'utf8')) as ActionManifest);
  const hashes = new Set(manifests.flatMap(({ node = {} }) => Object.keys(node).map((id) => id.slice(-HASH_LENGTH))));
  const actions = new Map<string, ServerAction>();
  if (hashes.size === 0) return actions;
  const salts = new Set(['', ...manifests.map(({ encryptionKey = '' }) => encryptionKey)]);
  for (const [file, text] of readSources(app).filter(([, each]) => each.includes('use server'))) {
    // The hashed path is either absolute or relative to a root chosen by the bundler.
    const paths = file.split('/').map((_, at, parts) => parts.slice(at).join('/'));
    const starts = [...salts].flatMap((salt) => paths.map((each) => salt + each));
    for (const name of new Set([...INLINE_NAMES, ...text.match(/[\p{ID_Continue}$]+/gu)!])) {
      const stableHash = hashOf(`${path.relative(app, file)}:${name}`);
      for (const hash of [stableHash, ...starts.map((start) => hashOf(`${start}:${name}`))])
        if (hashes.has(hash)) actions.set(hash, { name, stableHash });
    }
  }
  return actions;
}

export function withStableIds(text: string, actions: ServerActions): string {
  if (actions.size === 0) return text;
  return text.replaceAll(HASH, (_, start = '', hash) => start + (actions.get(hash)?.stableHash ?? hash));
}

function hashOf(text: string): string {
  return createHash('sha1').update(text).digest('hex');
}

function findNext(app: string): string | undefined {
  return ignoringErrors(() => path.dirname(createRequire(`${app}/`).resolve('next/package.json')));
}

/** Returns the path and source code of every module in the workspace. */
function readSources(app: string): [file: string, text: string][] {
  const read = (folder: string): [string, string][] =>
    fs.readdirSync(folder, { withFileTypes: true }).flatMap((entry): [string, string][] => {
      const file = path.join(folder, entry.name);
      if (entry.isDirectory()) return /^\.|^node_modules$/.test(entry.name) ? [] : read(file);
      return entry.isFile() && /\.m?[jt]sx?$/.test(file) ? [[file, fs.readFileSync(file, 'utf8')]] : [];
    });
  return read(withWorkspace(app).at(-1)!);
}
