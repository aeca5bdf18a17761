/** A state machine that users write for `raftServers`: an initial state, and a function for each type of operation. */
import { ContractError, copyData, type Typed } from '@barksim/authoring/protocols';
import type { StateMachine } from '@barksim/barkfs-nodes/raft';

/**
 * A deterministic state machine. The state, the operations and the results are plain data. A function gets the state
 * and an operation, and returns the result.
 */
export interface Machine<State extends object = any, Operation extends Typed = any> {
  readonly initial: State;
  /** The operations that change the state, in place. They go through the log. */
  readonly apply: OperationTable<State, Operation>;
  /** The operations that change nothing. They need no log entry. */
  readonly read?: OperationTable<State, Operation>;
}

/** A function for each type of operation. */
export type OperationTable<State, Operation extends Typed> = {
  readonly [Type in Operation['type']]?: (state: State, operation: Operation & { readonly type: Type }) => unknown;
};

/** Executes an operation on a state, and returns its result. */
export type Execute = (machine: Machine, state: object, operation: Typed) => unknown;

const EXAMPLE = '{ initial: { count: 0 }, apply: { add: (state, { amount }) => (state.count += amount) } }';

/** Throws ContractError unless this is a machine. */
export function checkMachine(machine: Machine): void {
  const invalid = (problem: string): ContractError =>
    new ContractError(`the machine of raftServers() ${problem}: expected a machine such as ${EXAMPLE}`);
  const { initial, apply, read = {}, ...unknown } = machine ?? {};
  if (Object.keys(unknown).length > 0) throw invalid(`has \`${Object.keys(unknown)[0]}\``);
  if (typeof initial !== 'object' || initial === null) throw invalid('has no object as `initial`');
  copyData(initial, 'initial');
  if (!isTable(apply) || Object.keys(apply).length === 0) throw invalid('has no table of functions as `apply`');
  if (!isTable(read)) throw invalid('has no table of functions as `read`');
  const both = Object.keys(read).find((type) => Object.hasOwn(apply, type));
  if (both !== undefined) throw invalid(`has '${both}' in both \`apply\` and \`read\``);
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

/** Copies the operation and the result, so that the state shares nothing with the log and with messages. */
export const execute: Execute = (machine, state, operation) => {
  const { type } = operation;
  const handler = (isRead(machine, type) ? machine.read! : machine.apply)[type]!;
  return copyData(handler(state, copyData(operation)) ?? null, `the result of '${type}'`);
};

/** Returns the machine as Raft needs it. A snapshot is a copy of the state. */
export function replicated(machine: Machine, run: Execute): StateMachine {
  const apply = (state: object, operation: Typed): unknown => run(machine, state, operation);
  const copy = (state: object): object => copyData(state, 'state');
  return { create: () => copy(machine.initial), apply, read: apply, snapshot: copy, restore: copy };
}
