/** Turns the options that a user gives for a program into those of its process. */
import fs from 'node:fs';
import path from 'node:path';
import { checkName, ContractError } from '@barksim/sim-core';
import { withoutGuards } from '@barksim/sim-core/internal';
import * as s from '@barksim/sim-core/schema';
import { builtinName } from './confinement/modules.ts';
import { declareEnvFiles, listVisibleEnvFiles } from './env-files.ts';
import { RESERVED_DESCRIPTORS } from './guest/descriptors.ts';
import type { AddonUse, GuestOptions, NodeSettings } from './guest/guest-options.ts';
import { parseNodeOptions, splitNodeOptions } from './guest/node-options.ts';
import { WORKING_DIRECTORY } from './guest/project.ts';
import { findReplacements } from './loader/replacements.ts';
import { checkNodeVersion } from './node-internals/node-version.ts';
import { checkPrivateParts } from './node-internals/private-parts.ts';
import { overlayOf, type Build } from './paths/build-overlay.ts';
import { standingOf } from './paths/git-files.ts';
import { isInside, toSimulatedPath } from './paths/paths.ts';
import { findIgnoredPart, INSTALLED } from './paths/visibility.ts';
import { absolutePathOf, findFile, isBarksimBuild, packageDirectoryOf } from './program-files.ts';

/** The nodes of a scenario. Their names are the host names of the simulated network. */
export interface ProcessCluster {
  /** By node id. */
  readonly names: readonly string[];
  /** The node ids by group. */
  readonly groups: Readonly<Record<string, readonly number[]>>;
}

/** The surroundings of a process, for its settings. */
export interface ProcessContext {
  /** The names of the nodes in the group of this process. */
  readonly peers: readonly string[];
  /** The position of its node in `peers`, from 0. */
  readonly index: number;
  /** The names of all nodes by group. */
  readonly hosts: Readonly<Record<string, readonly string[]>>;
}

export type Environment = Readonly<Record<string, string>>;

