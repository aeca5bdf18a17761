/** Decides whether and when a scenario's profiling run happens. */
import {
  callOptions,
  NO_FAULTS,
  nodeKindsOf,
  runSeed,
  SECOND,
  usualEndMicros,
  type Learning,
  type Micros,
  type Plan,
  type Profile,
  type RunReport,
  type Scenario,
} from '@barksim/sim-core';
import type { Definition } from '../definition.ts';
import { drawProfilingPlan } from './draw-plan.ts';
import { runProfiling, type ProfilingSetup } from '../profiling-run.ts';

/** State machines set their timers soon after booting, so this much of a run is enough to learn their timeouts. */
const EARLY_MICROS: Micros = 2 * SECOND;

export function createLearning(definition: Definition, findScenario: () => Scenario): Learning {
  function drawPlan(profile?: Profile, skipsChecks = profile?.skipsChecks): Plan {
    const plan = callOptions(definition.locate, () => drawProfilingPlan(definition, profile));
    return skipsChecks === true ? { ...plan, skipsChecks } : plan;
  }

  function createSetup(skipsChecks?: boolean): ProfilingSetup {
    const plan = drawPlan(undefined, skipsChecks);
    return { scenario: findScenario(), plan, cluster: definition.clusterFor(plan) };
  }

  function isMissing(hasFaults: boolean): boolean {
    definition.sample();
    const isNeeded = definition.driver !== undefined || (hasFaults && definition.faults.isDrawn);
    return isNeeded && definition.learned === undefined;
  }

  function learn(setup: ProfilingSetup): RunReport | undefined {
    const { profile, report } = definition.extension?.learn(setup) ?? runProfiling(setup, findEarlyEnd(setup));
    const { settings, skipsChecks = false } = setup.plan;
    const hasChecks = !skipsChecks && definition.checksFor(settings).checkers.length > 0;
    // A check that fails ends the run, so the profile would lack everything that the nodes do later.
    if (hasChecks && report?.verdict === 'violation') learn(createSetup(true));
    else definition.learned = { ...profile, ...(skipsChecks && { skipsChecks }) };
    return report;
  }

  function findEarlyEnd({ scenario, plan }: ProfilingSetup): Micros {
    const reportsCalls = nodeKindsOf(scenario).some((kind) => kind.reportsCalls);
    const isLong = definition.faults.learnsFromWholeRun || reportsCalls;
    return Math.min(isLong ? Infinity : EARLY_MICROS, usualEndMicros(scenario, plan));
  }

  return {
    get profile() {
      return definition.learned;
    },
    set profile(profile) {
      definition.learned = profile;
    },
    learn(hasFaults = true) {
      if (isMissing(hasFaults)) learn(createSetup());
    },
    learnInFirstRun(options) {
      const setup = isMissing(true) ? createSetup() : undefined;
      return setup === undefined || setup.plan.skipsChecks === true ? undefined : learn({ ...setup, options });
    },
    repeatProfilingRun() {
      const known = definition.learned!;
      const report = runSeed(findScenario(), NO_FAULTS, { plan: drawPlan(known) });
      if (report.fingerprint !== known.profilingRun.fingerprint)
        definition.extension?.forget(createSetup(known.skipsChecks));
      return report;
    },
  };
}
