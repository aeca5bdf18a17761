/** A scenario's validated options, and everything derived from them and from a run's settings. */
import {
  callOptions,
  ContractError,
  QUIET_LINK,
  SECOND,
  SeededStreams,
  withOrderedMessages,
  type DrawPurpose,
  type Harms,
  type Micros,
  type NetworkOptions,
  type Plan,
  type Profile,
  type RandomStreams,
} from '@barksim/sim-core';
import { bindGroups, bindNames } from './bind-names.ts';
import {
  checkFaultTimes,
  checkFaultUnits,
  checkNeeds,
  checkOptions,
  checkRunOptions,
  checkSupport,
  listAddedOptions,
  readDrawnRun,
  parseStartDate,
} from './check-options.ts';
import { CheckList } from './checks/check.ts';
import { Cluster, type ClusterFor } from './cluster.ts';
import { DeclaredNames } from './declared-names.ts';
import { toMicros } from './duration.ts';
import { checkSuitsExtension, extend, type Driver, type ScenarioExtension } from './extension.ts';
import { readFaultOptions, type DrawnRun, type FaultOptions } from './faults.ts';
import type { Groups } from './groups.ts';
import { BugList } from './known-bugs.ts';
import { forRun } from './per-run.ts';
import { FaultPlan } from './random-faults/fault-plan.ts';
import type { ProfiledScenario } from './random-faults/fault-uses.ts';
import { waitsForChecks } from './recovery.ts';
import type { ScenarioOptions } from './scenario-options.ts';
import type { ActivityProfile } from './random-faults/profile.ts';

type Options = ScenarioOptions<Groups, any>;

export interface Sample {
  readonly plan: Plan;
  readonly cluster: Cluster;
  readonly checks: CheckList;
  readonly extension: ScenarioExtension | undefined;
  /** Whether a run continues until its checks hold, rather than having a fixed duration. */
  readonly waits: boolean;
}

export const ALL_CHECKS: DrawPurpose = { onlyHarm: false };
const DEFAULT_DURATION: Micros = 10 * SECOND;
const QUIET_MICROS: Micros = 4 * SECOND;

/** Returns the default duration, extended if `faults.until` is a fixed time beyond it. */
function defaultDurationOf({ until }: FaultOptions): Micros {
  const endMicros = typeof until === 'string' ? toMicros(until, '`faults.until`') : until;
  return typeof endMicros === 'number' && endMicros > DEFAULT_DURATION ? endMicros + QUIET_MICROS : DEFAULT_DURATION;
}

function sampleStreams(): RandomStreams {
  return new SeededStreams('');
}

export class Definition {
  readonly options: Options;
  /** Returns the file and line where the scenario is defined. */
  readonly locate: () => string | undefined;
  readonly startDateMillis: number | undefined;
  readonly durationMicros: Micros;
  readonly faultOptions: FaultOptions;
  readonly faults: FaultPlan;
  readonly bugs: BugList;
  readonly declared: DeclaredNames;
  /** The cluster that all runs share. Undefined if the nodes or the checks depend on the settings. */
  readonly fixedCluster: Cluster | undefined;
  /** Caches the most recent cluster, because each run needs it several times. Runs with the same settings share it. */
  #lastCluster: (Pick<Plan, 'settings'> & { nodeCounts: Plan['nodeCounts']; cluster: Cluster }) | undefined;
  /** Caches the checks for the most recent settings, because each run needs them several times. */
  #lastChecks: { readonly settings: unknown; readonly list: CheckList } | undefined;
  /** The timeouts and calls measured in the fault-free profiling run. Undefined until that run has finished. */
  learned: Profile | undefined = undefined;
  #found: { readonly extension: ScenarioExtension | undefined } | undefined;
  #checkedSample: Sample | undefined;

