/** Jepsen's checks of the order in which writes become visible: `long-fork` and `comments`. */
import { canonicalText } from '../history/canonical-text.ts';
import { addToGroup } from '../history/add-to-group.ts';
import type { OperationId } from '../history/operation.ts';
import type { ParsedOperation } from '../readers/history-event.ts';
import { elementsOf, isCompletedRead, type JepsenProblem, type JepsenVerdict } from './jepsen-verdict.ts';

interface Snapshot {
  readonly id: OperationId;
  /** The values read, indexed by `canonicalText(key)`. */
  readonly values: ReadonlyMap<string, unknown>;
}

/**
 * The `long-fork` check (jepsen.tests.long-fork). Every key is written once. The check fails if two reads of the same
 * keys each see a write that the other misses.
 */
export function checkLongFork(operations: readonly ParsedOperation[]): JepsenVerdict {
  const groups = new Map<string, Snapshot[]>();
  const writers = new Map<string, OperationId>();
  for (const { id, outcome, argument, result } of operations) {
    for (const [f, key] of stepsOf(argument)) {
      if (f !== 'w' || outcome === 'fail') continue;
      const text = canonicalText(key);
      const other = writers.get(text);
      if (other !== undefined)
        return {
          undecided:
            'this check requires each key to be written only once, ' +
            `but operations ${other} and ${id} both write ${text}`,
        };
      writers.set(text, id);
    }
    const reads = outcome === 'ok' ? stepsOf(result).filter(([f]) => f === 'r') : [];
    if (reads.length === 0) continue;
    const values = new Map(reads.map(([, key, value]) => [canonicalText(key), value ?? null]));
    addToGroup(groups, [...values.keys()].sort().join(' '), { id, values });
  }
  const problems: JepsenProblem[] = [];
  let reads = 0;
  for (const snapshots of groups.values()) {
    reads += snapshots.length;
    for (const [place, left] of snapshots.entries()) {
      for (const right of snapshots.slice(place + 1)) {
        const onlyLeft = keysOnlyIn(left, right);
        const onlyRight = keysOnlyIn(right, left);
        if (onlyLeft === undefined || onlyRight === undefined)
          return {
            undecided:
              'this check requires each key to be written only once, ' +
              `but operations ${left.id} and ${right.id} read different values for the same key`,
          };
        if (onlyLeft.length === 0 || onlyRight.length === 0) continue;
        problems.push({
          explanation:
            `Operation ${left.id} saw the write to ${onlyLeft.join(', ')} but not to ${onlyRight.join(', ')}, ` +
            `while operation ${right.id} saw the opposite.`,
          operations: [left.id, right.id],
        });
      }
    }
  }
  return { problems, details: { reads, forks: problems.length } };
}

/** Returns the keys that are set in `left` but not in `right`, or undefined if the two have conflicting values. */
function keysOnlyIn(left: Snapshot, right: Snapshot): string[] | undefined {
  const keys: string[] = [];
  for (const [key, value] of left.values) {
    const other = right.values.get(key);
    if (value === null) continue;
    if (other === null) keys.push(key);
    else if (canonicalText(value) !== canonicalText(other)) return undefined;
  }
  return keys;
}

function stepsOf(value: unknown): [f: string, key: unknown, value: unknown][] {
  if (!Array.isArray(value)) return [];
  return value.filter(Array.isArray).map(([f, key, held]) => [String(f).replace(/^:/, ''), key, held]);
}

/**
 * `comments` (jepsen.cockroach.comments): a read that sees a write must also see every write that completed before that
 * write was called.
 */
export function checkComments(operations: readonly ParsedOperation[]): JepsenVerdict {
  const writes = operations
    .filter(({ f }) => f === 'write')
    .map((write) => ({ ...write, text: canonicalText(write.argument) }));
  const writeOf = new Map(writes.map((write) => [write.text, write]));
  const reads = operations.filter(isCompletedRead);
  const problems = reads.flatMap((read): JepsenProblem[] => {
    const seen = new Set(elementsOf(read).map(canonicalText));
    for (const text of seen) {
      const write = writeOf.get(text);
      const missing =
        write &&
        writes.find(
          (other) => other.outcome === 'ok' && other.returnedOrder < write.invokedOrder && !seen.has(other.text),
        );
      if (missing === undefined) continue;
      const explanation = `Operation ${read.id} saw ${text} but not ${missing.text}, which was written earlier.`;
      return [{ explanation, operations: [missing.id, write!.id, read.id] }];
    }
    return [];
  });
  return { problems, details: { reads: reads.length, errors: problems.length } };
}
