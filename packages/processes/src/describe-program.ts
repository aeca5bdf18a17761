/** Converts the user's options for a program into the runtime options for its process. */
import fs from 'node:fs';
import path from 'node:path';
import { checkName, ContractError, ScenarioError } from '@barksim/sim-core';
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
import { absolutePathOf, findFile, findProgramFile, isBarksimBuild, packageDirectoryOf } from './program-files.ts';

/** The nodes of a scenario. Their names are the host names of the simulated network. */
export interface ProcessCluster {
  /** The node names, indexed by node id. */
  readonly names: readonly string[];
  /** The ids of the nodes in each group. */
  readonly groups: Readonly<Record<string, readonly number[]>>;
}

/** Describes a process's place in the cluster. Passed to options that are functions, such as `env` and `args`. */
export interface ProcessContext {
  /** The names of all nodes in this process's group, including its own. */
  readonly peers: readonly string[];
  /** This node's index in `peers`. */
  readonly index: number;
  /** The names of the nodes in each group. */
  readonly hosts: Readonly<Record<string, readonly string[]>>;
}

export type Environment = Readonly<Record<string, string>>;

export interface ProgramOptions {
  /** Environment variables. Apart from these, the process only sees `HOME=/app`, `PATH` and what its env files set. */
  readonly env?: Environment | ((context: ProcessContext) => Environment);
  /**
   * A build step created with `cachedBuild` from `barksim/servers`. The process sees the build's output alongside the
   * project's files, so the program itself can be a built file.
   */
  readonly build?: Build;
  /** Command-line arguments. */
  readonly args?: readonly string[] | ((context: ProcessContext) => readonly string[]);
  /**
   * Command-line options for Node.js itself: `--import`, `--require`, `--loader`, `--env-file` and
   * `--env-file-if-exists`. Paths are relative to the program's package. You can also set `NODE_OPTIONS` in `env`.
   */
  readonly nodeOptions?: readonly string[];
  /**
   * Git-ignored files and directories that the process is allowed to read, relative to the program's package. Ignored
   * files are hidden by default, because they wouldn't exist in a fresh checkout.
   */
  readonly visibleFiles?: readonly string[];
  /**
   * Replaces modules with your own files, in both the program and its dependencies: `{ level: 'sim/level.ts' }`. Paths
   * are resolved the same way as the program's path. A substitute can still import the module that it replaces.
   */
  readonly substitutes?: Readonly<Record<string, string | URL>>;
  /**
   * How to handle native addons that barksim doesn't know about, keyed by package name (or by file name for an addon
   * outside a package). Use `run` if you're sure that the addon doesn't use files, sockets, clocks or randomness. Use
   * `hide` to make loading fail, so that the package falls back to JavaScript. By default, an unknown addon appears to
   * load, but every call to it throws.
   */
  readonly addons?: Readonly<Record<string, AddonUse>>;
  /**
   * The maximum number of open files and sockets, like `ulimit -n`. Opening more fails with `EMFILE`, so a low limit
   * can expose a leak in a short run. Node.js itself uses 20. Default: 524,288.
   */
  readonly maxDescriptors?: number;
  /**
   * Delays the program's first start until these servers accept connections, for example
   * `({ hosts }) => hosts.server.map((name) => name + ':80')`. Restarts after a crash don't wait.
   */
  readonly waitFor?: readonly string[] | ((context: ProcessContext) => readonly string[]);
  /**
   * Plants a known bug by replacing code in the program file, for example `{ 'await file.sync();': '' }`. Each key must
   * appear in the file exactly once.
   */
  readonly replace?: Readonly<Record<string, string>>;
  /**
   * Lets you try out a fix in a dependency by replacing code in its files, for example
   * `{ 'steno/lib/index.js': { 'old text': 'new text' } }`. Each string to replace must appear in its file exactly
   * once. Only this process sees the change.
   */
  readonly patch?: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

export const ARGUMENTS = s.listOf(s.text, "a list of strings, such as ['--port', '80']");
export const ENVIRONMENT = s.recordOf(s.text, "an object with string values, such as { PORT: '80' }");
const SERVERS = s.listOf(
  s.matching(/^[^:]+:\d+$/, "a node and a port, such as 'server:80'"),
  "a list such as ['server:80']",
);
const WORDS = "a list with one string per argument, such as ['--require', './setup.cjs']";
const REPLACEMENTS = s.recordOf(
  s.text,
  "an object that maps old code to new code, such as { 'await file.sync();': '' }",
);
const FILE = s.satisfying((file) => typeof file === 'string' || file instanceof URL, 'a path or a URL');

export const PROGRAM_OPTIONS: s.Entries<ProgramOptions> = {
  env: s.orFunction(s.anObject("an object with string values, such as { PORT: '80' }")),
  build: s.satisfying(
    (build) => 'prepare' in Object(build),
    "cachedBuild({ command: 'npm run build' }) from barksim/servers",
  ),
  args: s.orFunction(ARGUMENTS),
  nodeOptions: s.listOf(s.matching(/^(?!-[\w-]+ )/, WORDS), WORDS),
  visibleFiles: s.listOf(s.text, "a list of files, such as ['.env']"),
  substitutes: s.recordOf(FILE, "an object that maps modules to files, such as { level: 'sim/level.ts' }"),
  addons: s.recordOf(
    s.oneOf(['run', 'hide']),
    "an object that maps packages to 'run' or 'hide', such as { farmhash: 'run' }",
  ),
  maxDescriptors: s.integer(RESERVED_DESCRIPTORS + 1),
  waitFor: s.orFunction(SERVERS),
  replace: REPLACEMENTS,
  patch: s.recordOf(REPLACEMENTS, 'an object that maps files to replacements'),
};
/** The variables that every process gets. Keep this short: env files can't override variables that are already set. */
const DEFAULT_ENVIRONMENT: Environment = { HOME: WORKING_DIRECTORY, PATH: '/usr/bin:/bin' };

/** Throws ScenarioError if this Node.js version or installation can't run simulated processes. */
export function checkRuntime(): void {
  withoutGuards(() => checkNodeVersion());
  if (process.versions['pnp'] !== undefined)
    throw new ScenarioError(
      "simulated processes can't run under Yarn's Plug'n'Play: " +
        'add `nodeLinker: node-modules` to .yarnrc.yml, and run `yarn install`',
    );
  checkPrivateParts();
}

/**
 * Returns a function that builds the program's runtime options for a group of nodes. Paths are relative to `base`. An
 * invalid option throws ContractError, either here or when the returned function is called.
 */
export function describeProgram(
  file: string | URL,
  options: ProgramOptions,
  base: string,
): (group: string, cluster: ProcessCluster) => GuestOptions {
  const { env = {}, args = [], waitFor = [], replace = {}, patch = {}, build } = options;
  const absolute = build === undefined ? inRealPackage(findProgramFile(file, base), base) : absolutePathOf(file, base);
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

/** Resolves the symbolic links that lead to a program's package, because the package is mounted by its real path. */
function inRealPackage(program: string, base: string): string {
  const directory = workingPackageOf(program, {}, base);
  if (!isInside(toSimulatedPath(program), toSimulatedPath(directory))) return program;
  return withoutGuards(() => path.join(fs.realpathSync(directory), path.relative(directory, program)));
}

/** Returns the absolute paths of `visibleFiles`. */
export function visibleFilesOf(file: string | URL, options: ProgramOptions, base: string): string[] {
  const directory = workingPackageOf(absolutePathOf(file, base), options, base);
  return (options.visibleFiles ?? []).map((name) => path.resolve(directory, name));
}

/**
 * Runs the build unless it is cached. Throws ContractError if the program is still missing afterward.
 *
 * Also throws if the program is a git-ignored file that the build didn't create, because it could be stale here and
 * missing in CI. This is allowed if git ignores the scenario file, `caller`, too.
 */
export function prepareProgram(file: string | URL, options: ProgramOptions, base: string, caller = base): void {
  const program = absolutePathOf(file, base);
  const content = options.build === undefined ? program : overlayOf(options.build.prepare()).toContent(program);
  if (content !== program && withoutGuards(() => fs.existsSync(content))) return;
  findProgramFile(file, base);
  withoutGuards(() => {
    const scenarioFile = toSimulatedPath(caller);
    if (!isInside(scenarioFile, toSimulatedPath(base))) return;
    const declared = visibleFilesOf(file, options, base).flatMap((each) => [each, fs.realpathSync(each)]);
    // Git might track a symlink but ignore its target.
    for (const place of new Set([program, fs.realpathSync(program)])) {
      // A build's output may have its own `package.json`, so check the scenario's package too.
      const part = findUndeclaredPart(place, declared, [workingPackageOf(place, options, base), base]);
      if (part === undefined || standingOf(scenarioFile, toSimulatedPath(base)) !== 'kept') continue;
      const name = place === program ? String(file) : `${path.relative(base, place)} (the target of ${String(file)})`;
      const folder = path.relative(workingPackageOf(program, options, base), part).replaceAll(path.sep, '/') || '.';
      const remedy =
        options.build === undefined
          ? "Run its source, or add `build: cachedBuild({ command: 'npm run build' })`"
          : `Your \`build\` doesn't create ${String(file)}: check its command, or use the file that it creates`;
      throw new ContractError(
        `git ignores the program ${name}, so it may be stale here and missing in CI. ${remedy}. ` +
          `If you build it before each test, add \`visibleFiles: ['${folder}']\``,
      );
    }
  });
}

/** Returns the git-ignored path that contains the program, unless it is in `node_modules` or `visibleFiles`. */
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
 * Returns the package that a program sees as its working directory. As with `npx`, a command from `node_modules` runs
 * in the user's package.
 */
function workingPackageOf(file: string, { build }: ProgramOptions, base: string): string {
  if (build !== undefined) return build.packageDirectory;
  const isUsers = (directory: string): boolean => !directory.split(path.sep).includes('node_modules');
  return withoutGuards(() => [packageDirectoryOf(file), base].find(isUsers) ?? process.cwd());
}
