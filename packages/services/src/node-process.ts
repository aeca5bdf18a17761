/** Ordinary Node.js programs as nodes of a scenario. */
import type { EndRule, ExtendingProgram, RunRules } from '@barksim/authoring/internal';
import {
  baseDirectoryOf,
  checkInstalled,
  checkRuntime,
  describeProgram,
  filesAmong,
  findFile,
  MESSAGE_TYPES,
  packageDirectoryOf,
  prepareProgram,
  visibleFilesOf,
  PROGRAM_OPTIONS,
  type Device,
  type GuestOptions,
  type ProcessCluster,
  type ProcessState,
  type ProgramOptions,
} from '@barksim/processes';
import {
  checkArguments,
  ContractError,
  listCallers,
  rememberCaller,
  ScenarioError,
  type Narrator,
  type NodeKind,
  type NodeProgram,
  type Rule,
} from '@barksim/sim-core';
import * as s from '@barksim/sim-core/schema';
import { extendScenario } from './extension.ts';
import { hostOf, listPlaces, type DeviceHost, type ServerPlace } from './process/device-host.ts';
import { processNarrator } from './process/narrator.ts';
import { createServiceProgram, SERVICE, type ServiceOptions } from './process/service-program.ts';
import { END_RULES } from './rules/end-rules.ts';
import { createTester } from './test-process/tester.ts';
import { patternOfRoute } from './watch/incoming-requests.ts';
import type { ErrorPolicy } from './watch/watched-process.ts';
import type { Ready } from './workload/test-options.ts';

export interface ProcessOptions extends ProgramOptions {
  /**
   * Says when the program is ready for `setup` and `workload`: once this port accepts connections, or once an address
   * such as `'http://localhost:3000/health'` answers with a status below 400. Default: once the ports are open on which
   * it listens after ten seconds of a run without faults.
   */
  readonly ready?: number | string;
  /**
   * The routes whose requests may stay open, such as `['GET /events', 'GET /watch/*']`: streams and long polls. They
   * need no answer, and a deploy may end them. `*` stands for any text. WebSockets need no entry.
   */
  readonly longLived?: readonly string[];
  /**
   * Other programs on the same host, such as `[nodeProcess('proxy.js')]`. They share `localhost`, the ports, the disk
   * and all faults with this program. They start before it and end with it. One that fails starts again by itself.
   */
  readonly sidecars?: readonly NodeProcess[];
  /**
   * Which ends of the process are violations. `report-exits`: an error that nothing catches, and an exit code other
   * than 0. `report`: only the error. `restart`: none. The process starts again in any case. Default: `report-exits`.
   */
  readonly onError?: ErrorPolicy;
  /**
   * The installed packages that count as your code in stories, such as `['@shop/core']`. A call then has its line in
   * the package, in place of the line that has called the package. The run and its verdict stay the same.
   */
  readonly ownPackages?: readonly string[];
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
  readonly ready?: Ready | undefined;
  /** The rules that judge the end of each run. */
  readonly endRules: readonly EndRule[];
  /** Adds the workload, the rules and the faults of services to a scenario. Scenarios call this. */
  readonly extend: ExtendingProgram['extend'];
}

const ROUTES = "a list of methods with paths, such as ['GET /events', 'GET /watch/*']";
const PACKAGES = "a list of package names, such as ['@shop/core']";
const READY = "a port, or an address on the node itself, such as 'http://localhost:3000/health'";
const SIDECAR = s.satisfying((sidecar) => optionsByProcess.has(sidecar), "a process, such as nodeProcess('proxy.js')");
const OPTIONS = s.object<ProcessOptions>({
  ...PROGRAM_OPTIONS,
  ready: s.either([s.port, s.matching(/^http:\/\/localhost(?::\d+)?(?:\/|$)/, READY)], READY),
  longLived: s.listOf(s.matching(/^[A-Z*]+ \/[^\s?]*$/, ROUTES), ROUTES),
  sidecars: s.listOf(SIDECAR, "a list such as [nodeProcess('proxy.js')]"),
  onError: s.oneOf(['report-exits', 'report', 'restart']),
  ownPackages: s.listOf(s.matching(/^(?:@[\w.-]+\/)?\w[\w.-]*$/, PACKAGES), PACKAGES),
});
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

type CreateOptions = (...args: Parameters<NodeProcess['createProgram']>) => ServiceOptions;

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
 * Like `nodeProcess`, for a part of the test: a stand-in for a service of another company, or a client. Faults disturb
 * its connections, but they never crash, pause or deploy it, so it keeps its memory. It also takes a server of
 * `barksim/servers`.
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
  const [caller] = filesAmong(listCallers(callee));
  const prepare = (): void => checkArguments(locate, () => prepareProgram(file, options, base, caller));
  // A build waits until its scenario runs.
  if (options.build === undefined) prepare();
  const described = Object.assign(createNodeProcess(createOptions, locate), {
    ready: readReady(options.ready),
    sidecars: options.sidecars,
    prepare: () => options.build && prepare(),
    visibleFiles: visibleFilesOf(file, options, base),
  });
  optionsByProcess.set(described, createOptions);
  return described;
}

