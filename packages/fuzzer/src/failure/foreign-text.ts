/**
 * A real server has no sandbox, so a failure file must not choose what its clients send. A program may put a setting into
 * a statement. Each text in the settings must therefore be one that the scenario itself can put there.
 */
import { nodeKindOf, ScenarioError, SeededStreams, type Failure, type Plan, type Scenario } from '@barksim/sim-core';
import { SEEDS as SEEDS_OF_SHRINKER } from '../seed-options.ts';

const MAX_SHOWN_LENGTH = 200;

/** Throws ScenarioError if the failure runs a real server, and its plan has a text that the scenario does not draw. */
export function refuseForeignText(scenario: Scenario, failure: Failure): void {
  const { nodes } = scenario.build(failure.plan, failure.options.bug ?? undefined);
  if (!nodes.some(({ program }) => nodeKindOf(program).isUnconfined === true)) return;
  const foreign = new Set(textsOf(failure.plan));
  for (const plan of ownPlans(scenario, failure)) {
    for (const text of textsOf(plan)) foreign.delete(text);
    if (foreign.size === 0) return;
  }
  const [text] = foreign;
  throw new ScenarioError(
    `the scenario does not draw ${text!.slice(0, MAX_SHOWN_LENGTH)}, and a real server could get this text. ` +
      'Write a value that the scenario draws, or run the seed instead of the file',
    undefined,
  );
}

/** Yields the plan of the failure with all settings that a campaign or the shrinker may have given it. */
function* ownPlans(scenario: Scenario, { plan, seed, failingSeed, violation }: Failure): Generator<Plan> {
  const { inputs: _inputs, schedule: _schedule, ...others } = plan;
  const seeds = [seed, failingSeed?.seed ?? seed, ...Array.from({ length: SEEDS_OF_SHRINKER }, (_, n) => String(n))];
  for (const each of new Set(seeds)) {
    const streams = new SeededStreams(each);
    const { settings, inputs } = scenario.drawSettings?.(streams) ?? scenario.draw(streams);
    const drawn: Plan = { ...others, settings, ...(inputs && { inputs }) };
    yield drawn;
    let simplest = (plan.liveness && scenario.withLiveness?.(drawn, streams)) ?? drawn;
    yield simplest;
    for (const simplify of scenario.simplifications ?? []) {
      yield simplify(drawn, violation.atMicros) ?? drawn;
      yield (simplest = simplify(simplest, violation.atMicros) ?? simplest);
    }
  }
}

/** The other fields of a plan have only numbers, and names that select something. No program gets their text. */
function textsOf({ settings, inputs, schedule }: Plan): string[] {
  return Object.entries({ settings, inputs, schedule }).flatMap(([name, value]) => textsIn(value, name));
}

/** Returns each key and each string with its place, such as `settings.levels[] = "serializable"`. */
function textsIn(value: unknown, place: string): string[] {
  if (typeof value === 'string') return [`${place} = ${JSON.stringify(value)}`];
  if (typeof value !== 'object' || value === null) return [];
  if (Array.isArray(value)) return value.flatMap((item) => textsIn(item, `${place}[]`));
  return Object.entries(value).flatMap(([key, item]) => {
    const inner = /^\w+$/.test(key) ? `${place}.${key}` : `${place}[${JSON.stringify(key)}]`;
    return [inner, ...textsIn(item, inner)];
  });
}
