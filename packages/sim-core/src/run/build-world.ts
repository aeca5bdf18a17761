/** Builds the world of a run from a scenario and a seed. The same arguments give the same world. */
import type { WorldSpec } from '../engine/world-spec.ts';
import { World, type WorldOptions } from '../engine/world.ts';
import { faultKindsOf } from '../faults/fault.ts';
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

/** The seed that draws no faults. Campaigns run it first. */
export const NO_FAULTS = 'no-faults';

/** The plan of a run. Creates any number of worlds from it. */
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
  /** The title of the finding that ends the run. */
  readonly #endsAt: string | undefined;
  readonly #learnedSecrets = new Set<string>();

  constructor(
    scenario: Scenario,
    seed: string,
    options: Pick<
      RunOptions,
      'plan' | 'focus' | 'bug' | 'untilMicros' | 'liveness' | 'onlyHarm' | 'shortOvertime' | 'endsAtFocus'
    >,
  ) {
    this.scenario = scenario;
    this.seed = seed;
    this.bug = options.bug;
    this.#isPhaseForced = options.liveness === true;
    this.#shortOvertime = options.shortOvertime;
    this.#endsAt = options.endsAtFocus === true ? options.focus : options.shortOvertime?.violation.title;
    const { plan, built } = withGuards(() => {
      // A seed has the same plan with `onlyHarm`, so that its run goes on where it would have failed.
      const drawn = options.plan ?? learnAndDraw(scenario, seed, { liveness: this.#isPhaseForced });
      const focused = options.focus === undefined ? drawn : { ...drawn, focus: options.focus };
      const checked = options.onlyHarm === true ? { ...focused, onlyHarm: true } : focused;
      return { plan: checked, built: scenario.build(checked, options.bug) };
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

  /** Returns a new world at time 0, in which no node has booted. Throws ScenarioError if the plan does not fit its nodes. */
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
 * Lets the scenario learn its profile, and then draws the plan of a seed. The random streams are separate from those of
 * the world, which start from the beginning.
 */
export function learnAndDraw(
  scenario: Scenario,
  seed: string,
  { liveness = false, onlyHarm = false }: Pick<RunOptions, 'liveness' | 'onlyHarm'> = {},
): Plan {
  scenario.learning?.learn(seed !== NO_FAULTS);
  const { namedSeeds } = scenario.extension ?? {};
  // As in a campaign, only the runs of the search have guards, and not the work between them.
  const found = namedSeeds && withoutGuards(() => namedSeeds.search(scenario, seed)?.plan);
  if (found !== undefined) return found;
  const streams = new SeededStreams(seed);
  if (seed === NO_FAULTS)
    return scenario.drawWithoutFaults?.(streams) ?? { settings: scenario.draw(streams).settings, faults: [] };
  const plan = scenario.draw(streams, { onlyHarm });
  checkPlainData(plan.settings, `the drawn plan of ${scenario.name} is invalid: settings`, { isJson: true });
  if (!liveness || plan.liveness !== undefined) return plan;
  if (scenario.withLiveness === undefined) {
    throw new ContractError(`the scenario ${scenario.name} has no liveness phase: expected one with withLiveness()`);
  }
  return scenario.withLiveness(plan, streams);
}

/** Returns when a run ends by default: after the duration of the scenario, or with the liveness phase. */
export function usualEndMicros(scenario: Scenario, plan: Plan): Micros {
  const { liveness } = plan;
  const endMicros = scenario.plannedEndMicros?.(plan) ?? scenario.durationMicros;
  return liveness === undefined ? endMicros : Math.max(endMicros, liveness.atMicros + liveness.boundMicros);
}

/** Whether a run may go on beyond `untilMicros`. One that is told to end at another time than usual ends exactly then. */
export function allowsOvertime(scenario: Scenario, plan: Plan, untilMicros: Micros): boolean {
  return scenario.plannedEndMicros !== undefined && untilMicros === usualEndMicros(scenario, plan);
}
