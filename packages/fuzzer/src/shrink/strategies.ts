/** The two ways to shrink: by events for state machines, and by faults and work for processes. */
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
import { changePlan, sizeOf, type Candidate, type FailingRun, type Stage, type StartStage } from './failing-run.ts';
import { targetByTime, endAfterEffects, removeUnused } from './fault-effects.ts';
import { keepOneFault, keepPower, removeFaults, removeKinds, simplifyFaults } from './fewer-faults.ts';
import { dropMessages, restoreMessages, silenceLinks } from './fewer-messages.ts';
import { overlapWork, removeSortsOfWork, removeWork } from './less-work.ts';
import { replaceFaultsByChance, replaceFaultsByOne } from './other-causes.ts';
import { tryOtherSeeds, trySimilarPlans } from './other-seeds.ts';
import { leaveSchedule, removeInputs, shortenPauses } from './captured-runs.ts';
import { simplifySettings, simplifySettingsWithLosses } from './simpler-settings.ts';
import { removeTriggers, shrinkTriggers } from './simpler-triggers.ts';

/** Yields stages, and receives the smallest run after each. */
export type Round = (start: FailingRun) => Generator<StartStage, void, FailingRun>;

export interface Strategy {
  /** The result of a round may be confirmed with the full patience of the property. That of the last one always is. */
  readonly rounds: readonly Round[];
  /** The patience of the property in the search. The next one applies after a result that was not confirmed. */
  readonly patiencesMicros: readonly Micros[];
  /** The default budget, in events. */
  readonly maxEvents: number;
  /** The default budget grows until it suffices for this many runs like the failing one. */
  readonly leastRuns: number;
  /** So that a rare failure leaves enough for the other stages. */
  readonly maxShareOfStage: number;
  /** The limit of processor time for the default budget. */
  readonly limitMillis: number;
  /** Whether a candidate that has not counted is skipped the next time. */
  readonly skipsRepeats: boolean;
  /** Returns the part of the budget that a run has used. `report` is undefined if the run has thrown an error. */
  costOf(report: RunReport | undefined, maxEvents: number): number;
  /**
   * Returns the number of events within which a candidate must fail. `found` is the run that the search started with.
   */
  maxEventsOf(candidate: Candidate, smallest: FailingRun, found: FailingRun): number;
  /** Whether a run that has counted is a better result than an earlier one. A step to it may make a run larger. */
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

/** To draw a plan and to build its world takes about as long as this many events. */
const EVENTS_PER_RUN = 1_000;

const REPEATED_STAGES: readonly StartStage[] = [
  removeInputs,
  shortenPauses,
  removeKinds,
  removeFaults,
  removeWork,
  simplifySettingsWithLosses,
  removeFaults,
  trySimilarPlans,
  silenceLinks,
  dropMessages,
];

/** The story of state machines tells their messages. A lost message that saves events makes it shorter. */
const FEWEST_EVENTS: Strategy = {
  rounds: [
    function* (start) {
      // Other seeds would not have the inputs of a capture.
      let smallest = yield start.plan.inputs === undefined ? tryOtherSeeds : leaveSchedule;
      // A run that still follows its schedule allows no changes.
      if (smallest.plan.schedule !== undefined) return;
      if (smallest.plan.drawn !== undefined) smallest = yield* shrinkTriggers(smallest);
      for (let before = Infinity; smallest.events < before;) {
        before = smallest.events;
        for (const stage of REPEATED_STAGES) smallest = yield stage;
      }
      yield removeFaults;
      yield (run) => simplifyFaults(run);
      yield restoreMessages;
    },
  ],
  patiencesMicros: [5 * SECOND],
  maxEvents: 10_000_000,
  leastRuns: 0,
  maxShareOfStage: 0.25,
  limitMillis: 600_000,
  skipsRepeats: false,
  // Only a run that is likely to count has more than `maxEvents`: it is in overtime.
  costOf: (report, maxEvents) => Math.min(report?.events ?? 0, maxEvents) + EVENTS_PER_RUN,
  // A capture can only get shorter after it has left its schedule, with any number of events.
  maxEventsOf: ({ maxEvents }, smallest, found) =>
    maxEvents === Infinity ? maxEvents : Math.min(maxEvents, Math.max(found.events, smallest.events) + 1),
  isBetter: (run, best) => sizeOf(run) <= sizeOf(best),
};

// Processes.

/** To start a process, without its modules, takes about as long as this many of its events. */
const EVENTS_PER_BOOT = 10;
const EVENTS_PER_BROKEN_RUN = 200;

/** The story of a process tells its faults and work. A lost packet only adds a line, because TCP sends it again. */
const fewestFaults = (work: PlannedWork | undefined): Strategy => ({
  rounds: [
    function* () {
      for (const stage of [removeAllFaults, removeTriggers, removeUnused, targetByTime, removeKinds]) yield stage;
      for (const stage of [removeSortsOfWork, overlapWork, removeFaults, keepOneFault, restoreMessages]) yield stage;
    },
    function* (start) {
      for (
        let smallest = start, before: Plan | undefined;
        before === undefined || isSimpler(smallest.plan, before, work);
      ) {
        before = smallest.plan;
        for (const stage of [removeUnused, targetByTime, removeWork, removeFaults]) smallest = yield stage;
        for (const stage of [overlapWork, replaceFaultsByChance, replaceFaultsByOne]) smallest = yield stage;
      }
      yield (run) => simplifyFaults(run, ({ kind }, lengthMicros) => kind !== 'call-fault' && lengthMicros > SECOND);
      for (const stage of [startEarlier, endAfterEffects, simplifySettings, removeUnused, keepPower]) yield stage;
    },
  ],
  patiencesMicros: [5 * SECOND, MINUTE],
  maxEvents: 30_000,
  leastRuns: 40,
  maxShareOfStage: 0.4,
  limitMillis: 120_000,
  skipsRepeats: true,
  costOf(report) {
    if (report === undefined) return EVENTS_PER_BROKEN_RUN;
    const nodes = Object.values(report.tested.nodes).flatMap((group) => Object.values(group));
    return nodes.reduce((sum, { boots }) => sum + boots * EVENTS_PER_BOOT, report.events + report.extraWork);
  },
  // A simpler plan may need many more events, for example because a node that was down now works.
  maxEventsOf({ plan, maxEvents }, smallest, found) {
    const allowed = isSimpler(plan!, smallest.plan, work) ? 3 * smallest.events + 300 : maxEvents;
    // Only fewer faults are worth a run that is longer than the one that was found.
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

/** Returns what a reader counts, the most important first: faults, work, and the nodes and calls of faults. */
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
