/** Scenarios as a short description of a cluster: its nodes, faults and properties. */
import {
  checkArguments,
  ContractError,
  isRuleOn,
  rememberCaller,
  QUIET_LINK,
  SECOND,
  SeededStreams,
  type DisabledRule,
  type DiskOptions,
  type LinkOptions,
  type Micros,
  type NodeSpec,
  type PlantedBug,
  type RandomStream,
  type RandomStreams,
  type Rule,
  type Scenario,
  type ExploreBounds,
  type ExploreScope,
} from '@barksim/sim-core';
import { toMicros, type Duration } from './duration.ts';
import { FaultPlan, type FaultChoice } from './faults.ts';
import { Cluster, type GroupProgram, type Groups, type NodeCounts, type NodeView, type ViewsOf } from './groups.ts';
import { learnTimeouts } from './learn-timeouts.ts';
import { deadlinesOf, observeProperties } from './properties/observe-properties.ts';
import type { Check, Property, RunRules } from './properties/property.ts';
import { checkFaultTimes, checkGroupNames, checkOptions, exposedValuesIn, readProperties } from './scenario-options.ts';
import { clusterSimplifications, type ClusterSettings } from './simplifications.ts';

/** The description of a cluster, for `defineScenario`. */
export interface ScenarioOptions<G extends Groups, Settings> {
  /** The name on the command line and in failure files. */
  readonly name: string;
  /** One line, for lists. Default: the groups and their sizes. */
  readonly summary?: string;
  /** Draws settings from the seed, such as the number of servers. Plain data. */
  readonly settings?: (random: RandomStream) => Settings;
  /** The nodes by group: a program, or `[count, program]`. A function gets the settings of the run. */
  readonly nodes: G | ((settings: Settings) => G);
  /** Conditions that must hold after every event. A check gets the nodes by group. */
  readonly always?: Readonly<Record<string, Check<ViewsOf<G>>>>;
  /** Conditions that must hold at the end of a run, when all faults have been over for some time. */
  readonly atTheEnd?: Readonly<Record<string, Check<ViewsOf<G>>>>;
  /** Ready-made properties, such as `linearizable()`. */
  readonly properties?: readonly Property[];
  /** Built-in rules to turn off, such as `process/answers`, or `process/answers:feed` for one group. */
  readonly disable?: readonly DisabledRule[];
  /** Default: no faults. */
  readonly faults?: FaultChoice<Extract<keyof G, string>>;
  /** Finds nodes by what they do, such as the leader. Faults then often affect them. */
  readonly roles?: Readonly<Record<string, (nodes: ViewsOf<G>) => NodeView | undefined>>;
  /** Known bugs by name: the programs that contain the bug, by group. `--bug NAME` plants it. */
  readonly bugs?: Readonly<Record<string, { readonly [Name in keyof G]?: GroupProgram }>>;
  /** The small cluster for `barksim explore`, which tries every order of events. */
  readonly explore?: ExploreOptions<Extract<keyof G, string>, ViewsOf<G>>;
  /** Duration of a run. All faults end after three fifths of it. Default: 10 s. */
  readonly duration?: Duration;
  /** Default: a healthy local network. */
  readonly network?: Partial<LinkOptions>;
  readonly disk?: DiskOptions;
}

/** The cluster and the limits of `barksim explore`. Small numbers go a long way: most bugs need few nodes and events. */
export interface ExploreOptions<Name extends string, Views> extends Partial<ExploreBounds> {
  /** Number of nodes by group. Default: at most three servers and two clients in a group. */
  readonly nodes?: { readonly [Group in Name]?: number };
  /** The search does not continue from a state for which this returns false, such as `terms <= 2`. */
  readonly within?: (nodes: Views) => boolean;
  /** Returns the part of a state that matters, by group. States that differ only in other parts are searched once. */
  readonly relevant?: { readonly [Group in Name]?: (state: any) => unknown };
  /** Groups of interchangeable nodes. States that differ only in the order of these nodes are searched once. */
  readonly symmetric?: readonly NoInfer<Name>[];
  /** Accepts programs that depend on clocks, and searches only runs in which no time passes. Default: false. */
  readonly stopClocks?: boolean;
}

