/** Validates the node and key counts in a scenario's settings, which may come from a hand-edited failure file. */
import { ContractError } from '@barksim/authoring/protocols';

const MAX_COUNT = 1_000;

/** Throws ContractError if a count is out of range. `counts` is keyed by setting name. */
export function checkCounts(counts: Readonly<Record<string, number>>): void {
  for (const [name, count] of Object.entries(counts)) {
    if (Number.isInteger(count) && count >= 0 && count <= MAX_COUNT) continue;
    throw new ContractError(`${name} is ${JSON.stringify(count)}: expected an integer from 0 to ${MAX_COUNT}`);
  }
}
