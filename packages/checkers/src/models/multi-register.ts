/** A group of registers that transactions read and write atomically, like Knossos's multi-register. */
import { canonicalText } from '../history/canonical-text.ts';
import { describeValue } from '../history/describe-operation.ts';
import { malformedOperation } from '../history/malformed-history.ts';
import { isPending, type Operation } from '../history/operation.ts';
import { isSame } from './registers.ts';
import { IMPOSSIBLE, type Specification } from './specification.ts';

/** A read or write of one register. */
export type RegisterStep = readonly [f: string, key: unknown, value?: unknown];

/** Register values, indexed by `canonicalText(key)`. */
type Registers = Readonly<Record<string, unknown>>;

/**
 * Models a group of registers that transactions read and write atomically. Every register starts at `initial`. An
 * operation's `value` and `result` are lists of `['read' | 'r' | 'write' | 'w', key, value]` steps. A read that returns
 * null is always legal, because null means that the result is unknown.
 *
 * @example
 * import { checkLinearizability, multiRegister, type Operation } from 'barksim/protocols';
 *
 * const check = (operations: Operation[]) => checkLinearizability(operations, multiRegister(0));
 */
export function multiRegister(initial: unknown = null): Specification<Registers> {
  return {
    name: 'multi-register',
    functions: ['txn', 'read', 'write'],
    initial: {},
    apply: (state, operation) => applySteps(state, operation, initial),
    isObserver: (operation) => stepsOf(operation).every(isRead),
    split: splitByConnectedKeys,
    flow: {
      produces: (operation) =>
        stepsOf(operation)
          .filter((step) => !isRead(step))
          .map(versionOf),
      requires: (operation) =>
        stepsOf(operation)
          .filter((step) => isRead(step) && hasValue(step) && !isSame(step[2], initial))
          .map(versionOf),
      removes: false,
    },
    validate: (operation) => void stepsOf(operation),
  };
}

function applySteps(state: Registers, operation: Operation, initial: unknown): Registers | typeof IMPOSSIBLE {
  let after = state;
  for (const step of stepsOf(operation)) {
    const [, key, value] = step;
    const name = canonicalText(key);
    if (isRead(step)) {
      const current = Object.hasOwn(after, name) ? after[name] : initial;
      if (!isPending(operation) && hasValue(step) && !isSame(current, value)) return IMPOSSIBLE;
    } else {
      after = { ...after, [name]: value ?? null };
    }
  }
  return after;
}

function versionOf([, key, value]: RegisterStep): string {
  return canonicalText([key, value]);
}

function isRead([f]: RegisterStep): boolean {
  return f === 'read' || f === 'r';
}

function hasValue([, , value]: RegisterStep): boolean {
  return value !== undefined && value !== null;
}

function stepsOf(operation: Operation): readonly RegisterStep[] {
  const steps = isPending(operation) ? operation.value : (operation.result ?? operation.value);
  const isValid =
    Array.isArray(steps) &&
    steps.every((step) => Array.isArray(step) && step.length >= 2 && ['read', 'r', 'write', 'w'].includes(step[0]));
  if (isValid) return steps as readonly RegisterStep[];
  const expected = 'a list of steps ["read" or "write", key, value]';
  throw malformedOperation(operation, `has the argument ${describeValue(steps)}`, expected);
}

/** Splits the transactions into groups that have no keys in common. */
function splitByConnectedKeys(operations: readonly Operation[]): readonly (readonly Operation[])[] {
  const parent = new Map<string, string>();
  const rootOf = (name: string): string => {
    let root = name;
    while (parent.get(root)! !== root) root = parent.get(root)!;
    return root;
  };
  for (const operation of operations) {
    let first: string | undefined;
    for (const [, key] of stepsOf(operation)) {
      const name = canonicalText(key);
      if (!parent.has(name)) parent.set(name, name);
      if (first === undefined) first = name;
      else parent.set(rootOf(name), rootOf(first));
    }
  }
  const nonEmpty = operations.filter((operation) => stepsOf(operation).length > 0);
  return [...Map.groupBy(nonEmpty, (operation) => rootOf(canonicalText(stepsOf(operation)[0]![1]))).values()];
}
