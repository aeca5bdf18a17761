/** Ordinary Node.js programs as nodes of a scenario. */
import { ScenarioError } from '@barksim/sim-core';
import fs from 'node:fs';
import path from 'node:path';
import type { EndRule, PlacedProgram, RunRules, TestDefinition } from '@barksim/authoring/internal';
import {
  checkArguments,
  checkName,
  checkOptionNames,
  ContractError,
  rememberCaller,
  withoutGuards,
  type Narrator,
  type NodeKind,
  type NodeProgram,
  type OptionNames,
  type Rule,
} from '@barksim/sim-core/internal';
import { END_RULES } from './checks/end-rules.ts';
import { patternOfRoute } from './checks/incoming-requests.ts';
import { checkNodeVersion } from './confinement/node-version.ts';
import type { CreateDevice } from './device.ts';
import type { GuestOptions } from './guest/guest-options.ts';
import { parseNodeOptions, splitNodeOptions } from './loader/node-options.ts';
import { findReplacements } from './loader/replacements.ts';
import { builtinName } from './loader/resolve-module.ts';
import type { ErrorPolicy } from './machine/process-end.ts';
import { WORKING_DIRECTORY } from './modules/fs/project.ts';
import { processNarrator } from './narrator.ts';
import type { AddonUse } from './native/known-addons.ts';
import { checkPrivateParts } from './node-internals/private-parts.ts';
import { checkOptionTypes } from './option-types.ts';
import { createProcessProgram, MESSAGE_TYPES, NODE_PROCESS, type ProcessState } from './process-program.ts';
import { baseDirectoryOf, findFile, packageDirectoryOf } from './program-files.ts';
import { createTester } from './tester/tester.ts';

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
  /** The names of all nodes by group. */
  readonly hosts: Readonly<Record<string, readonly string[]>>;
}

type Environment = Readonly<Record<string, string>>;

