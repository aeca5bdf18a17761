/** Measures the debugger's operations: building a timeline, going to an event, and recording state changes. */
import { SECOND, Timeline, WorldSource } from '@barksim/sim-core/internal';
import { makeRaftBench } from '@barksim/scenarios';
import { median, now } from './stopwatch.ts';

export interface TimelineFigures {
  readonly events: number;
  readonly buildMillis: number;
  readonly meanSeekMillis: number;
  readonly worstSeekMillis: number;
  /** Time to record the state changes of one event. */
  readonly recordedMicros: number;
  /** Time to build a world of eight nodes, including its plan. */
  readonly constructionMicros: number;
}

const LENGTH_MICROS = 100 * SECOND;
const SEEKS = 50;
const WORLDS = 2_000;

export function measureTimeline(): TimelineFigures {
  const start = now();
  const timeline = new Timeline(makeRaftBench(LENGTH_MICROS), 'travel', {
    untilMicros: LENGTH_MICROS,
    windowSize: 512,
  });
  const buildMillis = (now() - start) * 1000;
  const seeks: number[] = [];
  for (let i = 1; i <= SEEKS; i += 1) {
    // A pseudorandom order, because the timeline is faster if events are visited in sequence.
    const index = (i * 7_919 * 13) % timeline.totalEvents;
    const before = now();
    timeline.worldAt(index);
    seeks.push((now() - before) * 1000);
  }
  const recorded: number[] = [];
  for (let window = 1; window <= 8; window += 1) {
    const before = now();
    timeline.eventAt(window * 4_096);
    recorded.push(((now() - before) * 1e6) / 512);
  }
  return {
    events: timeline.totalEvents,
    buildMillis,
    meanSeekMillis: seeks.reduce((sum, millis) => sum + millis, 0) / SEEKS,
    worstSeekMillis: Math.max(...seeks),
    recordedMicros: median(recorded),
    constructionMicros: measureConstruction(),
  };
}

function measureConstruction(): number {
  const scenario = makeRaftBench(10 * SECOND);
  const build = (seed: number): void => {
    new WorldSource(scenario, `world ${seed}`, {}).create();
  };
  for (let i = 0; i < WORLDS; i += 1) build(i);
  const start = now();
  for (let i = 0; i < WORLDS; i += 1) build(WORLDS + i);
  return ((now() - start) * 1e6) / WORLDS;
}
