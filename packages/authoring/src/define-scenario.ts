/** Turns the description of a cluster into a scenario: a function that draws plans, and one that builds their worlds. */
import {
  callOptions,
  checkArguments,
  isRuleOn,
  nodeKindsOf,
  QUIET_LINK,
  rememberCaller,
  runSeed,
  SECOND,
  SeededStreams,
  type DiskOptions,
  type Micros,
  type NetworkOptions,
  type NodeSpec,
  type Observer,
  type Plan,
  type RandomStreams,
  type Reporter,
  type RunOptions,
  type RunReport,
  type Scenario,
  type WorldSpec,
  type WorldView,
} from '@barksim/sim-core';
import { Mask } from '@barksim/wire';
import {
  checkDrawnRun,
  checkFaultTimes,
  checkGroupNames,
  checkOptions,
  checkRunOptions,
  readProperties,
  readStartDate,
} from './check-options.ts';
import { toMicros } from './duration.ts';
import { checkExplorable, exploreScope } from './explore-scope.ts';
import { needsQuietRun, TargetFinder } from './fault-targets.ts';
import { FaultPlan } from './faults.ts';
import { Cluster, type ClusterFor, type Groups, type Programs } from './groups.ts';
import { serversOf } from './kit.ts';
import { BugList } from './known-bugs.ts';
import { demandOf, drawsPhase, withPhase } from './liveness.ts';
import { combineEndRules } from './properties/end-rules.ts';
import { ExposedValues } from './properties/exposed-values.ts';
import { deadlinesOf, observeProperties } from './properties/observe-properties.ts';
import { checkingReporter, checkObserver, combineObservers, readDeadline } from './properties/observers.ts';
import type { Property, RunRules } from './properties/property.ts';
import { canRecover, patienceOf, waitsForChecks } from './recovery.ts';
import { rehearse, REHEARSAL_SEED, withStartAt, type Rehearsal } from './rehearsal.ts';
import { forRun, type CreateObserver, type DrawnRun, type ScenarioOptions } from './scenario-options.ts';
import { endFaultsEarlier, fewerNodes, moveFaults, startPhaseEarlier } from './simplifications.ts';
import type { FaultNeeds } from './workload/draw-workload.ts';
import { ScenarioTest } from './workload/scenario-test.ts';

type Options = ScenarioOptions<Groups, any>;

interface Sample {
  readonly plan: Plan;
  readonly cluster: Cluster;
  /** False if runs have a fixed duration. */
  readonly waits: boolean;
}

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
  return checkArguments(locate, () => new Definition(options as unknown as Options, locate).scenario);
}

/** The checked options of a scenario, and what its runs share. */
class Definition {
  readonly scenario: Scenario;
  readonly #options: Options;
  /** Returns the file and line of the definition. */
  readonly #locate: () => string | undefined;
  readonly #startDateMillis: number | undefined;
  readonly #durationMicros: Micros;
  readonly #faults: FaultPlan;
  readonly #properties: readonly Property[];
  readonly #bugs: BugList;
  /** Undefined without `setup`, `workload` and `finalCheck`. */
  readonly #test: ScenarioTest | undefined;
  /** Undefined if the nodes depend on the settings. */
  readonly #fixedCluster: Cluster | undefined;
  /** The compiled nodes of the fixed cluster, by bug. */
  readonly #compiled = new Map<string | undefined, readonly NodeSpec[]>();
  #rehearsal: Rehearsal | undefined;
  #targetFinder: TargetFinder | undefined;
  #checkedSample: Sample | undefined;