const DEFAULT_DURATION: Micros = 10 * SECOND;
const DEFAULT_DISK: DiskOptions = { syncMinMicros: 100, syncMaxMicros: 500 };

/** Returns a scenario for `simTest`, `assertHolds` and the command line. Throws ScenarioError if an option is invalid. */
export function defineScenario<const G extends Groups, Settings = undefined>(
  options: ScenarioOptions<G, Settings>,
): Scenario {
  const locate = rememberCaller(defineScenario);
  return checkArguments(locate, () => createScenario(options as unknown as ScenarioOptions<Groups, any>, locate));
}

/** `locate` returns the file and line of the definition. */
function createScenario(options: ScenarioOptions<Groups, any>, locate: () => string | undefined): Scenario {
  checkOptions(options);
  const { name, settings, nodes, bugs = {}, roles = {}, disable = [], network, disk = DEFAULT_DISK } = options;
  const durationMicros = toMicros(options.duration ?? DEFAULT_DURATION, '`duration`');
  const faultsEndMicros = Math.floor(durationMicros * 0.6);
  const quietMicros = durationMicros - faultsEndMicros;
  const faults = new FaultPlan(options.faults ?? []);
  checkFaultTimes(faults, durationMicros);
  const properties = readProperties(options, locate);
  const isOn: RunRules['isOn'] = (rule, subject) => isRuleOn(disable, rule, subject);
  const fixedCluster = typeof nodes === 'function' ? undefined : new Cluster(nodes);
  const clusterFor = ({ drawn, counts }: ClusterSettings): Cluster =>
    counts === undefined && fixedCluster !== undefined
      ? fixedCluster
      : new Cluster(typeof nodes === 'function' ? nodes(drawn) : nodes, counts);
  /** Compiled programs of the fixed cluster by bug. Runs share them. */
  const compiled = new Map<string | undefined, readonly NodeSpec[]>();
  let timeouts = faults.timeouts;
  const drawSettings = (streams: RandomStreams): ClusterSettings => ({
    drawn: settings?.(streams.stream('settings')) ?? null,
    faultsEndMicros,
  });

  const sampleCluster = fixedCluster ?? clusterFor(drawSettings(new SeededStreams('')));
  const { nodeKinds, hasClients } = sampleCluster;
  if (fixedCluster !== undefined) checkGroupNames(options, faults.on, Object.keys(fixedCluster.programs));

  const scenario: Scenario = {
    name,
    summary: options.summary ?? fixedCluster?.description ?? '',
    description: options.summary ?? fixedCluster?.description ?? '',
    nodeKinds: [...new Set(nodeKinds)],
    hasClients,
    locate,
    disabledRules: disable,
    // Faults that every run has say exactly what is lost.
    losesMessages: (faults.isDrawn && faults.losesMessages) || (network?.lossPpm ?? 0) > 0,
    durationMicros,
    bugs: Object.keys(bugs).map((id) => plantedBug(id, properties)),
    expectedCoverage: [...faults.expectedCoverage, ...exposedValuesIn(options)],
    draw(streams) {
      const drawn = drawSettings(streams);
      if (faults.isDrawn) {
        timeouts ??= learnTimeouts({ ...scenario, draw: (own) => ({ settings: drawSettings(own), faults: [] }) });
      }
      const targets = clusterFor(drawn).faultTargets(faults.on);
      const cluster = { ...targets, roles: Object.keys(roles), endMicros: faultsEndMicros };
      return { settings: drawn, faults: faults.draw(streams, cluster, timeouts ?? []) };
    },
    drawWithoutFaults: (streams) => ({
      settings: { ...drawSettings(streams), drawsNoFaults: true },
      faults: faults.fixed,
    }),
    simplifications: clusterSimplifications(clusterFor, faults.leastServers),
    ...(nodeKinds.every(({ canCheckpoint }) => canCheckpoint) && {
      exploreScope: () => ({
        ...exploreScope(options.explore ?? {}, drawSettings(new SeededStreams('')), clusterFor, faults),
        losesMessages: faults.losesMessages || (network?.lossPpm ?? 0) > 0,
      }),
    }),
    earliestEndMicros: ({ settings: { faultsEndMicros: endMicros } }) => endMicros + quietMicros,
    build(plan, bug) {
      const planned = plan.settings as ClusterSettings;
      const cluster = clusterFor(planned);
      const replaced = bug === undefined ? {} : programsWithBug(name, bugs, bug);
      // Faults that every run has may end a process too.
      const rules = { isOn, hasDrawnFaults: planned.drawsNoFaults !== true || plan.faults.length > 0 };
      const isShared = cluster === fixedCluster && rules.hasDrawnFaults;
      const specs = (isShared ? compiled.get(bug) : undefined) ?? cluster.specify(replaced, rules);
      if (isShared) compiled.set(bug, specs);
      const checked = [...properties, ...cluster.builtInProperties.filter((each) => isOn(each.name as Rule))];
      const run = {
        ...rules,
        programs: { ...cluster.programs, ...replaced },
        faultsEndMicros: planned.faultsEndMicros,
        durationMicros: planned.faultsEndMicros + quietMicros,
      };
      return {
        nodes: specs,
        network: { defaults: { ...QUIET_LINK, ...network } },
        disk,
        budget: faults.budget(cluster.faultTargets(faults.on).servers),
        roles: cluster.roles(roles),
        observer: observeProperties(cluster, checked, run),
        deadlines: checkArguments(locate, () => deadlinesOf(cluster, checked, run)),
        quietFromMicros: run.faultsEndMicros,
      };
    },
  };
  return scenario;
}

