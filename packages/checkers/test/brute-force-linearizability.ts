/** Checks linearizability straight from its definition, by trying every order of the operations. */
import { IMPOSSIBLE, isPending, type Operation, type Specification } from '../src/index.ts';

export function isLinearizableByBruteForce(
  operations: readonly Operation[],
  specification: Specification,
  states: ReadonlyMap<unknown, unknown> = new Map(),
): boolean {
  if (operations.every(isPending)) return true;
  return operations.some((operation) => {
    const others = operations.filter((other) => other !== operation);
    if (others.some((other) => other.returnedOrder < operation.invokedOrder)) return false;
    const { key } = operation;
    const after = specification.apply(states.has(key) ? states.get(key) : specification.initial, operation);
    return (
      after !== IMPOSSIBLE && isLinearizableByBruteForce(others, specification, new Map([...states, [key, after]]))
    );
  });
}
