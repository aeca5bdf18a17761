/** Small random histories of any model. Each operation is decoded from one integer, which makes shrinking fast. */
import * as fc from 'fast-check';
import type { Operation } from '../src/index.ts';

/** The possible values of an operation. */
export interface OperationRecipe {
  readonly f: string;
  /** `unique`: each operation has its own value. */
  readonly values?: readonly unknown[] | 'unique';
  readonly expected?: readonly unknown[];
  readonly results?: readonly unknown[];
}

export interface HistoryRecipe {
  readonly operations: readonly OperationRecipe[];
  readonly maxOperations: number;
  readonly keys?: readonly (string | number)[];
}

export function randomOperations(recipe: HistoryRecipe): fc.Arbitrary<Operation[]> {
  return fc
    .array(fc.nat(0x7fffffff), { minLength: 1, maxLength: recipe.maxOperations })
    .map((numbers) => numbers.map((number, index) => decode(number, index, recipe)));
}

/** Treats `number` as a source of randomness: each call to the returned function extracts a digit in base `bound`. */
export function digitsOf(number: number): (bound: number) => number {
  let rest = number;
  return (bound) => {
    const digit = rest % bound;
    rest = Math.floor(rest / bound);
    return digit;
  };
}

function decode(number: number, index: number, recipe: HistoryRecipe): Operation {
  const take = digitsOf(number);
  const pick = (values: readonly unknown[] = [undefined]): unknown => values[take(values.length)];
  const { f, values, expected, results } = recipe.operations[take(recipe.operations.length)]!;
  const invokedOrder = take(12);
  const isOpen = take(6) === 0;
  const returnedOrder = isOpen ? Infinity : invokedOrder + take(7);
  return {
    id: index + 1,
    client: index,
    f,
    key: recipe.keys?.[take(recipe.keys.length)],
    value: values === 'unique' ? index + 1 : pick(values),
    result: isOpen ? undefined : pick(results),
    expected: pick(expected),
    invokedOrder,
    returnedOrder,
  };
}
