/** Turns a cluster description into a scenario, which draws a plan for each seed and builds a world from the plan. */
import {
  callOptions,
  checkArguments,
  rememberCaller,
  type Counts,
  type Harms,
  type Micros,
  type Plan,
  type PlantedBug,
  type RandomStreams,
  type Scenario,
} from '@barksim/sim-core';
import { maskValuesWith } from '@barksim/sim-core/schema';
import { declareOrigins, Mask, maskOption } from '@barksim/wire';
import { SpecBuilder } from './build-spec.ts';
import type { RunRules } from './checks/property.ts';
import type { Cluster } from './cluster.ts';
import { ALL_CHECKS, Definition, type Sample } from './definition.ts';
import { drawPlan, drawWithoutFaults, withLiveness } from './plans/draw-plan.ts';
import { checkExplorable, exploreScope } from './explore-scope.ts';
import type { Groups } from './groups.ts';
import { createLearning } from './plans/learning.ts';
import { allowsBranches, roundScopeOf, survivorsOf } from './plans/round-scope.ts';
import { describeAssumptions, describeUntried } from './random-faults/explain-faults.ts';
import type { ScenarioOptions } from './scenario-options.ts';
import { endFaultsEarlier, fewerNodes, startPhaseEarlier } from './simplifications.ts';

// Set this on load, because `nodeProcess()` and the like check their options before `defineScenario` is called.
maskValuesWith(maskOption);

/**
 * Defines a scenario that you can run with `simTest`, `assertHolds` or the command line. Throws ScenarioError if an
 * option is invalid.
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
  const scenario = checkArguments(locate, () => describe(new Definition(options as ScenarioOptions<any, any>, locate)));
  declareOrigins({ names: [scenario.name, ...Object.keys(options.nodes)] });
  return scenario;
}

/** A scenario's nodes, for tools that need them without running the scenario. */
export interface ScenarioOutline extends Pick<RunRules, 'localhost'> {
  readonly cluster: Cluster;
}

const outlines = new WeakMap<Scenario, () => ScenarioOutline>();

/** Returns the scenario's outline, or undefined if it wasn't created by `defineScenario`. */
export function outlineOf(scenario: Scenario): ScenarioOutline | undefined {
  return outlines.get(scenario)?.();
}

