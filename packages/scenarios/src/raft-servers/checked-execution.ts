/**
 * Runs the user's state machine in the simulator, and throws on any operation that Raft can't safely replicate. These
 * checks copy the entire state, so they are skipped on real hosts.
 */
import { ContractError, copyData, type Typed } from '@barksim/authoring/protocols';
import { describeOperation, findDifference } from './difference.ts';
import { execute, isRead, type Execute, type Machine } from './machine.ts';

const DETERMINISM =
  'Use only the state and the operation. Have the client pass timestamps, ids and random numbers in the operation';

export const executeChecked: Execute = (machine, state, operation) => {
  const copy = copyData(state, 'state');
  const result = executeOrExplain(machine, state, operation);
  if (isRead(machine, operation.type)) {
    const change = findDifference(copy, state, 'state');
    if (change === undefined) return result;
    throw new Error(
      `the read ${describeOperation(operation)} changes ${change.path} from ${change.one} to ${change.other}. ` +
        `Reads run on only one server, so either leave the state unchanged or move '${operation.type}' to \`apply\``,
    );
  }
  const again = executeOrExplain(machine, copy, operation);
  const after = copyData(state, `after '${operation.type}', state`);
  const difference = findDifference(after, copy, 'state') ?? findDifference(result, again, 'the result');
  if (difference === undefined) return result;
  throw new Error(
    `${describeOperation(operation)} is not deterministic: ${difference.path} is ${difference.one}, ` +
      `but ${difference.other} if it runs on a copy of the same state. ${DETERMINISM}. ` +
      "Don't store the same mutable object twice in the state, because a snapshot turns it into two objects",
  );
};

/** Executes an operation and adds advice to any exception, keeping the stack trace that points into the user's code. */
function executeOrExplain(machine: Machine, state: object, operation: Typed): unknown {
  try {
    return execute(machine, state, operation);
  } catch (cause) {
    const name = describeOperation(operation);
    if (cause instanceof ContractError) {
      if (cause.forbiddenCall === undefined) throw cause;
      // Replace the engine's advice. It is meant for node programs, which have access to a clock and random numbers.
      throw withStackOf(cause, `${name} is not deterministic: it calls ${cause.forbiddenCall}. ${DETERMINISM}`);
    }
    const effect = isRead(machine, operation.type)
      ? 'This crashes the leader'
      : 'Every server crashes on this entry, even after a restart';
    throw withStackOf(cause, `${name} throws ${String(cause)}. ${effect}. Return the error as a result instead`);
  }
}

function withStackOf(cause: unknown, message: string): Error {
  const error = new Error(message);
  const frames = cause instanceof Error ? cause.stack?.match(/^ +at .*$/gm) : undefined;
  if (frames) error.stack = [String(error), ...frames].join('\n');
  return error;
}
