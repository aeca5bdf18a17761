/**
 * Guards against injection attacks through failure files. A program might put a string from the file's settings into a
 * SQL statement, and the real server that runs it isn't sandboxed. So every string in the settings must be one that the
 * scenario could have generated.
 */
import { nodeKindOf, ScenarioError, SeededStreams, type Failure, type Plan, type Scenario } from '@barksim/sim-core';
import { SEEDS as SEEDS_OF_SHRINKER } from '../seed-options.ts';

const MAX_SHOWN_LENGTH = 200;

/** Throws ScenarioError if the failure uses a real server and contains a string that the scenario never generates. */
export function rejectUntrustedStrings(scenario: Scenario, failure: Failure): void {
  const { nodes } = scenario.build(failure.plan, failure.options.bug ?? undefined);
  if (!nodes.some(({ program }) => nodeKindOf(program).isUnconfined === true)) return;
  const foreign = new Set(stringsOf(failure.plan));
  for (const plan of ownPlans(scenario, failure)) {
    for (const text of stringsOf(plan)) foreign.delete(text);
    if (foreign.size === 0) return;
  }
  const [text] = foreign;
  throw new ScenarioError(
    `the scenario never generates ${text!.slice(0, MAX_SHOWN_LENGTH)}, so it isn't safe to send to a real server. ` +
      'Change this value in the failure file to one that the scenario generates, or run the seed instead of the file',
    undefined,
  );
}

/** Yields the failure's plan with each combination of settings that a campaign or the shrinker could have produced. */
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

/** Returns the strings that can reach a program. Other plan fields only hold numbers and barksim's own lookup keys. */
function stringsOf({ settings, inputs, schedule }: Plan): string[] {
  return Object.entries({ settings, inputs, schedule }).flatMap(([name, value]) => stringsIn(value, name));
}

/** Returns every key and string along with its path, such as `settings.levels[] = "serializable"`. */
function stringsIn(value: unknown, place: string): string[] {
  if (typeof value === 'string') return [`${place} = ${JSON.stringify(value)}`];
  if (typeof value !== 'object' || value === null) return [];
  if (Array.isArray(value)) return value.flatMap((item) => stringsIn(item, `${place}[]`));
  return Object.entries(value).flatMap(([key, item]) => {
    const inner = /^\w+$/.test(key) ? `${place}.${key}` : `${place}[${JSON.stringify(key)}]`;
    return [inner, ...stringsIn(item, inner)];
  });
}
