/** Runs ordinary Node.js programs as nodes in a scenario. */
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
   * How to tell that the program is ready for `setup` and `workload`: either a port that must accept connections, or a
   * URL such as `'http://localhost:3000/health'` that must respond with a status below 400. By default, barksim waits
   * for the ports that the program is listening on ten seconds into a run without faults.
   */
  readonly ready?: number | string;
  /**
   * Routes whose requests are meant to stay open, such as streams and long polls: `['GET /events', 'GET /watch/*']`.
   * These requests don't need a response, and a deploy is allowed to cut them off. `*` is a wildcard. You don't need to
   * list WebSockets.
   */
  readonly longLived?: readonly string[];
  /**
   * Other programs on the same host, such as `[nodeProcess('proxy.js')]`. Sidecars share `localhost`, the ports, the
   * disk and all faults with this program. They start before it and stop when it does. A sidecar that fails is
   * restarted automatically.
   */
  readonly sidecars?: readonly NodeProcess[];
  /**
   * Which process exits count as violations. `report-exits`: uncaught errors and nonzero exit codes. `report`: only
   * uncaught errors. `restart`: neither. A failed process is always restarted. Default: `report-exits`.
   */
  readonly onError?: ErrorPolicy;
  /**
   * Installed packages that failure reports should treat as your own code, such as `['@shop/core']`. A report then
   * shows the source line inside the package, instead of the line that called it. This doesn't affect the run or its
   * result.
   */
  readonly ownPackages?: readonly string[];
}

/** A Node.js program that can be used in a scenario's `nodes`. */
export interface NodeProcess {
  readonly nodeKind: NodeKind<ProcessState>;
  readonly messageTypes: readonly string[];
  /** Creates the node program for a group. Called by the scenario. */
  createProgram(group: string, cluster: ProcessCluster, rules: RunRules): NodeProgram<ProcessState, any, any, unknown>;
  readonly narrator: Narrator;
  /** Set for servers from `barksim/servers`, which aren't redeployed by default. */
  readonly isReadyMade?: boolean;
  /** Whether the program was created with `stub`, so that faults never crash, pause or redeploy it. */
  readonly isStub?: boolean;
  /** The parsed `ready` option. */
  readonly ready?: Ready | undefined;
  /** The rules that are checked at the end of each run. */
  readonly endRules: readonly EndRule[];
  /** Adds the workload, and the rules and faults for services, to a scenario. Called by the scenario. */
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
/** Rules that apply only to the user's own programs, and not to stubs or servers from `barksim/servers`. */
const RULES_FOR_OWN_CODE: readonly Rule[] = [
  'process/answers',
  'process/recovers',
  'process/calls-end',
  'process/no-leak',
  'process/no-cut-response',
  'process/retries-subside',
  'process/stops-gracefully',
];

/** Rules that only apply without faults, because a fault can stop a process or keep a function from returning. */
const RULES_WITHOUT_FAULTS: readonly Rule[] = ['process/stays-up', 'process/finishes'];

type CreateOptions = (...args: Parameters<NodeProcess['createProgram']>) => ServiceOptions;

/** Remembers each process's options, so that it can be used as a sidecar. */
const optionsByProcess = new WeakMap<NodeProcess, CreateOptions>();

/**
 * Runs an unmodified TypeScript or JavaScript program, including its dependencies in `node_modules`, on a simulated
 * clock, network and disk. `file` is relative to the calling file's package: the nearest parent directory with a
 * `package.json`. Throws ScenarioError if the file doesn't exist or an option is invalid.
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
 * Like `nodeProcess`, but for a program that is part of your test, such as a client or a stand-in for a third-party
 * service. Faults affect a stub's connections, but never crash, pause or redeploy it, so its in-memory state survives.
 * You can also pass a server from `barksim/servers`.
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
    throw new ScenarioError('stub(server) does not take options: pass them to the server', rememberCaller(stub)());
  return { ...(isProcess ? given : describeFile(stub, given, options ?? {})), isStub: true };
}

/** Implements `nodeProcess` and `stub`. `file` is relative to the package of the code that called `callee`. */
function describeFile(callee: Function, file: string | URL, options: ProcessOptions): NodeProcess {
  const locate = rememberCaller(callee);
  const base = baseDirectoryOf(callee);
  const createOptions = checkArguments(locate, () => describeProcess(file, options, base));
  const [caller] = filesAmong(listCallers(callee));
  const prepare = (): void => checkArguments(locate, () => prepareProgram(file, options, base, caller));
  // Builds are deferred until the scenario runs.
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

/** Returns the options for a group's first node, or undefined if the program didn't come from `nodeProcess`. */
export function guestOptionsOf(program: NodeProcess, group: string, cluster: ProcessCluster): GuestOptions | undefined {
  return optionsByProcess.get(program)?.(group, cluster, { isOn: () => false, hasDrawnFaults: false }).guest;
}

function readReady(ready: ProcessOptions['ready']): NodeProcess['ready'] {
  if (typeof ready !== 'string') return ready === undefined ? undefined : { port: ready };
  const { port, pathname, search } = new URL(ready);
  return { port: Number(port || 80), path: pathname + search };
}

/** Returns a simulated process that acts as a proxy for something outside it (a `Device`), such as a real server. */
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
      // Turn off `localhost`, so that the server sees its clients' addresses. Reports use them to identify clients.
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

/** Maps `localhost` ports to node ids. Skips nodes that aren't in this run, such as those the shrinker removed. */
function idsByPort({ localhost }: RunRules, { names }: ProcessCluster): Map<number, number> | undefined {
  const ids = Object.entries(localhost ?? {}).map(([port, name]) => [Number(port), names.indexOf(name)] as const);
  return localhost && new Map(ids.filter(([, id]) => id >= 0));
}

function findSidecars(sidecars: readonly NodeProcess[]): CreateOptions[] {
  if (sidecars.some(({ ready }) => ready !== undefined))
    throw new ContractError('a sidecar cannot have `ready`: set it on the main program, which shares its ports');
  return sidecars.map((each) => optionsByProcess.get(each)!);
}
