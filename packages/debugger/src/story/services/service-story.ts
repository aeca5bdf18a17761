/** Tells the failure of services as a chain of causes: calls, rows, files, output, and the faults that they meet. */
import { formatMicros, type Micros, type Story } from '@barksim/sim-core';
import type { RunCall } from '../../model/run-activity.ts';
import type { EventSentence, PlacedSentence } from '../../model/run-event.ts';
import { describeUntoldFaults } from '../describe-faults.ts';
import { describeAftermath } from './aftermath.ts';
import { Causes } from './causes.ts';
import { walkBack } from './chain.ts';
import { isCall, isFault, isNetworkCall, patternOf, type CallFact, type Fact, type FactsOfRun } from './facts.ts';
import { describeOmission, findFirstDifference, type Difference } from './first-difference.ts';
import { describeStaleRead, findFocus, findRace, focusOf } from './focus.ts';
import { describeLostConnections, findLastLosses } from './lost-connections.ts';
import { findOverlap } from './overlap.ts';
import { describeHandler, describeHoldings, describeOpenStep, findUnanswered } from './stuck-nodes.ts';
import { findEnding, findTrails } from './symptoms.ts';
import type { ToldLine } from './tell-calls.ts';
import { Teller } from './teller.ts';
import { carries, sends } from './values.ts';

export interface ServiceRun extends FactsOfRun {
  readonly isShrunk: boolean;
  /** The end of the activity. Default: the violation. */
  readonly endMicros?: Micros;
  /** The calls of the same run without faults, if they are known. */
  readonly healthyCalls: readonly RunCall[] | undefined;
}

export interface ServiceStory extends Pick<Story, 'overlap' | 'focus' | 'rival'> {
  readonly lines: readonly PlacedSentence[];
  /** The values that the violation reports. */
  readonly values: readonly string[];
}

export function tellServices(run: ServiceRun): ServiceStory {
  const { facts, activity, violation, healthyCalls, tester } = run;
  const { eventIndex, atMicros } = violation;
  const endMicros = run.endMicros ?? atMicros;
  const causes = new Causes(run);
  const { values } = causes;
  const ending = findEnding(facts, violation);
  const losses = findLastLosses(activity, endMicros);
  const difference = healthyCalls && findFirstDifference(facts, healthyCalls, values);
  const overlap = findOverlap(run, causes);
  const symptoms = { violation, facts, ending, difference };
  const unanswered = findUnanswered(symptoms);
  const known = [...ending, ...(overlap?.calls ?? [])].flatMap((fact) => causes.toldAs(fact.call));
  const differing = causes.toldAs(difference?.fact?.call);

  const teller = new Teller(run, values);
  for (const fact of new Set(ending)) teller.addRemark(fact, describeMissingValue(fact, causes));
  for (const fact of new Set(unanswered)) teller.addRemark(fact, describeHandler(fact.call));
  for (const fact of differing)
    teller.addRemark(fact, { text: `first difference: without faults -> ${difference!.text}` });

  const faults = facts.filter(isFault);
  // A shrunk run needs all its faults.
  const needed = faults.filter(
    (fault) =>
      run.isShrunk || faults.length === 1 || losses.some(({ connection }) => fault.broken?.includes(connection)),
  );
  const firsts = needed.filter((fault) => fault === needed.find((other) => patternOf(other) === patternOf(fault)));
  const starts = [...findTrails(run, causes, known), differing, ...firsts.flatMap((fault) => causes.of(fault))];
  const chain = walkBack(starts, causes, (told) => teller.tell(told).length);
  const race = findRace(chain, causes);
  for (const stale of race) teller.addRemark(stale.read, describeStaleRead(stale));
  const racing = race.flatMap(({ read, write, missed }) => [read, write, missed]);
  for (const fact of [...known, ...differing, ...firsts, ...racing])
    for (const part of [fact, ...causes.partsOf(fact)]) chain.add(part);
  for (const fact of [...chain].filter(isCall)) teller.addRemark(fact, describeShortcut(fact, facts));
  const reads = race.map(({ read }) => ({ fact: read, focus: focusOf(read)! }));
  const [first = findFocus(chain, causes, unanswered, tester), second] = reads;
  const marked = [first, second].flatMap((mark) => mark?.fact ?? []);

  const lines = [...teller.tell(chain, marked), ...tellMissingCall(difference, facts)].sort(
    (a, b) => a.at.order - b.at.order,
  );
  const omission = healthyCalls && describeOmission(facts, healthyCalls, values);
  const isNew = omission !== undefined && omission.text !== difference?.text;
  const closing: EventSentence[] = [
    ...(isNew ? [{ ...omission, text: `Only the run without faults has this call: ${omission.text}` }] : []),
    ...describeOpenStep(violation, activity),
    ...describeHoldings(symptoms, activity),
    ...describeLostConnections(losses, activity, { violationIndex: eventIndex, endMicros }, values),
    ...describeAftermath(ending, activity, violation, values).map((text) => ({ text })),
    ...describeOtherFaults(facts, chain),
  ];
  return {
    lines: [
      ...lines.map(({ at, ...sentence }) => ({ ...sentence, eventIndex: at.eventIndex, atMicros: at.atMicros })),
      ...closing.map((sentence) => ({ ...sentence, eventIndex, atMicros })),
    ],
    values,
    ...(overlap && { overlap: overlap.lines }),
    ...(first && { focus: first.focus }),
    ...(second && { rival: second.focus }),
  };
}

