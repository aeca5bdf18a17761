/** Validates the node and key counts in a scenario's settings, which may come from a hand-edited failure file. */
import { schema as s } from '@barksim/authoring/protocols';

const COUNTS = s.recordOf(s.integer(0, 1_000));

/** Throws ContractError if a count is out of range. `counts` is keyed by setting name. */
export function checkCounts(counts: Readonly<Record<string, number>>): void {
  s.checkValue(counts, COUNTS, '');
}
