/** Picks the most likely location of the bug from a violation's causes. Reports show it on their `look at` line. */
import { NO_EXCEPTION, type Focus } from '@barksim/sim-core';
import type { StatePath } from '@barksim/sim-core/internal';
import { valueAt } from '../../model/value-history.ts';
import { isRead, isWrite, touchSameData } from '../facts/accesses.ts';
import {
  callOf,
  followedBy,
  isFailedOrHit,
  isCall,
  isLife,
  isNetworkCall,
  isUncaught,
  ownPlaceOf,
  type CallFact,
  type Fact,
  type StatementFact,
  type StepFact,
} from '../facts/facts.ts';
import type { Steps } from '../facts/steps.ts';
import type { Causes } from './causes.ts';
import type { Chain } from './chain.ts';

/** A likely cause, which the failure report marks with `>`, and the location of the code behind it. */
export interface Mark {
  readonly fact: Fact;
  readonly focus: Focus;
}

/** A request that read data and then wrote, without seeing another request's write. */
export interface StaleRead {
  readonly read: Fact;
  readonly write: Fact;
  readonly missed: Fact;
}

/**
 * Finds two requests or transactions that each missed the other's write, and returns their reads, the later one first.
 * Returns nothing if the violation's causes (`chain`) include an uncaught error, which is explanation enough.
 */
