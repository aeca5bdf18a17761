/** Turns the description of a cluster into a scenario: a function that draws plans, and one that builds their worlds. */
import {
  callOptions,
  checkArguments,
  ContractError,
  isRuleOn,
  nodeKindsOf,
  QUIET_LINK,
  rememberCaller,
  SECOND,
  SeededStreams,
  type DiskOptions,
  type DrawPurpose,
  type FaultKind,
  type Harms,
  type Learning,
  type Micros,
  type NetworkOptions,
  type NodeId,
  type NodeSpec,
  type Observer,
  type Plan,
  type PlantedBug,
  type RandomStream,
  type RandomStreams,
  type Reporter,
  type Scenario,
  type Trigger,
  type WorldSpec,
  type WorldView,
} from '@barksim/sim-core';
import { declareOrigins, Mask } from '@barksim/wire';
import {
  checkFaultTimes,
  checkGroupNames,
  checkOptions,
  checkRuleNames,
  checkRunOptions,
  readDrawnRun,
  readStartDate,
} from './check-options.ts';
import { CheckList, type CheckedRun, type Checker } from './checks/check.ts';
import { combineEndRules } from './checks/end-rules.ts';
import { ExposedValues } from './checks/exposed-values.ts';
import { areProcesses, serversOf, type Kit, type KitCluster } from './checks/kit.ts';
import { demandOf, drawsPhase, withPhase } from './checks/liveness.ts';
import { checkingReporter, combineObservers } from './checks/observers.ts';
import type { RunRules } from './checks/property.ts';
import { drawClientMix, withClientOptions } from './clients/client-mix.ts';
import { toMicros } from './duration.ts';
import { checkExplorable, exploreScope } from './explore-scope.ts';
import { checkSuitsExtension, extend, type ScenarioExtension, type ScenarioTest } from './extension.ts';
import { FaultPlan, readFaultOptions, type DrawnRun, type FaultOptions } from './faults.ts';
import { Cluster, type ClusterFor, type Groups, type Programs } from './groups.ts';
import { BugList } from './known-bugs.ts';
import { forRun } from './per-run.ts';
import { patienceOf, waitsForChecks } from './recovery.ts';
import { REHEARSAL_SEED, rehearse, type RehearsalSetup } from './rehearsal.ts';
import type { ScenarioOptions } from './scenario-options.ts';
import { endFaultsEarlier, fewerNodes, moveFaults, startPhaseEarlier } from './simplifications.ts';
import { drawsTriggers, drawTriggers, findMoments, guessTimeout } from './swarm/draw-triggers.ts';
import { isOfNetwork } from './swarm/draw-swarm-faults.ts';
import { supportsFault } from './swarm/fault-support.ts';
import type { FaultTargets } from './swarm/fault-targets.ts';
import type { ActivityProfile } from './swarm/profile.ts';
import { checkSuitsTest, readTestDefinition, type TestDefinition } from './test-options.ts';

type Options = ScenarioOptions<Groups, any>;

interface Sample {
  readonly plan: Plan;
  readonly cluster: Cluster;
  readonly checks: CheckList;
  readonly extension: ScenarioExtension | undefined;
  /** False if runs have a fixed duration. */
  readonly waits: boolean;
}

interface GuidedCluster extends KitCluster {
  readonly kit: Kit;
}

const ALL_CHECKS: DrawPurpose = { onlyHarm: false };
const DEFAULT_DURATION: Micros = 10 * SECOND;
const SHORT_REHEARSAL: Micros = 2 * SECOND;
const LATE_CALLS: Micros = 4 * SECOND;
const DEFAULT_DISK: DiskOptions = { syncMinMicros: 100, syncMaxMicros: 500 };

/**
 * Returns a scenario for `simTest`, `assertHolds` and the command line. Throws ScenarioError if an option is invalid.
 *
 * @example
 * import { defineScenario, nodeProcess } from 'barksim';
 *
 * export default defineScenario({
 *   name: 'shop',
 *   nodes: { shop: nodeProcess('./shop.js'), buyer: [3, nodeProcess('./buyer.js')] },
 *   faults: ['crash', 'partition'],
 * });
 */
