/**
 * Checks whether a history is linearizable (Herlihy and Wing 1990).
 *
 * Independent parts of the history, such as different keys, are checked separately. Each part starts with a small step
 * budget, so an obvious violation in one part is found before much time is spent on the others.
 */
import { count, describeValue } from '../history/describe-operation.ts';
import { malformedOperation } from '../history/malformed-history.ts';
import { byInvocation, type Operation } from '../history/operation.ts';
import type { Specification } from '../models/specification.ts';
import { Explainer } from './explain-violation.ts';
import { InternedModel, type ObjectModel } from './interned-model.ts';
import { LinearizationSearch } from './linearization-search.ts';
import { findUnexplainedResult, type Contradiction } from './value-flow.ts';

export interface LinearizabilityOptions {
  /**
   * Maximum number of search steps per independent part of the history, such as a key. If the search hits this limit,
   * the verdict is `unknown`. Default: 10,000,000.
   */
  readonly maxSteps?: number;
}

/** The result of a linearizability check. */
export type LinearizabilityVerdict =
  | { readonly verdict: 'ok'; readonly steps: number }
  | LinearizabilityViolation
  | { readonly verdict: 'unknown'; readonly reason: string; readonly steps: number };

export interface LinearizabilityViolation {
  readonly verdict: 'violation';
  /** The key that the operations in `witness` access. */
  readonly key: Operation['key'];
  /** The first operation whose result can't be explained by any legal order. */
  readonly blocked: Operation;
  /**
   * A few operations, sorted by invocation, that prove the violation: starting from any of `statesBefore`, they have no
   * legal order.
   */
  readonly witness: readonly Operation[];
  /** The states that `witness` can start from. This is the initial state, unless a long prefix was left out. */
  readonly statesBefore: readonly unknown[];
  /** The independent part of the history that contains the violation, sorted by invocation. */
  readonly part: readonly Operation[];
  readonly explanation: string;
  readonly steps: number;
}

const DEFAULT_MAX_STEPS = 10_000_000;
const FIRST_BUDGET = 10_000;
const BUDGET_FACTOR = 32;

/**
 * Checks whether a history is linearizable. Throws MalformedHistory if the specification does not accept an operation.
 *
 * @example
 * import { checkLinearizability, register } from 'barksim/protocols';
 *
 * const verdict = checkLinearizability(
 *   [
 *     { id: 0, client: 'a', f: 'write', value: 1, invokedOrder: 0, returnedOrder: 1 },
 *     { id: 1, client: 'b', f: 'read', result: 1, invokedOrder: 2, returnedOrder: 3 },
 *   ],
 *   register(),
 * );
 */
export function checkLinearizability(
  operations: readonly Operation[],
  specification: Specification,
  options: LinearizabilityOptions = {},
): LinearizabilityVerdict {
  validateOperations(operations, specification);
  const parts = independentParts(operations, specification);
  return checkParts(parts, specification, new InternedModel(specification), options);
}

/** Splits a history by key, and further if the specification allows it. Each part is sorted by invocation. */
export function independentParts(
  operations: readonly Operation[],
  specification: Specification,
): readonly (readonly Operation[])[] {
  const keys = Map.groupBy(operations.toSorted(byInvocation), ({ key }) => key);
  return [...keys.values()].flatMap((part) => specification.split?.(part) ?? [part]);
}

export function validateOperations(
  operations: readonly Operation[],
  specification: Pick<Specification, 'name' | 'functions' | 'validate'>,
): void {
  const { functions, name } = specification;
  for (const operation of operations) {
    if (!functions.includes(operation.f))
      throw malformedOperation(operation, `is not part of the model ${name}`, `one of ${functions.join(', ')}`);
    specification.validate?.(operation);
  }
}

/**
 * Checks a history's independent parts, each sorted by invocation. If the search finds no legal order,
 * `findContradiction` gets a chance to find a violation that is easier to explain.
 */
export function checkParts(
  parts: readonly (readonly Operation[])[],
  specification: Specification,
  model: ObjectModel,
  { maxSteps = DEFAULT_MAX_STEPS }: LinearizabilityOptions,
  findContradiction = (part: readonly Operation[]): Contradiction | undefined =>
    specification.flow && findUnexplainedResult(part, specification.flow),
): LinearizabilityVerdict {
  const { initial } = specification;
  // Each step of the search copies a whole queue or stack, so looking for a contradiction first is cheap in comparison.
  for (const part of specification.flow?.removes === true ? parts : []) {
    const contradiction = findContradiction(part);
    if (contradiction !== undefined) return violationOf(part, { ...contradiction, statesBefore: [initial] }, 0);
  }
  const search = new LinearizationSearch();
  let remaining = parts;
  let steps = 0;
  for (let budget = Math.min(FIRST_BUDGET, maxSteps); ; budget = Math.min(budget * BUDGET_FACTOR, maxSteps)) {
    const undecided: (readonly Operation[])[] = [];
    let isOutOfMemory = false;
    for (const part of remaining) {
      model.load(part, { state: initial });
      const outcome = search.decide(model, model.stateOf(initial), budget);
      steps += search.steps;
      if (outcome === 'found') continue;
      if (model.isExhausted === true) isOutOfMemory = true;
      const contradiction = findContradiction(part);
      if (contradiction !== undefined) return violationOf(part, { ...contradiction, statesBefore: [initial] }, steps);
      if (outcome === 'none')
        return violationOf(part, new Explainer(specification, model, search).explain(part), steps);
      undecided.push(part);
    }
    if (undecided.length === 0) return { verdict: 'ok', steps };
    if (budget === maxSteps) {
      const limit = isOutOfMemory ? 'reached its memory limit' : `took more than ${maxSteps} steps`;
      return {
        verdict: 'unknown',
        reason: `the search for a legal order of ${describeParts(undecided)} ${limit}`,
        steps,
      };
    }
    remaining = undecided;
  }
}

/** Returns a description such as `14 operations on key "a" (and of 2 other parts of the history)`. */
function describeParts([first = [], ...others]: readonly (readonly Operation[])[]): string {
  const key = first[0]?.key;
  const place = key === undefined ? '' : ` on key ${describeValue(key)}`;
  const rest = others.length === 0 ? '' : ` (and of ${count(others.length, 'other part')} of the history)`;
  return `${count(first.length, 'operation')}${place}${rest}`;
}

export function violationOf(
  part: readonly Operation[],
  { blocked, witness, statesBefore, explanation }: Contradiction & Pick<LinearizabilityViolation, 'statesBefore'>,
  steps: number,
): LinearizabilityViolation {
  const { key } = blocked;
  const prefix = key === undefined ? '' : `Key ${describeValue(key)}: `;
  const text = `${prefix}${explanation}`;
  return { verdict: 'violation', key, blocked, witness, statesBefore, part, explanation: text, steps };
}