export interface ProgramOptions {
  /** Environment variables. The process sees no others, except `HOME=/app`, `PATH` and those of its env files. */
  readonly env?: Environment | ((context: ProcessContext) => Environment);
  /**
   * The result of `cachedBuild` of `barksim/servers`. The process sees its outputs among the files of the project, and
   * the program file may be one of them.
   */
  readonly build?: Build;
  /** Command-line arguments. */
  readonly args?: readonly string[] | ((context: ProcessContext) => readonly string[]);
  /**
   * Options of Node.js itself: `--import`, `--require`, `--loader`, `--env-file` and `--env-file-if-exists`. Their
   * paths are relative to the package of the program. `NODE_OPTIONS` in `env` works too.
   */
  readonly nodeOptions?: readonly string[];
  /**
   * Files and folders that the process may read although git ignores them, relative to the program's package. They are
   * hidden by default, because a fresh checkout lacks them.
   */
  readonly visibleFiles?: readonly string[];
  /**
   * Files that the process and its packages get in place of modules, such as `{ level: 'sim/level.ts' }`. The paths are
   * relative, like that of the program. The substitute itself can import the original.
   */
  readonly substitutes?: Readonly<Record<string, string | URL>>;
  /**
   * Native addons that barksim does not know, by the name of their package, or of their file if they are in none.
   * `run`: the addon runs, and you vouch that it uses no files, sockets, clocks or randomness. `hide`: loading it
   * fails, so that its package falls back to JavaScript. By default, such an addon loads, and each call of it throws.
   */
  readonly addons?: Readonly<Record<string, AddonUse>>;
  /**
   * The limit of open files and sockets, like `ulimit -n`. Beyond it, calls fail with `EMFILE`. A low limit makes a
   * leak show within a short run. Node.js itself uses 20. Default: 524,288.
   */
  readonly maxDescriptors?: number;
  /**
   * The program starts only when these servers accept connections:
   * `({ hosts }) => hosts.server.map((name) => name + ':80')`. After a crash, it starts at once.
   */
  readonly waitFor?: readonly string[] | ((context: ProcessContext) => readonly string[]);
  /**
   * Plants a known bug: replaces texts in the program file, such as `{ 'await file.sync();': '' }`. The file has each
   * text exactly once.
   */
  readonly replace?: Readonly<Record<string, string>>;
  /**
   * Tries a fix in a dependency: replaces texts in files of packages, such as
   * `{ 'steno/lib/index.js': { 'old text': 'new text' } }`. Each file has each text exactly once. Only this process
   * sees the change.
   */
  readonly patch?: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

export const ARGUMENTS = s.listOf(s.text, "a list of strings, such as ['--port', '80']");
export const ENVIRONMENT = s.recordOf(s.text, "strings by name, such as { PORT: '80' }");
const SERVERS = s.listOf(
  s.matching(/^[^:]+:\d+$/, "a node and a port, such as 'server:80'"),
  "a list such as ['server:80']",
);
const WORDS = "a list with one string for each word, such as ['--require', './setup.cjs']";
const REPLACEMENTS = s.recordOf(s.text, "new code by old code, such as { 'await file.sync();': '' }");
const FILE = s.satisfying((file) => typeof file === 'string' || file instanceof URL, 'a path or a URL');

export const PROGRAM_OPTIONS: s.Entries<ProgramOptions> = {
  env: s.orFunction(s.anObject("strings by name, such as { PORT: '80' }")),
  build: s.satisfying(
    (build) => 'prepare' in Object(build),
    "cachedBuild({ command: 'npm run build' }) from barksim/servers",
  ),
  args: s.orFunction(ARGUMENTS),
  nodeOptions: s.listOf(s.matching(/^(?!-[\w-]+ )/, WORDS), WORDS),
  visibleFiles: s.listOf(s.text, "a list of files, such as ['.env']"),
  substitutes: s.recordOf(FILE, "files by module, such as { level: 'sim/level.ts' }"),
  addons: s.recordOf(s.oneOf(['run', 'hide']), "'run' or 'hide' by package, such as { farmhash: 'run' }"),
  maxDescriptors: s.integer(RESERVED_DESCRIPTORS + 1),
  waitFor: s.orFunction(SERVERS),
  replace: REPLACEMENTS,
  patch: s.recordOf(REPLACEMENTS, 'replacements by file'),
};
/**
 * Only what every shell has. Any other default would hide the value of an env file, which never replaces a variable.
 */
const DEFAULT_ENVIRONMENT: Environment = { HOME: WORKING_DIRECTORY, PATH: '/usr/bin:/bin' };

/** Throws ScenarioError if this Node.js cannot run simulated processes. */
export function checkRuntime(): void {
  withoutGuards(() => checkNodeVersion());
  checkPrivateParts();
}

/** Returns a function that places the program in a group. Paths are relative to `base`. Both throw ContractError. */
export function describeProgram(
  file: string | URL,
  options: ProgramOptions,
  base: string,
): (group: string, cluster: ProcessCluster) => GuestOptions {
  const { env = {}, args = [], waitFor = [], replace = {}, patch = {}, build } = options;
  const absolute = build === undefined ? findFile('program file', file, base) : absolutePathOf(file, base);
  if (options.replace !== undefined) findFile('source file for `replace`:', file, base);
  const { nodeOptions = [], visibleFiles = [], substitutes = {}, addons = {} } = options;
  const { maxDescriptors } = options;
  const envFiles = parseNodeOptions(nodeOptions).envFiles.map((each) => each.file);
  const substituteFiles = new Map(
    Object.entries(substitutes).map(([name, each]) => {
      const substitute = findFile(`substitute for ${name}:`, each, base);
      return [builtinName(name) ?? name, withoutGuards(() => fs.realpathSync(substitute))];
    }),
  );
  const packageDirectory = workingPackageOf(absolute, options, base);
  for (const name of visibleFiles) findFile('visible file', name, packageDirectory);
  const absoluteEnvFiles = envFiles.map((name) => path.resolve(packageDirectory, name));
  withoutGuards(() =>
    declareEnvFiles(packageDirectory, [...absoluteEnvFiles, ...listVisibleEnvFiles(packageDirectory)]),
  );
  const programFolder = withoutGuards(() => findIgnoredPart(absolute, packageDirectory)) ?? [];
  const replacements = withoutGuards(() => findReplacements(absolute, replace, patch));
  return (group, { names, groups }) => {
    const hosts = Object.fromEntries(Object.entries(groups).map(([name, ids]) => [name, ids.map((id) => names[id]!)]));
    const settingsAt = (index: number): NodeSettings => {
      const context = { peers: hosts[group]!, index, hosts };
      const variables = typeof env === 'function' ? env(context) : env;
      parseNodeOptions(splitNodeOptions(variables['NODE_OPTIONS']));
      const words = typeof args === 'function' ? args(context) : args;
      s.checkValue(words, ARGUMENTS, 'args');
      return {
        env: { ...DEFAULT_ENVIRONMENT, ...variables },
        args: words,
        waitFor: checkServers(typeof waitFor === 'function' ? waitFor(context) : waitFor, names),
      };
    };
    return {
      file: absolute,
      packageDirectory,
      build,
      isMounted: true,
      visibleFiles: visibleFiles.concat(envFiles, programFolder),
      nodeOptions,
      substituteFiles,
      addons,
      ...settingsAt(0),
      byNode: new Map(groups[group]!.slice(1).map((id, at) => [id, settingsAt(at + 1)])),
      hostNames: names,
      groups,
      maxDescriptors,
      replacements,
    };
  };
}

/** Returns the absolute paths of `visibleFiles`. */
export function visibleFilesOf(file: string | URL, options: ProgramOptions, base: string): string[] {
  const directory = workingPackageOf(absolutePathOf(file, base), options, base);
  return (options.visibleFiles ?? []).map((name) => path.resolve(directory, name));
}

/**
 * Runs the build, unless it is cached. Throws ContractError if the program is missing even then, or if a fresh checkout
 * has the file `caller` that names the program, but not the program.
 */
export function prepareProgram(file: string | URL, options: ProgramOptions, base: string, caller = base): void {
  const program = absolutePathOf(file, base);
  const content = options.build === undefined ? program : overlayOf(options.build.prepare()).toContent(program);
  if (content !== program && withoutGuards(() => fs.existsSync(content))) return;
  findFile('program file', file, base);
  withoutGuards(() => {
    const scenarioFile = toSimulatedPath(caller);
    if (!isInside(scenarioFile, toSimulatedPath(base))) return;
    const declared = visibleFilesOf(file, options, base).flatMap((each) => [each, fs.realpathSync(each)]);
    // Git may keep a link, but not its target.
    for (const place of new Set([program, fs.realpathSync(program)])) {
      // A build may have its own `package.json`.
      const part = findUndeclaredPart(place, declared, [workingPackageOf(place, options, base), base]);
      if (part === undefined || standingOf(scenarioFile, toSimulatedPath(base)) !== 'kept') continue;
      const name = place === program ? String(file) : `${path.relative(base, place)} (the target of ${String(file)})`;
      const folder = path.relative(workingPackageOf(program, options, base), part).replaceAll(path.sep, '/') || '.';
      const remedy =
        options.build === undefined
          ? "Run its source, or add `build: cachedBuild({ command: 'npm run build' })`"
          : `Your \`build\` doesn't create ${String(file)}: check its command, or name the file that it creates`;
      throw new ContractError(
        `git ignores the program ${name}, so it may be stale here and missing in CI. ${remedy}. ` +
          `If you build it before each test, add \`visibleFiles: ['${folder}']\``,
      );
    }
  });
}

/** Returns the absolute path of the ignored folder or file that has the program, unless it is installed or declared. */
function findUndeclaredPart(program: string, declared: string[], packages: string[]): string | undefined {
  const place = toSimulatedPath(program);
  const isDeclared = declared.some((each) => isInside(place, toSimulatedPath(each)));
  if (isDeclared || INSTALLED.test(place) || isBarksimBuild(program)) return undefined;
  for (const directory of packages) {
    const part = findIgnoredPart(program, directory);
    if (part !== undefined) return path.join(directory, part);
  }
  return undefined;
}

function checkServers(servers: readonly string[], names: readonly string[]): readonly string[] {
  s.checkValue(servers, SERVERS, 'waitFor');
  for (const server of servers)
    if (!server.startsWith('localhost:')) checkName(server.split(':')[0]!, names, `node in waitFor '${server}'`);
  return servers;
}

/**
 * Returns the package that a program sees as its working directory. An installed command runs in the user's, as with
 * `npx`.
 */
function workingPackageOf(file: string, { build }: ProgramOptions, base: string): string {
  if (build !== undefined) return build.packageDirectory;
  const isUsers = (directory: string): boolean => !directory.split(path.sep).includes('node_modules');
  return withoutGuards(() => [packageDirectoryOf(file), base].find(isUsers) ?? process.cwd());
}