  constructor(options: Options, locate: () => string | undefined) {
    checkOptions(options);
    this.options = options;
    this.locate = locate;
    this.startDateMillis = options.startDate === undefined ? undefined : parseStartDate(options.startDate);
    this.faultOptions = readFaultOptions(options.faults);
    this.durationMicros = toMicros(options.duration ?? defaultDurationOf(this.faultOptions), '`duration`');
    this.declared = new DeclaredNames(options.nodes, (streams) => this.drawRun(streams).settings);
    // Scenarios with `draw` are validated on first use, because drawing is slow and a file may define many scenarios.
    const isLazy = this.faultOptions.draw !== undefined && listAddedOptions(options).length === 0;
    const isFixed = typeof options.nodes !== 'function' && typeof options.checks !== 'function';
    const { kit } =
      isLazy && !isFixed ? {} : callOptions(locate, () => this.checksFor(this.#drawSettings(sampleStreams())));
    this.faults = new FaultPlan(this.faultOptions, kit, () => this.extension);
    this.bugs = new BugList(options.bugs ?? {});
    this.fixedCluster = isFixed ? this.#createCluster({ settings: this.#lastChecks!.settings }) : undefined;
    if (this.fixedCluster !== undefined) bindGroups(this, this.#lastChecks!, this.fixedCluster);
    if (!isLazy) this.sample();
  }

  /** The extra options, rules and fault kinds that programs such as `nodeProcess()` add to the scenario, if any. */
  get extension(): ScenarioExtension | undefined {
    return (this.#found ??= { extension: this.#extend() }).extension;
  }

  #extend(): ScenarioExtension | undefined {
    const { nodes } = this.options;
    return extend(typeof nodes === 'function' ? nodes(this.drawRun(sampleStreams()).settings) : nodes, {
      options: this.options,
      locate: this.locate,
      faultOptions: this.faultOptions,
      faults: this.faults,
      startDateMillis: this.startDateMillis,
      clusterFor: this.clusterFor,
      profile: () => this.profile,
    });
  }

  get driver(): Driver | undefined {
    return this.extension?.driver;
  }

  /** Returns the plan, cluster and checks for a representative seed. The first call also validates the options. */
  sample(): Sample {
    return (this.#checkedSample ??= callOptions(this.locate, () => {
      const options = this.options;
      const faults = this.faultOptions;
      const hasDriver = this.driver !== undefined;
      const plan = this.drawRun(sampleStreams());
      const checks = this.checksFor(plan.settings);
      checkRunOptions(options, faults, plan);
      this.faults.checkKinds();
      checkFaultUnits(this.faults, this.durationMicros);
      if (!hasDriver) checkFaultTimes(this.faults, this.durationMicros, this.faultsEndOf(plan));
      const cluster = this.clusterFor(plan);
      bindNames(this, plan);
      checkSupport(this.faults, cluster, this.faults.fixed);
      if (typeof options.nodes !== 'function') checkNeeds(this.faults, faults, cluster);
      const hasChecks = checks.waits || this.builtInChecksOf(cluster).waits;
      const waits = waitsForChecks(options, faults, { hasChecks, hasDriver }, cluster);
      return { plan, cluster, checks, extension: this.extension, waits };
    }));
  }

  #drawSettings(streams: RandomStreams): unknown {
    return this.options.settings?.(streams.stream('settings')) ?? null;
  }

  drawRun(streams: RandomStreams, purpose = ALL_CHECKS): DrawnRun<any> {
    const settings = this.#drawSettings(streams);
    const { draw } = this.faultOptions;
    return draw === undefined ? { settings, faults: [] } : readDrawnRun(draw(streams, settings, purpose), settings);
  }

  checksFor(settings: unknown): CheckList {
    const { checks = [] } = this.options;
    const last = this.#lastChecks;
    if (last !== undefined && (typeof checks !== 'function' || last.settings === settings)) return last.list;
    const list = new CheckList(forRun(checks, settings), this.locate);
    last?.list.checkIsLike(list);
    this.#lastChecks = { settings, list };
    return list;
  }

  builtInChecksOf({ builtInChecks }: Cluster): CheckList {
    const list = new CheckList(builtInChecks, this.locate);
    if ((list.kit ?? list.phase) === undefined) return list;
    throw new ContractError(
      "a program's checks can't include liveness() or a kit such as raftKit(): move it to the scenario's `checks`",
    );
  }

