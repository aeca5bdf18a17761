/** Matches each call in a recorded history with its completion. */
import { count } from '../history/describe-operation.ts';
import { MalformedHistory } from '../history/malformed-history.ts';
import { byInvocation } from '../history/operation.ts';
import type { HistoryEvent, ReadHistory, ParsedOperation } from './history-event.ts';

type Draft = { -readonly [Name in keyof ParsedOperation]: ParsedOperation[Name] };

/** Logical timestamps advance by two per event, which leaves room to insert calls that weren't recorded. */
const POSITIONS_PER_LINE = 2;

export function pairEvents(events: Iterable<HistoryEvent>): ReadHistory {
  const operations: Draft[] = [];
  const running = new Map<number | string, Draft>();
  const lastPosition = new Map<number | string, number>();
  let ignored = 0;
  let withoutCall = 0;
  let position = 0;
  for (const event of events) {
    const { process, type, line } = event;
    position += POSITIONS_PER_LINE;
    if (process === 'nemesis' || process === ':nemesis') {
      ignored += 1;
      continue;
    }
    const open = running.get(process);
    if (type === 'invoke') {
      if (open !== undefined) {
        const problem = `process ${process} calls ${event.f} before its ${open.f} on line ${open.line} has completed`;
        throw new MalformedHistory(line, problem, 'an ok, fail or info event first');
      }
      const draft = draftOf(event, operations.length, position, event.value);
      running.set(process, draft);
      operations.push(draft);
      continue;
    }
    let completed = open;
    if (completed === undefined) {
      if (type === 'info') continue;
      withoutCall += 1;
      // Assume the earliest possible call time, since that allows the most orderings.
      completed = draftOf(event, operations.length, (lastPosition.get(process) ?? 0) + 1, undefined);
      operations.push(completed);
    } else if (event.f !== '' && completed.f !== '' && event.f !== completed.f) {
      const problem = `process ${process} completes ${event.f}, but it called ${completed.f} on line ${completed.line}`;
      throw new MalformedHistory(line, problem, `the completion of ${completed.f}`);
    }
    running.delete(process);
    lastPosition.set(process, position);
    completed.result = event.value;
    completed.outcome = type;
    if (type !== 'info') completed.returnedOrder = position;
  }
  if (withoutCall > 0) operations.sort(byInvocation);
  moveIndependentKeys(operations);
  const notes: string[] = [];
  if (ignored > 0) notes.push(`ignored ${count(ignored, 'nemesis event')}`);
  if (withoutCall > 0)
    notes.push(`assumed ${count(withoutCall, 'missing call')} happened right after the process's previous operation`);
  return { operations, notes };
}

function draftOf(event: HistoryEvent, id: number, invokedOrder: number, argument: unknown): Draft {
  const { process, f, line, key } = event;
  return {
    id,
    process,
    f,
    key,
    argument,
    result: undefined,
    outcome: 'open',
    invokedOrder,
    returnedOrder: Infinity,
    line,
  };
}

type KeyedValue = readonly [key: string | number, value: unknown];

/** Moves the key into the `key` field if every value is a `[key value]` pair, as in Jepsen's `independent` tests. */
function moveIndependentKeys(operations: readonly Draft[]): void {
  // Look at reads, which normally have no argument. A compare-and-set's argument is a pair even without a key.
  const hasKeyedRead = operations.some(({ f, argument }) => f === 'read' && isKeyedValue(argument));
  const isKeyed =
    hasKeyedRead &&
    operations.every(({ argument, result }) => isKeyedValue(argument ?? result) && isKeyedValue(result ?? argument));
  if (!isKeyed) return;
  for (const operation of operations) {
    const [key, argument] = (operation.argument ?? operation.result) as KeyedValue;
    operation.key = key;
    operation.argument = argument;
    operation.result = isKeyedValue(operation.result) ? operation.result[1] : undefined;
  }
}

function isKeyedValue(value: unknown): value is KeyedValue {
  return Array.isArray(value) && value.length === 2 && (typeof value[0] === 'number' || typeof value[0] === 'string');
}