/** Returns a line if the first difference is a call that this run lacks. */
function tellMissingCall(difference: Difference | undefined, facts: readonly Fact[]): ToldLine[] {
  if (difference?.omittedBy === undefined) return [];
  const { atMicros, mentions = [] } = difference;
  const { at } = facts.findLast((each) => each.at.atMicros <= atMicros) ?? facts[0]!;
  const text = `First difference: only the run without faults has this call, at ${formatMicros(atMicros)}: ${difference.text}`;
  return [{ at: { ...at, order: at.eventIndex + 0.99 }, text, mentions }];
}

/** Says so if a node replies by itself, although it has called another one for an earlier request of this kind. */
function describeShortcut({ call, arrival, end }: CallFact, facts: readonly Fact[]): EventSentence | undefined {
  if (arrival === undefined || end === undefined || call.end!.reply === undefined) return undefined;
  const calls = facts.filter(isNetworkCall).filter(({ at }) => at.order < end.order);
  const alike = new Set(calls.flatMap((other) => (other.call.kind === call.kind ? other.call.id : [])));
  const own = calls.filter(({ node }) => node === call.target);
  const usual = own.findLast((other) => alike.has(other.call.parent ?? ''));
  // A call of unknown origin may be for this request.
  const mayCall = own.some((other) => other.at.order >= arrival.order && (other.call.parent ?? call.id) === call.id);
  return usual && !mayCall ? { text: `${call.target} does not call ${usual.call.target} this time` } : undefined;
}

/** Says which value of the violation a reply lacks. A value that no call has may travel in an encoding. */
function describeMissingValue(fact: CallFact, { values, facts }: Causes): EventSentence | undefined {
  const body = (fact.end && fact.call.end!.reply?.body) ?? '';
  // A reply that was shortened may have it further on. An empty one needs no remark.
  if (!/^[[{]\s*\S.*[\]}]$/s.test(body)) return undefined;
  const missing = values
    .filter((value) => !body.includes(value) && !sends(fact, value))
    .filter((value) => facts.some((other) => isCall(other) && carries(other, value)))
    // Outside of a list, a number is rather an expected value than the id of a lost item.
    .find((value) => body.includes('[') || Number.isNaN(Number(value)));
  return missing === undefined ? undefined : { text: `the reply does not contain ${missing}` };
}

function describeOtherFaults(facts: readonly Fact[], chain: ReadonlySet<Fact>): EventSentence[] {
  const told = new Set([...chain].map(patternOf));
  const untold = facts.filter(isFault).filter((fact) => !told.has(patternOf(fact)));
  return describeUntoldFaults(untold.map(({ fault }) => (fault.type === 'planned' ? fault.plan.kind : fault.type)));
}