function describe(definition: Definition): Scenario {
  const { name, explore, network, localhost, rules = {} } = definition.options;
  const { draw, until, roles = {}, simplifications = [] } = definition.faultOptions;
  const { faults, locate } = definition;
  const sample = (): Sample => definition.sample();
  const harmsOf = ({ checks, cluster }: Sample): Harms => definition.harmsOf(checks, cluster);
  const durationOf = (plan: Plan): Micros => definition.durationOf(plan);
  const addPhase = (plan: Plan, streams: RandomStreams): Plan => withLiveness(definition, plan, streams);
  const hasOvertime = (): boolean =>
    sample().waits || sample().checks.kit !== undefined || sample().cluster.endRules.length > 0;
  const description = definition.options.description?.trim() ?? definition.fixedCluster?.description ?? '';
  const mayLose =
    draw !== undefined || typeof network === 'function' || definition.networkFor(sample().plan).defaults.lossPpm > 0;
  let bugs: readonly PlantedBug[] | undefined;
  const describeBugs = (): readonly PlantedBug[] => definition.bugs.describe(() => sample().checks.propertyNames);
  const builder = new SpecBuilder(definition);
  const learning = createLearning(definition, () => scenario);
  const hasFile = (): boolean => (scenario.configuredBy ?? 'file') === 'file';
  const scenario: Scenario = {
    name,
    summary: description.split('\n', 1)[0]!,
    description,
    get nodeKinds() {
      return [...new Set(sample().cluster.nodeKinds)];
    },
    get hasClients() {
      return sample().cluster.hasClients || sample().checks.historyUse !== undefined;
    },
    get hasChecks() {
      const { checks, cluster, extension } = sample();
      return checks.checkers.length + cluster.builtInChecks.length > 0 || extension !== undefined;
    },
    get readsStates() {
      return sample().checks.checkers.some(({ condition }) => condition !== undefined);
    },
    get extension() {
      return sample().extension;
    },
    locate,
    disabledRules: rules.disable ?? [],
    accept: rules.accept,
    failOnWarnings: rules.failOnWarnings,
    // Fixed faults don't count, because they specify exactly which messages are lost.
    losesMessages: mayLose || (faults.isDrawn && faults.losesMessages),
    durationMicros: definition.durationMicros,
    get bugs() {
      return (bugs ??= describeBugs());
    },
    get harms() {
      return harmsOf(sample());
    },
    expectedCoverage: rules.expectedCoverage ?? [],
    declaredFaults: {
      isDrawn: faults.isDrawn,
      kinds: [...new Set([...faults.namedKinds, ...(faults.maxLost > 0 ? ['lost-member'] : [])])],
      written: faults.fixed,
      roles: Object.keys(roles),
    },
    describeUntried: (coverage) => findUntried(definition, coverage, hasFile()),
    describeAssumptions: (plan, needsReordering) =>
      hasFile() ? describeAssumptions(faults, plan.faults, needsReordering) : [],
    prepare: () => sample().cluster.prepare(),
    learning,
    draw: (streams, purpose = ALL_CHECKS) => callOptions(locate, () => drawPlan(definition, streams, purpose)),
    drawSettings: (streams) => callOptions(locate, () => definition.drawRun(streams)),
    drawWithoutFaults: (streams, options) =>
      callOptions(locate, () => drawWithoutFaults(definition, streams, options?.isTimed)),
    roundScopeOf(plan) {
      learning.learn();
      return allowsBranches(definition) ? roundScopeOf(definition, plan) : undefined;
    },
    survivorsOf: (plan, scope) => survivorsOf(definition, plan, scope),
    get withLiveness() {
      return sample().checks.phase && addPhase;
    },
    get simplifications() {
      return [
        ...simplifications,
        ...(definition.driver?.simplifications ?? []),
        ...(draw === undefined ? fewerNodes(definition.clusterFor, faults.minServers) : []),
        ...(typeof until === 'function' ? [] : [endFaultsEarlier((plan) => definition.faultsEndOf(plan))]),
        startPhaseEarlier,
      ];
    },
    exploreScope: () =>
      checkArguments(locate, () => {
        const ignored = checkExplorable(definition.options, definition.faultOptions, sample().checks, sample().cluster);
        const scope = exploreScope(explore ?? {}, sample().plan.settings, definition.clusterFor, faults);
        return { ...scope, ignored: [...ignored, ...scope.ignored!], losesMessages: mayLose || faults.losesMessages };
      }),
    earliestEndMicros: (plan) => earliestEndOf(definition, builder, plan),
    get plannedEndMicros() {
      return hasOvertime() ? durationOf : undefined;
    },
    build: (plan, bug) => callOptions(locate, () => builder.build(plan, bug, hasFile())),
    createMask: (learned) => new Mask(learned),
  };
  outlines.set(scenario, () => ({ cluster: sample().cluster, localhost }));
  return scenario;
}

function findUntried(definition: Definition, coverage: Counts, hasFile: boolean): string | undefined {
  const { faults: allowed, learned } = definition;
  const { plan, cluster } = definition.sample();
  const isProfiled = allowed.isDrawn && learned !== undefined;
  const profiled = isProfiled
    ? { allowed, profile: definition.profile, targets: definition.targetsIn(plan) }
    : undefined;
  const described = { nodes: cluster.faultTargets(allowed.on), serverGroups: cluster.serverGroups, hasFile };
  return describeUntried(allowed, described, profiled, coverage);
}

function earliestEndOf(definition: Definition, builder: SpecBuilder, plan: Plan): Micros {
  if (plan.liveness !== undefined) return plan.liveness.atMicros + plan.liveness.boundMicros;
  if (typeof definition.faultOptions.until !== 'function') return definition.durationOf(plan);
  const deadlines = (builder.build(plan).deadlines ?? []).filter(
    ({ isEventOnlyIfMissed }) => isEventOnlyIfMissed !== true,
  );
  return deadlines.length === 0 ? definition.durationMicros : Math.max(...deadlines.map(({ atMicros }) => atMicros));
}
