/** Jepsen's `set`, `set-full` and `unique-ids` checks (jepsen.checker). */
import { canonicalText } from '../history/canonical-text.ts';
import { byReturn } from '../history/operation.ts';
import type { ParsedOperation } from '../readers/history-event.ts';
import { elementsOf, isCompletedRead, type JepsenProblem, type JepsenVerdict } from './jepsen-verdict.ts';

/**
 * The `set` check: clients add elements, then read the set at the end. That read must contain every acknowledged
 * element, and only elements that a client tried to add.
 */
export function checkSet(operations: readonly ParsedOperation[]): JepsenVerdict {
  const final = operations.filter(isCompletedRead).sort(byReturn).at(-1);
  if (final === undefined) return { undecided: 'no read of the set succeeded' };
  const adds = operations.filter(({ f }) => f === 'add');
  const seen = new Set(elementsOf(final).map(canonicalText));
  const attempted = new Set(adds.map(({ argument }) => canonicalText(argument)));
  const acknowledged = adds.filter(({ outcome }) => outcome === 'ok');
  const lost = acknowledged.filter(({ argument }) => !seen.has(canonicalText(argument)));
  const unexpected = [...seen].filter((text) => !attempted.has(text));
  const recovered = adds.filter(({ outcome, argument }) => outcome !== 'ok' && seen.has(canonicalText(argument)));
  const problems: JepsenProblem[] = [];
  if (lost.length > 0) {
    const elements = listOf(lost.map(({ argument }) => canonicalText(argument)));
    problems.push({
      explanation: `Acknowledged elements are missing from the final read (operation ${final.id}): ${elements}.`,
      operations: [lost[0]!.id, final.id],
    });
  }
  if (unexpected.length > 0) {
    const elements = listOf(unexpected);
    problems.push({
      explanation: `The final read (operation ${final.id}) returned elements that were never added: ${elements}.`,
      operations: [final.id],
    });
  }
  const details = {
    attempts: attempted.size,
    acknowledged: acknowledged.length,
    seen: seen.size,
    lost: lost.length,
    unexpected: unexpected.length,
    recovered: recovered.length,
  };
  return { problems, details };
}

interface ElementState {
  readonly add: ParsedOperation;
  /** When an add or a read first confirmed that the element was in the set. Infinity if none did. */
  known: number;
  /** The most recently invoked reads that did and didn't contain the element. */
  lastPresent: ParsedOperation | undefined;
  lastAbsent: ParsedOperation | undefined;
}

/**
 * The `set-full` check, which looks at every read. An element counts as lost if it was known to be in the set but is
 * missing from the latest read. A read must not return an element twice.
 */
export function checkSetFull(operations: readonly ParsedOperation[]): JepsenVerdict {
  const states = new Map<string, ElementState>();
  for (const add of operations) {
    if (add.f !== 'add') continue;
    const known = add.outcome === 'ok' ? add.returnedOrder : Infinity;
    states.set(canonicalText(add.argument), { add, known, lastPresent: undefined, lastAbsent: undefined });
  }
  const problems: JepsenProblem[] = [];
  for (const read of operations.filter(isCompletedRead)) {
    const elements = Map.groupBy(elementsOf(read), canonicalText);
    const repeated = [...elements].filter(([, copies]) => copies.length > 1).map(([text]) => text);
    if (repeated.length > 0) {
      const explanation = `Operation ${read.id} returned elements more than once: ${listOf(repeated)}.`;
      problems.push({ explanation, operations: [read.id] });
    }
    for (const [text, state] of states) {
      if (state.add.invokedOrder > read.returnedOrder) continue;
      if (elements.has(text)) {
        state.known = Math.min(state.known, read.returnedOrder);
        if (!isAfter(state.lastPresent, read)) state.lastPresent = read;
      } else if (!isAfter(state.lastAbsent, read)) state.lastAbsent = read;
    }
  }
  const present = [...states.values()].filter(
    ({ lastPresent, lastAbsent }) => lastPresent !== undefined && isAfter(lastPresent, lastAbsent),
  );
  const lost = [...states.values()].filter(
    ({ known, lastPresent, lastAbsent }) =>
      lastAbsent !== undefined && isAfter(lastAbsent, lastPresent) && known < lastAbsent.invokedOrder,
  );
  if (lost.length > 0) {
    const [{ add, lastAbsent }] = lost as [ElementState];
    const elements = listOf(lost.map((state) => canonicalText(state.add.argument)));
    problems.unshift({
      explanation: `Elements that were in the set are missing from the latest reads: ${elements}.`,
      operations: [add.id, lastAbsent!.id],
    });
  }
  const stable = present.length;
  const details = { attempts: states.size, stable, lost: lost.length, neverRead: states.size - stable - lost.length };
  if (problems.length === 0 && stable === 0)
    return { undecided: 'no element was present in the latest reads', details };
  return { problems, details };
}

/** Whether `read` was called after `other`, or `other` does not exist. */
function isAfter(read: ParsedOperation | undefined, other: ParsedOperation | undefined): boolean {
  return read !== undefined && (other === undefined || read.invokedOrder > other.invokedOrder);
}

/** `unique-ids`: no two `generate` operations return the same id. */
export function checkUniqueIds(operations: readonly ParsedOperation[]): JepsenVerdict {
  const attempts = operations.filter(({ f }) => f === 'generate');
  const acknowledged = attempts.filter(({ outcome }) => outcome === 'ok');
  const problems = [...Map.groupBy(acknowledged, ({ result }) => canonicalText(result))]
    .filter(([, members]) => members.length > 1)
    .map(([text, members]): JepsenProblem => {
      const ids = members.map(({ id }) => id);
      return { explanation: `${ids.length} operations returned the id ${text}: ${ids.join(', ')}.`, operations: ids };
    });
  const details = { attempted: attempts.length, acknowledged: acknowledged.length, duplicated: problems.length };
  return { problems, details };
}

const MAX_LISTED = 10;

function listOf(texts: readonly string[]): string {
  const listed = texts.slice(0, MAX_LISTED).join(', ');
  return texts.length > MAX_LISTED ? `${listed} and ${texts.length - MAX_LISTED} more` : listed;
}
