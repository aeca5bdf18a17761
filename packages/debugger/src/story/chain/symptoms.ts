/** Finds where to start searching for causes: the calls and events that triggered the violation or appear in it. */
import { SECOND, type ReportedViolation } from '@barksim/sim-core';
import { hasSubject, isAwaitedIn, isNamedBy, queriedNamesOf, transactionsNamedBy } from '../../model/trace-facts.ts';
import { isWrite, tablesOf } from '../facts/accesses.ts';
import {
  essential,
  isEchoOf,
  isFault,
  isLife,
  isNetworkCall,
  toTrail,
  transactionOf,
  type CallFact,
  type Fact,
  type FactsOfRun,
  type LifeFact,
  type Series,
  type StepFact,
  type Trail,
} from '../facts/facts.ts';
import { familyOf, untilOf } from '../facts/fault-effects.ts';
import type { Steps } from '../facts/steps.ts';
import { wordsIn } from '../facts/values.ts';
import { isRemark, type Causes } from './causes.ts';
import { followIdentifiers, followInCalls, followWrites, type Life } from './value-life.ts';

const MAX_WAITING = 2;

export interface Symptoms extends FactsOfRun {
  /** The calls that are still waiting, and the calls that triggered the violation. */
  readonly ending: readonly CallFact[];
}

