/**
 * Prints, as JSON, the code blocks executed per event in each part of a `raft/bench` run. Unlike a timing, this count
 * doesn't depend on the machine. It excludes work done in built-in functions such as `indexOf`.
 */
import { Session } from 'node:inspector/promises';

const PARTS = 6;

const session = new Session();
session.connect();
await session.post('Profiler.enable');
// V8 only instruments code that is compiled after this call.
await session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: true });
const { MINUTE } = await import('@barksim/sim-core');
const { WorldSource, withGuards } = await import('@barksim/sim-core/internal');
const { findScenario } = await import('@barksim/scenarios');

/** Returns the number of blocks executed since the last call. */
async function countBlocks() {
  const { result } = await session.post('Profiler.takePreciseCoverage');
  const ranges = result.flatMap(({ functions }) => functions).flatMap((each) => each.ranges);
  return ranges.reduce((sum, { count }) => sum + count, 0);
}

const untilMicros = 2 * MINUTE;
const world = new WorldSource(findScenario('raft/bench'), '1', { untilMicros }).create();
withGuards(() => world.bootAll());
await countBlocks();
const blocksPerEvent = [];
for (let part = 1; part <= PARTS; part += 1) {
  const eventsBefore = world.eventCount;
  withGuards(() => {
    while (world.step((part * untilMicros) / PARTS));
  });
  blocksPerEvent.push((await countBlocks()) / (world.eventCount - eventsBefore));
}
console.log(JSON.stringify(blocksPerEvent));
