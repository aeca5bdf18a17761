/**
 * Bundles the compiled package, and all packages that it imports, into `bundle/`.
 *
 * The CLI consists of some 800 modules and starts faster from a few large files. Each command, worker thread and child
 * process loads only the chunks it needs. The package's entry points share a bundle with the CLI, so a scenario that
 * imports `barksim` gets the same module instances as the command that runs it.
 */
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { BUILT_IN_SOURCE, SOURCE_COPIES } from '@barksim/sim-core/built-in-sources';
import { strToU8, zipSync } from 'fflate';
import { RolldownMagicString, type BuildOptions, type Plugin } from 'rolldown';
import { minifySync } from 'rolldown/utils';
import license, { type Dependency } from 'rollup-plugin-license';
import { globSync } from 'tinyglobby';
import manifest from './package.json' with { type: 'json' };

/** The package's entry points, excluding `barksim` itself and the CommonJS ones. */
const ENTRIES = Object.keys(manifest.exports)
  .map((entry) => entry.slice('./'.length))
  .filter((name) => !['', 'jest', 'prisma', 'package.json'].includes(name));

/** Maps each entry point's name to its compiled file. */
export function entryFiles(extension: 'js' | 'd.ts'): Record<string, string> {
  const files = ENTRIES.map((name) => [name, fileAt(`dist/entries/${name}.${extension}`)]);
  return { index: fileAt(`dist/index.${extension}`), ...Object.fromEntries(files) };
}

/** Loads the compiler's source maps so that the bundle's maps point to the TypeScript sources. */
const compilerSourceMaps: Plugin = {
  name: 'compiler-source-maps',
  load(id) {
    if (!fs.existsSync(`${id}.map`)) return undefined;
    return { code: fs.readFileSync(id, 'utf8'), map: fs.readFileSync(`${id}.map`, 'utf8') };
  },
};

/** Module ID suffix that turns on source maps for a program's stack traces. */
const TRACEABLE = '?traceable';
const TRACEABLE_IDS = { id: /\?traceable$/ };

/** Matches the CLI and its workers. Most other programs run in a simulated process, which has no compile cache. */
const RUNS_CAMPAIGNS = /[/\\](barksim|fuzzer)[/\\](src|dist)[/\\]/;

/** Matches the CLI. V8's flags apply to the whole process, so they must not be set inside a user's test runner. */
const COMMAND_LINE = /[/\\]barksim[/\\](src|dist)[/\\]main\./;

/**
 * Most commands end within seconds, and V8's optimizing compilers would spend up to a quarter of that processor time on
 * code that doesn't stay hot. So we make them wait longer. Workers also start with a young generation that fits most
 * runs, so that a run's objects die there instead of being copied and promoted.
 */
const V8_FLAGS = '--invocation-count-for-maglev=2000 --invocation-count-for-turbofan=30000 --min-semi-space-size=32';
const TUNE_V8 = `process.getBuiltinModule('node:v8').setFlagsFromString('${V8_FLAGS}');`;

/** barksim's modules read the working directory as they load, so the CLI has to check it before importing them. */
const CHECK_DIRECTORY = `try { process.cwd(); } catch {
  console.error('barksim: the current directory no longer exists. Change to your project, and run the command again');
  process.exit(2);
}`;

const traceablePrograms: Plugin = {
  name: 'traceable-programs',
  resolveId: { filter: TRACEABLE_IDS, handler: (id) => id },
  load: {
    filter: TRACEABLE_IDS,
    handler(id) {
      // Enable source maps and the compile cache before the import, because Node reads both at load time.
      return [
        '#!/usr/bin/env node',
        'process.setSourceMapsEnabled(true);',
        ...(RUNS_CAMPAIGNS.test(id) ? ["process.getBuiltinModule('node:module').enableCompileCache();"] : []),
        ...(COMMAND_LINE.test(id) ? [CHECK_DIRECTORY, TUNE_V8] : []),
        `const program = await import(${JSON.stringify(`./${path.basename(id, TRACEABLE)}`)});`,
        'export default program.default;',
      ].join('\n');
    },
  },
};