function programsWithBug(
  scenario: string,
  bugs: NonNullable<ScenarioOptions<Groups, any>['bugs']>,
  bug: string,
): Readonly<Record<string, GroupProgram>> {
  if (Object.hasOwn(bugs, bug)) return bugs[bug] as Readonly<Record<string, GroupProgram>>;
  throw new ContractError(`${scenario} has no bug '${bug}': expected one of ${Object.keys(bugs).join(', ') || 'none'}`);
}

function exploreScope(
  { nodes, within, relevant, symmetric = [], stopClocks = false, ...bounds }: ExploreOptions<string, any>,
  settings: ClusterSettings,
  clusterFor: (settings: ClusterSettings) => Cluster,
  faults: FaultPlan,
): Omit<ExploreScope, 'losesMessages'> {
  const whole = clusterFor(settings);
  const counts = {
    ...whole.countsOfAtMost(2, 'clients'),
    ...whole.countsOfAtMost(3, 'servers'),
    ...(nodes as NodeCounts | undefined),
  };
  const cluster = clusterFor({ ...settings, counts });
  const { servers } = cluster.faultTargets(faults.on);
  return {
    plan: { settings: { ...settings, counts }, faults: [] },
    bounds: { crashes: faults.allows('crash') ? 1 : 0, ...bounds },
    servers,
    symmetric: [...new Set(symmetric)].map((group) => {
      const { groups } = cluster.roster;
      if (Object.hasOwn(groups, group)) return groups[group]!;
      throw new ContractError(
        `unknown group '${group}' in \`explore.symmetric\`: expected one of ${Object.keys(groups).join(', ')}`,
      );
    }),
    stopsClocks: stopClocks,
    ...(within !== undefined && { isWithin: (view) => within(cluster.view(view)) }),
    ...(relevant !== undefined && {
      relevantState: (node, state) => relevant[cluster.groupOf(node)]?.(state) ?? state,
    }),
  };
}

function plantedBug(id: string, properties: readonly Property[]): PlantedBug {
  const expectedProperties = properties.map(({ name }) => name);
  return { id, summary: id, source: '', expectedProperties, replaces: [], needs: [] };
}
