/**
 * Looks for two or three operations that contradict each other, on a key that is only appended to and read. This
 * catches most incorrect histories of that kind without a search, but a history that passes can still be incorrect.
 *
 * Since the value only grows, every read must be a prefix of every longer read. Reads are also checked for missing,
 * duplicated and reordered appends, but only for strings that were appended exactly once.
 */
import { describeWithoutKey as describe } from '../history/describe-operation.ts';
import { byReturn, isPending, type Operation } from '../history/operation.ts';
import { contradiction, type Contradiction } from '../linearizability/value-flow.ts';
import { isRead } from '../models/registers.ts';
import { countWrites, Splitter, type ValueNumbers } from './append-order.ts';

interface Read {
  readonly operation: Operation;
  readonly value: string;
  /** The appended strings that make up the value. */
  readonly texts: readonly string[];
}

type Appends = ReadonlyMap<string, Operation>;

/**
 * Finds a contradiction, if any. Gives up if the key has other kinds of operations, or if a value can't be split
 * unambiguously into the appended strings.
 */
export function findAppendContradiction(
  operations: readonly Operation[],
  initial: unknown,
  numbers: ValueNumbers,
): Contradiction | undefined {
  const appending = operations.filter((operation) => !isRead(operation));
  if ((initial ?? '') !== '' || appending.some(({ f }) => f !== 'append')) return undefined;
  const writes = countWrites(operations);
  if (writes === undefined) return undefined;
  const splitter = new Splitter(writes, numbers);
  const unique = appending.filter(({ value }) => writes.get(value as string) === 1);
  const appends = new Map(unique.map((append) => [append.value as string, append]));
  const reads: Read[] = [];
  for (const operation of operations) {
    if (!isRead(operation) || isPending(operation)) continue;
    const value = operation.result ?? '';
    const texts = typeof value === 'string' ? splitter.split(value)?.texts : undefined;
    if (texts === undefined)
      return contradiction([operation], `${describe(operation)} returned text that was never appended.`);
    reads.push({ operation, value: value as string, texts });
  }
  return (
    findImpossibleText(reads, appends) ??
    findDifferentPrefixes(reads) ??
    findStaleRead(reads) ??
    findMissingText(reads, appends) ??
    findWrongOrder(reads, appends)
  );
}

/** Finds a read that contains a string twice, or before it was appended. */
function findImpossibleText(reads: readonly Read[], appends: Appends): Contradiction | undefined {
  for (const { operation, texts } of reads) {
    const known = texts.filter((text) => appends.has(text));
    if (new Set(known).size < known.length)
      return contradiction([operation], `${describe(operation)} repeats a string that was appended only once.`);
    const later = known
      .map((text) => appends.get(text)!)
      .find((append) => append.invokedOrder > operation.returnedOrder);
    if (later === undefined) continue;
    const explanation = `${describe(operation)} returned text before it was appended by ${describe(later)}.`;
    return contradiction([operation, later], explanation);
  }
  return undefined;
}

function findDifferentPrefixes(reads: readonly Read[]): Contradiction | undefined {
  const byLength = reads.toSorted((left, right) => left.value.length - right.value.length);
  for (const [index, longer] of byLength.entries()) {
    const shorter = byLength[index - 1];
    if (shorter === undefined || longer.value.startsWith(shorter.value)) continue;
    const pair = [shorter.operation, longer.operation];
    return contradiction(pair, `Two reads disagree on the order of appends: ${pair.map(describe).join('; ')}.`);
  }
  return undefined;
}

/** Finds a read that returned a shorter value than an earlier read. */
function findStaleRead(reads: readonly Read[]): Contradiction | undefined {
  const byEnd = reads.toSorted((left, right) => byReturn(left.operation, right.operation));
  let returned = 0;
  let longest: Read | undefined;
  for (const read of reads) {
    for (; byEnd[returned]!.operation.returnedOrder < read.operation.invokedOrder; returned += 1)
      if (longest === undefined || byEnd[returned]!.value.length > longest.value.length) longest = byEnd[returned];
    if (longest === undefined || longest.value.length <= read.value.length) continue;
    const earlier = describe(longest.operation);
    const explanation = `${describe(read.operation)} returned a shorter value than an earlier read: ${earlier}.`;
    return contradiction([longest.operation, read.operation], explanation);
  }
  return undefined;
}

/** Finds a read that is missing an append that completed before the read was called. */
function findMissingText(reads: readonly Read[], appends: Appends): Contradiction | undefined {
  for (const { operation, texts } of reads) {
    const seen = new Set(texts);
    for (const [text, append] of appends) {
      if (append.returnedOrder >= operation.invokedOrder || seen.has(text)) continue;
      return contradiction(
        [append, operation],
        `${describe(operation)} is missing an earlier append: ${describe(append)}.`,
      );
    }
  }
  return undefined;
}

/** Finds a read that shows append B without append A before it, even though A returned before B was called. */
function findWrongOrder(reads: readonly Read[], appends: Appends): Contradiction | undefined {
  const longest = reads.toSorted((left, right) => right.value.length - left.value.length)[0];
  if (longest === undefined) return undefined;
  const index = new Map(longest.texts.map((text, at) => [text, at]));
  for (const [text, first] of appends) {
    for (const [at, other] of longest.texts.entries()) {
      const second = appends.get(other);
      if (second === undefined || first.returnedOrder >= second.invokedOrder || (index.get(text) ?? Infinity) < at)
        continue;
      return contradiction(
        [first, second, longest.operation],
        `${describe(longest.operation)} contradicts the order of two appends: ` +
          `${describe(first)} returned before ${describe(second)} was called.`,
      );
    }
  }
  return undefined;
}