export function findRace(chain: ReadonlySet<Fact>, causes: Causes): StaleRead[] {
  if ([...chain].some(isUncaught)) return [];
  const ownerOf = (fact: Fact): Fact | undefined => causes.requestOf(fact) ?? causes.transactionWith(fact)[0];
  const orderOf = (fact: Fact): number => (isCall(fact) ? (fact.arrival ?? fact.at) : fact.at).order;
  const owners = new Set([...chain].map(ownerOf));
  // Skip client-side SQL calls, because they identify only the table and not the rows.
  const isExact = (fact: Fact): boolean => !isCall(fact) || fact.call.isSql !== true;
  const accesses = causes.facts.filter(
    (fact) => ownerOf(fact) !== undefined && owners.has(ownerOf(fact)) && isExact(fact) && focusOf(fact) !== undefined,
  );
  const isUndone = (write: Fact): boolean => causes.transactionWith(write).slice(-1).some(isRollback);
  const reads = accesses.filter(isRead);
  const writes = accesses.filter((each) => isWrite(each) && !isUndone(each));
  const findStaleRead = (owner: Fact | undefined, other: Fact | undefined): StaleRead | undefined =>
    reads
      .filter((read) => ownerOf(read) === owner)
      .flatMap((read) => {
        // A write becomes visible when its transaction ends.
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
      const first = findStaleRead(one, other);
      const second = findStaleRead(other, one);
      if (first && second) return [first, second].sort((a, b) => orderOf(b.read) - orderOf(a.read));
    }
  return [];
}

function isRollback({ step }: StatementFact): boolean {
  return step.type === 'statement' ? /^\s*rollback\W*$/i.test(step.batch.sql) : step.type !== 'lock-wait';
}

/**
 * Picks the source line to look at when there is no race. Prefers services to clients, and then looks for uncaught
 * errors, failed calls, concurrent writes and other calls, in that order. For an unanswered request, it picks the
 * handler. The `tester` node is never picked, because it only runs the checks.
 */
export function findFocus(
  chain: ReadonlySet<Fact>,
  causes: Causes,
  unanswered: readonly CallFact[],
  tester?: string,
): Mark | undefined {
  const services = new Set(causes.facts.filter(isNetworkCall).map(({ call }) => call.target));
  let candidates = [...chain].flatMap((fact) => {
    if (causes.blackBoxes.includes(callOf(fact)?.target ?? fact.node) && !services.has(callOf(fact)?.node ?? ''))
      return markInBlackBox(fact);
    const { call, arrival } = unanswered.find((each) => each === fact) ?? {};
    const place = call?.handlerPlaces?.[0];
    const focus = place ? { eventIndex: arrival!.eventIndex, node: call.target, place } : focusOf(fact);
    return focus === undefined || focus.node === tester ? [] : { fact, focus };
  });
  const preferences: ((candidate: Mark) => boolean)[] = [
    ({ focus }) => focus.place !== undefined || causes.blackBoxes.includes(focus.node),
    ({ focus }) => services.has(focus.node),
    ({ fact }) => isLife(fact) && fact.change.type === 'own-exit' && fact.change.isUncaught,
    ({ fact }) => isUncaught(fact),
    ({ fact }) => causes.blackBoxes.includes(fact.node),
    ({ fact }) => isFailedOrHit(fact) || (isCall(fact) && fact.end === undefined),
    ({ fact }) => [...chain].some((other) => overtakes(fact, other, causes)),
    ({ fact }) => callOf(fact) !== undefined,
  ];
  for (const prefers of preferences) if (candidates.some(prefers)) candidates = candidates.filter(prefers);
  return candidates[0];
}

/**
 * Returns a `Mark` if `fact` is a Linux server's exit, data loss or reply. We can't see inside such a server, so these
 * are the only things that we can blame on it.
 */
function markInBlackBox(fact: Fact): Mark[] {
  if (isLife(fact)) return [markOf(fact)];
  if (!isCall(fact) || fact.arrival === undefined || isFailedOrHit(fact)) return [];
  return [{ fact, focus: { eventIndex: fact.arrival.eventIndex, node: fact.call.target } }];
}

/** Whether `write` changes data that another request wrote, while that request is still in progress. */
function overtakes(write: Fact, other: Fact, causes: Causes): boolean {
  const request = causes.requestOf(other);
  if (request?.end === undefined || request === causes.requestOf(write)) return false;
  const isDuring = other.at.order < write.at.order && write.at.order < request.end.order;
  return isDuring && isWrite(write) && isWrite(other) && touchSameData(write, other);
}

/** Picks the step most likely to contain the bug. See "The marked event" in docs/internals/stories.md for the order. */
export function findSuspect(chain: Chain, steps: Steps, culprit: StepFact | undefined): StepFact | undefined {
  const { eventIndex, evidence, property, nodes } = steps.model.violation!;
  const { fates } = steps.narration;
  const isShown = (step: StepFact | undefined): boolean => chain.facts.has(step!);
  const shown = [...chain.visits.keys()].filter((fact) => fact.kind === 'step').filter(isShown);
  if (property === NO_EXCEPTION) return shown[0];
  const isHistory = steps.returns.length > 0;
  // Skip clients, which only observe the problem. Also skip the earlier of two conflicting events, which was correct at
  // the time.
  const ofSystem = shown.filter(({ at, node }) => !steps.isClient(node) && (isHistory || at.eventIndex !== evidence));
  const pathsOf = (step: StepFact): StatePath[] => followedBy(chain.visits.get(step)?.trails ?? []);
  // If a restart undid a change that never reached the disk, blame the step that made the change.
  const undone = ofSystem.flatMap((step) => pathsOf(step).flatMap((path) => steps.findUndone(step, path)));
  const unsynced = [...chain.facts].flatMap((fact) => steps.writersOf(fact));
  const isUnsaved = (step: StepFact): boolean => !step.event.accesses?.diskWrites.size || unsynced.includes(step);
  const hasEffect = (step: StepFact): boolean => {
    const { event, change, sentences } = step;
    const isCopy = (path: StatePath): boolean =>
      Object.values(event.header.data ?? {}).includes(valueAt(change.after, path));
    const isDescribed = sentences.some(({ isPlain }) => !isPlain || event.accesses === undefined);
    return isDescribed || fates.sentBy(event.index).length > 0 || !pathsOf(step).every(isCopy);
  };
  // A client's result is one step further from the bad value than a check that reads it directly.
  const limit = steps.in(eventIndex).some(({ node }) => steps.isClient(node)) ? 2 : 1;
  const direct = ofSystem.filter((step) => chain.visits.get(step)!.distance < limit && pathsOf(step).length > 0);
  const violating = ofSystem.filter(({ at }) => at.eventIndex === eventIndex);
  const suspect = [
    ...steps.lastRuleBreak(),
    // Protocols with a narrator have rules that check individual steps, so the violating step is usually at fault.
    ...violating.filter(({ sentences }) => sentences.some(({ isNarrated }) => isNarrated)),
    ...ofSystem.filter((step) => undone.includes(step) && isUnsaved(step)),
    ...direct.filter(({ at }) => fates.describeArrival(at.eventIndex) !== ''),
    culprit,
    ...violating.filter(({ node }) => nodes.includes(node)),
    ...ofSystem.filter((step) => hasEffect(step) && step.change.before !== step.change.after),
    ...ofSystem,
    ...shown,
  ].find(isShown);
  // Mark where a process received its message, because its state might change only after it has waited for the disk.
  const isProcess = suspect !== undefined && steps.isProcess(suspect.node);
  const start = isProcess ? steps.narration.findTrigger(suspect.event, suspect.node) : undefined;
  return steps.in(start?.i).find(isShown) ?? suspect;
}

export function markOf(fact: Fact): Mark {
  return { fact, focus: focusOf(fact)! };
}

/** Returns the event, node and source line that produced `fact`, or undefined if no program code did. */
function focusOf(fact: Fact): Focus | undefined {
  const call = callOf(fact);
  if (call === undefined && (fact.kind === 'fault' || fact.kind === 'statement')) return undefined;
  const source = isLife(fact) ? fact.change : fact;
  const sourcePlace = 'place' in source ? source.place : undefined;
  const place = call ? ownPlaceOf(call) : sourcePlace;
  return { eventIndex: (call?.start ?? fact.at).eventIndex, node: (call ?? fact).node, ...(place && { place }) };
}
