/** Finds where the chain of causes begins: the facts that a violation is a reaction to, or is about. */
import { SECOND, type ReportedViolation } from '@barksim/sim-core';
import { isAwaitedIn, isNamedBy, queriedNamesOf, transactionsNamedBy } from '../../model/trace-facts.ts';
import { findErasure, isWrite, tablesOf } from './accesses.ts';
import { isRemark, type Causes, type Trail } from './causes.ts';
import {
  callOf,
  isCall,
  isEchoOf,
  isFault,
  isFileCall,
  isLife,
  isNetworkCall,
  isUncaught,
  transactionOf,
  type CallFact,
  type Fact,
  type FactsOfRun,
  type LifeFact,
} from './facts.ts';
import { familyOf, untilOf } from './fault-effects.ts';
import { carries, isIdentifier, sends, valuesBegunBy, wordsIn } from './values.ts';

const MAX_WAITING = 2;

/** Returns the calls that still wait, and those that the violation is a reaction to. */
export function findEnding(facts: readonly Fact[], violation: ReportedViolation): CallFact[] {
  const { eventIndex, atMicros, evidence, nodes, seen } = violation;
  const calls = facts.filter(isNetworkCall);
  const open = calls.filter(({ at, end, orphaned }) => !end && !orphaned && atMicros - at.atMicros > SECOND);
  // A stream, or a call that waits for data, only matters if it may hold up another one.
  const isStuck = ({ isIdle, call }: CallFact): boolean => !isIdle && call.partialReply === undefined;
  const waiting = open.filter(({ node, call }) =>
    open.some((other) => isStuck(other) && other.node === node && other.call.target === call.target),
  );
  // A final check notes its problem before the deadline reports it.
  const report = facts.findLast((fact) => fact.kind === 'note' && isEchoOf(seen, fact));
  const causes = [eventIndex, evidence, report?.at.eventIndex].flatMap(
    (index) => calls.findLast(({ arrival, end }) => [arrival, end].some((at) => at && at.eventIndex === index)) ?? [],
  );
  const last = calls.findLast(({ node, end }) => nodes.includes(node) && end !== undefined);
  const named = calls.findLast(({ arrival, end, call }) => arrival && !end && isNamedBy(violation, call));
  const awaited = calls.find(({ end, orphaned, call }) => !end && !orphaned && isAwaitedIn(violation, call));
  return [
    ...[named, awaited].filter((fact) => fact !== undefined),
    ...waiting.slice(0, nodes.length === 0 ? MAX_WAITING : 0),
    ...(causes.length === 0 && !awaited && last ? [last] : causes),
  ];
}

/** Returns the trails that begin at the violation. */
export function findTrails(run: FactsOfRun, causes: Causes, ending: readonly Fact[]): Trail[] {
  const { violation, nodeNames, tester } = run;
  const latest = causes.facts.toReversed();
  const checked = queriedNamesOf(violation);
  const transactions = transactionsNamedBy(violation).map((key) =>
    latest.filter((fact) => transactionOf(fact) === key).slice(0, 1),
  );
  const writers = latest.filter((fact) => isWrite(fact) && tablesOf(fact).some(({ table }) => checked.includes(table)));
  const followed = causes.values.flatMap((value) => followValue(causes.facts, value));
  const subject = [...transactions, ...followed];
  const direct = [...ending.map((fact) => [fact]), ...subject, isEmpty(subject) ? writers : []];
  // The memory of a node explains a violation that no call leads to, or a check that names the node in its message.
  const named = (violation.about ?? []).length === 0 ? wordsIn(violation.seen) : [];
  const suspects = nodeNames.filter((node) => {
    if (violation.nodes.includes(node)) return ending.length === 0 && transactions.length === 0;
    return named.includes(node) || (isEmpty(direct) && violation.nodes.length === 0);
  });
  return [
    ...direct,
    ...violation.nodes.filter((node) => node !== tester).flatMap((node) => stateOf(causes, node, violation)),
    listExits(causes).filter((exit) => isEmpty(direct) || !isFinishedClient(exit, causes.facts)),
    ...suspects.filter((node) => node !== tester || isEmpty(direct)).flatMap((node) => causes.memoryOf(node)),
  ];
}

function isEmpty(trails: readonly Trail[]): boolean {
  return trails.every(({ length }) => length === 0);
}

/** Returns what a node has printed last, and the fault that acts on its process at the violation, such as a deploy. */
function stateOf(causes: Causes, node: string, { atMicros }: ReportedViolation): Trail[] {
  const life = causes.lifeOf(node);
  const acting = life
    .filter(isFault)
    .filter((fault) => fault.targets.includes(node) && familyOf(fault) === 'processes' && untilOf(fault) > atMicros);
  return [life.filter((fact) => fact.node === node && isRemark(fact)), acting.slice(0, 1)];
}

/** Returns each kind of exit that no fault has caused, the last first. */
function listExits({ effects }: Causes): LifeFact[] {
  return effects.outages
    .flatMap(({ facts }) => (facts.some(isFault) ? [] : facts.filter(isLife)))
    .filter(({ change }) => change.type === 'own-exit' && change.isEssential)
    .reverse();
}

function isFinishedClient({ node, change }: LifeFact, facts: readonly Fact[]): boolean {
  return (
    'code' in change && change.code === 0 && !facts.some((fact) => isNetworkCall(fact) && fact.call.target === node)
  );
}

/** Returns the writes that have sent a value, the other calls with it, and the losses and erasures of files with it. */
function followValue(facts: readonly Fact[], value: string): Trail[] {
  const carriers = facts.filter((fact) => carries(fact, value)).reverse();
  const calls = carriers.filter((fact) => callOf(fact) !== undefined || fact.kind === 'statement');
  const sent = calls.filter((fact) => !isFileCall(fact));
  const saved = calls.filter(isCall).find(({ call }) => call.file?.action === 'write');
  const erasure = saved === undefined ? [] : findErasure(facts, saved);
  const writes = sent.filter((fact) => isWrite(fact));
  // A reply may hand out another value for this one, such as the token of a lease.
  const tokens = writes.filter(isCall).flatMap((fact) => valuesBegunBy(fact, facts));
  return [
    writes,
    sent.filter((fact) => !writes.includes(fact)).slice(0, 1),
    facts.filter((fact) => isNetworkCall(fact) && tokens.some((token) => sends(fact, token))).reverse(),
    carriers.filter((fact) => fact.kind === 'life'),
    ...(erasure.length === 0 ? [] : [saved!, ...erasure].map((fact) => [fact])),
    // If no call shows an identifier, a step or the output is its only trace.
    sent.length === 0 && isIdentifier(value) ? carriers.filter((fact) => !isUncaught(fact)).slice(0, 1) : [],
  ];
}
