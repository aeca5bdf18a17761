/** Turns a plan into a `WorldSpec`: the nodes, network, observer and deadlines for one run. */
import {
  callOptions,
  ContractError,
  isRuleOn,
  type DiskOptions,
  type NodeSpec,
  type Observer,
  type Plan,
  type Reporter,
  type WorldSpec,
  type WorldView,
} from '@barksim/sim-core';
import { bindCalls } from './bind-names.ts';
import type { CheckedRun, Checker } from './checks/check.ts';
import { combineEndRules } from './checks/end-rules.ts';
import { ExposedValues } from './checks/exposed-values.ts';
import { demandOf } from './checks/liveness.ts';
import { checkingReporter, combineObservers } from './checks/observers.ts';
import type { RunRules } from './checks/property.ts';
import { watchFields } from './checks/state-fields.ts';
import { withClientOptions } from './clients/client-mix.ts';
import type { Cluster } from './cluster.ts';
import type { Definition } from './definition.ts';
import type { Programs } from './groups.ts';
import { forRun } from './per-run.ts';
import { gracePeriodOf } from './recovery.ts';

const DEFAULT_DISK: DiskOptions = { syncMinMicros: 100, syncMaxMicros: 500 };

export class SpecBuilder {
  readonly #definition: Definition;
  #lastNodes: { cluster: Cluster; bug: string | undefined; nodes: readonly NodeSpec[] } | undefined;

  constructor(definition: Definition) {
    this.#definition = definition;
  }

  /** `hasFile` is false if the user has no scenario file, so that messages don't name its options. */
  build(plan: Plan, bug?: string, hasFile = true): WorldSpec {
    const definition = this.#definition;
    const { name, disk = DEFAULT_DISK, localhost, rules: { disable = [] } = {} } = definition.options;
    const { settings } = plan;
    const cluster = definition.clusterFor(plan);
    bindCalls(plan.faults, 'plan.faults', cluster, definition.extension);
    const replaced = bug === undefined ? {} : definition.bugs.programsOf(bug, name, Object.keys(cluster.programs));
    const isOn: RunRules['isOn'] = (rule, subject) =>
      isRuleOn(disable, rule, subject) && definition.driver?.isExempt(rule, subject) !== true;
    // Fixed faults count as well, because they can also kill a process.
    const hasDrawnFaults = plan.drawsNoFaults !== true || plan.faults.length > 0;
    const drawnDate = plan.faults.find((fault) => fault.kind === 'start-date');
    const checks = definition.checksFor(settings);
    const startDateMillis = drawnDate?.dateMillis ?? definition.startDateMillis;
    const rules = { isOn, hasDrawnFaults, localhost, startDateMillis, kitGroup: checks.kit?.group };
    const quietFromMicros = definition.faultsEndOf(plan);
    const gracePeriod = gracePeriodOf(definition.options, {
      faults: plan.faults,
      faultsEndMicros: quietFromMicros!,
      nodeKinds: cluster.nodeKinds,
    });
    const run = {
      ...rules,
      programs: { ...cluster.programs, ...replaced },
      faultsEndMicros: quietFromMicros ?? definition.durationMicros,
      durationMicros: definition.durationOf(plan),
      gracePeriod: definition.sample().waits ? gracePeriod : undefined,
    };
    const declared = plan.skipsChecks === true ? [] : checks.checkers;
    const hasExposed = declared.length > 0 && cluster.nodeKinds.some(({ canCheckpoint }) => !canCheckpoint);
    const exposed = hasExposed ? new ExposedValues(cluster, !hasDrawnFaults, definition.locate) : undefined;
    const listed = plan.watchesFields === true ? watchFields(declared, (node) => cluster.groupOf(node)) : declared;
    const checkers: Checker[] = [
      ...listed,
      ...definition.builtInChecksOf(cluster).checkers,
      ...(exposed ? [exposed] : []),
    ];
    const checked: CheckedRun = {
      plan,
      cluster,
      facts: run,
      gracePeriod,
      // Some faults remain active during a liveness phase.
      faultsEnd: quietFromMicros !== null && plan.liveness === undefined,
      watch: (property) => exposed?.watch(property) ?? property,
    };
    const ruleFacts = {
      ...run,
      ...cluster.roster,
      plan,
      faultsEnd: checked.faultsEnd,
      limitMicros: gracePeriod.limitMicros,
      isLimitSet: gracePeriod.isExplicit,
    };
    const endRules = combineEndRules(cluster.endRules, ruleFacts, hasFile);
    const servers = cluster.serversByGroup(definition.faults.on);
    // This map is created per run. A longer-lived map would keep each world alive through minor garbage collections
    // (docs/internals/performance.md).
    const observed = new WeakMap<WorldView, readonly (Observer | undefined)[]>();
    const driver = definition.driver === undefined ? [] : cluster.roster.groups[definition.driver.group]!;
    const spec: WorldSpec = {
      nodes: withClientOptions(
        this.#nodesOf(cluster, bug, replaced, rules),
        cluster.readyMadeClients,
        plan,
        quietFromMicros,
      ),
      clients: [...cluster.clients, ...driver],
      network: definition.networkFor(plan),
      disk: forRun(disk, settings),
      hasOrderedWrites: definition.faults.hasOrderedWrites,
      budget: forRun(definition.faultOptions.budget, settings) ?? definition.faults.budget(servers.flat()),
      roles: cluster.roles(definition.rolesFor(plan), settings, definition.locate),
      ...(checkers.some(({ observe }) => observe !== undefined) && {
        observer: (view, report) => {
          const observers = this.#observe(checkers, view, report, checked);
          observed.set(view, observers);
          return combineObservers(observers.filter((each) => each !== undefined));
        },
      }),
      deadlines: checkers.flatMap(({ deadline, needsClock = false }, at) =>
        needsClock && plan.isExplored === true ? [] : (deadline?.(checked, (view) => observed.get(view)?.[at]) ?? []),
      ),
      ...(endRules && { endRules }),
      ...(checks.phase && { liveness: demandOf(checks.phase, servers, definition.locate) }),
      harms: definition.harmsOf(checks, cluster),
      historyUse: checks.historyUse?.(checked.facts),
      checkKeys: declared.map(({ cacheKey }) => cacheKey),
      quietFromMicros,
    };
    const checkedSpec = plan.onlyHarm === true ? withoutRules(spec) : spec;
    return definition.driver?.addTo(checkedSpec, cluster, ruleFacts) ?? checkedSpec;
  }