export function defineScenario<const G extends Groups, Settings = any>(
  options: ScenarioOptions<G, Settings>,
): Scenario {
  const locate = rememberCaller(defineScenario);
  const { scenario } = checkArguments(locate, () => new Definition(options as unknown as Options, locate));
  declareOrigins({ names: [scenario.name, ...Object.keys(options.nodes)] });
  return scenario;
}

/** The nodes of a scenario, for tools that work outside of its runs. */
export interface ScenarioOutline extends Pick<RunRules, 'localhost'> {
  readonly cluster: Cluster;
}

const outlines = new WeakMap<Scenario, () => ScenarioOutline>();

/** Returns undefined unless `defineScenario` has made the scenario. */
export function outlineOf(scenario: Scenario): ScenarioOutline | undefined {
  return outlines.get(scenario)?.();
}

/** A liveness phase stays, because it changes the faults. Throws ContractError if nothing would be checked. */
function withoutRules({ endRules: _endRules, ...spec }: WorldSpec, clients: readonly NodeId[]): WorldSpec {
  const { harms = {}, deadlines = [], liveness } = spec;
  if (Object.keys(harms).length === 0)
    throw new ContractError(
      'the run has `onlyHarm`, but no check is marked as harm: expected one such as linearizable()',
    );
  return {
    ...spec,
    onlyHarm: { clients },
    deadlines: deadlines.filter(({ property }) => Object.hasOwn(harms, property)),
    ...(liveness && { liveness: { ...liveness, isDrawn: false, check: null } }),
  };
}

function sampleStreams(): RandomStreams {
  return new SeededStreams('');
}

/** The checked options of a scenario, and what its runs share. */
class Definition {
  readonly scenario: Scenario;
  readonly #options: Options;
  /** Returns the file and line of the definition. */
  readonly #locate: () => string | undefined;
  readonly #startDateMillis: number | undefined;
  readonly #durationMicros: Micros;
  readonly #faultOptions: FaultOptions;
  readonly #faults: FaultPlan;
  readonly #bugs: BugList;
  /** Undefined without `setup`, `workload` and `finalCheck`. */
  readonly #testDefinition: TestDefinition | undefined;
  /** Undefined if the nodes or the checks depend on the settings. */
  readonly #fixedCluster: Cluster | undefined;
  /** The most recent results. A run needs its cluster several times, and runs with equal settings share it. */
  #lastNodes: { cluster: Cluster; bug: string | undefined; nodes: readonly NodeSpec[] } | undefined;
  #lastCluster: (Pick<Plan, 'settings'> & { nodeCounts: Plan['nodeCounts']; cluster: Cluster }) | undefined;
  /** The checks of the most recent settings. A run needs them several times. */
  #lastChecks: { readonly settings: unknown; readonly list: CheckList } | undefined;
  readonly #learning: Learning = {
    profile: undefined,
    learn: (hasFaults = true) => this.#learn(hasFaults),
    rehearse: () => callOptions(this.#locate, () => (this.#extension?.rehearse ?? rehearse)(this.#rehearsalSetup())),
  };
  #found: { readonly extension: ScenarioExtension | undefined } | undefined;
  #checkedSample: Sample | undefined;

