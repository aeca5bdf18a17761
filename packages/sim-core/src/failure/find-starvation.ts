/** Explains a failed liveness check. That takes a trace, so it isn't done while fuzzing. */
import { WorldSource } from '../run/build-world.ts';
import { execute } from '../run/run-seed.ts';
import type { Scenario } from '../run/scenario.ts';
import { StarvationWatch, type Starvation } from '../starvation/starvation.ts';
import { replayOptions, type Failure } from './failure.ts';

/** Replays a failure to find out why its nodes made no progress. Undefined unless it's a failed liveness check. */
export function findStarvation(scenario: Scenario, failure: Failure): Starvation | undefined {
  const { seed, plan, options, violation } = failure;
  if (scenario.build(plan, options.bug ?? undefined).liveness?.property !== violation.property) return undefined;
  const source = new WorldSource(scenario, seed, replayOptions(failure));
  const watch = new StarvationWatch();
  const world = source.create({ trace: (line) => watch.add(line) });
  try {
    execute(world, () => {
      world.bootAll();
      world.runUntil(source.untilMicros);
    });
  } finally {
    world.dispose();
  }
  return watch.conclude(world.nodes, world.nowMicros);
}
