/**
 * Bundles the compiled package, and all packages that it imports, into `bundle/`.
 *
 * The command line consists of some 800 modules, and a few files start faster. Each command, worker thread and child
 * process loads only the chunks that it needs. The entries of the package are in the same bundle as the command line.
 * A scenario that imports `barksim` therefore gets the module instances of the command that runs it.
 */
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { BUILT_IN_SOURCE, SOURCE_COPIES } from '@barksim/sim-core/built-in-sources';
import { strToU8, zipSync } from 'fflate';
import { RolldownMagicString, type BuildOptions, type Plugin } from 'rolldown';
import license, { type Dependency } from 'rollup-plugin-license';
import { globSync } from 'tinyglobby';
import manifest from './package.json' with { type: 'json' };

/** The entries, except `barksim` itself, and those in CommonJS. */
const ENTRIES = Object.keys(manifest.exports)
  .map((entry) => entry.slice('./'.length))
  .filter((name) => !['', 'jest', 'prisma', 'package.json'].includes(name));

/** Returns the compiled files of the entries by name. */
export function entryFiles(extension: 'js' | 'd.ts'): Record<string, string> {
  const files = ENTRIES.map((name) => [name, fileAt(`dist/entries/${name}.${extension}`)]);
  return { index: fileAt(`dist/index.${extension}`), ...Object.fromEntries(files) };
}

/** The compiler's source maps, so that those of the bundle lead to the TypeScript sources. */
const compilerSourceMaps: Plugin = {
  name: 'compiler-source-maps',
  load(id) {
    if (!fs.existsSync(`${id}.map`)) return undefined;
    return { code: fs.readFileSync(id, 'utf8'), map: fs.readFileSync(`${id}.map`, 'utf8') };
  },
};

/** Suffix of a program's id: Node uses source maps for the program's stack traces. */
const TRACEABLE = '?traceable';
const TRACEABLE_IDS = { id: /\?traceable$/ };

/** The command line and its workers. Most other programs run in a simulated process, which has no compile cache. */
const RUNS_CAMPAIGNS = /[/\\](barksim|fuzzer)[/\\](src|dist)[/\\]/;

const traceablePrograms: Plugin = {
  name: 'traceable-programs',
  resolveId: { filter: TRACEABLE_IDS, handler: (id) => id },
  load: {
    filter: TRACEABLE_IDS,
    handler(id) {
      // Before the import: Node reads a source map, and the compiled code of an earlier command, when it loads a module.
      return [
        '#!/usr/bin/env node',
        'process.setSourceMapsEnabled(true);',
        ...(RUNS_CAMPAIGNS.test(id) ? ["process.getBuiltinModule('node:module').enableCompileCache?.();"] : []),
        `const program = await import(${JSON.stringify(`./${path.basename(id, TRACEABLE)}`)});`,
        'export default program.default;',
      ].join('\n');
    },
  },
};

