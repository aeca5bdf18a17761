/** Plans the workload steps that replay recorded HTTP requests. */
import { SECOND, type Micros } from '@barksim/sim-core';
import { mayBeSuccess } from '@barksim/wire';
import type { PlannedStep, Workload } from '../workload/planned-steps.ts';
import type { RecordedStep } from './recorded-requests.ts';

type RecordedSteps = ReadonlyMap<string, RecordedStep>;

/** Caps the replayed pause between recorded requests. Longer pauses are usually just a person thinking. */
const MAX_PAUSE_MICROS: Micros = 2 * SECOND;

/** Returns one step per recorded request, in the original order, followed by the random steps. */
export function afterRecordings(
  recorded: RecordedSteps,
  drawn: readonly PlannedStep[],
  startMicros: Micros,
): PlannedStep[] {
  const names = new Map(
    [...recorded].flatMap(([name, { exchanges }]) => exchanges.map((each) => [each, name] as const)),
  );
  const recordings = new Set([...recorded.values()].map(({ recording }) => recording));
  const played = [...recordings].flatMap(({ exchanges }) => exchanges.filter((each) => names.has(each)));
  let delayMicros = 0;
  const first = played.map((exchange) => {
    delayMicros += Math.min(exchange.afterMicros, MAX_PAUSE_MICROS);
    const { number: request } = exchange;
    return { name: names.get(exchange)!, client: 1, atMicros: startMicros + delayMicros, seed: request, request };
  });
  const later = drawn.map((step) => ({ ...step, atMicros: step.atMicros + delayMicros }));
  return [...first, ...later].map((step, index) => ({ ...step, number: index + 1 }));
}

/** Returns the step names to pick from, omitting recorded steps whose requests all fail. */
export function namesToDraw(
  names: readonly string[],
  recorded: RecordedSteps,
  unreplayed: Workload['unreplayed'],
): string[] {
  return names.filter((name) => {
    const step = recorded.get(name);
    if (step === undefined) return true;
    const failed = unreplayed?.[name] ?? [];
    return step.exchanges.some(({ number, reply }) => mayBeSuccess(reply) && !failed.includes(number));
  });
}
