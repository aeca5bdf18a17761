/** Finds a project's services and how to start them, based on scripts, the `main` field or common file names. */
import path from 'node:path';
import { findIgnoredPart } from '@barksim/processes';
import {
  findMembers,
  isFile,
  OUTPUT_FOLDERS,
  readYaml,
  relativePath,
  withSiblings,
  type Package,
} from '../repository/packages.ts';
import { commandsOf, scriptsRunBy, type ScriptCommand } from '../repository/scripts.ts';
import type { Variables } from '../repository/settings.ts';
import { installedVersion } from '../repository/versions.ts';
import { serverKindsOf } from './find-servers.ts';
import { findFramework, type Framework } from './frameworks.ts';

export interface StartCommand {
  /** The entry file relative to the package, such as `src/server.ts`. */
  readonly file: string;
  readonly env: Variables;
  readonly args: readonly string[];
  readonly nodeOptions: readonly string[];
  /** Whether the program may load TypeScript that Node.js can't run by itself. */
  readonly needsLoader?: boolean;
  /** The framework that has to build the program first, if any. */
  readonly framework?: Framework;
}

/** The scripts that may start a service. Development scripts are tried first, because they don't need a build. */
const START_SCRIPTS = ['start:dev', 'dev', 'start', 'serve', 'server', 'dev:server', 'start:server', 'start:prod'];
const PROGRAM_FILE = /\.[cm]?[jt]s$/;
const TYPESCRIPT_FILE = /\.[cm]?ts$/;
const RUNS_PROGRAMS = /^(?:node|node-dev|tsx|ts-node(?:-dev|-esm)?|tsnd|(?:babel|sucrase)-node|vite-node|esno|bun)$/;
const PRELOADS = ['--import', '--require', '-r'];
const WITH_VALUE = [
  ...PRELOADS,
  '--loader',
  '--project',
  '-P',
  '--tsconfig',
  '--ignore',
  '--exclude',
  '--include',
  '--watch-path',
];
/** Preloads that can be dropped, because barksim compiles TypeScript itself and the scenario sets the variables. */
const NEEDLESS_PRELOAD = /^(?:tsx|ts-node|tsconfig-paths|dotenv|@swc|@?babel|esbuild|esm$|sucrase|source-map-support)/;
const TYPESCRIPT_LOADER = /^(?:--loader=)?(?:tsx|ts-node|tsnd|esno|vite-node|bun|@swc|esbuild-register)(?:$|[/-])/;
const TRANSPILERS = /^(?:@?babel[/-](?:cli|node|register)|esm|sucrase|tsx)$/;
const USUAL_FILES = ['server', 'main', 'www', 'index', 'app'].flatMap((name) =>
  ['src/', '', 'bin/', 'src/bin/', 'server/', 'app/'].map((folder) => folder + name),
);
const EXTENSIONS = ['.ts', '.mts', '.js', '.mjs', '.cjs'];
const BUILD_FOLDER = /^(?:dist|build|lib|out)\/(?:(?:src|esm|cjs)\/)?/;
const FRAMEWORKS = /^(?:express|fastify|koa|hono|restify|@hapi\/hapi|@(?:nestjs|adonisjs)\/core|@apollo\/server)$/;

/** Returns the project's packages that can be started, with the most likely backend first. */
export function findServices(project: Package): Package[] {
  const members = findMembers(project.directory).filter((each) =>
    each.directory.startsWith(project.directory + path.sep),
  );
  const hasFramework = ({ packages }: Package): boolean => Object.keys(packages).some((name) => FRAMEWORKS.test(name));
  const hasStart = (each: Package): boolean => commandsInScripts(each).length > 0 || frameworkStart(each) !== undefined;
  const score = (each: Package): number =>
    2 * Number(hasFramework(each)) +
    2 * Number(hasStart(each)) +
    Number(serverKindsOf(each).length > 0) +
    Number(each === project || /api|server|backend/.test(path.basename(each.directory)));
  const candidates = [project, ...members.filter((each) => hasFramework(each) || hasStart(each))];
  return candidates
    .filter((each) => findStartCommand(each) !== undefined)
    .sort((left, right) => score(right) - score(left));
}