/** A reference to a program for a thread or a process, or to a module that such a program imports. */
const REFERENCE = /new URL\('([^']+\.js)', import\.meta\.url\)|import\.meta\.resolve\('([^']+)'\)/g;

const referencedModules: Plugin = {
  name: 'referenced-modules',
  transform: {
    filter: { code: 'import.meta.' },
    async handler(code, importer) {
      let bundled = code;
      for (const [reference, program, module] of code.matchAll(REFERENCE)) {
        const resolved = await this.resolve((program ?? module) as string, importer);
        if (resolved === null) throw new Error(`${importer}: ${reference} leads to no module`);
        const id = program === undefined ? resolved.id : resolved.id + TRACEABLE;
        const url = `import.meta.ROLLUP_FILE_URL_${this.emitFile({ type: 'chunk', id })}`;
        bundled = bundled.replace(reference, program === undefined ? url : `new URL(${url})`);
      }
      return bundled === code ? undefined : { code: bundled, map: null };
    },
  },
};

/** Folders of other packages, by their name in the bundle. `barksim gallery` and `barksim learn` copy them for users. */
const FOLDERS = { gallery: '../gallery/entries', exercises: '../course/exercises' };

const copiedFolders: Plugin = {
  name: 'copied-folders',
  buildStart() {
    for (const [name, folder] of Object.entries(FOLDERS)) {
      const cwd = fileAt(folder);
      for (const file of globSync('*/*', { cwd, expandDirectories: false }))
        this.emitFile({ type: 'asset', fileName: `${name}/${file}`, source: fs.readFileSync(path.join(cwd, file)) });
    }
  },
  transform: {
    filter: { id: /exercise-files\.js$/ },
    handler: (code) => ({ code: code.replace("'../exercises/'", "'./exercises/'"), map: null }),
  },
};

/** The debugger of an installed package shows these files. Nothing loads them. */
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

/** The package of this file asks for a newer Node.js than barksim does, so it cannot be a dependency. */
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

/** The C sources for real servers. Packing adds the built files, outside of the cached build. */
const copiedNativeFiles: Plugin = {
  name: 'copied-native-files',
  transform: {
    filter: { id: /supervised.native\.js$/ },
    handler(code) {
      const directory = fileAt('../servers/native');
      for (const name of globSync('**/*.{c,h,ld}', { cwd: directory }))
        this.emitFile({
          type: 'asset',
          fileName: `native/${name}`,
          source: fs.readFileSync(path.join(directory, name)),
        });
      return { code: code.replace("'../../native/'", "'./native/'"), map: null };
    },
  },
};

/** The files that `barksim init` writes. */
const copiedTemplates: Plugin = {
  name: 'copied-templates',
  transform: {
    filter: { id: /onboarding.dist.init.templates\.js$/ },
    handler(code) {
      const directory = fileAt('../onboarding/templates');
      for (const name of fs.readdirSync(directory)) {
        const source = fs.readFileSync(path.join(directory, name));
        this.emitFile({ type: 'asset', fileName: `templates/${name}`, source });
      }
      return { code: code.replace("'../../templates/'", "'./templates/'"), map: null };
    },
  },
};

/** `barksim record` preloads the recorder of `COMMON_JS_ENTRIES`. */
const commonJsRecorder: Plugin = {
  name: 'common-js-recorder',
  transform: {
    filter: { id: /onboarding.dist.record.session\.js$/ },
    handler: (code) => ({ code: code.replace("'../../dist/record/recorder.js'", "'./recorder.cjs'"), map: null }),
  },
};

/** The extension for VS Code, which `barksim debug --install-extension` installs. A VSIX file is a ZIP archive. */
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

/** The modules that handle the events of state machines. */
const HOT_MODULES = /[/\\](sim-core|authoring|barkfs-nodes|scenarios)[/\\]dist[/\\]/;

/**
 * V8 assumes that a function declaration at the top of a module may be reassigned, and checks it at each call. This
 * declares such functions as constants, at the start of their chunk, where JavaScript would hoist them. It assumes that
 * no code reassigns such a function, and that no chunks import each other in a cycle.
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
    // The default map has only the start of each line, and a line of the bundle may join several of the source.
    return { code: edited.toString(), map: edited.generateMap({ hires: 'boundary' }).toString() };
  },
};

/** The licenses of the bundled packages. Most require that copies include their text. */
function licenseTexts(dependencies: readonly Dependency[]): string {
  return dependencies
    .filter(({ name }) => !name?.startsWith('@barksim/'))
    .map((dependency) => dependency.text())
    .join('\n\n---\n\n');
}

function noticesIn(file: string): ReturnType<typeof license> {
  const plugin = license({ sourcemap: false, thirdParty: { output: { file: fileAt(file), template: licenseTexts } } });
  // The hook finds the packages of a chunk. It also returns the unchanged code, which would need a costly source map.
  const findPackages = plugin.renderChunk as (code: string, chunk: unknown) => unknown;
  return { ...plugin, renderChunk: (_code, chunk) => void findPackages('', chunk) };
}

/** Returns the absolute path of a file in this package. */
export function fileAt(relative: string): string {
  return fileURLToPath(new URL(relative, import.meta.url));
}

// Dependencies are installed with the package: tinypool starts threads from files of its own, and oxc-transform loads
// a native library. Development dependencies become part of the bundle.
export const external = Object.keys({ ...manifest.dependencies, ...manifest.peerDependencies });

/**
 * Entries and commands share these modules in many combinations. Each combination would be a file, and files take time
 * to load. A chunk also gets what its modules import, unless an earlier chunk has it.
 */
const SHARED_CHUNKS = [
  // `barksim --help` needs no more of the engine.
  {
    name: 'faults',
    test: /sim-core.dist.*\b(did-you-mean|printable|fault|intervention|failure-format|built-in-sources)\.js$/,
  },
  // Every command masks its output. Otherwise it would load `authoring` for that, and with it the engine.
  { name: 'masks', test: /wire.dist.masks/ },
  { name: 'project-paths', test: /processes.dist.(current-project|paths.(paths|project-boundary))\.js$/ },
  { name: 'engine', test: /sim-core.dist.(?!testing)/ },
  { name: 'authoring', test: /authoring.dist/ },
  { name: 'git-files', test: /processes.dist.(env-files|paths.(git-files|visibility))\.js$/ },
  // A page and the debugger parse the chunks with the built-in nodes to add stops, so those have little else.
  { name: 'raft-nodes', test: /barkfs-nodes.dist.raft/ },
  { name: 'built-in-nodes', test: /barkfs-nodes.dist|scenarios.dist.\w+.zoo./ },
  { name: 'files', test: /fuzzer.dist.*\b(atomic-file|file-errors|make-directory)\.js$/ },
  { name: 'terminal-text', test: /debugger.dist.rendering.(printable|wrapped)\.js$/ },
  { name: 'batches', test: /fuzzer.dist.seeds.(run-batch|stoppable)\.js$/ },
  { name: 'shrinker', test: /fuzzer.dist.shrink.shrink-failure\.js$/ },
];

/** Cached profiles apply only to the build that has learned them. */
function digestOfBuild(): string {
  const hash = createHash('sha256');
  const files = globSync(['*/dist/**/*.js', '../pnpm-lock.yaml'], { cwd: fileAt('..'), absolute: true });
  for (const file of files.sort()) hash.update(fs.readFileSync(file));
  return hash.digest('hex');
}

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
  transform: { define: { BARKSIM_BUILD: JSON.stringify(digestOfBuild()) } },
  plugins: [
    compilerSourceMaps,
    traceablePrograms,
    referencedModules,
    copiedFolders,
    copiedSources,
    copiedSqlite,
    copiedNativeFiles,
    copiedTemplates,
    commonJsRecorder,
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

/** Modules of Node.js in browsers. Only code that the page does not call uses others than `node:util`. */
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
    this.emitFile({ type: 'asset', fileName: 'page.css', source });
  },
};

/** Builds a program of the page that `barksim view` writes. */
function pageProgram(name: string, input: string, plugins: readonly Plugin[]): BuildOptions {
  return {
    input: { [name]: fileAt(input) },
    platform: 'browser',
    shimMissingExports: true,
    treeshake: { moduleSideEffects: false },
    transform: { define: { 'import.meta.dirname': 'undefined' } },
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
 * The entries that jest can `require` without flags. `inside` is among them, because programs with unit tests import it.
 * Node.js preloads the recorder and the engine of Prisma with `--require`.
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