/** Returns the settings of the first node of a group, or undefined unless `nodeProcess` has made the program. */
export function guestOptionsOf(program: NodeProcess, group: string, cluster: ProcessCluster): GuestOptions | undefined {
  return optionsByProcess.get(program)?.(group, cluster, { isOn: () => false, hasDrawnFaults: false }).guest;
}

function readReady(ready: ProcessOptions['ready']): NodeProcess['ready'] {
  if (typeof ready !== 'string') return ready === undefined ? undefined : { port: ready };
  const { port, pathname, search } = new URL(ready);
  return { port: Number(port || 80), path: pathname + search };
}

/** Returns a process of barksim whose program calls a device. It cannot be a sidecar. */
export function deviceProcess(
  file: URL,
  given: Pick<ProcessOptions, 'env' | 'onError'>,
  createDevice: (host: DeviceHost) => Device,
  describeDevice: (places: readonly ServerPlace[]) => unknown,
): NodeProcess {
  const createOptions = describeProcess(file, given, baseDirectoryOf(deviceProcess));
  return createNodeProcess(
    (group, cluster, rules) => {
      const options = createOptions(group, cluster, rules);
      const places = listPlaces(group, cluster);
      // Without `localhost`, the server sees the addresses of its clients, by which reports name them.
      return {
        ...options,
        describeDevice: () => describeDevice(places),
        guest: {
          ...options.guest,
          localhost: undefined,
          createDevice: (guest) => createDevice(hostOf(guest, places, rules.kitGroup === group)),
        },
      };
    },
    () => undefined,
  );
}

function createNodeProcess(createOptions: CreateOptions, locate: () => string | undefined): NodeProcess {
  checkRuntime();
  return {
    nodeKind: SERVICE,
    messageTypes: MESSAGE_TYPES,
    narrator: processNarrator,
    endRules: END_RULES,
    extend(scenario, programs) {
      // The scenario's own functions see the files that any of its processes declares.
      const visibleFiles = programs.flatMap((each) => (each as ProcessOptions | undefined)?.visibleFiles ?? []);
      return extendScenario(scenario, (definition) =>
        createTester(definition, (main, env) => describeProcess(main, { env, visibleFiles }, packageDirectoryOf(main))),
      );
    },
    createProgram(group, cluster, rules) {
      const { isReadyMade = false, isStub = false } = this;
      const isOn: RunRules['isOn'] = (rule, subject) =>
        rules.isOn(rule, subject) && !((isReadyMade || isStub) && RULES_FOR_OWN_CODE.includes(rule));
      const options = checkArguments(locate, () => createOptions(group, cluster, { ...rules, isOn }));
      return createServiceProgram(group, { ...options, rules: { ...options.rules, isReadyMade, isStub } });
    },
  };
}

function describeProcess(file: string | URL, options: ProcessOptions, base: string): CreateOptions {
  s.checkOptions(options, OPTIONS, 'nodeProcess()');
  const { onError = 'report-exits' } = options;
  const place = describeProgram(file, options, base);
  if (options.ownPackages !== undefined)
    checkInstalled('ownPackages', options.ownPackages, findFile('program file', file, base));
  const longLived = (options.longLived ?? []).map(patternOfRoute);
  const sidecars = findSidecars(options.sidecars ?? []);
  return (group, cluster, rules) => ({
    guest: { ...place(group, cluster), startDateMillis: rules.startDateMillis, localhost: idsByPort(rules, cluster) },
    rules: {
      isOn: (rule) => rules.isOn(rule, group) && !(rules.hasDrawnFaults && RULES_WITHOUT_FAULTS.includes(rule)),
      onError,
      longLived,
      retryingPeers: rules.kitGroup === group ? cluster.groups[group] : undefined,
      ownPackages: options.ownPackages,
    },
    sidecars: sidecars.map((each) => each(group, cluster, rules)).flatMap((each) => [...each.sidecars, each]),
  });
}

/** Leaves out the nodes that this run does not have, for example because the shrinker has removed them. */
function idsByPort({ localhost }: RunRules, { names }: ProcessCluster): Map<number, number> | undefined {
  const ids = Object.entries(localhost ?? {}).map(([port, name]) => [Number(port), names.indexOf(name)] as const);
  return localhost && new Map(ids.filter(([, id]) => id >= 0));
}

function findSidecars(sidecars: readonly NodeProcess[]): CreateOptions[] {
  if (sidecars.some(({ ready }) => ready !== undefined))
    throw new ContractError('a sidecar has `ready`: expected it in the main program, which shares its ports');
  return sidecars.map((each) => optionsByProcess.get(each)!);
}
