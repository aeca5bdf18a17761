/**
 * Chooses the events of a story. Nearly all events of a run lead to its violation somehow, so the story has the nearest
 * ones. Distance is counted in steps along the chain. Age, routine and repetition add to it.
 */
import type { ReportedViolation } from '@barksim/sim-core';
import type { Narration } from '../../model/narration.ts';
import type { ReplayedEvent } from '../../model/replayed-events.ts';
import type { ChainEvent } from './chain.ts';
import { changedFields } from '../../model/value-history.ts';

/** Faults come on top. */
const MAX_LINES = 20;
/** An event counts as one step further if it is 4 times as old, 16 times as common, or has 3 nearer ones like it. */
const PER_STEP = { age: 4, count: 16, nearerAlike: 3 };
/** An event that its narrator calls a turning point counts as this much nearer. */
const TURNING_POINT_STEPS = 1 / 2;
/** The events right before the violation are all equally recent. */
const MIN_AGE = 50;

export interface ToldEvent extends ChainEvent {
  /** The events in which its node behaves alike, in order. Includes itself. */
  readonly repeats: readonly number[];
}

/** Returns the events to tell, nearest first. */
export function chooseEvents(
  chain: readonly ChainEvent[],
  narration: Narration,
  violation: ReportedViolation,
  culprit: ChainEvent | undefined,
): ToldEvent[] {
  const alike = groupByBehavior(narration);
  const isEssential = ({ event: { index, header } }: ChainEvent): boolean =>
    (index === violation.eventIndex && header.node !== undefined) ||
    index === violation.evidence ||
    index === culprit?.event.index;
  // A narrator knows best what is routine.
  const routineOf = (event: ReplayedEvent): number => {
    const narrated = narration.sentencesIn(event.index).filter(({ isNarrated }) => isNarrated);
    if (narrated.length === 0) return logarithm(alike.get(event)!.length, PER_STEP.count);
    return 3 - Math.max(1, ...narrated.map(({ importance }) => importance)) - TURNING_POINT_STEPS;
  };
  const stepsTo = ({ event, distance }: ChainEvent): number => {
    const age = violation.eventIndex - event.index + MIN_AGE;
    return distance + logarithm(age, PER_STEP.age) + routineOf(event);
  };
  const nearerAlike = new Map<readonly ReplayedEvent[], number>();
  const others = chain
    .filter((step) => !isEssential(step) && isTellable(step.event, narration))
    .map((step) => ({ step, steps: stepsTo(step) }))
    .sort((a, b) => a.steps - b.steps)
    .map(({ step, steps }) => {
      const group = alike.get(step.event)!;
      const count = nearerAlike.get(group) ?? 0;
      nearerAlike.set(group, count + 1);
      return { step, steps: steps + count / PER_STEP.nearerAlike };
    })
    .sort((a, b) => a.steps - b.steps);
  const told: ToldEvent[] = [];
  let lines = 0;
  for (const step of [...chain.filter(isEssential), ...others.map((other) => other.step)]) {
    if (lines >= MAX_LINES) break;
    const own = alike.get(step.event)!.filter(({ header }) => header.node === step.event.header.node);
    told.push({ ...step, repeats: own.map(({ index }) => index) });
    lines += Math.max(1, narration.sentencesIn(step.event.index).length);
  }
  return told;
}

function logarithm(value: number, base: number): number {
  return Math.log(value) / Math.log(base);
}

/** The chain leads through a sync that only releases messages, and through the packets of a process, without a line. */
function isTellable({ index, header, accesses, changes }: ReplayedEvent, narration: Narration): boolean {
  const isRestart = index > 0 && changes.some(({ hasBooted }) => hasBooted);
  if (accesses === undefined && isRestart) return true;
  if (accesses === undefined || header.node === undefined) return narration.sentencesIn(index).length > 0;
  return (header.kind !== 'sync' && header.kind !== 'release') || accesses.notified.length > 0;
}

/** Returns for each event all events that are like it, on any node. */
function groupByBehavior(narration: Narration): Map<ReplayedEvent, readonly ReplayedEvent[]> {
  const groups = new Map<string, ReplayedEvent[]>();
  return new Map(
    narration.events.map((event) => {
      const behavior = behaviorOf(event, narration);
      const group = groups.get(behavior) ?? [];
      groups.set(behavior, group);
      group.push(event);
      return [event, group];
    }),
  );
}

/** Equal for events that handle the same type of message or timer, change the same fields, and send the same types. */
function behaviorOf(event: ReplayedEvent, narration: Narration): string {
  const { index, header, accesses } = event;
  const kinds = narration.sentencesIn(index).map(({ gist }) => gist.kind);
  if (accesses === undefined) return kinds.join();
  const sent = new Set(narration.fates.sentBy(index).map(({ line }) => line.type));
  // Adding an item is not like changing one.
  const operations = new Set(event.change?.patches.map(({ op }) => op));
  return [header.type ?? header.kind, changedFields(event), [...operations].sort(), [...sent], kinds].join(';');
}
