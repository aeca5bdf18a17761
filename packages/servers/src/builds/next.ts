/** Lets Next.js build without a network, and gives its server actions the same ids in every build. */
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { withWorkspace, type ProjectCopy } from '../confinement/project-copy.ts';

export interface ServerAction {
  /** That of its export. */
  readonly name: string;
  /** Depends only on its file and its name. */
  readonly stableHash: string;
}

/** By the hash in the id that Next.js has given. */
export type ServerActions = ReadonlyMap<string, ServerAction>;

interface ActionManifest {
  readonly encryptionKey?: string;
  readonly node?: Readonly<Record<string, unknown>>;
}

/** Of `next build`, and of `next dev` since version 16. */
const MANIFESTS = ['.next/server', '.next/dev/server'].map((folder) => `${folder}/server-reference-manifest.json`);
/** An id ends with a SHA-1. Since version 15, a byte about the parameters comes first. */
const HASH_LENGTH = 40;
const HASH = /(?<![\da-f])([\da-f]{2})?([\da-f]{40})(?![\da-f])/g;
/** The names that the compiler gives to functions with their own `'use server'`. */
const INLINE_NAMES = Array.from({ length: 50 }, (_, at) => [`$$ACTION_${at}`, `$$RSC_SERVER_ACTION_${at}`]).flat();
const GOOGLE_FONTS = /(?<=['"])next\/font\/google(?=['"])/g;
/** It is as long as the name that it replaces, so all columns stay. */
const NO_FONTS = 'next/font/absent';

/** By module of Next.js, which has no flags for these. A version that they do not fit builds without them. */
const ADDED_LINES = {
  // Lets reports name the user's lines. `next.config.js` still wins.
  'dist/server/config-shared.js':
    'Object.assign(defaultConfig.experimental, { serverSourceMaps: true, serverMinification: false, turbopackMinify: false });',
  // Recorded paths have the id of the build, which is random by default.
  'dist/build/generate-build-id.js':
    "const generate = generateBuildId; generateBuildId = (own) => generate(own, () => 'barksim');",
  // Listing the files to deploy can take half of the time.
  'dist/build/collect-build-traces.js':
    "const collect = collectBuildTraces; collectBuildTraces = async (job) => job.config.output === 'standalone' && collect(job);",
};

/** Changes the copy, and does nothing if `app` has no Next.js. */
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

/** A build would download these fonts. The sources get fonts without any style instead. */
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

/** Removes the cache of the bundler, which is larger than the build. */
export function removeLeftovers(copy: ProjectCopy, app: string): void {
  const cache = path.join(app, '.next/cache');
  if (fs.existsSync(cache)) copy.makeRoomFor(cache);
}

/**
 * Returns the actions that Next.js has compiled in a folder. Their ids depend on a random key and on the path of the folder,
 * so a recording would fit only one build. Older manifests lack the names, so this hashes each word of the sources.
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
    // The path is absolute, or relative to a root that the bundler has chosen.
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
  try {
    return path.dirname(createRequire(`${app}/`).resolve('next/package.json'));
  } catch {
    return undefined;
  }
}

/** Returns the modules of the workspace with their texts. */
function readSources(app: string): [file: string, text: string][] {
  const read = (folder: string): [string, string][] =>
    fs.readdirSync(folder, { withFileTypes: true }).flatMap((entry): [string, string][] => {
      const file = path.join(folder, entry.name);
      if (entry.isDirectory()) return /^\.|^node_modules$/.test(entry.name) ? [] : read(file);
      return entry.isFile() && /\.m?[jt]sx?$/.test(file) ? [[file, fs.readFileSync(file, 'utf8')]] : [];
    });
  return read(withWorkspace(app).at(-1)!);
}
