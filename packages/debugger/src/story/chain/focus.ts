/**
 * Finds the event for a report's `look at` line. It's never a guess at where the bug is: it's an event in which
 * something is known to have gone wrong, and many runs have none.
 */
import { NO_EXCEPTION, type Focus } from '@barksim/sim-core';
import type { CrashedFile } from '../../model/run-activity.ts';
import { isAwaitedIn, isNamedBy } from '../../model/trace-facts.ts';
import {
  callOf,
  isFault,
  isLife,
  isUncaught,
  lostFilesOf,
  ownPlaceOf,
  type Fact,
  type FactsOfRun,
  type StepFact,
} from '../facts/facts.ts';
import { has, isIdentifier } from '../facts/values.ts';
import type { Causes } from './causes.ts';
import { findUnanswered, type Symptoms } from './symptoms.ts';

/** The fact that the report marks with `>`, and the location of the code behind it. */
export interface Mark {
  readonly fact: Fact;
  readonly focus: Focus;
}

/**
 * Never picks the `tester` node, because it only runs the checks. `lastLoss` is the restart in which the last copy of a
 * missing value disappeared from the nodes' state.
 */
export function findFocus(run: Symptoms, causes: Causes, lastLoss: Fact | undefined): Mark | undefined {
  return [
    ...findThrow(run, causes).map((fact) => markOf(fact, run)),
    ...findBrokenRule(run).map((fact) => markOf(fact, run)),
    ...findHangs(run),
    ...findDataLoss(run, lastLoss).map((fact) => markOf(fact, run)),
    ...findHitCall(run, causes).map((fact) => markOf(fact, run)),
  ].find(({ focus }) => focus.node !== run.tester);
}

/** Returns the exception or exit that is the violation. */
function findThrow({ violation: { property, eventIndex }, steps }: FactsOfRun, { facts }: Causes): Fact[] {
  if (property === NO_EXCEPTION) return steps.in(eventIndex).slice(-1);
  const own = facts.filter(({ at }) => at.eventIndex === eventIndex);
  return [...own.filter((fact) => isLife(fact) && fact.change.type === 'own-exit'), ...own.filter(isUncaught)];
}

/** Returns the step in which a server broke a rule. Harm only shows long after its cause, so its step says nothing. */
function findBrokenRule({ violation: { harm, eventIndex }, steps }: FactsOfRun): Fact[] {
  const violating = harm === undefined && !steps.isStandstill ? steps.in(eventIndex).slice(-1) : [];
  return [...steps.lastRuleBreak(), ...violating].filter(({ node }) => steps.showsState(node) && !steps.isClient(node));
}

/** Marks the line at which the handler of an unanswered request stopped, or else the call that never ends. */
function findHangs(run: Symptoms): Mark[] {
  const { violation, ending } = run;
  const inHandlers = findUnanswered(run).flatMap((fact) => {
    const { target: node, title: handler, handlerPlaces: [place] = [] } = fact.call;
    return place === undefined ? [] : { fact, focus: { eventIndex: fact.arrival!.eventIndex, node, handler, place } };
  });
  const named = ending.filter(({ call, end }) => !end && (isAwaitedIn(violation, call) || isNamedBy(violation, call)));
  return [...inHandlers, ...named.map((fact) => markOf(fact, run))];
}

/** Returns the crash that lost a value that the violation is about, from a node's state or from a file. */
function findDataLoss({ facts, values }: FactsOfRun, lastLoss: Fact | undefined): Fact[] {
  const ids = values.filter(isIdentifier);
  const loses = ({ path, before, after }: CrashedFile): boolean =>
    ids.some((id) => has(path, id) || (has(before ?? '', id) && !has(after ?? '', id)));
  const ofFiles = facts.filter((fact) => isLife(fact) && lostFilesOf(fact).some(loses));
  return lastLoss === undefined ? ofFiles.slice(-1) : [lastLoss];
}

/** Returns the call that a fault hit, if that was the run's only fault. */
function findHitCall({ facts, steps }: FactsOfRun, causes: Causes): Fact[] {
  const [fault, ...others] = facts.filter(isFault);
  const isOnly = others.length === 0 && steps.model.timeline.plan.interventions === undefined;
  return isOnly ? causes.factFor(causes.effects.targetedCalls.get(fault!)?.call) : [];
}

function markOf(fact: Fact, run: FactsOfRun): Mark {
  const call = callOf(fact);
  const source = isLife(fact) ? fact.change : fact;
  const sourcePlace = 'place' in source ? source.place : undefined;
  const place = call ? ownPlaceOf(call) : sourcePlace;
  const { eventIndex } = call?.start ?? fact.at;
  const handler = fact.kind === 'step' ? nameTrigger(fact, run) : nameRequest(fact, run);
  return {
    fact,
    focus: { eventIndex, node: (call ?? fact).node, ...(handler && { handler }), ...(place && { place }) },
  };
}

/** Names the message, timer or restart that a step handled. Packets and a process's timers have no useful name. */
function nameTrigger({ node, change, event: { header } }: StepFact, { steps }: FactsOfRun): string | undefined {
  if (change.hasBooted) return change.before === undefined ? 'a boot' : 'a restart';
  const { kind, type } = header;
  if (steps.isProcess(node)) {
    const name = kind === 'message' ? steps.model.nodes.nameMessage(header) : type;
    return name === type ? undefined : name;
  }
  if (kind === 'sync') return 'a finished sync';
  return kind === 'timer' ? `the ${type} timer` : type;
}

/** Names the request that a process is known to have been handling when it made a call or exited. */
function nameRequest(fact: Fact, { activity }: FactsOfRun): string | undefined {
  const request = isLife(fact) && fact.change.type === 'own-exit' ? fact.change.request : callOf(fact)?.parent;
  return activity.calls.find(({ id }) => id === request)?.title;
}
