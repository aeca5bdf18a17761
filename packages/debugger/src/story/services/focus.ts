/** Finds the place to look at in a chain of causes: the reads of a race, or the nearest line that has gone wrong. */
import type { Focus } from '@barksim/sim-core';
import type { EventSentence } from '../../model/run-event.ts';
import { isRead, isWrite, touchSameData } from './accesses.ts';
import type { Causes } from './causes.ts';
import {
  callOf,
  hasMetTrouble,
  isCall,
  isLife,
  isNetworkCall,
  isUncaught,
  ownPlaceOf,
  type CallFact,
  type Fact,
  type StatementFact,
} from './facts.ts';
import { momentOf } from './tell-calls.ts';

/** A fact of the chain, and the place of its code. */
export interface Mark {
  readonly fact: Fact;
  readonly focus: Focus;
}

/** A request has read data, and writes without knowing the write of another one. */
export interface StaleRead {
  readonly read: Fact;
  readonly write: Fact;
  readonly missed: Fact;
}

/**
 * Returns the reads of two requests or transactions that each miss the other's write, the later one first.
 * An uncaught error needs no race to explain it.
 */
export function findRace(chain: ReadonlySet<Fact>, causes: Causes): StaleRead[] {
  if ([...chain].some(isUncaught)) return [];
  const ownerOf = (fact: Fact): Fact | undefined => causes.requestOf(fact) ?? causes.transactionWith(fact)[0];
  const orderOf = (fact: Fact): number => (isCall(fact) ? (fact.arrival ?? fact.at) : fact.at).order;
  const owners = new Set([...chain].map(ownerOf));
  // The client's side of a statement names its table, but no rows.
  const isExact = (fact: Fact): boolean => !isCall(fact) || fact.call.isSql !== true;
  const accesses = causes.facts.filter(
    (fact) => ownerOf(fact) !== undefined && owners.has(ownerOf(fact)) && isExact(fact) && focusOf(fact) !== undefined,
  );
  const isUndone = (write: Fact): boolean => causes.transactionWith(write).slice(-1).some(isRollback);
  const [reads, writes] = [accesses.filter(isRead), accesses.filter((each) => isWrite(each) && !isUndone(each))];
  const findStaleRead = (owner: Fact | undefined, other: Fact | undefined): StaleRead | undefined =>
    reads
      .filter((read) => ownerOf(read) === owner)
      .flatMap((read) => {
        // Others see a write from the end of its transaction.
        const isUnseen = (write: Fact): boolean =>
          orderOf(causes.transactionWith(write).at(-1) ?? write) > orderOf(read);
        const missed = writes.find((each) => ownerOf(each) === other && isUnseen(each) && touchSameData(read, each));
        const write = writes.find((each) => ownerOf(each) === owner && orderOf(each) > orderOf(read));
        return missed && write ? { read, write, missed } : [];
      })
      .at(-1);
  const writers = [...new Set([...chain].filter(isWrite).map(ownerOf))];
  for (const [at, one] of writers.entries())
    for (const other of writers.slice(0, at)) {
      const [first, second] = [findStaleRead(one, other), findStaleRead(other, one)];
      if (first && second) return [first, second].sort((a, b) => orderOf(b.read) - orderOf(a.read));
    }
  return [];
}

function isRollback({ step }: StatementFact): boolean {
  return step.type === 'statement' ? /^\s*rollback\W*$/i.test(step.batch.sql) : step.type !== 'lock-wait';
}

/**
 * Returns the nearest line of a chain without a race. Prefers services to their clients. Among their lines, it prefers
 * an error that nothing catches, then a call that has gone wrong, and then any call. An unanswered request counts with
 * the line of its handler. The tester runs the checks, and so never has the focus.
 */
export function findFocus(
  chain: ReadonlySet<Fact>,
  { facts }: Causes,
  unanswered: readonly CallFact[],
  tester?: string,
): Mark | undefined {
  const services = new Set(facts.filter(isNetworkCall).map(({ call }) => call.target));
  let candidates = [...chain].flatMap((fact) => {
    const { call, arrival } = unanswered.find((each) => each === fact) ?? {};
    const place = call?.handlerPlaces?.[0];
    const focus = place ? { eventIndex: arrival!.eventIndex, node: call.target, place } : focusOf(fact);
    return focus === undefined || focus.node === tester ? [] : { fact, focus };
  });
  const preferences: ((candidate: (typeof candidates)[number]) => boolean)[] = [
    ({ focus }) => focus.place !== undefined,
    ({ focus }) => services.has(focus.node),
    ({ fact }) => isLife(fact) && fact.change.type === 'own-exit' && fact.change.isUncaught,
    ({ fact }) => isUncaught(fact),
    ({ fact }) => hasMetTrouble(fact) || (isCall(fact) && fact.end === undefined),
    ({ fact }) => callOf(fact) !== undefined,
  ];
  for (const prefers of preferences) if (candidates.some(prefers)) candidates = candidates.filter(prefers);
  return candidates[0];
}

/** Returns the event in which the line of a fact runs. */
export function focusOf(fact: Fact): Focus | undefined {
  const call = callOf(fact);
  if (call === undefined && (fact.kind === 'fault' || fact.kind === 'statement')) return undefined;
  const source = isLife(fact) ? fact.change : fact;
  const place = call ? ownPlaceOf(call) : 'place' in source ? source.place : undefined;
  return { eventIndex: (call?.start ?? fact.at).eventIndex, node: (call ?? fact).node, ...(place && { place }) };
}

/** Returns the remark that marks a stale read in a story. */
export function describeStaleRead({ missed }: StaleRead): EventSentence {
  return { text: `stale read: it misses the write at #${(isCall(missed) ? momentOf(missed) : missed.at).eventIndex}` };
}
