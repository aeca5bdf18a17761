/**
 * Finds out when a failure was decided. Forks of the run continue from an event with other random numbers, and without
 * further faults. The risk at this event is the share of forks that violate the same property at about the same time.
 * The failure was decided where the risk rises most.
 *
 * Works in browsers too, so it imports no modules of Node.js.
 */
import { callFromEventLoop, type Timeline } from '@barksim/sim-core';
import { RiskMeter, type DecisionProgress, type RiskPoint } from './risk-meter.ts';

export interface Decision {
  /** The event that raised the risk most. 0: almost all runs of this plan fail, whatever happens. */
  readonly event: number;
  /** The risk before the event and after it, from 0 to 1. */
  readonly before: number;
  readonly after: number;
  /** All measured events, in order. The last one is the violation. */
  readonly curve: readonly RiskPoint[];
}

/** If more runs of a plan fail, no event decides it. */
const ALMOST_ALL = 0.9;
/** Forks for the decision and the event before it. */
const FORKS_OF_DECISION = 100;
/** Maximum number of parts of the run that are bisected. */
const MAX_ATTEMPTS = 3;

/**
 * Returns undefined if the run has no violation. The same run always gives the same result.
 */
export async function findDecision(
  timeline: Timeline,
  onProgress?: (progress: DecisionProgress) => void,
): Promise<Decision | undefined> {
  const steps = findDecisionInSteps(timeline);
  for (;;) {
    const { done, value } = await callFromEventLoop(() => steps.next());
    if (done === true) return value;
    onProgress?.(value);
  }
}

/** Like `findDecision`, but blocks until it has the result. */
export function findDecisionSync(timeline: Timeline): Decision | undefined {
  const steps = findDecisionInSteps(timeline);
  for (;;) {
    const { done, value } = steps.next();
    if (done === true) return value;
  }
}

/** Pauses after every fork. */
function* findDecisionInSteps(timeline: Timeline): Generator<DecisionProgress, Decision | undefined> {
  const { violation } = timeline;
  if (violation === undefined) return undefined;
  const meter = new RiskMeter(timeline, violation);
  yield* meter.estimate(0);
  const fromStart = meter.riskAt(0);
  if (fromStart > ALMOST_ALL) return { event: 0, before: 0, after: fromStart, curve: meter.points };
  yield* measureBackwards(meter, violation.eventIndex);
  let best: number | undefined;
  const riseAt = (event: number): number => meter.riskAt(event) - meter.riskAt(event - 1);
  // A rise may turn out to be gradual, or to be chance. Then another part of the run is the steepest.
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt += 1) {
    const event = yield* narrowSteepestRise(meter);
    if (event === best) break;
    if (best === undefined || riseAt(event) > riseAt(best)) best = event;
  }
  const event = best!;
  return { event, before: meter.riskAt(event - 1), after: meter.riskAt(event), curve: meter.points };
}

/** Bisects the part of the run where the risk rises most, and returns the event that is left. */
function* narrowSteepestRise(meter: RiskMeter): Generator<DecisionProgress, number> {
  let [left, right] = steepestRise(meter.points);
  while (right - left > 1) {
    yield* meter.estimate((left + right) >> 1);
    [left, right] = steepestRise(meter.points.filter(({ event }) => event >= left && event <= right));
  }
  yield* meter.measure(left, FORKS_OF_DECISION);
  yield* meter.measure(right, FORKS_OF_DECISION);
  return right;
}

/**
 * Goes back from the violation in larger and larger steps, until the violation is unlikely. Forks of earlier events take
 * longer, and say less about this violation.
 */
function* measureBackwards(meter: RiskMeter, violation: number): Generator<DecisionProgress, void> {
  let unlikely = 0;
  for (let distance = 1; distance < violation && unlikely < 2; distance *= 2) {
    yield* meter.estimate(violation - distance);
    unlikely = meter.riskAt(violation - distance) <= meter.riskAt(0) ? unlikely + 1 : 0;
  }
}

/** Returns the neighboring events between which the risk rises most. */
function steepestRise(points: readonly RiskPoint[]): [number, number] {
  let steepest = 1;
  const riseTo = (position: number): number => points[position]!.risk - points[position - 1]!.risk;
  for (let position = 2; position < points.length; position += 1)
    if (riseTo(position) > riseTo(steepest)) steepest = position;
  return [points[steepest - 1]!.event, points[steepest]!.event];
}