  constructor(options: Options, locate: () => string | undefined) {
    checkOptions(options);
    this.#options = options;
    this.#locate = locate;
    this.#startDateMillis = readStartDate(options.startDate);
    this.#durationMicros = toMicros(options.duration ?? DEFAULT_DURATION, '`duration`');
    this.#faultOptions = readFaultOptions(options.faults);
    this.#testDefinition = readTestDefinition(options, locate);
    // Drawing faults takes time, and a file may define many scenarios. Those with `draw` are checked at their first use.
    const isLazy = this.#faultOptions.draw !== undefined;
    const isFixed = typeof options.nodes !== 'function' && typeof options.checks !== 'function';
    const { kit } =
      isLazy && !isFixed ? {} : callOptions(locate, () => this.#checksFor(this.#drawSettings(sampleStreams())));
    this.#faults = new FaultPlan(this.#faultOptions, kit?.defaultFaults, () => this.#extension);
    this.#bugs = new BugList(options.bugs ?? {});
    this.#fixedCluster = isFixed ? new Cluster(options.nodes as Groups, { kit, test: this.#test }) : undefined;
    if (this.#fixedCluster !== undefined) checkGroupNames(options, kit, this.#faults.on, this.#fixedCluster);
    if (!isLazy) this.#sample();
    this.scenario = this.#describe();
    outlines.set(this.scenario, () => ({ cluster: this.#sample().cluster, localhost: options.localhost }));
  }

  /** Undefined if no program of the sample brings one. */
  get #extension(): ScenarioExtension | undefined {
    return (this.#found ??= { extension: this.#extend() }).extension;
  }

  #extend(): ScenarioExtension | undefined {
    const { nodes } = this.#options;
    return extend(typeof nodes === 'function' ? nodes(this.#drawRun(sampleStreams()).settings) : nodes, {
      test: this.#testDefinition,
      faults: this.#faults,
      startDateMillis: this.#startDateMillis,
      localhost: this.#options.localhost ?? {},
      clusterFor: this.#clusterFor,
      profile: () => this.#profile,
    });
  }

  get #test(): ScenarioTest | undefined {
    return this.#extension?.test;
  }

  /** Returns the plan, cluster and checks of one seed, which stand for all. The first call checks the options with them. */
  #sample(): Sample {
    return (this.#checkedSample ??= callOptions(this.#locate, () => {
      const [options, faults, hasTest] = [this.#options, this.#faultOptions, this.#test !== undefined];
      const plan = this.#drawRun(sampleStreams());
      const checks = this.#checksFor(plan.settings);
      checkRunOptions(options, faults, plan);
      checkRuleNames(options, this.#extension);
      this.#faults.checkKinds();
      if (!hasTest) checkFaultTimes(this.#faults, this.#durationMicros, this.#faultsEndOf(plan));
      const cluster = this.#clusterFor(plan);
      if (typeof options.nodes !== 'function') checkGroupNames(options, checks.kit, faults.on, cluster);
      this.#faults.checkSupport(cluster, this.#faults.fixed);
      const hasChecks = checks.waits || this.#builtInChecksOf(cluster).waits;
      const waits = waitsForChecks(options, faults, { hasChecks, hasTest }, cluster);
      return { plan, cluster, checks, extension: this.#extension, waits };
    }));
  }

  #describe(): Scenario {
    const { name, explore, network, rules = {} } = this.#options;
    const { draw, until, simplifications = [] } = this.#faultOptions;
    const faults = this.#faults;
    const sample = (): Sample => this.#sample();
    const harmsOf = ({ checks, cluster }: Sample): Harms => this.#harmsOf(checks, cluster);
    const durationOf = (plan: Plan): Micros => this.#durationOf(plan);
    const withLiveness = (plan: Plan, streams: RandomStreams): Plan => this.#withPhase(plan, streams);
    const hasOvertime = (): boolean =>
      sample().waits || sample().checks.kit !== undefined || sample().cluster.endRules.length > 0;
    const description = this.#options.description?.trim() ?? this.#fixedCluster?.description ?? '';
    const mayLose =
      draw !== undefined || typeof network === 'function' || this.#networkFor(sample().plan).defaults.lossPpm > 0;
    let bugs: readonly PlantedBug[] | undefined;
    const describeBugs = (): readonly PlantedBug[] => this.#bugs.describe(() => sample().checks.propertyNames);
    return {
      name,
      summary: description.split('\n', 1)[0]!,
      description,
      get nodeKinds() {
        return [...new Set(sample().cluster.nodeKinds)];
      },
      get hasClients() {
        return sample().cluster.hasClients;
      },
      get extension() {
        return sample().extension;
      },
      locate: this.#locate,
      disabledRules: rules.disable ?? [],
      accept: rules.accept,
      failOnWarnings: rules.failOnWarnings,
      // Faults that every run has say exactly what is lost.
      losesMessages: mayLose || (faults.isDrawn && faults.losesMessages),
      durationMicros: this.#durationMicros,
      get bugs() {
        return (bugs ??= describeBugs());
      },
      get harms() {
        return harmsOf(sample());
      },
      expectedCoverage: [...faults.expectedCoverage, ...(rules.expectedCoverage ?? [])],
      prepare: () => sample().cluster.prepare(),
      learning: this.#learning,
      draw: (streams, purpose = ALL_CHECKS) => callOptions(this.#locate, () => this.#draw(streams, purpose)),
      drawSettings: (streams) => callOptions(this.#locate, () => this.#drawRun(streams)),
      drawWithoutFaults: (streams) => callOptions(this.#locate, () => this.#drawWithoutFaults(streams)),
      get withLiveness() {
        return sample().checks.phase && withLiveness;
      },
      simplifications: [
        ...simplifications,
        ...(draw === undefined ? fewerNodes(this.#clusterFor, faults.leastServers) : []),
        ...(typeof until === 'function' ? [] : [endFaultsEarlier((plan) => this.#faultsEndOf(plan))]),
        startPhaseEarlier,
      ],
      exploreScope: () =>
        checkArguments(this.#locate, () => {
          checkExplorable(this.#options, this.#faultOptions, sample().checks, sample().cluster);
          const scope = exploreScope(explore ?? {}, sample().plan.settings, this.#clusterFor, faults);
          return { ...scope, losesMessages: mayLose || faults.losesMessages };
        }),
      earliestEndMicros: (plan) => this.#earliestEndOf(plan),
      get plannedEndMicros() {
        return hasOvertime() ? durationOf : undefined;
      },
      build: (plan, bug) => callOptions(this.#locate, () => this.#build(plan, bug)),
      createMask: (learned) => new Mask(learned),
    };
  }

  #drawSettings(streams: RandomStreams): unknown {
    return this.#options.settings?.(streams.stream('settings')) ?? null;
  }

  #drawRun(streams: RandomStreams, purpose = ALL_CHECKS): DrawnRun<any> {
    const settings = this.#drawSettings(streams);
    const { draw } = this.#faultOptions;
    return draw === undefined ? { settings, faults: [] } : readDrawnRun(draw(streams, settings, purpose), settings);
  }

  #checksFor(settings: unknown): CheckList {
    const { checks = [] } = this.#options;
    const last = this.#lastChecks;
    if (last !== undefined && (typeof checks !== 'function' || last.settings === settings)) return last.list;
    const list = new CheckList(forRun(checks, settings), this.#locate);
    last?.list.checkIsLike(list);
    if (this.#testDefinition !== undefined) checkSuitsTest(this.#options.duration, this.#faultOptions.until, list);
    this.#lastChecks = { settings, list };
    return list;
  }

  #builtInChecksOf({ builtInChecks }: Cluster): CheckList {
    const list = new CheckList(builtInChecks, this.#locate);
    if ((list.kit ?? list.phase) === undefined) return list;
    throw new ContractError('a program brings a kit or liveness(): expected them in `checks` of the scenario');
  }

  #harmsOf(checks: CheckList, cluster: Cluster): Harms {
    return { ...checks.harms, ...this.#builtInChecksOf(cluster).harms };
  }

  #draw(streams: RandomStreams, purpose: DrawPurpose): Plan {
    this.#sample();
    const { requiresFaults: _requiresFaults, ...drawn } = this.#drawRun(streams, purpose);
    if (drawn.faults.length > 0) this.#faults.checkSupport(this.#clusterFor(drawn), drawn.faults);
    const faults = [...this.#faults.fixed, ...drawn.faults];
    const run = this.#withWorkload({ ...drawn, faults }, streams, true);
    const { faults: ofKinds, triggers } = this.#drawKinds(run, streams, purpose);
    const hasTriggers = triggers.length + (run.triggers?.length ?? 0) > 0;
    const plan = {
      ...this.#withDrawn(run, ofKinds),
      ...(hasTriggers && { triggers: [...(run.triggers ?? []), ...triggers] }),
      ...(this.#clusterFor(run).readyMadeClients.length > 0 && drawClientMix(streams.stream('clients'), hasTriggers)),
      ...this.#usualBehavior(),
    };
    const { phase } = this.#checksFor(plan.settings);
    return phase !== undefined && drawsPhase(phase, streams) ? this.#withPhase(plan, streams) : plan;
  }

  /** Faults hold up the work. In a run that ends by itself, those that aim at calls wait for the calls that come late. */
  #withDrawn(plan: Plan, drawn: Plan['faults']): Plan {
    const { waits, checks } = this.#sample();
    const mayWait = waits && this.#faultOptions.until === undefined && checks.phase === undefined;
    if (!mayWait || !drawn.some(({ kind }) => kind === 'call-fault'))
      return { ...plan, faults: [...plan.faults, ...drawn] };
    const until = this.#faultsEndOf(plan)! + LATE_CALLS;
    const waiting = drawn.map((fault) => (fault.kind === 'call-fault' ? { ...fault, until } : fault));
    return { ...plan, faults: [...plan.faults, ...waiting], faultsEndMicros: until };
  }

  /** The rehearsal stands for all runs only if they have the same settings. */
  #usualBehavior(): Partial<Plan> {
    if (!this.#faults.isDrawn || (this.#options.settings ?? this.#faultOptions.draw) !== undefined) return {};
    return this.#extension?.usualBehavior() ?? {};
  }

  /** Draws the kinds of faults that the option `faults` names. */
  #drawKinds(plan: Plan, streams: RandomStreams, purpose: DrawPurpose): Required<Pick<Plan, 'faults' | 'triggers'>> {
    const faults = this.#faults;
    if (!faults.isDrawn) return { faults: [], triggers: [] };
    // Faults are drawn as if the run started with its workload.
    const startMicros = this.#test?.startMicros ?? 0;
    const targets = {
      ...faults.targetsIn(this.#clusterFor(plan)),
      groups: this.#clusterFor(plan).roster.groups,
      roles: Object.keys(this.#rolesFor(plan)),
      endMicros: (this.#faultsEndOf(plan) ?? this.#durationMicros) - startMicros,
      durationMicros: this.#durationOf(plan) - startMicros,
    };
    if (targets.servers.length === 0)
      throw new ContractError('the groups in `faults.on` have no nodes for some settings: expected at least one');
    const profile = this.#profile;
    const ofKit = this.#kitClusterOf(plan, targets.endMicros, faults.decisiveMicros(targets, profile));
    const random = streams.stream('faults/triggers');
    const triggers = drawsTriggers(random, purpose) ? this.#drawTriggers(plan, random, targets, ofKit) : [];
    // Other faults often spoil what triggers set up. Some bugs need both.
    const isAlone = triggers.length > 0 && random.chance(500_000);
    // Aimed faults go through all calls from seed to seed, so no turn may be left out.
    const hasUsual = !isAlone || faults.hasAims(streams.seed, targets);
    const timed = [
      ...(hasUsual ? faults.draw(streams, targets, profile) : []),
      ...(isAlone ? [] : this.#drawSituations(streams, ofKit)),
    ];
    return {
      faults: moveFaults(timed, startMicros),
      triggers: startMicros === 0 ? triggers : triggers.map((trigger) => ({ ...trigger, fromMicros: startMicros })),
    };
  }

  /** Uses the moments of the kit, or else those that follow from the messages and states of state machines. */
  #drawTriggers(plan: Plan, random: RandomStream, targets: FaultTargets, ofKit: GuidedCluster | undefined): Trigger[] {
    const faults = this.#faults;
    if (ofKit !== undefined) {
      const nodes = ofKit.servers;
      const isSpared = nodes.some((node) => !targets.servers.includes(node));
      const allows = (kind: FaultKind): boolean =>
        faults.allowsInKit(kind) &&
        (!isSpared || isOfNetwork(kind)) &&
        nodes.every((node) => supportsFault(targets, node, kind));
      return ofKit.kit.drawTriggers(random, { nodes, allows }, ofKit);
    }
    if (this.#extension !== undefined) return [];
    const timeoutMicros = guessTimeout(faults.timersOf(this.#profile), targets.endMicros);
    return drawTriggers(random, {
      nodes: targets.servers,
      ...findMoments(this.#clusterFor(plan), targets.servers, this.#profile),
      timeoutMicros,
      allows: (kind) => faults.draws(kind),
    });
  }

  #withWorkload(plan: Plan, streams: RandomStreams, hasFaults = false): Plan {
    return this.#test?.addWorkload(plan, streams, hasFaults) ?? plan;
  }

  #learn(hasFaults: boolean): void {
    this.#sample();
    if (this.#test === undefined && !(hasFaults && this.#faults.isDrawn)) return;
    const learn = this.#extension?.learn ?? rehearse;
    this.#learning.profile ??= callOptions(this.#locate, () => learn(this.#rehearsalSetup()));
  }

  get #profile(): ActivityProfile {
    const { profile } = this.#learning;
    if (profile !== undefined) return profile as ActivityProfile;
    throw new ContractError('the scenario has no profile yet: expected a call of `learning.learn()` before `draw`');
  }

  /** State machines set their timers early. Programs take their time. */
  #rehearsalSetup(): RehearsalSetup {
    const { scenario } = this;
    const isLong = this.#faults.learnsFromWholeRun || nodeKindsOf(scenario).some(({ reportsCalls }) => reportsCalls);
    const streams = new SeededStreams(REHEARSAL_SEED);
    const idle = { settings: this.#drawRun(streams).settings, faults: [] };
    const plan = this.#test?.addRehearsedWorkload(idle, streams) ?? idle;
    const untilMicros = Math.min(isLong ? Infinity : SHORT_REHEARSAL, this.#durationOf(plan));
    return { scenario, plan, cluster: this.#clusterFor(plan), untilMicros };
  }

  /** Returns undefined if the scenario has no kit. */
  #kitClusterOf(plan: Plan, endMicros: Micros, timeouts: readonly Micros[]): GuidedCluster | undefined {
    const { kit, checkers } = this.#checksFor(plan.settings);
    if (kit === undefined) return undefined;
    const { roster, clients, nodeKinds } = this.#clusterFor(plan);
    const servers = serversOf(kit, roster);
    const hasProcesses = areProcesses(servers, nodeKinds);
    const mayLoseServers = checkers.length === 1 && this.#test === undefined && this.#faults.allowsInKit('crash');
    return { kit, servers, hasProcesses, mayLoseServers, clients, endMicros, timeouts };
  }

  /** Draws the faults of the kit. */
  #drawSituations(streams: RandomStreams, cluster: GuidedCluster | undefined): Plan['faults'] {
    const situations = cluster?.kit.drawSituations(streams, cluster) ?? [];
    return situations.filter((faults) => faults.every(({ kind }) => this.#faults.allowsInKit(kind))).flat();
  }

  #rolesFor({ settings }: Plan): NonNullable<FaultOptions['roles']> {
    return { ...this.#checksFor(settings).kit?.roles, ...this.#faultOptions.roles };
  }

  #drawWithoutFaults(streams: RandomStreams): Plan {
    this.#sample();
    const { requiresFaults = false, faults, triggers, ...run } = this.#drawRun(streams);
    const plan = { ...run, faults: [...this.#faults.fixed, ...(requiresFaults ? faults : [])], drawsNoFaults: true };
    return this.#withWorkload({ ...plan, ...(requiresFaults && triggers && { triggers }) }, streams);
  }

  #withPhase(plan: Plan, streams: RandomStreams): Plan {
    const { phase } = this.#checksFor(plan.settings);
    return withPhase(plan, phase!, this.#faultsEndOf(plan) ?? this.#durationMicros, streams);
  }

  readonly #clusterFor: ClusterFor = ({ settings, nodeCounts }) => {
    if (nodeCounts === undefined && this.#fixedCluster !== undefined) return this.#fixedCluster;
    const last = this.#lastCluster;
    if (last !== undefined && last.settings === settings && last.nodeCounts === nodeCounts) return last.cluster;
    const { nodes } = this.#options;
    const groups = forRun(nodes, settings);
    const { kit } = this.#checksFor(settings);
    const changes = { counts: nodeCounts, isDrawn: typeof nodes === 'function', kit, test: this.#test };
    const cluster = new Cluster(groups, changes);
    checkSuitsExtension(groups, this.#extension);
    this.#lastCluster = { settings, nodeCounts, cluster };
    return cluster;
  };

  #networkFor({ settings }: Plan): NetworkOptions {
    const network = forRun(this.#options.network ?? {}, settings);
    return 'defaults' in network ? network : { defaults: { ...QUIET_LINK, ...network } };
  }

  /** Null if faults never end. */
  #faultsEndOf({ settings, faultsEndMicros }: Pick<Plan, 'settings' | 'faultsEndMicros'>): Micros | null {
    const { until = Math.floor(this.#durationMicros * 0.6) } = this.#faultOptions;
    const end = faultsEndMicros ?? forRun(until, settings);
    return typeof end === 'string' ? toMicros(end, '`faults.until`') : end;
  }

  /** If the shrinker ends the faults earlier, the run gets shorter by as much. */
  #durationOf(plan: Plan): Micros {
    if (this.#test !== undefined) return this.#test.plannedEndOf(plan);
    const { settings, faultsEndMicros } = plan;
    if (faultsEndMicros === undefined) return this.#durationMicros;
    return this.#durationMicros + faultsEndMicros - (this.#faultsEndOf({ settings }) ?? faultsEndMicros);
  }

  #earliestEndOf(plan: Plan): Micros {
    if (plan.liveness !== undefined) return plan.liveness.atMicros + plan.liveness.boundMicros;
    if (typeof this.#faultOptions.until !== 'function') return this.#durationOf(plan);
    const deadlines = (this.#build(plan).deadlines ?? []).filter(
      ({ isEventOnlyIfMissed }) => isEventOnlyIfMissed !== true,
    );
    return deadlines.length === 0 ? this.#durationMicros : Math.max(...deadlines.map(({ atMicros }) => atMicros));
  }

  #build(plan: Plan, bug?: string): WorldSpec {
    const { name, disk = DEFAULT_DISK, localhost, rules: { disable = [] } = {} } = this.#options;
    const { settings } = plan;
    const cluster = this.#clusterFor(plan);
    const replaced = bug === undefined ? {} : this.#bugs.programsOf(bug, name, Object.keys(cluster.programs));
    const isOn: RunRules['isOn'] = (rule, subject) =>
      isRuleOn(disable, rule, subject) && this.#test?.isExempt(rule, subject) !== true;
    // Faults that every run has may end a process too.
    const hasDrawnFaults = plan.drawsNoFaults !== true || plan.faults.length > 0;
    const drawnDate = plan.faults.find((fault) => fault.kind === 'start-date');
    const checks = this.#checksFor(settings);
    const startDateMillis = drawnDate?.dateMillis ?? this.#startDateMillis;
    const rules = { isOn, hasDrawnFaults, localhost, startDateMillis, kitGroup: checks.kit?.group };
    const quietFromMicros = this.#faultsEndOf(plan);
    const patience = patienceOf(this.#options, {
      faults: plan.faults,
      faultsEndMicros: quietFromMicros!,
      nodeKinds: cluster.nodeKinds,
    });
    const run = {
      ...rules,
      programs: { ...cluster.programs, ...replaced },
      faultsEndMicros: quietFromMicros ?? this.#durationMicros,
      durationMicros: this.#durationOf(plan),
      patience: this.#sample().waits ? patience : undefined,
    };
    const hasExposed = checks.checkers.length > 0 && cluster.nodeKinds.some(({ canCheckpoint }) => !canCheckpoint);
    const exposed = hasExposed ? new ExposedValues(cluster, !hasDrawnFaults, this.#locate) : undefined;
    const checkers: Checker[] = [
      ...[...checks.checkers, ...this.#builtInChecksOf(cluster).checkers].filter(
        ({ harms = {} }) => plan.onlyHarm !== true || Object.keys(harms).length > 0,
      ),
      ...(exposed ? [exposed] : []),
    ];
    const checked: CheckedRun = {
      plan,
      cluster,
      facts: run,
      patience,
      // Some faults stay during a liveness phase.
      faultsEnd: quietFromMicros !== null && plan.liveness === undefined,
      watch: (property) => exposed?.watch(property) ?? property,
    };
    const ruleFacts = {
      ...run,
      ...cluster.roster,
      plan,
      faultsEnd: checked.faultsEnd,
      limitMicros: patience.limitMicros,
      isLimitSet: patience.isBound,
    };
    const endRules = combineEndRules(cluster.endRules, ruleFacts);
    const servers = cluster.serversByGroup(this.#faults.on);
    // In a map that outlives the run, each world would survive minor collections (docs/internals/performance.md).
    const observed = new WeakMap<WorldView, readonly (Observer | undefined)[]>();
    const spec: WorldSpec = {
      nodes: withClientOptions(
        this.#nodesOf(cluster, bug, replaced, rules),
        cluster.readyMadeClients,
        plan,
        quietFromMicros,
      ),
      network: this.#networkFor(plan),
      disk: forRun(disk, settings),
      budget: forRun(this.#faultOptions.budget, settings) ?? this.#faults.budget(servers.flat()),
      roles: cluster.roles(this.#rolesFor(plan), settings),
      ...(checkers.some(({ observe }) => observe !== undefined) && {
        observer: (view, report) => {
          const observers = this.#observe(checkers, view, report, checked);
          observed.set(view, observers);
          return combineObservers(observers.filter((each) => each !== undefined));
        },
      }),
      deadlines: checkers.flatMap(({ deadline }, at) => deadline?.(checked, (view) => observed.get(view)?.[at]) ?? []),
      ...(endRules && { endRules }),
      ...(checks.phase && { liveness: demandOf(checks.phase, servers, this.#locate) }),
      harms: this.#harmsOf(checks, cluster),
      quietFromMicros,
    };
    const tester = this.#test === undefined ? [] : cluster.roster.groups[this.#test.group]!;
    const checkedSpec = plan.onlyHarm === true ? withoutRules(spec, [...cluster.clients, ...tester]) : spec;
    return this.#test?.addTo(checkedSpec, cluster, ruleFacts) ?? checkedSpec;
  }

  #observe(checkers: readonly Checker[], view: WorldView, report: Reporter, run: CheckedRun) {
    const checking = checkingReporter(report, view, this.#locate);
    return callOptions(this.#locate, () => checkers.map(({ observe }) => observe?.(view, checking, run)));
  }

  /** Runs with drawn faults and the usual date share the compiled programs of their cluster. */
  #nodesOf(cluster: Cluster, bug: string | undefined, replaced: Programs, rules: RunRules): readonly NodeSpec[] {
    const isUsual = rules.hasDrawnFaults && rules.startDateMillis === this.#startDateMillis;
    if (!isUsual) return cluster.specify(replaced, rules);
    if (this.#lastNodes?.cluster !== cluster || this.#lastNodes.bug !== bug)
      this.#lastNodes = { cluster, bug, nodes: cluster.specify(replaced, rules) };
    return this.#lastNodes.nodes;
  }
}