/** Works out how to start a package. Prefers source files to build output, which may be stale. */
export function findStartCommand(owner: Package): StartCommand | undefined {
  const withFile = (command: StartCommand): StartCommand[] => {
    const file = findEntry(owner, command.file);
    return file === undefined ? [] : [withTranspiler(owner, { ...command, file })];
  };
  const [scripted] = commandsInScripts(owner).flatMap(withFile);
  const plain = [owner.main ?? [], USUAL_FILES].flat().map((file) => ({ file, env: {}, args: [], nodeOptions: [] }));
  // A service may depend on a framework for something else, such as previewing emails.
  if (scripted !== undefined && !isFrameworkInScripts(owner)) return scripted;
  return frameworkStart(owner) ?? scripted ?? plain.flatMap(withFile)[0];
}

function isFrameworkInScripts(owner: Package): boolean {
  return ['build', ...START_SCRIPTS]
    .flatMap((name) => scriptsRunBy(owner, name))
    .flatMap((name) => commandsOf(owner, name))
    .some(({ words }) => /^(?:next|nux[ti]|react-router|remix|vite)$/.test(words[0]!));
}

/** Returns the command that starts a framework app, using the project's custom server if `start` runs one. */
function frameworkStart(owner: Package): StartCommand | undefined {
  const framework = findFramework(owner);
  // A component library also depends on the framework, but has no start script.
  if (framework === undefined || !START_SCRIPTS.some((name) => name in owner.scripts)) return undefined;
  const [file, ...args] = framework.server;
  const last = commandsOf(owner, 'start').at(-1);
  const own = last && readCommand(owner, last);
  const source = own && findEntry(owner, own.file);
  const isWrapper = source !== undefined && !isBuild({ file: source }) && !source.startsWith('.');
  const usual = {
    file,
    args: last?.words[0]!.endsWith('-serve') ? last.words.slice(1) : args,
    env: {},
    nodeOptions: [],
  };
  const start = isWrapper ? { ...own!, file: source } : usual;
  return { ...start, env: { ...start.env, NODE_ENV: 'production' }, framework };
}

/** Runs transpiled JavaScript under barksim's tsx emulation, which also allows mixing `import` and `require`. */
function withTranspiler({ packages }: Package, command: StartCommand): StartCommand {
  const hasTranspiler = command.needsLoader === true || Object.keys(packages).some((name) => TRANSPILERS.test(name));
  const isTranspiled = hasTranspiler && !TYPESCRIPT_FILE.test(command.file);
  return isTranspiled ? { ...command, nodeOptions: ['--require', 'tsx/cjs', ...command.nodeOptions] } : command;
}

function commandsInScripts(owner: Package): StartCommand[] {
  // Only a script's last command starts the service. Earlier ones are setup steps.
  return START_SCRIPTS.flatMap((name) =>
    commandsOf(owner, name)
      .flatMap((each) => readCommand(owner, each) ?? [])
      .slice(-1),
  );
}

