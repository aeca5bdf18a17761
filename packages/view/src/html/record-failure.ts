/** Records a failure that a page cannot execute, for example because it runs Node.js processes. */
import { listExposed } from '@barksim/debugger';
import type { Failure, Scenario } from '@barksim/sim-core';
import type { RunRecording } from '../page/page-content.ts';
import { RunSimulator } from '../simulator/run-simulator.ts';
import { withCallNames } from './name-calls.ts';
import { listPlaces, readSources } from './read-sources.ts';

/** Earlier events have no details. They would make the page too large. */
const MAX_DETAILS = 2_000;

/** Call this from the event loop if the scenario has processes. */
export function recordFailure(scenario: Scenario, failure: Failure): RunRecording {
  const simulator = new RunSimulator(scenario);
  const { id, run } = simulator.open(failure);
  const details = run.events.slice(-MAX_DETAILS).map(({ index }) => simulator.describe(id, index));
  const cursor = simulator.cursorOf(id);
  cursor.moveTo(run.violation?.eventIndex ?? cursor.end);
  const places = listPlaces(run);
  const sources = readSources(
    places.map(({ file }) => file),
    cursor.world.secrets.mask,
  );
  return { run: withCallNames(run), details, places, sources, exposed: listExposed(cursor) };
}
