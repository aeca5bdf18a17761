/**
 * Executes the operations of a machine in the simulator, and stops at the first one that Raft cannot replicate. The checks
 * copy the whole state, so real servers run without them.
 */
import { ContractError, copyData, type Typed } from '@barksim/authoring/protocols';
import { describeOperation, findDifference } from './difference.ts';
import { execute, isRead, type Execute, type Machine } from './machine.ts';

const DETERMINISM =
  'Use only the state and the operation. Let the client put times, ids and random numbers into the operation';

export const executeChecked: Execute = (machine, state, operation) => {
  const copy = copyData(state, 'state');
  const result = executeOrExplain(machine, state, operation);
  if (isRead(machine, operation.type)) {
    const change = findDifference(copy, state, 'state');
    if (change === undefined) return result;
    throw new Error(
      `the read ${describeOperation(operation)} changes ${change.path} from ${change.one} to ${change.other}. ` +
        `Only one server executes a read. Change nothing, or move '${operation.type}' to \`apply\``,
    );
  }
  const again = executeOrExplain(machine, copy, operation);
  const after = copyData(state, `after '${operation.type}', state`);
  const difference = findDifference(after, copy, 'state') ?? findDifference(result, again, 'the result');
  if (difference === undefined) return result;
  throw new Error(
    `${describeOperation(operation)} is not deterministic: ${difference.path} is ${difference.one}, ` +
      `but ${difference.other} if it runs on a copy of the same state. ${DETERMINISM}. ` +
      'Do not keep an object that changes in two places of the state: a snapshot separates them',
  );
};

/** Keeps the stack of an exception, which shows the line of the machine. */
function executeOrExplain(machine: Machine, state: object, operation: Typed): unknown {
  try {
    return execute(machine, state, operation);
  } catch (cause) {
    const name = describeOperation(operation);
    if (cause instanceof ContractError) {
      // The advice of the engine is for programs, which have a clock and random numbers.
      const [, call] = /^(.+) was called during a run/.exec(cause.message) ?? [];
      throw call === undefined
        ? cause
        : withStackOf(cause, `${name} is not deterministic: it calls ${call}. ${DETERMINISM}`);
    }
    const effect = isRead(machine, operation.type)
      ? 'The leader stops'
      : 'Each server stops at this entry, also after a restart';
    throw withStackOf(cause, `${name} throws ${String(cause)}. ${effect}. Return the error as a result`);
  }
}

function withStackOf(cause: unknown, message: string): Error {
  const error = new Error(message);
  const frames = cause instanceof Error ? cause.stack?.match(/^ +at .*$/gm) : undefined;
  if (frames) error.stack = [String(error), ...frames].join('\n');
  return error;
}
