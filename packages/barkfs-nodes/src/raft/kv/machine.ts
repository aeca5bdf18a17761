/** A key-value store, implemented as a state machine for Raft to replicate. */
import type { RaftService } from '../service.ts';
import type { StateMachine } from '../state-machine.ts';
import type { KeyValueCommand, KeyValueResult } from './operation.ts';

/** Values by key. Null if the key was never written. */
export interface KeyValueState {
  values: (number | null)[];
}

export const keyValueMachine: StateMachine<KeyValueState, KeyValueCommand> = {
  create: () => ({ values: [] }),
  apply,
  read: (machine, command) => machine.values[command.key] ?? null,
  snapshot: (machine) => ({ values: machine.values.slice() }),
  restore: (snapshot: KeyValueState) => ({ values: snapshot.values.slice() }),
};

export const keyValueService: RaftService = { machine: keyValueMachine };

function apply(machine: KeyValueState, command: KeyValueCommand): KeyValueResult {
  const values = machine.values;
  const { f, key } = command;
  while (values.length <= key) values.push(null);
  if (f === 'get') return values[key]!;
  if (f === 'put') {
    values[key] = command.value;
    return null;
  }
  const replaces = values[key] === command.expected;
  if (replaces) values[key] = command.value;
  return replaces;
}
