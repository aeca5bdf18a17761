/** The two shrinking strategies. State machine runs minimize events, and process runs minimize faults and workload. */
import {
  countFaults,
  MINUTE,
  nodeKindsOf,
  SECOND,
  targetsOf,
  type Micros,
  type Plan,
  type PlannedWork,
  type RunReport,
  type Scenario,
} from '@barksim/sim-core';
import { startEarlier } from './earlier-times.ts';
import {
  changePlan,
  isMuchSmaller,
  sizeOf,
  type Candidate,
  type FailingRun,
  type Stage,
  type StartStage,
} from './failing-run.ts';
import { targetByTime, endAfterEffects, removeUnused } from './fault-effects.ts';
import {
  keepOneFault,
  replacePowerLosses,
  removeFaults,
  removeKinds,
  simplifyFaults,
  simplifySurvivors,
} from './fewer-faults.ts';
import { dropMessages, restoreMessages, silenceLinks } from './fewer-messages.ts';
import { overlapWork, removeWorkKinds, removeWork } from './less-work.ts';
import { replaceFaultsByChance, replaceFaultsByOne } from './other-causes.ts';
import { tryOtherSeeds, trySimilarPlans } from './other-seeds.ts';
import { dropSchedule, removeInputs, shortenPauses } from './captured-runs.ts';
import { simplifySettings, simplifySettingsWithLosses } from './simpler-settings.ts';
import { removeTriggers, shrinkTriggers } from './simpler-triggers.ts';

/** A sequence of shrinking stages. The generator yields each stage and receives the smallest run so far. */
export type Round = (start: FailingRun) => Generator<StartStage, void, FailingRun>;

export interface Strategy {
  /** The sequences of shrinking stages to run, in order. */
  readonly rounds: readonly Round[];
  /**
   * How long a run may continue after a missed deadline, as a list of increasing limits. If a shrunk run turns out to
   * recover when given more time, the shrinker switches to the next limit.
   */
  readonly overtimeCapsMicros: readonly Micros[];
  /** The default budget, in events. */
  readonly maxEvents: number;
  /** The default budget is raised if necessary to cover this many runs the size of the original. */
  readonly minRuns: number;
  /** The fraction of the shrinker's budget that one stage may use, so that some is left for later stages. */
  readonly maxShareOfStage: number;
  /** The CPU time limit that goes with the default budget. */
  readonly limitMillis: number;
  /** Returns a run's cost against the budget. `report` is undefined if the run threw or timed out. */
  costOf(report: RunReport | undefined, maxEvents: number): number;
  /** Returns the number of events within which a candidate must fail. `found` is the original run. */
  maxEventsOf(candidate: Candidate, smallest: FailingRun, found: FailingRun): number;
  /** Whether a new failing run should replace the best one so far. Some shrinking steps can make a run larger. */
  isBetter(run: FailingRun, best: FailingRun): boolean;
}

export function chooseStrategy(scenario: Scenario, { inputs, schedule, sharedSeed }: Plan): Strategy {
  if (sharedSeed !== undefined) return { ...fewestFaults(undefined), rounds: [] };
  const kinds = nodeKindsOf(scenario);
  const isCaptured = (inputs ?? schedule) !== undefined;
  if (!isCaptured && kinds.some(({ features, isBlackBox }) => isBlackBox === true || features.includes('connections')))
    return fewestFaults(scenario.extension?.work);
  const eventCost = Math.max(...kinds.map((kind) => kind.eventCost));
  return { ...FEWEST_EVENTS, maxEvents: Math.ceil(FEWEST_EVENTS.maxEvents / eventCost) };
}

// State machines.

/** Generating a plan and setting up its run takes about as long as simulating this many events. */
const EVENTS_PER_RUN = 1_000;

const SIMPLIFYING_STAGES: readonly StartStage[] = [
  removeInputs,
  shortenPauses,
  removeKinds,
  removeFaults,
  removeWork,
  simplifySettingsWithLosses,
  removeFaults,
];

