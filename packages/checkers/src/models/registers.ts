/**
 * Models for registers and key-value stores. The operations are `read` or `get`, `write` or `put`, `cas`
 * (compare-and-set) and `append` (string concatenation). A completed `cas` returns whether it replaced the value.
 */
import { canonicalText } from '../history/canonical-text.ts';
import { describeValue } from '../history/describe-operation.ts';
import { malformedOperation } from '../history/malformed-history.ts';
import { isPending, type Operation } from '../history/operation.ts';
import { IMPOSSIBLE, type Specification } from './specification.ts';

/**
 * Models a register with the operations `read` and `write`.
 *
 * @example
 * import { checkLinearizability, register, type Operation } from 'barksim/protocols';
 *
 * const check = (operations: Operation[]) => checkLinearizability(operations, register(0));
 */
export function register(initial: unknown = null): Specification {
  return registerModel('register', ['read', 'write'], initial);
}

/**
 * Models a register with the operations `read`, `write` and `cas` (compare-and-set).
 *
 * @example
 * import { casRegister, checkLinearizability, type Operation } from 'barksim/protocols';
 *
 * const check = (operations: Operation[]) => checkLinearizability(operations, casRegister(0));
 */
export function casRegister(initial: unknown = null): Specification {
  return registerModel('cas-register', ['read', 'write', 'cas'], initial);
}

/**
 * Models a key-value store with the operations `get`, `put`, `cas` (compare-and-set) and `append`. Every key starts at
 * `initial`, and `null` means that a key is absent.
 *
 * @example
 * import { checkLinearizability, keyValue, type Operation } from 'barksim/protocols';
 *
 * const check = (operations: Operation[]) => checkLinearizability(operations, keyValue(''));
 */
export function keyValue(initial: unknown = null): Specification {
  const describeState = (value: unknown): string => (value === null ? 'absent' : describeValue(value));
  return { ...registerModel('key-value', ['get', 'put', 'cas', 'append'], initial), describeState };
}

/** Builds a register model. `functions` must start with the names of the read and write operations, in that order. */
function registerModel(name: string, functions: readonly string[], initial: unknown): Specification {
  const initialText = canonicalText(initial);
  return {
    name,
    functions,
    initial: initial ?? null,
    apply: applyToRegister,
    isObserver: (operation) => isRead(operation) || isFailedCas(operation),
    isBlind: isWrite,
    removableGroups: groupsOfValues,
    flow: {
      produces: (operation) => {
        if (operation.f === 'append') return undefined;
        return isRead(operation) || isFailedCas(operation) ? [] : [canonicalText(operation.value)];
      },
      requires: (operation) => {
        if (isWrite(operation) || isFailedCas(operation)) return [];
        const required = canonicalText(isRead(operation) ? operation.result : operation.expected);
        return required === initialText ? [] : [required];
      },
      removes: false,
    },
    validate: validateOperation,
  };
}

export function applyToRegister(state: unknown, operation: Operation): unknown {
  const value = operation.value ?? null;
  switch (operation.f) {
    case 'read':
    case 'get':
      return isPending(operation) || isSame(state, operation.result) ? state : IMPOSSIBLE;
    case 'write':
    case 'put':
      return value;
    case 'append':
      return `${state ?? ''}${value ?? ''}`;
    default: {
      const matches = isSame(state, operation.expected);
      if (!isPending(operation) && matches !== operation.result) return IMPOSSIBLE;
      return matches ? value : state;
    }
  }
}

export function isRead({ f }: Operation): boolean {
  return f === 'read' || f === 'get';
}

export function isWrite({ f }: Operation): boolean {
  return f === 'write' || f === 'put';
}

export function isFailedCas(operation: Operation): boolean {
  return operation.f === 'cas' && !isPending(operation) && operation.result === false;
}

export function isSame(left: unknown, right: unknown): boolean {
  return left === right || canonicalText(left) === canonicalText(right);
}

/**
 * Groups reads and writes by value. A group can be dropped from a counterexample unless a `cas` expects its value.
 * Nothing can be dropped if there is an `append` or a failed `cas`, since those could depend on any value.
 */
function groupsOfValues(operations: readonly Operation[]): readonly (readonly Operation[])[] {
  if (operations.some((operation) => operation.f === 'append' || isFailedCas(operation))) return [];
  const readsAndWrites = operations.filter(({ f }) => f !== 'cas');
  const groups = Map.groupBy(readsAndWrites, (operation) =>
    canonicalText(isRead(operation) ? operation.result : operation.value),
  );
  for (const { f, expected } of operations) if (f === 'cas') groups.delete(canonicalText(expected));
  return [...groups.values()];
}

function validateOperation(operation: Operation): void {
  const { f, value, result } = operation;
  if ((f === 'put' || f === 'write') && value === undefined)
    throw malformedOperation(operation, 'has no "value" field', 'a value or null');
  if (f === 'cas' && !isPending(operation) && typeof result !== 'boolean') {
    const expected = 'true if it replaced the value, or false if the value was different';
    throw malformedOperation(operation, `returned ${describeValue(result)}`, expected);
  }
  if (f === 'append' && typeof value === 'object' && value !== null)
    throw malformedOperation(operation, `has the argument ${describeValue(value)}`, 'a string to append');
}