function readCommand(owner: Package, { words, env }: ScriptCommand): StartCommand | undefined {
  const [program, ...rest] = [path.basename(words[0]!), ...words.slice(1)];
  const command = { env, args: [], nodeOptions: [] };
  if (program === 'nest' && rest[0] === 'start') {
    const { sourceRoot = 'src', entryFile = 'main' } = readYaml<Variables>(path.join(owner.directory, 'nest-cli.json'));
    return { ...command, file: `${sourceRoot}/${entryFile}` };
  }
  if (program === 'fastify' && rest[0] === 'start') {
    const plugin = rest.flatMap((word) => findEntry(owner, word) ?? []).slice(-1);
    const needsLoader = plugin.some((file) => TYPESCRIPT_FILE.test(file));
    return { ...command, file: 'node_modules/fastify-cli/cli.js', args: ['start', ...plugin], needsLoader };
  }
  if (!RUNS_PROGRAMS.test(program)) return undefined;
  // `ace` is the AdonisJS CLI. Since version 6, `ace serve` just runs this file through a compiler.
  if (rest[0] === 'ace' && rest[1] === 'serve') return { ...command, file: 'bin/server.ts' };
  const parts = rest
    .map((word) => (word === '.' ? (owner.main ?? 'index') : word))
    .flatMap((word) => (PRELOADS.includes(word.split('=')[0]!) ? word.split('=') : word));
  const isProgram = (word: string): boolean => findEntry(owner, word) !== undefined;
  const at = parts.findIndex((word, index) => !WITH_VALUE.includes(parts[index - 1] ?? '') && isProgram(word));
  if (at < 0) return undefined;
  const nodeOptions = parts
    .slice(0, at)
    .flatMap((word, index) =>
      PRELOADS.includes(word) && !NEEDLESS_PRELOAD.test(parts[index + 1]!) ? [word, parts[index + 1]!] : [],
    );
  // Unlike tsc, tsx doesn't emit decorator metadata.
  const usesTsx = [program, ...parts.slice(0, at)].some((word) => /^tsx(?:\/esm)?$/.test(word));
  if (usesTsx && installedVersion(owner, 'reflect-metadata') !== undefined) nodeOptions.unshift('--import', 'tsx');
  const needsLoader = [program, ...parts.slice(0, at)].some((word) => TYPESCRIPT_LOADER.test(word));
  return { file: parts[at]!, env, args: parts.slice(at + 1), nodeOptions, needsLoader };
}

function findEntry({ directory }: Package, name: string): string | undefined {
  return findSource(directory, name) ?? findProgram(directory, name);
}

/** Resolves a path the way `node` does, but also tries TypeScript extensions. */
function findProgram(directory: string, name: string): string | undefined {
  const exact = PROGRAM_FILE.test(name) || path.extname(name) === '' ? [name] : [];
  const bases = [name.replace(PROGRAM_FILE, ''), `${name}/index`];
  const files = [...exact, ...bases.flatMap((base) => EXTENSIONS.map((extension) => base + extension))];
  return files.map((file) => path.posix.normalize(file)).find((file) => isFile(path.join(directory, file)));
}

/** Finds the source file for a build output, such as `src/main.ts` for `dist/main.js`. */
function findSource(directory: string, built: string): string | undefined {
  const file = path.posix.normalize(built);
  if (!BUILD_FOLDER.test(file)) return undefined;
  return (
    findProgram(directory, file.replace(BUILD_FOLDER, 'src/')) ?? findProgram(directory, file.replace(BUILD_FOLDER, ''))
  );
}

export function isBuild({ file }: Pick<StartCommand, 'file'>): boolean {
  return OUTPUT_FOLDERS.some((folder) => file.startsWith(`${folder}/`));
}

/** Returns the git-ignored part of a program's path, such as `dist`. Programs in `node_modules` don't count. */
export function findIgnoredBuild(directory: string, file: string): string | undefined {
  return file.startsWith('node_modules/') ? undefined : findIgnoredPart(path.join(directory, file), directory);
}

/** Maps the import name of each unbuilt or git-ignored workspace module to its source file, relative to `base`. */
export function findUnbuiltSiblings(service: Package, base: string): Variables {
  const entries = withSiblings(service)
    .slice(1)
    .flatMap(({ name, directory, main, exports = main }) => {
      const hasSubpaths = Object.keys(Object(exports))[0]?.startsWith('.') === true;
      return Object.entries(hasSubpaths ? (exports as object) : { '.': exports }).flatMap(([subpath, target]) => {
        const file = exportedFile(target);
        if (file === undefined) return [];
        const isKept = isFile(path.join(directory, file)) && findIgnoredBuild(directory, file) === undefined;
        const source = isKept ? undefined : findSource(directory, file);
        return source === undefined
          ? []
          : [[name + subpath.slice(1), relativePath(base, path.join(directory, source))]];
      });
    });
  return Object.fromEntries(entries);
}

function exportedFile(target: unknown): string | undefined {
  if (typeof target === 'string') return target;
  const conditions = Object.entries(target ?? {}).filter(([name]) =>
    ['node', 'import', 'require', 'default'].includes(name),
  );
  return conditions.map(([, each]) => exportedFile(each))[0];
}
