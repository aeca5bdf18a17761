/** A state machine that users write for `raftServers`: an initial state, and a function for each type of operation. */
import { ContractError, copyData, schema as s, type Typed } from '@barksim/authoring/protocols';
import type { StateMachine } from '@barksim/barkfs-nodes/raft';

/**
 * A deterministic state machine. Its state, operations and results must be plain data. Each handler receives the state
 * and an operation, and returns the result.
 */
export interface Machine<State extends object = any, Operation extends Typed = any> {
  readonly initial: State;
  /** Handlers that modify the state in place. These operations go through the Raft log. */
  readonly apply: OperationTable<State, Operation>;
  /** Handlers for read-only operations, which bypass the log. */
  readonly read?: OperationTable<State, Operation>;
}

/** Maps each operation type to its handler. */
export type OperationTable<State, Operation extends Typed> = {
  readonly [Type in Operation['type']]?: (state: State, operation: Operation & { readonly type: Type }) => unknown;
};

/** Executes an operation against a state and returns the result. */
export type Execute = (machine: Machine, state: object, operation: Typed) => unknown;

const HANDLERS = 'a function for each operation, such as { add: (state, { amount }) => (state.count += amount) }';
const TABLE = s.recordOf(s.callable(), HANDLERS);
const STATE = s.satisfying((state) => typeof state === 'object' && state !== null, 'an object, such as { count: 0 }');
const MACHINE = s.object<Machine>(
  { initial: STATE, apply: s.nonEmpty(TABLE, HANDLERS), read: TABLE },
  { required: ['initial', 'apply'] },
);

/** Throws a ContractError if the machine definition is invalid. */
export function checkMachine(machine: Machine): void {
  s.checkOptions(machine, MACHINE, 'raftServers()');
  copyData(machine.initial, 'initial');
  const both = Object.keys(machine.apply).find((type) => isRead(machine, type));
  if (both !== undefined) throw new ContractError(`'${both}' is in both \`apply\` and \`read\`: remove one of them`);
}

export function typesOf({ apply, read }: Machine): string[] {
  return Object.keys({ ...apply, ...read });
}

export function isRead({ read = {} }: Machine, type: string): boolean {
  return Object.hasOwn(read, type);
}

/** Runs a handler. The operation and result are copied so that the state shares no objects with the log or messages. */
export const execute: Execute = (machine, state, operation) => {
  const { type } = operation;
  const handler = (isRead(machine, type) ? machine.read! : machine.apply)[type]!;
  return copyData(handler(state, copyData(operation)) ?? null, `the result of '${type}'`);
};

/** Adapts a machine to Raft's `StateMachine` interface. A snapshot is simply a copy of the state. */
export function replicated(machine: Machine, run: Execute): StateMachine {
  const apply = (state: object, operation: Typed): unknown => run(machine, state, operation);
  const copy = (state: object): object => copyData(state, 'state');
  return { create: () => copy(machine.initial), apply, read: apply, snapshot: copy, restore: copy };
}