export interface ProcessOptions {
  /** Environment variables. The process sees no others, except the defaults `NODE_ENV=production`, `HOME=/app` and `PATH`. */
  readonly env?: Environment | ((context: ProcessContext) => Environment);
  /** Command-line arguments. */
  readonly args?: readonly string[];
  /**
   * Options of Node.js itself: `--import`, `--require`, `--loader`, `--env-file` and `--env-file-if-exists`. Their paths are relative to
   * the package of the program. `NODE_OPTIONS` in `env` works too.
   */
  readonly nodeOptions?: readonly string[];
  /**
   * Files such as `.env` that the process may read, relative to the package of the program. They are hidden by default,
   * because they have secrets and differ between machines.
   */
  readonly visibleFiles?: readonly string[];
  /**
   * Files that the process and its packages get in place of modules, such as `{ level: 'sim/level.ts' }`. The paths are
   * relative, like that of the program. The substitute itself can import the original.
   */
  readonly substitutes?: Readonly<Record<string, string | URL>>;
  /**
   * Native addons that barksim does not know, by the name of their package, or of their file if they are in none.
   * `run`: the addon runs, and you vouch that it uses no files, sockets, clocks or randomness. `hide`: loading it fails, so
   * that its package falls back to JavaScript. By default, such an addon loads, and each call of it throws.
   */
  readonly addons?: Readonly<Record<string, AddonUse>>;
  /**
   * The limit of open files and sockets, like `ulimit -n`. Beyond it, calls fail with `EMFILE`. A low limit makes a leak
   * show within a short run. Node.js itself uses 20. Default: 524,288.
   */
  readonly maxDescriptors?: number;
  /**
   * The program starts only when these servers accept connections: `({ hosts }) => hosts.server.map((name) => name + ':80')`.
   * After a crash, it starts at once.
   */
  readonly waitFor?: readonly string[] | ((context: ProcessContext) => readonly string[]);
  /**
   * Says when the program is ready for `setup` and `workload`: once this port accepts connections, or once an address such as
   * `'http://localhost:3000/health'` answers with a status below 400. Default: once the ports are open on which it listens
   * after ten seconds of a run without faults.
   */
  readonly ready?: number | string;
  /**
   * The routes whose requests may stay open, such as `['GET /events', 'GET /watch/*']`: streams and long polls. They need no
   * answer, and a deploy may end them. `*` stands for any text. WebSockets need no entry.
   */
  readonly longLived?: readonly string[];
  /**
   * Other programs on the same host, such as `[nodeProcess('proxy.js')]`. They share `localhost`, the ports, the disk and
   * all faults with this program. They start before it and end with it. One that fails starts again by itself.
   */
  readonly sidecars?: readonly NodeProcess[];
  /**
   * Which ends of the process are violations. `report-exits`: an error that nothing catches, and an exit code other than 0.
   * `report`: only the error. `restart`: none. The process starts again in any case.
   * Default: `report-exits`.
   */
  readonly onError?: ErrorPolicy;
  /**
   * Plants a known bug: replaces texts in the program file, such as `{ 'await file.sync();': '' }`. The file has each text
   * exactly once.
   */
  readonly replace?: Readonly<Record<string, string>>;
  /**
   * Tries a fix in a dependency: replaces texts in files of packages, such as
   * `{ 'steno/lib/index.js': { 'old text': 'new text' } }`. Each file has each text exactly once. Only this process sees the
   * change.
   */
  readonly patch?: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

/** A process as a group of a scenario. */
export interface NodeProcess {
  readonly nodeKind: NodeKind<ProcessState>;
  readonly messageTypes: readonly string[];
  /** Returns the program of a group. Scenarios call this. */
  createProgram(group: string, cluster: ProcessCluster, rules: RunRules): NodeProgram<ProcessState, any, any, unknown>;
  readonly narrator: Narrator;
  /** Set for the servers of `barksim/servers`, which get no deploys by default. */
  readonly isReadyMade?: boolean;
  /** Set by `stub`. */
  readonly isStub?: boolean;
  /** The option `ready`. */
  readonly ready?: PlacedProgram['ready'];
  /** The rules that judge the end of each run. */
  readonly endRules: readonly EndRule[];
  /** Returns the process that runs `setup`, `workload` and `finalCheck`. Scenarios call this. */
  createTester(definition: TestDefinition): PlacedProgram;
}

const OPTION_NAMES: OptionNames<ProcessOptions> = {
  env: true,
  args: true,
  nodeOptions: true,
  visibleFiles: true,
  substitutes: true,
  addons: true,
  maxDescriptors: true,
  waitFor: true,
  ready: true,
  longLived: true,
  sidecars: true,
  onError: true,
  replace: true,
  patch: true,
};
const ADDON_USES: readonly AddonUse[] = ['run', 'hide'];
const DEFAULT_ENVIRONMENT: Environment = { NODE_ENV: 'production', HOME: WORKING_DIRECTORY, PATH: '/usr/bin:/bin' };
const ERROR_POLICIES: readonly ErrorPolicy[] = ['report-exits', 'report', 'restart'];
/** Users cannot change a ready-made server, and a stub is not what they test. */
const RULES_FOR_OWN_CODE: readonly Rule[] = [
  'process/answers',
  'process/recovers',
  'process/calls-end',
  'process/no-leak',
  'process/no-cut-response',
  'process/retries-subside',
  'process/stops-gracefully',
];

/** A fault may well end a process, or keep a function from returning. */
const RULES_WITHOUT_FAULTS: readonly Rule[] = ['process/stays-up', 'process/finishes'];

type CreateOptions = (...args: Parameters<NodeProcess['createProgram']>) => GuestOptions;

/** Lets a process be the sidecar of another one. */
const optionsByProcess = new WeakMap<NodeProcess, CreateOptions>();

/**
 * Runs a program file, in TypeScript or JavaScript, as it is: with its packages from `node_modules`, and with simulated
 * clocks, network and disk. `file` is relative to the nearest directory with a `package.json` above the file that calls
 * this. Throws ScenarioError if it does not exist, or if an option is invalid.
 *
 * @example
 * import { nodeProcess } from 'barksim';
 *
 * const server = nodeProcess('src/server.ts', { env: ({ peers }) => ({ PEERS: peers.join() }) });
 */
export function nodeProcess(file: string | URL, options: ProcessOptions = {}): NodeProcess {
  return describeFile(nodeProcess, file, options);
}

/**
 * Like `nodeProcess`, for a part of the test: a stand-in for a service of another company, or a client. Faults disturb its
 * connections, but they never crash, pause or deploy it, so it keeps its memory. It also takes a server of `barksim/servers`.
 *
 * @example
 * import { nodeProcess, stub } from 'barksim';
 *
 * const nodes = { shop: nodeProcess('src/shop.ts'), bank: stub('sim/bank.ts') };
 */
export function stub(file: string | URL, options?: ProcessOptions): NodeProcess;
export function stub(server: NodeProcess): NodeProcess;
export function stub(given: string | URL | NodeProcess, options?: ProcessOptions): NodeProcess {
  const isProcess = typeof given === 'object' && given !== null && 'createProgram' in given;
  if (isProcess && options !== undefined)
    throw new ScenarioError('stub() of a server has no options: expected them in the server', rememberCaller(stub)());
  return { ...(isProcess ? given : describeFile(stub, given, options ?? {})), isStub: true };
}

/** `file` is relative to the package of the code that calls `callee`. */
function describeFile(callee: Function, file: string | URL, options: ProcessOptions): NodeProcess {
  const locate = rememberCaller(callee);
  const base = baseDirectoryOf(callee);
  const createOptions = checkArguments(locate, () => describeProcess(file, options, base));
  const described = Object.assign(createNodeProcess(createOptions, locate), { ready: readReady(options.ready) });
  optionsByProcess.set(described, createOptions);
  return described;
}

function readReady(ready: ProcessOptions['ready']): NodeProcess['ready'] {
  if (typeof ready !== 'string') return ready === undefined ? undefined : { port: ready };
  const { port, pathname, search } = new URL(ready);
  return { port: Number(port || 80), path: pathname + search };
}

/** Returns a process of barksim whose program calls a device. It cannot be a sidecar. */
export function deviceProcess(file: URL, env: Environment, createDevice: CreateDevice): NodeProcess {
  const createOptions = describeProcess(file, { env }, baseDirectoryOf(deviceProcess));
  return createNodeProcess(
    (...args) => ({ ...createOptions(...args), createDevice }),
    () => undefined,
  );
}

function createNodeProcess(createOptions: CreateOptions, locate: () => string | undefined): NodeProcess {
  withoutGuards(() => checkNodeVersion());
  checkPrivateParts();
  return {
    nodeKind: NODE_PROCESS,
    messageTypes: MESSAGE_TYPES,
    narrator: processNarrator,
    endRules: END_RULES,
    createTester: (definition) =>
      createTester(definition, (main, env) => describeProcess(main, { env }, packageDirectoryOf(main))),
    createProgram(group, cluster, rules) {
      const { isReadyMade = false, isStub = false } = this;
      const isOn: RunRules['isOn'] = (rule, subject) =>
        rules.isOn(rule, subject) && !((isReadyMade || isStub) && RULES_FOR_OWN_CODE.includes(rule));
      const guestOptions = checkArguments(locate, () => createOptions(group, cluster, { ...rules, isOn }));
      return createProcessProgram(group, { ...guestOptions, isReadyMade });
    },
  };
}

function describeProcess(file: string | URL, options: ProcessOptions, base: string): CreateOptions {
  checkOptionNames(options, OPTION_NAMES, 'nodeProcess()');
  checkOptionTypes(options);
  const { env = {}, args = [], waitFor = [], onError = 'report-exits', replace = {}, patch = {} } = options;
  checkName(onError, ERROR_POLICIES, `value '${onError}' of onError`);
  const absolute = findFile('program file', file, base);
  const { nodeOptions = [], visibleFiles = [], substitutes = {}, addons = {} } = options;
  for (const [name, use] of Object.entries(addons)) checkName(use, ADDON_USES, `value '${use}' for the addon ${name}`);
  const { maxDescriptors } = options;
  const longLived = (options.longLived ?? []).map(patternOfRoute);
  const envFiles = parseNodeOptions(nodeOptions).envFiles.map((each) => each.file);
  const substituteFiles = new Map(
    Object.entries(substitutes).map(([name, each]) => {
      const substitute = findFile(`substitute for ${name}:`, each, base);
      return [builtinName(name) ?? name, withoutGuards(() => fs.realpathSync(substitute))];
    }),
  );
  const packageDirectory = withoutGuards(() => workingPackageOf(absolute, base));
  for (const name of visibleFiles) findFile('visible file', name, packageDirectory);
  const replacements = withoutGuards(() => findReplacements(absolute, replace, patch));
  const sidecars = findSidecars(options.sidecars ?? []);
  return (group, cluster, rules) => {
    const { names, groups } = cluster;
    const hosts = Object.fromEntries(Object.entries(groups).map(([name, ids]) => [name, ids.map((id) => names[id]!)]));
    const context = { peers: hosts[group]!, hosts };
    const variables = typeof env === 'function' ? env(context) : env;
    parseNodeOptions(splitNodeOptions(variables['NODE_OPTIONS']));
    return {
      file: absolute,
      packageDirectory,
      isMounted: true,
      visibleFiles: [...visibleFiles, ...envFiles].map((name) => path.posix.normalize(name)),
      nodeOptions,
      substituteFiles,
      addons,
      env: { ...DEFAULT_ENVIRONMENT, ...variables },
      args,
      waitFor: checkServers(typeof waitFor === 'function' ? waitFor(context) : waitFor, names),
      hostNames: names,
      groups,
      maxDescriptors,
      startDateMillis: rules.startDateMillis,
      replacements,
      isOn: (rule: Rule) => rules.isOn(rule, group) && !(rules.hasDrawnFaults && RULES_WITHOUT_FAULTS.includes(rule)),
      onError,
      longLived,
      sidecars: sidecars.map((each) => each(group, cluster, rules)).flatMap((each) => [...each.sidecars!, each]),
    };
  };
}

function findSidecars(sidecars: readonly NodeProcess[]): CreateOptions[] {
  if (!Array.isArray(sidecars) || !sidecars.every((each) => optionsByProcess.has(each)))
    throw new ContractError("invalid sidecars: expected a list such as [nodeProcess('proxy.js')]");
  if (sidecars.some(({ ready }) => ready !== undefined))
    throw new ContractError('a sidecar has `ready`: expected it in the main program, which shares its ports');
  return sidecars.map((each) => optionsByProcess.get(each)!);
}

function checkServers(servers: readonly string[], names: readonly string[]): readonly string[] {
  if (!Array.isArray(servers) || !servers.every((server) => /^[^:]+:\d+$/.test(server)))
    throw new ContractError(`invalid waitFor ${JSON.stringify(servers)}: expected a list such as ['server:80']`);
  for (const server of servers)
    if (!server.startsWith('localhost:')) checkName(server.split(':')[0]!, names, `node in waitFor '${server}'`);
  return servers;
}

/** Returns the package that a program sees as its working directory. An installed command runs in the user's, as with `npx`. */
function workingPackageOf(file: string, base: string): string {
  const isUsers = (directory: string): boolean => !directory.split(path.sep).includes('node_modules');
  return [packageDirectoryOf(file), base].find(isUsers) ?? process.cwd();
}
