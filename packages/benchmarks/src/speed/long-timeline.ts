/** Measures the debugger in a long run of `raft/swarm`. */
import { findScenario } from '@barksim/scenarios';
import { SECOND, Timeline, type Micros } from '@barksim/sim-core';
import { median, processorMillis } from '../stopwatch.ts';
import { findGarbageCollector } from './collect-garbage.ts';

const SEED = '3';

/** The time of a movement is a median. */
export interface TimelineFigures {
  readonly events: number;
  readonly openMillis: number;
  readonly goMillis: number;
  readonly backMillis: number;
  readonly branchMillis: number;
  readonly residentBytes: number;
}

export function measureLongTimeline(untilMicros: Micros, movements: number): TimelineFigures {
  const measure = (work: (turn: number) => void): number =>
    median(Array.from({ length: movements }, (_, turn) => processorMillis(() => work(turn))));
  let timeline!: Timeline;
  const openMillis = processorMillis(
    () => (timeline = new Timeline(findScenario('raft/swarm')!, SEED, { untilMicros })),
  );
  const { totalEvents: events, plan } = timeline;
  /** A pseudorandom order, because the timeline is faster if events are visited in sequence. */
  const eventOf = (turn: number): number => 1 + ((turn * 7_919 * 1_301) % (events - 1));
  const goMillis = measure((turn) => void timeline.eventAt(eventOf(turn)));
  const backMillis = measure((turn) => {
    // Windows of recorded events start at multiples of 64, so that this step leaves the last one.
    const event = eventOf(turn) & ~63;
    if (turn % 2 === 0) timeline.eventAt(event);
    timeline.eventAt(Math.max(0, event - 1));
  });
  const branchMillis = measure((turn) => {
    // The branch ends 10 ms later, so that this measures its start.
    const atMicros = SECOND + Math.floor(((untilMicros - 2 * SECOND) / movements) * turn);
    timeline.withPlan({ ...plan, reseed: { atMicros, seed: 'other' } }, atMicros + SECOND / 100);
  });
  findGarbageCollector()();
  return { events, openMillis, goMillis, backMillis, branchMillis, residentBytes: process.memoryUsage().rss };
}