  constructor(options: Options, locate: () => string | undefined) {
    checkOptions(options);
    this.#options = options;
    this.#locate = locate;
    this.#startDateMillis = readStartDate(options.startDate);
    this.#durationMicros = toMicros(options.duration ?? DEFAULT_DURATION, '`duration`');
    this.#faults = new FaultPlan(options.faults ?? (options.draw === undefined ? {} : []), options.kit?.defaultFaults);
    this.#properties = readProperties(options, locate);
    this.#bugs = new BugList(options.bugs ?? {});
    this.#test = ScenarioTest.of(options, locate);
    const additions = { kit: options.kit, test: this.#test?.definition };
    this.#fixedCluster = typeof options.nodes === 'function' ? undefined : new Cluster(options.nodes, additions);
    if (this.#fixedCluster !== undefined) checkGroupNames(options, this.#faults.on, this.#fixedCluster);
    // Drawing faults takes time, and a file may define many scenarios. These are checked at their first use.
    if (options.draw === undefined) this.#sample();
    this.scenario = this.#describe();
  }

  /** Returns the plan and the cluster of one seed, which stand for all. The first call checks the options with them. */
  #sample(): Sample {
    return (this.#checkedSample ??= callOptions(this.#locate, () => {
      const plan = this.#drawRun(new SeededStreams(''));
      checkRunOptions(this.#options, plan);
      if (this.#test === undefined) checkFaultTimes(this.#faults, this.#durationMicros, this.#faultsEndOf(plan));
      const cluster = this.#clusterFor(plan);
      return { plan, cluster, waits: waitsForChecks(this.#options, this.#test !== undefined, cluster) };
    }));
  }

  #describe(): Scenario {
    const { name, draw, explore, network, liveness, faultsEnd, ...options } = this.#options;
    const faults = this.#faults;
    const sample = (): Sample => this.#sample();
    const durationOf = (plan: Plan): Micros => this.#durationOf(plan);
    const hasOvertime = (): boolean => sample().waits || sample().cluster.endRules.length > 0;
    const summary = options.summary ?? this.#fixedCluster?.description ?? '';
    const mayLose =
      draw !== undefined || typeof network === 'function' || this.#networkFor(sample().plan).defaults.lossPpm > 0;
    return {
      name,
      summary,
      description: options.description ?? summary,
      narrated: options.narrated ?? false,
      get nodeKinds() {
        return [...new Set(sample().cluster.nodeKinds)];
      },
      get hasClients() {
        return sample().cluster.hasClients;
      },
      locate: this.#locate,
      disabledRules: options.disable ?? [],
      accept: options.accept,
      failOnWarnings: options.failOnWarnings,
      // Faults that every run has say exactly what is lost.
      losesMessages: mayLose || (faults.isDrawn && faults.losesMessages),
      durationMicros: this.#durationMicros,
      bugs: this.#bugs.describe([...this.#properties.map(({ name }) => name), ...(options.kit?.propertyNames ?? [])]),
      expectedCoverage: [...faults.expectedCoverage, ...(options.expectedCoverage ?? [])],
      prepare: () => sample().cluster.prepare(),
      draw: (streams) => callOptions(this.#locate, () => this.#draw(streams)),
      drawSettings: (streams) => callOptions(this.#locate, () => this.#drawRun(streams)),
      drawWithoutFaults: (streams) => callOptions(this.#locate, () => this.#drawWithoutFaults(streams)),
      ...(liveness && { withLiveness: (plan, streams) => this.#withPhase(plan, streams) }),
      simplifications: [
        ...(options.simplifications ?? []),
        ...(draw === undefined ? fewerNodes(this.#clusterFor, faults.leastServers) : []),
        ...(typeof faultsEnd === 'function' ? [] : [endFaultsEarlier((plan) => this.#faultsEndOf(plan))]),
        ...(liveness === undefined ? [] : [startPhaseEarlier]),
      ],
      exploreScope: () =>
        checkArguments(this.#locate, () => {
          checkExplorable(this.#options, sample().cluster);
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

  #drawRun(streams: RandomStreams): DrawnRun<any> {
    const { draw, settings } = this.#options;
    if (draw !== undefined) return checkDrawnRun(draw(streams));
    return { settings: settings?.(streams.stream('settings')) ?? null, faults: [] };
  }

  #draw(streams: RandomStreams): Plan {
    this.#sample();
    const { requiresFaults: _requiresFaults, ...drawn } = this.#drawRun(streams);
    const timeouts = this.#faults.isDrawn ? this.#faults.timeoutsOf(this.#rehearse()) : [];
    const load = this.#faults.isDrawn ? this.#faults.loadFor(streams, () => this.#targetsOf(drawn)) : 'usual';
    const faults = [...this.#faults.fixed, ...drawn.faults];
    const run = this.#withWorkload({ ...drawn, faults }, streams, { timeouts, load });
    const plan = { ...this.#withDrawn(run, this.#drawKinds(run, streams)), ...this.#usualBehavior() };
    const liveness = forRun(this.#options.liveness, plan.settings);
    return liveness !== undefined && drawsPhase(liveness, streams) ? this.#withPhase(plan, streams) : plan;
  }

  /** Faults hold up the work. In a run that ends by itself, those that aim at calls wait for the calls that come late. */
  #withDrawn(plan: Plan, drawn: Plan['faults']): Plan {
    const { faultsEnd, liveness } = this.#options;
    const mayWait = this.#sample().waits && faultsEnd === undefined && liveness === undefined;
    if (!mayWait || !drawn.some(({ kind }) => kind === 'call-fault'))
      return { ...plan, faults: [...plan.faults, ...drawn] };
    const until = this.#faultsEndOf(plan)! + LATE_CALLS;
    const waiting = drawn.map((fault) => (fault.kind === 'call-fault' ? { ...fault, until } : fault));
    return { ...plan, faults: [...plan.faults, ...waiting], faultsEndMicros: until };
  }

  /** The rehearsal stands for all runs only if they have the same settings. */
  #usualBehavior(): Pick<Plan, 'usualCalls' | 'usualRoutes'> {
    const { settings, draw } = this.#options;
    if (!this.#faults.isDrawn || (settings ?? draw) !== undefined) return {};
    const { usualCalls, usualRoutes } = this.#rehearse();
    return {
      ...(Object.keys(usualCalls).length > 0 && { usualCalls }),
      ...(Object.keys(usualRoutes).length > 0 && { usualRoutes }),
    };
  }

  /** Draws the kinds of faults that the option `faults` names. */
  #drawKinds(plan: Plan, streams: RandomStreams): Plan['faults'] {
    const faults = this.#faults;
    if (!faults.isDrawn) return [];
    // Faults are drawn as if the run started with its workload.
    const startMicros = this.#test?.startMicros ?? 0;
    const targets = {
      ...this.#targetsOf(plan),
      groups: this.#clusterFor(plan).roster.groups,
      roles: Object.keys(this.#roles),
      endMicros: (this.#faultsEndOf(plan) ?? this.#durationMicros) - startMicros,
      durationMicros: this.#durationOf(plan) - startMicros,
    };
    const rehearsal = withStartAt(startMicros, this.#rehearse());
    const situations = this.#drawSituations(
      plan,
      streams,
      targets.endMicros,
      faults.decisiveMicros(targets, rehearsal),
    );
    return moveFaults([...faults.draw(streams, targets, rehearsal), ...situations], startMicros);
  }

  /** Without `needs`, the workload is that of a run without faults. */
  #withWorkload(plan: Plan, streams: RandomStreams, needs?: FaultNeeds): Plan {
    if (this.#test === undefined) return plan;
    this.#test.learn(this.scenario, this.#sample().plan.settings);
    return this.#test.addWorkload(plan, streams, needs);
  }

  /** State machines set their timers early. Programs take their time. */
  #rehearse(): Rehearsal {
    if (this.#rehearsal !== undefined) return this.#rehearsal;
    const { scenario } = this;
    const isLong = this.#faults.learnsFromWholeRun || nodeKindsOf(scenario).some(({ reportsCalls }) => reportsCalls);
    const streams = new SeededStreams(REHEARSAL_SEED);
    const plan = this.#withWorkload({ settings: this.#drawRun(streams).settings, faults: [] }, streams);
    return (this.#rehearsal = rehearse(
      { ...scenario, draw: () => plan },
      Math.min(isLong ? Infinity : SHORT_REHEARSAL, this.#durationOf(plan)),
      (_plan, node) => this.#clusterFor(plan).groupOf(node),
    ));
  }

  /** Draws the faults of the kit. */
  #drawSituations(plan: Plan, streams: RandomStreams, endMicros: Micros, timeouts: readonly Micros[]): Plan['faults'] {
    const { kit } = this.#options;
    if (kit === undefined) return [];
    const { roster, clients } = this.#clusterFor(plan);
    const situations = kit.drawSituations(streams, { servers: serversOf(kit, roster), clients, endMicros, timeouts });
    return situations.filter((faults) => faults.every(({ kind }) => this.#faults.allowsInKit(kind))).flat();
  }

  get #roles(): NonNullable<Options['roles']> {
    return { ...this.#options.kit?.roles, ...this.#options.roles };
  }

  #targetsOf(plan: Plan): ReturnType<TargetFinder['find']> {
    const cluster = this.#clusterFor(plan);
    if (!needsQuietRun(this.#faults, cluster)) return cluster.faultTargets(this.#faults.on);
    const { report } = this.#rehearse();
    const runAgain = (options: RunOptions): RunReport =>
      runSeed(this.scenario, report.seed, { plan: report.plan, ...options });
    const hasStartDate = this.#startDateMillis !== undefined;
    this.#targetFinder ??= new TargetFinder(this.#faults, { report, runAgain }, hasStartDate);
    return this.#targetFinder.find(cluster);
  }

  #drawWithoutFaults(streams: RandomStreams): Plan {
    this.#sample();
    const { requiresFaults = false, faults, ...run } = this.#drawRun(streams);
    const plan = { ...run, faults: [...this.#faults.fixed, ...(requiresFaults ? faults : [])], drawsNoFaults: true };
    return this.#withWorkload(plan, streams);
  }

  #withPhase(plan: Plan, streams: RandomStreams): Plan {
    const liveness = forRun(this.#options.liveness!, plan.settings);
    return withPhase(plan, liveness, this.#faultsEndOf(plan) ?? this.#durationMicros, streams);
  }

  readonly #clusterFor: ClusterFor = ({ settings, nodeCounts }) => {
    if (nodeCounts === undefined && this.#fixedCluster !== undefined) return this.#fixedCluster;
    const { nodes, kit } = this.#options;
    const changes = { counts: nodeCounts, isDrawn: typeof nodes === 'function', kit, test: this.#test?.definition };
    return new Cluster(forRun(nodes, settings), changes);
  };

  #networkFor({ settings }: Plan): NetworkOptions {
    const network = forRun(this.#options.network ?? {}, settings);
    return 'defaults' in network ? network : { defaults: { ...QUIET_LINK, ...network } };
  }

  /** Null if faults never end. */
  #faultsEndOf({ settings, faultsEndMicros }: Pick<Plan, 'settings' | 'faultsEndMicros'>): Micros | null {
    const { faultsEnd = Math.floor(this.#durationMicros * 0.6) } = this.#options;
    const end = faultsEndMicros ?? forRun(faultsEnd, settings);
    return typeof end === 'string' ? toMicros(end, '`faultsEnd`') : end;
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
    if (typeof this.#options.faultsEnd !== 'function') return this.#durationOf(plan);
    const { deadlines = [] } = this.#build(plan);
    return deadlines.length === 0 ? this.#durationMicros : Math.max(...deadlines.map(({ atMicros }) => atMicros));
  }

  #build(plan: Plan, bug?: string): WorldSpec {
    const { name, disable = [], disk = DEFAULT_DISK, observers = [], deadlines = [] } = this.#options;
    const { settings } = plan;
    const cluster = this.#clusterFor(plan);
    const replaced = bug === undefined ? {} : this.#bugs.programsOf(bug, name, Object.keys(cluster.programs));
    const isOn: RunRules['isOn'] = (rule, subject) =>
      isRuleOn(disable, rule, subject) && this.#test?.isExempt(rule, subject) !== true;
    // Faults that every run has may end a process too.
    const hasDrawnFaults = plan.drawsNoFaults !== true || plan.faults.length > 0;
    const drawnDate = plan.faults.find((fault) => fault.kind === 'start-date');
    const rules = { isOn, hasDrawnFaults, startDateMillis: drawnDate?.dateMillis ?? this.#startDateMillis };
    const quietFromMicros = this.#faultsEndOf(plan);
    const usualRoutes = isOn('process/recovers') && canRecover(plan, quietFromMicros) ? plan.usualRoutes : undefined;
    const hasExposed = this.#properties.length > 0 && cluster.nodeKinds.some(({ canCheckpoint }) => !canCheckpoint);
    const exposed = hasExposed ? new ExposedValues(cluster, !hasDrawnFaults, this.#locate) : undefined;
    const properties = [...this.#properties.map((each) => exposed?.watch(each) ?? each), ...cluster.builtInProperties];
    const patience = patienceOf(this.#options, quietFromMicros!, cluster.nodeKinds);
    const run = {
      ...rules,
      programs: { ...cluster.programs, ...replaced },
      faultsEndMicros: quietFromMicros ?? this.#durationMicros,
      durationMicros: this.#durationOf(plan),
      patience: this.#sample().waits ? patience : undefined,
      usualCalls: plan.usualCalls,
      usualRoutes,
    };
    const allObservers = [
      ...this.#observeKit(plan, cluster),
      ...observeProperties(cluster, properties, run),
      ...(exposed === undefined ? [] : [exposed.observe]),
      ...observers,
    ];
    const endRules = combineEndRules(cluster.endRules, {
      ...run,
      ...cluster.roster,
      limitMicros: patience.limitMicros,
    });
    const servers = cluster.serversByGroup(this.#faults.on);
    const liveness = forRun(this.#options.liveness, settings);
    const spec: WorldSpec = {
      nodes: this.#nodesOf(cluster, bug, replaced, rules),
      network: this.#networkFor(plan),
      disk: forRun(disk, settings),
      budget: forRun(this.#options.budget, settings) ?? this.#faults.budget(servers.flat()),
      roles: cluster.roles(this.#roles, settings),
      ...(allObservers.length > 0 && {
        observer: (view, report) => this.#observe(allObservers, view, report, plan),
      }),
      deadlines: [
        ...deadlinesOf(cluster, properties, run),
        ...forRun(deadlines, settings).map((deadline) => readDeadline(deadline, this.#locate)),
      ],
      ...(endRules && { endRules }),
      ...(liveness && { liveness: demandOf(liveness, servers, this.#locate) }),
      quietFromMicros,
    };
    return this.#test?.addTo(spec, plan, cluster, run) ?? spec;
  }

  #observeKit(plan: Plan, { roster }: Cluster): CreateObserver[] {
    const { kit } = this.#options;
    if (kit === undefined) return [];
    const run = {
      servers: serversOf(kit, roster),
      // Some faults stay during a liveness phase.
      faultsEndMicros: plan.liveness === undefined ? this.#faultsEndOf(plan) : null,
      durationMicros: this.#durationOf(plan),
      isExplored: plan.isExplored === true,
    };
    return [(view, report) => kit.observe(view, report, run)];
  }

  #observe(observers: readonly CreateObserver[], view: WorldView, report: Reporter, plan: Plan): Observer {
    const checking = checkingReporter(report, view, this.#locate);
    const create = (each: CreateObserver): Observer => checkObserver(each(view, checking, plan));
    return combineObservers(callOptions(this.#locate, () => observers.map(create)));
  }

  /** Runs with drawn faults and the usual date share the compiled programs of a fixed cluster. */
  #nodesOf(cluster: Cluster, bug: string | undefined, replaced: Programs, rules: RunRules): readonly NodeSpec[] {
    const isUsual = rules.hasDrawnFaults && rules.startDateMillis === this.#startDateMillis;
    if (cluster !== this.#fixedCluster || !isUsual) return cluster.specify(replaced, rules);
    if (!this.#compiled.has(bug)) this.#compiled.set(bug, cluster.specify(replaced, rules));
    return this.#compiled.get(bug)!;
  }
}