  harmsOf(checks: CheckList, cluster: Cluster): Harms {
    return { ...checks.harms, ...this.builtInChecksOf(cluster).harms };
  }

  get profile(): ActivityProfile {
    if (this.learned !== undefined) return this.learned as ActivityProfile;
    throw new ContractError('`draw` needs measurements from a fault-free run: call `learning.learn()` first');
  }

  targetsIn(plan: Plan): ProfiledScenario['targets'] {
    const cluster = this.clusterFor(plan);
    const on = this.faults.on ?? (this.faults.isDefault ? cluster.serverGroups : undefined);
    const { defaults, links = [] } = this.networkFor(plan);
    const isFifo = defaults.fifo && links.length === 0;
    return { ...cluster.faultTargets(on), isFifo, ...this.extension?.findTargets(cluster) };
  }

  rolesFor({ settings }: Plan): NonNullable<FaultOptions['roles']> {
    return { ...this.checksFor(settings).kit?.roles, ...this.faultOptions.roles };
  }

  readonly clusterFor: ClusterFor = ({ settings, nodeCounts }) => {
    if (nodeCounts === undefined && this.fixedCluster !== undefined) return this.fixedCluster;
    const last = this.#lastCluster;
    if (last !== undefined && last.settings === settings && last.nodeCounts === nodeCounts) return last.cluster;
    const cluster = this.#createCluster({ settings, ...(nodeCounts && { nodeCounts }) });
    this.#lastCluster = { settings, nodeCounts, cluster };
    return cluster;
  };

  #createCluster({ settings, nodeCounts }: Parameters<ClusterFor>[0]): Cluster {
    const { nodes } = this.options;
    const groups = forRun(nodes, settings);
    const checks = this.checksFor(settings);
    const changes = { counts: nodeCounts, isDrawn: typeof nodes === 'function', kit: checks.kit, driver: this.driver };
    const cluster = new Cluster(groups, { ...changes, groupGuard: this.declared.groupGuard });
    checkSuitsExtension(groups, this.extension);
    this.extension?.check(cluster, checks);
    return cluster;
  }

  networkFor({ settings }: Plan): NetworkOptions {
    const network = forRun(this.options.network ?? {}, settings);
    const options = 'defaults' in network ? network : { defaults: { ...QUIET_LINK, ...network } };
    return this.faultOptions.orderedMessages === true ? withOrderedMessages(options) : options;
  }

  /**
   * Returns when the faults end, or null for never. The plan's `faultsEndMicros` overrides `faults.until`, but can't
   * end the faults sooner if a check sets `needsWholeRun`.
   */
  faultsEndOf({
    settings,
    faultsEndMicros,
    onlyHarm,
  }: Pick<Plan, 'settings' | 'faultsEndMicros' | 'onlyHarm'>): Micros | null {
    const { until = Math.floor(this.durationMicros * 0.6) } = this.faultOptions;
    if (faultsEndMicros === undefined) {
      const end = forRun(until, settings);
      return typeof end === 'string' ? toMicros(end, '`faults.until`') : end;
    }
    if (this.driver !== undefined) return faultsEndMicros;
    const keepsEnd = this.checksFor(settings).checkers.some(
      ({ needsWholeRun = false, harms = {} }) => needsWholeRun && (onlyHarm !== true || Object.keys(harms).length > 0),
    );
    return keepsEnd ? Math.max(faultsEndMicros, this.faultsEndOf({ settings }) ?? 0) : faultsEndMicros;
  }

  /** Returns the planned duration. If the shrinker ends the faults earlier, the run is shortened by the same amount. */
  durationOf(plan: Plan): Micros {
    if (this.driver !== undefined) return this.driver.plannedEndOf(plan);
    if (plan.faultsEndMicros === undefined) return this.durationMicros;
    const endMicros = this.faultsEndOf(plan)!;
    return this.durationMicros + endMicros - (this.faultsEndOf({ settings: plan.settings }) ?? endMicros);
  }
}
