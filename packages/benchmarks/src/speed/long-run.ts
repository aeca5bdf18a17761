/** Measures whether the cost of an event and the use of memory grow during a run. */
import { SECOND, WorldSource, withGuards } from '@barksim/sim-core/internal';
import { makeRaftBench } from '@barksim/scenarios';
import { processorMillis } from '../stopwatch.ts';

const SLICES = 10;

export interface LongRunFigures {
  /** Events per second in each of ten slices. The first one includes the warm-up. */
  readonly rates: readonly number[];
  /** Heap size after each slice. */
  readonly heapMiB: readonly number[];
}

export function measureLongRun(collectGarbage: () => void, sliceEvents: number): LongRunFigures {
  const untilMicros = 20_000 * SECOND;
  const world = new WorldSource(makeRaftBench(untilMicros), 'long run', { untilMicros }).create();
  const rates: number[] = [];
  const heapMiB: number[] = [];
  withGuards(() => world.bootAll());
  for (let done = sliceEvents; done <= SLICES * sliceEvents; done += sliceEvents) {
    const millis = processorMillis(() =>
      withGuards(() => {
        while (world.eventCount < done && world.step(untilMicros)) {
          // Each turn is one event.
        }
      }),
    );
    if (world.eventCount < done)
      throw new Error(`the long run ended after ${world.eventCount} events: expected ${done}`);
    rates.push((1_000 * sliceEvents) / millis);
    collectGarbage();
    heapMiB.push(process.memoryUsage().heapUsed / 2 ** 20);
  }
  return { rates, heapMiB };
}