/** Returns the network calls that triggered the violation or were still waiting for a reply when it happened. */
export function findEnding(facts: readonly Fact[], violation: ReportedViolation): CallFact[] {
  const { eventIndex, atMicros, evidence, nodes, seen } = violation;
  const calls = facts.filter(isNetworkCall);
  const open = calls.filter(({ at, end, orphaned }) => !end && !orphaned && atMicros - at.atMicros > SECOND);
  // A stream or blocking read only matters if it could be holding up another call.
  const isStuck = ({ isIdle, call }: CallFact): boolean => !isIdle && call.partialReply === undefined;
  const waiting = open.filter(({ node, call }) =>
    open.some((other) => isStuck(other) && other.node === node && other.call.target === call.target),
  );
  // A final check logs its failure before the deadline turns it into a violation.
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

/** Returns the calls that are still pending at the violation, although their server got them and hasn't crashed. */
export function findUnanswered({ violation, facts, ending }: Symptoms): CallFact[] {
  const lives = facts.filter(({ kind, at }) => kind === 'life' && at.eventIndex < violation.eventIndex);
  return ending.filter(({ arrival, end, call, isIdle }) => {
    if (isIdle || arrival === undefined || arrival.eventIndex === violation.eventIndex) return false;
    // A stream may stay open on purpose.
    const isStream = call.partialReply !== undefined && !isNamedBy(violation, call);
    const hasReply = end === undefined ? isStream : call.end!.reply !== undefined;
    return !hasReply && !lives.some(({ node, at }) => node === call.target && at.order > arrival.order);
  });
}

export interface Roots extends Life {
  /** The handler calls that the story always shows, such as the one that caused the violation. */
  readonly shown: readonly StepFact[];
}

export function findRoots(run: FactsOfRun, causes: Causes, ending: Series): Roots {
  const { violation, nodeNames, steps, values } = run;
  const showsState = (node: string): boolean => steps.showsState(node);
  const stepsIn = (index: number | undefined): StepFact[] => steps.in(index).filter(({ node }) => showsState(node));
  const words = wordsIn(violation.seen);
  const named =
    violation.nodes.length > 0 ? violation.nodes : [...new Set(words)].filter((word) => nodeNames.includes(word));
  const conflicting = stepsIn(violation.evidence);
  const shown = [...(steps.isStandstill ? [] : stepsIn(violation.eventIndex)), ...conflicting];
  const write = followWrites(steps);
  const life = write ?? followIdentifiers(steps, values);
  const ofSteps = write?.trails ?? [...shown.map(essential), ...life.trails, ...followState(steps, named, conflicting)];
  const hasSteps = ofSteps.length > 0;
  // If the check read node state rather than replies, calls are only indirect causes.
  const distance = hasSteps && ending.length === 0 ? 1 : 0;
  const ofCalls = findCalls(run, causes, ending, hasSteps).map((facts) => ({ facts, distance }));
  return { trails: [...ofSteps, ...ofCalls], shown: [...shown, ...steps.lastRuleBreak()], lastLoss: life.lastLoss };
}

/** Explains a bad state by following the latest changes to the values that the check read. */
function followState(steps: Steps, named: readonly string[], conflicting: readonly StepFact[]): Trail[] {
  const checked = steps.findChecked();
  const read = new Set(checked.map(({ facts }) => facts[0]!.node));
  const possible = read.size > 0 && !steps.isStandstill ? [...read] : steps.model.nodes.names;
  const nodes = (named.length > 0 ? named : possible).filter((node) => steps.showsState(node));
  const isInvolved = ({ facts }: Trail): boolean => nodes.includes(facts[0]!.node);
  // There is no need to guess if the violation already points to a conflicting event.
  const unread = nodes.filter((node) => conflicting.length === 0 && !read.has(node) && !steps.isClient(node));
  const lastStepsOf = (names: readonly string[]): Series[] => steps.lastOfEachType(names).map((step) => [step]);
  const guesses = [...unread.flatMap((node) => steps.memoryOf(node, Infinity)), ...lastStepsOf(unread)];
  return [
    ...checked.map((trail) => ({ ...trail, distance: isInvolved(trail) ? 0 : 1 / 2 })),
    ...(steps.isStandstill ? [...lastStepsOf(nodes).map(toTrail), ...findLastChanges(steps)] : []),
    ...guesses.map((facts) => ({ facts, distance: 1 })),
  ];
}

/** Returns each server's last restart and last change to each field, however old, to explain why a system is stuck. */
function findLastChanges(steps: Steps): Trail[] {
  const servers = steps.model.nodes.names.filter((node) => steps.showsState(node) && !steps.isClient(node));
  const lasts = servers.flatMap((node) => steps.memoryOf(node, Infinity)).map(([step]) => step!);
  return lasts.map((step) => ({ facts: [step], origin: step.at.eventIndex, distance: step.change.hasBooted ? 1 : 2 }));
}

/** Returns the calls, statements and output that the violation is about. */
function findCalls(run: FactsOfRun, causes: Causes, ending: Series, hasSteps: boolean): Series[] {
  const { violation, nodeNames, tester } = run;
  const latest = causes.facts.toReversed();
  const checked = queriedNamesOf(violation);
  const transactions = transactionsNamedBy(violation).map((key) =>
    latest.filter((fact) => transactionOf(fact) === key).slice(0, 1),
  );
  const writers = latest.filter((fact) => isWrite(fact) && tablesOf(fact).some(({ table }) => checked.includes(table)));
  const followed = run.values.flatMap((value) => followInCalls(causes.facts, value));
  const subject = [...transactions, ...followed];
  const direct = [...ending.map((fact) => [fact]), ...subject, isEmpty(subject) ? writers : []];
  // Fall back to a node's history if no call leads to the violation, or if the check's message mentions the node.
  const named = hasSubject(violation) ? [] : wordsIn(violation.seen);
  const suspects = nodeNames.filter((node) => {
    if (hasSteps && run.steps.hasAllSteps(node)) return false;
    if (violation.nodes.includes(node)) return ending.length === 0 && transactions.length === 0;
    return named.includes(node) || (isEmpty(direct) && violation.nodes.length === 0);
  });
  return [
    ...direct,
    ...violation.nodes
      .filter((node) => node !== tester && !run.steps.hasAllSteps(node))
      .flatMap((node) => stateOf(causes, node, violation)),
    listExits(causes).filter((exit) => isEmpty(direct) || !isFinishedClient(exit, causes.facts)),
    ...suspects.filter((node) => node !== tester || isEmpty(direct)).flatMap((node) => causes.memoryOf(node)),
  ];
}

function isEmpty(trails: readonly Series[]): boolean {
  return trails.every(({ length }) => length === 0);
}

/** Returns a node's latest output, and any process fault, such as a deploy, that is active at the violation. */
function stateOf(causes: Causes, node: string, { atMicros }: ReportedViolation): Series[] {
  const life = causes.lifeOf(node);
  const acting = life
    .filter(isFault)
    .filter((fault) => fault.targets.includes(node) && familyOf(fault) === 'processes' && untilOf(fault) > atMicros);
  return [life.filter((fact) => fact.node === node && isRemark(fact)), acting.slice(0, 1)];
}

/** Returns the distinct exits that weren't caused by a fault, newest first. */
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
