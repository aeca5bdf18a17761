/** A state machine that users write for `raftServers`: an initial state, and a function for each type of operation. */
import { ContractError, copyData, type Typed } from '@barksim/authoring/protocols';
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

const EXAMPLE = '{ initial: { count: 0 }, apply: { add: (state, { amount }) => (state.count += amount) } }';

/** Throws a ContractError if the machine definition is invalid. */
export function checkMachine(machine: Machine): void {
  const invalid = (problem: string): ContractError =>
    new ContractError(`invalid machine passed to raftServers(): ${problem}. A machine looks like this: ${EXAMPLE}`);
  const { initial, apply, read = {}, ...unknown } = machine ?? {};
  if (Object.keys(unknown).length > 0) throw invalid(`unknown field \`${Object.keys(unknown)[0]}\``);
  if (typeof initial !== 'object' || initial === null) throw invalid('`initial` must be an object');
  copyData(initial, 'initial');
  if (!isTable(apply) || Object.keys(apply).length === 0) throw invalid('`apply` must map operations to functions');
  if (!isTable(read)) throw invalid('`read` must map operations to functions');
  const both = Object.keys(read).find((type) => Object.hasOwn(apply, type));
  if (both !== undefined) throw invalid(`'${both}' is in both \`apply\` and \`read\``);
}

function isTable(table: unknown): boolean {
  return (
    typeof table === 'object' && table !== null && Object.values(table).every((each) => typeof each === 'function')
  );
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
