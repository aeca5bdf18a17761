/** Lets protocol authors validate their options, with the same error messages as barksim's own functions. */
import * as s from '@barksim/sim-core/schema';

/** Builds and checks schemas for a protocol's options, as in `schema.checkValue(size, schema.integer(1), 'size')`. */
export const schema = {
  anything: s.anything,
  callable: s.callable,
  checkOptions: s.checkOptions,
  checkValue: s.checkValue,
  fields: s.fields,
  findProblem: s.findProblem,
  integer: s.integer,
  listOf: s.listOf,
  nonEmpty: s.nonEmpty,
  object: s.object,
  oneOf: s.oneOf,
  recordOf: s.recordOf,
  satisfying: s.satisfying,
};

/**
 * Throws ContractError unless each option appears in `defaults` and has the same type as its default. If the default is
 * a non-negative integer, the option must be one too. `owner` tells the user where the options were passed.
 *
 * @example
 * import { checkOverrides } from 'barksim/protocols';
 *
 * checkOverrides({ fanout: 5 }, { fanout: 3, pushes: true }, 'gossip()');
 */
export function checkOverrides(options: unknown, defaults: object, owner: string): void {
  const entries = Object.entries(defaults).map(([name, value]) => [name, schemaLike(value)]);
  s.checkOptions(options, s.object(Object.fromEntries(entries)), owner);
}

function schemaLike(sample: unknown): s.Schema {
  if (sample === null || sample === undefined) return s.anything;
  if (Array.isArray(sample)) return s.listOf(s.anything);
  if (typeof sample === 'object') return s.anObject();
  if (Number.isInteger(sample) && Number(sample) >= 0) return s.count;
  return s.satisfying((value) => typeof value === typeof sample, `a ${typeof sample}`);
}