/** Matches a reference to a worker or child process script, or to a module that such a script imports. */
const REFERENCE = /new URL\('([^']+\.js)', import\.meta\.url\)|import\.meta\.resolve\('([^']+)'\)/g;

const referencedModules: Plugin = {
  name: 'referenced-modules',
  transform: {
    filter: { code: 'import.meta.' },
    async handler(code, importer) {
      let bundled = code;
      for (const [reference, program, module] of code.matchAll(REFERENCE)) {
        const resolved = await this.resolve((program ?? module) as string, importer);
        if (resolved === null) throw new Error(`${importer}: cannot resolve ${reference}`);
        const id = program === undefined ? resolved.id : resolved.id + TRACEABLE;
        const url = `import.meta.ROLLUP_FILE_URL_${this.emitFile({ type: 'chunk', id })}`;
        bundled = bundled.replace(reference, program === undefined ? url : `new URL(${url})`);
      }
      return bundled === code ? undefined : { code: bundled, map: null };
    },
  },
};

/** The folders that barksim reads at run time, keyed by their name in the bundle. */
const FOLDERS = {
  gallery: { folder: '../gallery/entries', files: '*/*' },
  exercises: { folder: '../course/exercises', files: '*/*' },
  templates: { folder: '../onboarding/templates', files: '*' },
  go: { folder: '../processes/go', files: '*' },
  labs: { folder: '../servers/labs', files: '*/*' },
  // The binaries are added at packing time, outside the cached build.
  native: { folder: '../servers/native', files: '**/*.{c,h,ld}' },
};

/** Paths in the source code that are different in the bundle. */
const MOVED_PATHS = [
  { module: /exercise-files\.js$/, from: '../exercises/', to: './exercises/' },
  { module: /onboarding.dist.init.templates\.js$/, from: '../../templates/', to: './templates/' },
  { module: /supervised.native\.js$/, from: '../../native/', to: './native/' },
  { module: /wasm-node\.js$/, from: '../../go/', to: './go/' },
  { module: /build-lab\.js$/, from: '../../labs/', to: './labs/' },
  // See `COMMON_JS_ENTRIES`.
  { module: /onboarding.dist.record.session\.js$/, from: '../../dist/record/recorder.js', to: './recorder.cjs' },
];

const copiedFolders: Plugin = {
  name: 'copied-folders',
  buildStart() {
    for (const [name, { folder, files }] of Object.entries(FOLDERS)) {
      const cwd = fileAt(folder);
      for (const file of globSync(files, { cwd, expandDirectories: false }))
        this.emitFile({ type: 'asset', fileName: `${name}/${file}`, source: fs.readFileSync(path.join(cwd, file)) });
    }
  },
  transform: {
    filter: { id: MOVED_PATHS.map(({ module }) => module) },
    handler(code, id) {
      const { from, to } = MOVED_PATHS.find(({ module }) => module.test(id))!;
      return { code: code.replace(`'${from}'`, `'${to}'`), map: null };
    },
  },
};

/** Copies the built-in nodes' sources so that an installed barksim can show them in the debugger. */
const copiedSources: Plugin = {
  name: 'copied-sources',
  buildStart() {
    for (const file of globSync('*/src/**/*.ts', { cwd: fileAt('..'), absolute: true })) {
      const [, name] = BUILT_IN_SOURCE.exec(file) ?? [];
      if (name === undefined) continue;
      this.emitFile({ type: 'asset', fileName: `${SOURCE_COPIES}/${name}`, source: fs.readFileSync(file) });
    }
  },
};

/** Copied into the bundle, so that users don't have to install the rest of its package. */
const SQLITE = '@sqlite.org/sqlite-wasm/sqlite3.wasm';

const copiedSqlite: Plugin = {
  name: 'copied-sqlite',
  transform: {
    filter: { id: /sqlite-wasm\.js$/ },
    handler(code, id) {
      const source = fs.readFileSync(createRequire(id).resolve(SQLITE));
      this.emitFile({ type: 'asset', fileName: 'sqlite3.wasm', source });
      return { code: code.replace(SQLITE, './sqlite3.wasm'), map: null };
    },
  },
};

/** Packs the VS Code extension for `barksim debug --install-extension`. A VSIX file is just a ZIP archive. */
const editorExtension: Plugin = {
  name: 'editor-extension',
  buildStart() {
    const files = ['package.json', 'extension.js', 'README.md'].map((name) => {
      const text = fs.readFileSync(fileAt(`../../editors/vscode/${name}`), 'utf8');
      return [`extension/${name}`, strToU8(text)];
    });
    const source = zipSync(Object.fromEntries(files), { mtime: '2026-01-01T00:00' });
    this.emitFile({ type: 'asset', fileName: 'barksim.vsix', source });
  },
};

/** The modules that handle state machine events. */
const HOT_MODULES = /[/\\](sim-core|authoring|barkfs-nodes|scenarios)[/\\]dist[/\\]/;

/**
 * Turns top-level function declarations into constants and hoists them to the start of their chunk. Otherwise V8 checks
 * on every call whether the function was reassigned. This assumes that no code reassigns such a function and that
 * chunks have no import cycles.
 */
const constantFunctions: Plugin = {
  name: 'constant-functions',
  renderChunk(code, { moduleIds }) {
    if (!moduleIds.some((id) => HOT_MODULES.test(id))) return undefined;
    const edited = new RolldownMagicString(code);
    const { body } = this.parse(code);
    const top = body.find(({ type }) => type !== 'ImportDeclaration' && type !== 'FunctionDeclaration')?.start;
    for (const node of body) {
      if (node.type !== 'FunctionDeclaration') continue;
      edited.prependRight(node.start, `const ${node.id!.name} = `).appendLeft(node.end, ';\n');
      if (top !== undefined && node.start > top) edited.move(node.start, node.end, top);
    }
    // The default map only covers line starts, but one line in the bundle may combine several source lines.
    return { code: edited.toString(), map: edited.generateMap({ hires: 'boundary' }).toString() };
  },
};

/** Returns the bundled packages' licenses, most of which must be included in every copy. */
function licenseTexts(dependencies: readonly Dependency[]): string {
  return dependencies
    .filter(({ name }) => !name?.startsWith('@barksim/'))
    .map((dependency) => dependency.text())
    .join('\n\n---\n\n');
}

function noticesIn(file: string): ReturnType<typeof license> {
  const plugin = license({ sourcemap: false, thirdParty: { output: { file: fileAt(file), template: licenseTexts } } });
  // The hook collects a chunk's packages. Discard the unchanged code it returns, which would need a costly source map.
  const findPackages = plugin.renderChunk as (code: string, chunk: unknown) => unknown;
  return { ...plugin, renderChunk: (_code, chunk) => void findPackages('', chunk) };
}

/** Returns the absolute path of a file in this package. */
export function fileAt(relative: string): string {
  return fileURLToPath(new URL(relative, import.meta.url));
}

// Runtime dependencies stay external, because tinypool starts threads from its own files and oxc-transform loads a
// native library. Development dependencies are bundled.
export const external = Object.keys({ ...manifest.dependencies, ...manifest.peerDependencies });

/**
 * Manual chunks for modules that entry points and commands share. Automatic splitting would create a file for every
 * combination, which slows down startup. A chunk also includes its modules' imports, unless an earlier chunk does.
 */
const SHARED_CHUNKS = [
  // The only parts of the engine that `barksim --help` needs.
  {
    name: 'faults',
    test: /sim-core.dist.*\b(did-you-mean|printable|fault|intervention|failure-format|built-in-sources)\.js$/,
  },
  // Every command masks its output. Without this chunk, that would pull in `authoring` and the engine.
  { name: 'masks', test: /wire.dist.masks/ },
  { name: 'project-paths', test: /processes.dist.(current-project|paths.paths)\.js$/ },
  { name: 'engine', test: /sim-core.dist.(?!testing)/ },
  { name: 'authoring', test: /authoring.dist/ },
  { name: 'git-files', test: /processes.dist.(env-files|paths.(git-files|project-boundary|visibility))\.js$/ },
  // Pages and the debugger parse the built-in nodes' chunks to instrument them, so keep other code out of those.
  { name: 'raft-nodes', test: /barkfs-nodes.dist.raft/ },
  { name: 'built-in-nodes', test: /barkfs-nodes.dist|scenarios.dist.\w+.zoo./ },
  { name: 'files', test: /fuzzer.dist.*\b(atomic-file|file-errors|make-directory)\.js$/ },
  { name: 'terminal-text', test: /debugger.dist.rendering.(printable|values|wrapped)\.js$/ },
  { name: 'batches', test: /fuzzer.dist.seeds.(run-batch|stoppable)\.js$/ },
  { name: 'shrinker', test: /fuzzer.dist.shrink.shrink-failure\.js$/ },
];

/** Hashes the build, because a cached profile is only valid for the build that measured it. */
function digestOfBuild(): string {
  const hash = createHash('sha256');
  const files = globSync(['*/dist/**/*.js', '../pnpm-lock.yaml'], { cwd: fileAt('..'), absolute: true });
  for (const file of files.sort()) hash.update(fs.readFileSync(file));
  return hash.digest('hex');
}

/** The packages whose code takes part in a run. The others only search for runs, or show them. */
const ENGINE = '{sim-core,checkers,wire,authoring,processes,servers,services,barkfs-nodes,scenarios}';

/**
 * Hashes everything that decides how a seed runs. A sample of fingerprints would miss changes that few runs reach.
 * The code is minified first, so that comments, types, formatting and local names don't count.
 */
function engineVersion(): string {
  const read = (file: string): string => fs.readFileSync(fileAt(`../${file}`), 'utf8').replaceAll('\r\n', '\n');
  const list = (pattern: string): string[] => globSync(pattern, { cwd: fileAt('..'), ignore: '**/*.d.ts' }).sort();
  const parts = [
    // List the sources, because `dist` may still hold the output of deleted files.
    ...list(`${ENGINE}/src/**/*.ts`)
      .map((source) => source.replace('/src/', '/dist/').replace(/ts$/, 'js'))
      .map((file) => minifySync(file, read(file), { module: true, compress: false }).code),
    ...list(`servers/native/${FOLDERS.native.files}`).map(read),
    ...list('{processes/go,servers/labs}/**/*.go').map(read),
    ...list(`${ENGINE}/package.json`).map((file) => JSON.parse(read(file)).dependencies),
  ];
  return createHash('sha256').update(JSON.stringify(parts)).digest('hex').slice(0, 12);
}

const BARKSIM_ENGINE = JSON.stringify(engineVersion());

export const code: BuildOptions = {
  input: {
    main: fileAt('dist/main.js') + TRACEABLE,
    // For the tests, which run commands without starting a process.
    'command-line': fileAt('dist/command-line.js'),
    'jest-child': fileAt('dist/test-runners/jest-child.js') + TRACEABLE,
    ...entryFiles('js'),
  },
  platform: 'node',
  external,
  checks: { pluginTimings: false },
  transform: { define: { BARKSIM_BUILD: JSON.stringify(digestOfBuild()), BARKSIM_ENGINE } },
  plugins: [
    compilerSourceMaps,
    traceablePrograms,
    referencedModules,
    copiedFolders,
    copiedSources,
    copiedSqlite,
    editorExtension,
    constantFunctions,
    noticesIn('bundle/THIRD-PARTY-NOTICES.txt'),
  ],
  output: {
    dir: fileAt('bundle'),
    cleanDir: true,
    sourcemap: true,
    // Stack traces need only the positions, and `types/` has the doc comments.
    sourcemapExcludeSources: true,
    comments: { legal: true, annotation: true, jsdoc: false },
    chunkFileNames: '[name]-[hash].js',
    codeSplitting: { groups: SHARED_CHUNKS },
  },
};

/** Stubs out Node.js modules for the browser. The page only ever calls into `node:util`. */
const browserModules: Plugin = {
  name: 'browser-modules',
  resolveId: {
    filter: { id: /^node:/ },
    handler: (id) =>
      id === 'node:util' ? fileAt('../view/dist/simulator/node-util.js') : { id: `\0${id}`, moduleSideEffects: false },
  },
  load: (id) => (id.startsWith('\0node:') ? '' : undefined),
};

const styles: Plugin = {
  name: 'styles',
  buildStart() {
    const sheets = ['page.css', 'service/service.css', 'grids/grids.css', 'handler/handler.css'];
    const source = sheets.map((sheet) => fs.readFileSync(fileAt(`../view/src/page/${sheet}`), 'utf8')).join('\n');
    // Every page embeds the styles, and should stay small enough to email.
    const withoutComments = source.replaceAll(/\/\*.*?\*\//gs, '');
    const compact = withoutComments.replaceAll(/^\s*([\w-]+:) /gm, '$1').replaceAll(/([;{}])\n\s*/g, '$1');
    this.emitFile({ type: 'asset', fileName: 'page.css', source: compact });
  },
};

/** Builds one of the scripts for the page that `barksim view` writes. */
function pageProgram(name: string, input: string, plugins: readonly Plugin[]): BuildOptions {
  return {
    input: { [name]: fileAt(input) },
    platform: 'browser',
    shimMissingExports: true,
    treeshake: { moduleSideEffects: false },
    transform: { define: { 'import.meta.dirname': 'undefined', BARKSIM_ENGINE } },
    checks: { pluginTimings: false, shimmedExport: false },
    plugins: [browserModules, noticesIn(`bundle/page/${name}-notices.txt`), ...plugins],
    output: { dir: fileAt('bundle/page'), entryFileNames: '[name].js', format: 'iife', minify: true },
  };
}

/** Build these after `code`, which empties the directory. */
export const page: readonly BuildOptions[] = [
  pageProgram('program', '../view/dist/page/main.js', [styles]),
  pageProgram('built-in-simulator', 'dist/cli/page/built-in-simulator.js', []),
  pageProgram('packed-simulator', 'dist/cli/page/packed-simulator.js', []),
];

/**
 * The entry points that must be CommonJS. Jest can `require` these without flags, including `inside`, which programs
 * with unit tests import. Node.js preloads the recorder and the Prisma engine with `--require`.
 */
const COMMON_JS_ENTRIES = [
  'dist/entries/jest',
  'dist/test-runners/jest-refusal',
  'dist/entries/inside',
  '../onboarding/dist/record/recorder',
  '../onboarding/dist/prisma/wasm-engine',
];

/** Build these after `code`, which empties the directory. */
export const commonJs: readonly BuildOptions[] = COMMON_JS_ENTRIES.map((name) => ({
  input: fileAt(`${name}.js`),
  platform: 'node',
  checks: { pluginTimings: false },
  output: { file: fileAt(`bundle/${path.basename(name)}.cjs`), format: 'cjs' },
}));

export default [code, ...page, ...commonJs];