  #observe(checkers: readonly Checker[], view: WorldView, report: Reporter, run: CheckedRun) {
    const checking = checkingReporter(report, view, this.#definition.locate);
    return callOptions(this.#definition.locate, () => checkers.map(({ observe }) => observe?.(view, checking, run)));
  }

  /** Returns the node specs. They are cached, except in the fault-free run and runs that change the start date. */
  #nodesOf(cluster: Cluster, bug: string | undefined, replaced: Programs, rules: RunRules): readonly NodeSpec[] {
    const isUsual = rules.hasDrawnFaults && rules.startDateMillis === this.#definition.startDateMillis;
    if (!isUsual) return cluster.specify(replaced, rules);
    if (this.#lastNodes?.cluster !== cluster || this.#lastNodes.bug !== bug)
      this.#lastNodes = { cluster, bug, nodes: cluster.specify(replaced, rules) };
    return this.#lastNodes.nodes;
  }
}

/**
 * Returns a spec that only checks for user-visible harm. The liveness phase isn't checked, but it still runs, because
 * it heals some nodes and so changes the run. Throws ContractError if nothing is left to check.
 */
function withoutRules({ endRules: _endRules, ...spec }: WorldSpec): WorldSpec {
  const { harms = {}, deadlines = [], liveness } = spec;
  if (Object.keys(harms).length === 0)
    throw new ContractError(
      '`onlyHarm` is set, but no check detects user-visible harm: add one, such as linearizable()',
    );
  return {
    ...spec,
    onlyHarm: true,
    deadlines: deadlines.filter(({ property }) => Object.hasOwn(harms, property)),
    ...(liveness && { liveness: { ...liveness, isDrawn: false, check: null } }),
  };
}
