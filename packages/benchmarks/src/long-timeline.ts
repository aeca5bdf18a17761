/**
 * `node packages/benchmarks/dist/long-timeline.js [--write]`: measures the debugger in a run of a million events, and prints
 * a table. `--write` also updates the table in docs/internals/performance.md.
 *
 * Measures processor time, so that other programs disturb less.
 */
import { findScenario } from '@barksim/scenarios';
import { SECOND, Timeline } from '@barksim/sim-core';
import { findGarbageCollector } from './collect-garbage.ts';
import { publish } from './script.ts';
import { median, processorMillis } from './stopwatch.ts';

const PAGE = new URL('../../../docs/internals/performance.md', import.meta.url);
const SEED = '3';
const UNTIL_MICROS = 600 * SECOND;
const MOVEMENTS = 100;

/** Returns the median. */
function measure(work: (turn: number) => void): number {
  return median(Array.from({ length: MOVEMENTS }, (_, turn) => processorMillis(() => work(turn))));
}

function openTimeline(): Timeline {
  return new Timeline(findScenario('raft/swarm')!, SEED, { untilMicros: UNTIL_MICROS });
}

let timeline!: Timeline;
const opening = processorMillis(() => (timeline = openTimeline()));
const { totalEvents, plan } = timeline;
/** A pseudorandom order, because the timeline is faster if events are visited in sequence. */
const eventOf = (turn: number): number => 1 + ((turn * 7_919 * 1_301) % (totalEvents - 1));
const going = measure((turn) => void timeline.eventAt(eventOf(turn)));
const back = measure((turn) => {
  // Windows of recorded events start at multiples of 64, so that this step leaves the last one.
  const event = eventOf(turn) & ~63;
  if (turn % 2 === 0) timeline.eventAt(event);
  timeline.eventAt(Math.max(0, event - 1));
});
const branching = measure((turn) => {
  // The branch ends 10 ms later, so that this measures its start.
  const atMicros = SECOND + Math.floor(((UNTIL_MICROS - 2 * SECOND) / MOVEMENTS) * turn);
  timeline.withPlan({ ...plan, reseed: { atMicros, seed: 'other' } }, atMicros + SECOND / 100);
});
findGarbageCollector()();
const { rss } = process.memoryUsage();

const rows: readonly (readonly [name: string, target: string, measured: string])[] = [
  ['open the run', '', `${(opening / 1_000).toFixed(1)} s`],
  ['go to any event', '50 ms', `${going.toFixed(0)} ms`],
  ['step back', '50 ms', `${back.toFixed(0)} ms`],
  ['start a branch', '50 ms', `${branching.toFixed(0)} ms`],
  ['memory of the process', '500 MB', `${(rss / 1e6).toFixed(0)} MB`],
];
const table = [
  `| run of ${totalEvents.toLocaleString('en')} events | at most | measured |`,
  '|---|---:|---:|',
  ...rows.map((row) => `| ${row.join(' | ')} |`),
].join('\n');
publish(PAGE, 'debugger', table);
