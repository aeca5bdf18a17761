/** Searches for a run in which a known bug does harm, such as losing data, rather than just breaking a rule. */
import { BranchingSearch, hasHarm } from '@barksim/fuzzer';
import { runSeed, type Harm, type Plan, type RunOptions, type RunReport, type Scenario } from '@barksim/sim-core';

export const KNOWN_HARM_FILE = new URL('../../golden/known-harm.json', import.meta.url);
export const SEARCH_EVENTS = 3_000_000;

/** An entry in `KNOWN_HARM_FILE`. */
export interface HarmfulRun {
  readonly harm: Harm;
  readonly seed: string;
  readonly plan: Plan;
}

export class HarmSearch {
  /** The number of events that all searches have simulated so far. */
  events = 0;
  readonly #scenario: Scenario;
  readonly #bug: string;

  constructor(scenario: Scenario, bug: string) {
    this.#scenario = scenario;
    this.#bug = bug;
  }

  /** Tries a plan that used to do harm with other seeds, which give it other delays and timeouts. */
  withPlan(plan: Plan, maxEvents: number): HarmfulRun | undefined {
    let seed = 0;
    return this.#repeat(maxEvents, () => this.#run(String(seed++), { plan }));
  }

  /** Branches from a run in which the bug breaks a rule. Each `name` gives a different search. */
  from({ seed, plan }: { seed: string; plan?: Plan }, maxEvents: number, name = ''): HarmfulRun | undefined {
    const first = this.#run(seed, plan && { plan });
    if (hasHarm(first)) return harmfulRunOf(first);
    const search = new BranchingSearch(this.#scenario, first, (other, options) => this.#run(other, options), name);
    return this.#repeat(maxEvents, () => search.step());
  }

  #repeat(maxEvents: number, attempt: () => RunReport | undefined): HarmfulRun | undefined {
    const end = this.events + maxEvents;
    while (this.events < end) {
      const report = attempt();
      if (report !== undefined && hasHarm(report)) return harmfulRunOf(report);
    }
    return undefined;
  }

  #run(seed: string, options?: RunOptions): RunReport {
    const report = runSeed(this.#scenario, seed, { bug: this.#bug, onlyHarm: true, ...options });
    this.events += report.events;
    return report;
  }
}

function harmfulRunOf({ seed, plan, violations, simulatedMicros }: RunReport): HarmfulRun {
  const { drawn: _drawn, faults, ...others } = plan;
  const started = faults.filter(({ at }) => at <= simulatedMicros);
  return { harm: violations[0]!.harm!, seed, plan: { ...others, faults: started } };
}
