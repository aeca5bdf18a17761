/** Builds a run's world from a scenario and a seed. The same arguments always produce the same world. */
import type { WorldSpec } from '../engine/world-spec.ts';
import { World, type WorldOptions } from '../engine/world.ts';
import { faultKindsOf, NO_FAULTS } from '../faults/fault.ts';
import { checkArguments } from '../guards/call-site.ts';
import { withGuards, withoutGuards } from '../guards/guards.ts';
import { trapModules } from '../guards/traps.ts';
import { checkPlainData } from '../plain-data/plain-data.ts';
import { SeededStreams } from '../random/seeded-streams.ts';
import { arrivalsOf, withInputs, withSchedule } from '../capture/replay-world.ts';
import * as s from '../validation/schema.ts';
import type { RunOptions } from './run.ts';
import type { Plan, Scenario } from './scenario.ts';
import type { Micros } from '../values/time.ts';
import { ContractError } from '../validation/contract-error.ts';

/** Holds a run's plan, and can create any number of fresh simulations (`World` objects) from it. */
export class WorldSource {
  readonly scenario: Scenario;
  readonly seed: string;
  readonly bug: string | undefined;
  readonly plan: Plan;
  readonly untilMicros: Micros;
  readonly #spec: WorldSpec;
  readonly #interventions: Plan['interventions'];
  readonly #isPhaseForced: boolean;
  readonly #shortOvertime: RunOptions['shortOvertime'];
  /** If set, the run stops at the violation with this title. */
  readonly #endsAt: string | undefined;
  readonly #learnedSecrets = new Set<string>();

  constructor(scenario: Scenario, seed: string, options: RunOptions) {
    this.scenario = scenario;
    this.seed = seed;
    this.bug = options.bug;
    this.#isPhaseForced = options.liveness === true;
    this.#shortOvertime = options.shortOvertime;
    this.#endsAt = options.endsAtFocus === true ? options.focus : options.shortOvertime?.violation.title;
    const { plan, built } = withGuards(() => {
      // `onlyHarm` must not change the seed's plan, so that the same run continues past the broken rule.
      const drawn = options.plan ?? learnAndDraw(scenario, seed, { liveness: this.#isPhaseForced });
      const focused = options.focus === undefined ? drawn : { ...drawn, focus: options.focus };
      const checked = options.onlyHarm === true ? { ...focused, onlyHarm: true } : focused;
      const watched = options.watchesFields === true ? { ...checked, watchesFields: true } : checked;
      return { plan: watched, built: scenario.build(watched, options.bug) };
    });
    this.plan = plan;
    this.untilMicros = options.untilMicros ?? usualEndMicros(scenario, this.plan);
    s.checkValue(this.untilMicros, s.micros, 'the end of the run (untilMicros)');
    const { schedule, inputs, interventions } = this.plan;
    const spec = schedule === undefined ? built : withSchedule(built, schedule);
    this.#spec = inputs === undefined ? spec : withInputs(spec, inputs);
    this.#interventions =
      schedule === undefined ? interventions : [...arrivalsOf(spec, schedule), ...(interventions ?? [])];
  }

  /** Creates a world at time 0, before any node boots. Throws ScenarioError if the plan doesn't match the nodes. */
  create(options: WorldOptions = {}): World {
    if (options.strict === true) trapModules();
    const { faults, triggers, rounds, liveness, reseed, serverRecordings, focus, busyRoutes } = this.plan;
    const seed = this.plan.sharedSeed ?? this.seed;
    const { accept, failOnWarnings, disabledRules } = this.scenario;
    const severities = this.scenario.extension?.severities;
    const interventions = this.#interventions;
    const fromPlan = {
      ...(liveness && { liveness, isPhaseForced: this.#isPhaseForced }),
      ...(interventions && { interventions }),
      ...(reseed && { reseed }),
      ...(serverRecordings && { serverRecordings }),
      allowsOvertime: allowsOvertime(this.scenario, this.plan, this.untilMicros),
      shortOvertime: this.#shortOvertime,
      createMask: this.scenario.createMask,
      configuredBy: this.scenario.configuredBy,
      learnedSecrets: this.#learnedSecrets,
      exchanges: { busyRoutes, disabledRules, endMicros: usualEndMicros(this.scenario, this.plan) },
      findings: { accept, failOnWarnings, focus, severities, endsAt: this.#endsAt },
    };
    const all = { ...options, ...fromPlan };
    const planned = { faults, triggers, rounds, kinds: faultKindsOf(this.scenario) };
    const { locate = () => undefined } = this.scenario;
    return withGuards(() => checkArguments(locate, () => new World(this.#spec, planned, seed, all)));
  }
}

/**
 * Measures the scenario in a fault-free run if necessary, then generates the plan for a seed. This uses separate random
 * streams, so it doesn't consume any of the simulation's random numbers.
 */
export function learnAndDraw(
  scenario: Scenario,
  seed: string,
  { liveness = false, onlyHarm = false }: Pick<RunOptions, 'liveness' | 'onlyHarm'> = {},
): Plan {
  scenario.learning?.learn(seed !== NO_FAULTS);
  const { namedSeeds } = scenario.extension ?? {};
  // As in a campaign, guards apply to the search's runs but not to the work between them.
  const found = namedSeeds && withoutGuards(() => namedSeeds.search(scenario, seed)?.plan);
  if (found !== undefined) return found;
  const streams = new SeededStreams(seed);
  if (seed === NO_FAULTS)
    return scenario.drawWithoutFaults?.(streams) ?? { settings: scenario.draw(streams).settings, faults: [] };
  const plan = scenario.draw(streams, { onlyHarm });
  checkPlainData(plan.settings, `the plan generated for ${scenario.name} is invalid: settings`, { isJson: true });
  if (!liveness || plan.liveness !== undefined) return plan;
  if (scenario.withLiveness === undefined) {
    throw new ContractError(`the scenario ${scenario.name} has no liveness phase; add a liveness() check to it`);
  }
  return scenario.withLiveness(plan, streams);
}

/** Returns a run's default end time: the scenario's duration or the end of the liveness phase, whichever is later. */
export function usualEndMicros(scenario: Scenario, plan: Plan): Micros {
  const { liveness } = plan;
  const endMicros = scenario.plannedEndMicros?.(plan) ?? scenario.durationMicros;
  return liveness === undefined ? endMicros : Math.max(endMicros, liveness.atMicros + liveness.boundMicros);
}

/** Whether a run may continue past `untilMicros`. A run with a custom end time always stops exactly then. */
export function allowsOvertime(scenario: Scenario, plan: Plan, untilMicros: Micros): boolean {
  return scenario.plannedEndMicros !== undefined && untilMicros === usualEndMicros(scenario, plan);
}