/** The strategy for state machines. Their reports list individual messages, so it minimizes the event count. */
const FEWEST_EVENTS: Strategy = {
  rounds: [
    function* (start) {
      // Other seeds wouldn't have the captured inputs.
      let smallest = yield start.plan.inputs === undefined ? tryOtherSeeds : dropSchedule;
      // A run can't be changed while it is tied to its recorded schedule.
      if (smallest.plan.schedule !== undefined) return;
      if (smallest.plan.drawn !== undefined) smallest = yield* shrinkTriggers(smallest);
      for (const stage of SIMPLIFYING_STAGES) smallest = yield stage;
      let searched: FailingRun;
      // Other seeds only deserve another try if the run has changed a lot since they gave up.
      do {
        smallest = searched = yield trySimilarPlans;
        for (const stage of [...SIMPLIFYING_STAGES, silenceLinks, dropMessages]) smallest = yield stage;
      } while (isMuchSmaller(smallest, searched));
      yield removeKinds;
      yield removeFaults;
      yield (run) => simplifyFaults(run);
      yield simplifySurvivors;
      yield restoreMessages;
    },
  ],
  overtimeCapsMicros: [5 * SECOND],
  maxEvents: 10_000_000,
  minRuns: 0,
  maxShareOfStage: 0.25,
  limitMillis: 600_000,
  // A run only exceeds `maxEvents` in overtime, in which case it will probably be accepted.
  costOf: (report, maxEvents) => Math.min(report?.events ?? 0, maxEvents) + EVENTS_PER_RUN,
  // Don't limit events when dropping a capture's schedule, because nothing else can shrink until it is gone.
  maxEventsOf: ({ maxEvents }, smallest, found) =>
    maxEvents === Infinity ? maxEvents : Math.min(maxEvents, Math.max(found.events, smallest.events) + 1),
  isBetter: (run, best) => sizeOf(run) <= sizeOf(best),
};

// Processes.

/** Starting a process takes about as long as this many events, not counting module loading. */
const EVENTS_PER_BOOT = 10;
const EVENTS_PER_BROKEN_RUN = 200;

/**
 * The shrinking strategy for processes, which minimizes faults and workload. It doesn't try to shorten a run by
 * dropping packets, because TCP would resend them.
 */
const fewestFaults = (work: PlannedWork | undefined): Strategy => ({
  rounds: [
    function* () {
      for (const stage of [removeAllFaults, removeTriggers, removeUnused, targetByTime, removeKinds]) yield stage;
      for (const stage of [removeWorkKinds, overlapWork, removeFaults, keepOneFault, restoreMessages]) yield stage;
    },
    function* (start) {
      let smallest = start;
      let before: Plan;
      do {
        before = smallest.plan;
        for (const stage of [removeUnused, targetByTime, removeWork, removeFaults]) smallest = yield stage;
        for (const stage of [overlapWork, replaceFaultsByChance, replaceFaultsByOne]) smallest = yield stage;
      } while (isSimpler(smallest.plan, before, work));
      yield (run) => simplifyFaults(run, ({ kind }, lengthMicros) => kind !== 'call-fault' && lengthMicros > SECOND);
      for (const stage of [startEarlier, endAfterEffects, simplifySettings, removeUnused]) yield stage;
      for (const stage of [simplifySurvivors, replacePowerLosses]) yield stage;
    },
  ],
  overtimeCapsMicros: [5 * SECOND, MINUTE],
  maxEvents: 30_000,
  minRuns: 40,
  maxShareOfStage: 0.4,
  limitMillis: 120_000,
  costOf(report) {
    if (report === undefined) return EVENTS_PER_BROKEN_RUN;
    const nodes = Object.values(report.tested.nodes).flatMap((group) => Object.values(group));
    return nodes.reduce((sum, { boots }) => sum + boots * EVENTS_PER_BOOT, report.events + report.extraWork);
  },
  // A simpler plan may need many more events, for example because a node that was down now works.
  maxEventsOf({ plan, maxEvents }, smallest, found) {
    const allowed = isSimpler(plan!, smallest.plan, work) ? 3 * smallest.events + 300 : maxEvents;
    // Only accept a run longer than the original if it has fewer faults.
    const isWorthMore = countFaults(plan!) < countFaults(found.plan);
    return Math.min(allowed, isWorthMore ? 3 * found.events + 300 : found.events + 1);
  },
  isBetter: () => true,
});

function* removeAllFaults(start: FailingRun): Stage {
  if (countFaults(start.plan) === 0) return start;
  const change = { faults: [], ...(start.plan.interventions && { interventions: [] }) };
  return (yield changePlan(start, change)) ?? start;
}

function isSimpler(plan: Plan, other: Plan, work: PlannedWork | undefined): boolean {
  const otherSizes = sizesOf(other, work);
  const differences = sizesOf(plan, work).map((size, position) => size - otherSizes[position]!);
  return (differences.find((difference) => difference !== 0) ?? 0) < 0;
}

/**
 * Returns a plan's size metrics, most important first: the number of faults, the size of the workload, and the number
 * of nodes and calls that the faults target.
 */
function sizesOf(plan: Plan, work: PlannedWork | undefined): number[] {
  const affected = plan.faults.map(
    (fault) => targetsOf(fault).length + (fault.kind === 'call-fault' ? (fault.count ?? 1) : 0),
  );
  return [
    countFaults(plan),
    ...(work?.sizesOf(work.itemsOf(plan)) ?? []),
    affected.reduce((sum, count) => sum + count, 0),
  ];
}
