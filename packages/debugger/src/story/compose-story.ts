/**
 * Builds a failure report's "What happened" section (the story) by tracing causes back from the violation. Works for
 * every kind of node.
 */
import { formatMicros, type Story } from '@barksim/sim-core';
import type { RunCall } from '../model/run-activity.ts';
import type { EventSentence, PlacedSentence } from '../model/run-event.ts';
import { operationsEndedBy } from '../model/trace-facts.ts';
import { Causes, isRemark } from './chain/causes.ts';
import { Chain } from './chain/chain.ts';
import { findFocus } from './chain/focus.ts';
import { findRace } from './chain/race.ts';
import { findEnding, findRoots, findUnanswered } from './chain/symptoms.ts';
import { isCall, isFault, momentOf, toTrail, type CallFact, type Fact, type FactsOfRun } from './facts/facts.ts';
import { groupRepeats } from './facts/repeats.ts';
import { carries, sends } from './facts/values.ts';
import { describeAftermath } from './remarks/aftermath.ts';
import { describeDiskRules } from './remarks/disk-rules.ts';
import { describeBitRot, describeFailedCalls, describeFileLife } from './remarks/file-life.ts';
import { describeOmission, findFirstDifference, type Difference } from './remarks/first-difference.ts';
import { describeLostConnections, findLastLosses, type Loss } from './remarks/lost-connections.ts';
import { findOverlap } from './remarks/overlap.ts';
import { describeHandler, describeHoldings, describeOpenStep } from './remarks/stuck-nodes.ts';
import { describeOtherFaults } from './sentences/describe-faults.ts';
import type { OrderedLine } from './sentences/call-lines.ts';
import { stepLines } from './sentences/step-lines.ts';
import { StoryWriter } from './sentences/story-writer.ts';

/** Stop adding causes once the story has this many lines. A handler call counts as one, however long its text is. */
const MAX_LINES = 19;
/** A shrunk run's story shows all its faults, but only this many count toward `MAX_LINES`. */
const COUNTED_FAULTS = 4;
const MAX_NOTES = 12;

export interface FailedRun extends FactsOfRun {
  readonly isShrunk: boolean;
  /** The calls made when the same seed runs without faults, if known. */
  readonly healthyCalls: readonly RunCall[] | undefined;
}

export interface ComposedStory extends Pick<Story, 'overlap' | 'disk' | 'focus'> {
  readonly lines: readonly PlacedSentence[];
}

export function composeStory(run: FailedRun): ComposedStory {
  const { facts, activity, violation, values, healthyCalls, steps } = run;
  const { eventIndex, atMicros } = violation;
  const causes = new Causes(run);
  // Replies don't explain a violation on a protocol node or a Linux server.
  const ending = violation.nodes.every((node) => causes.isExplainedByCalls(node)) ? findEnding(facts, violation) : [];
  const losses = findLastLosses(run);
  const difference = healthyCalls && findFirstDifference(facts, healthyCalls, values);
  const overlap = findOverlap(run, causes);
  const symptoms = { ...run, ending };
  const known = [...ending, ...(overlap?.calls ?? [])].flatMap((fact) => causes.factFor(fact.call));
  const differing = causes.factFor(difference?.fact?.call);

  const writer = new StoryWriter(run);
  const operations = findOperationCalls(run);
  for (const { fact, id } of operations) writer.addRemark(fact, { text: `op${id}` });
  for (const fact of new Set(ending)) writer.addRemark(fact, describeMissingValue(fact, values, causes));
  for (const fact of new Set(findUnanswered(symptoms))) writer.addRemark(fact, describeHandler(fact.call));
  for (const fact of differing)
    writer.addRemark(fact, { text: `first difference: the fault-free run gets ${difference!.text}` });

  const faults = findNeededFaults(run, losses);
  const { trails, shown, lastLoss } = findRoots(run, causes, known);
  const chain = new Chain(causes);
  for (const step of shown) chain.add(step);
  const starts = [...trails, toTrail(differing), ...faults.flatMap((fault) => causes.effectsOf(fault))];
  const isFull = (): boolean => {
    const counted = new Set([...chain.facts, ...faults.slice(0, COUNTED_FAULTS)]);
    return writer.write(counted, ({ at }) => [{ at, text: '' }]).length >= MAX_LINES;
  };
  chain.walkBack(starts, eventIndex, isFull);
  const race = findRace(chain.facts, causes);
  for (const { read, missed } of race)
    writer.addRemark(read, { text: `race: reads before the write at #${momentOf(missed).eventIndex} is visible` });
  const racing = race.flatMap(({ read, write, missed }) => [read, write, missed]);
  const named = operations.map(({ fact }) => fact);
  for (const fact of [...known, ...named, ...differing, ...faults, ...racing]) chain.add(fact);

  const mark = findFocus(symptoms, causes, lastLoss);
  if (mark !== undefined) {
    chain.add(mark.fact);
    writer.mark(mark.fact, mark.focus.eventIndex);
  }

  for (const fact of findFewNotes(run, causes)) chain.add(fact);
  const written = writer.write(chain.facts, (step) => stepLines(step, chain.visits.get(step)?.trails ?? [], steps));
  const chosen = [...chain.facts];
  const ofValues = describeFileLife(chosen, run);
  const ofFaults = [...describeFailedCalls(chosen, steps.narration), ...describeBitRot(chosen, steps.narration)];
  const lines = [...written, ...ofValues, ...ofFaults, ...missingCallLines(difference, facts)].sort(
    (a, b) => a.at.order - b.at.order,
  );
  const omission = healthyCalls && describeOmission(run, healthyCalls);
  const isNew = omission !== undefined && omission.text !== difference?.text;
  const closing: EventSentence[] = [
    ...(isNew ? [{ ...omission, text: `This call only happens in the fault-free run: ${omission.text}` }] : []),
    ...describeOpenStep(violation, activity),
    ...describeHoldings(symptoms, difference),
    ...describeLostConnections(losses, run),
    ...describeAftermath(ending, run).map((text) => ({ text })),
    ...describeOtherFaults(facts, chain.facts),
  ];
  const disk = describeDiskRules(chosen, run);
  return {
    lines: [
      ...lines.map(({ at, ...sentence }) => ({ ...sentence, eventIndex: at.eventIndex, atMicros: at.atMicros })),
      ...closing.map((sentence) => ({ ...sentence, eventIndex, atMicros, isWhole: true as const })),
    ],
    ...(overlap && { overlap: overlap.lines }),
    ...(disk.length > 0 && { disk }),
    ...(mark && { focus: mark.focus }),
  };
}

/** Returns the calls whose replies ended the operations that the violation names, for clients that make requests. */
function findOperationCalls({ facts, violation, steps }: FactsOfRun): { fact: Fact; id: number }[] {
  return steps.returns.flatMap((index) => {
    const event = steps.narration.eventAt(index)!;
    const ids = operationsEndedBy(event, violation);
    const calls = facts.filter(
      (fact) => isCall(fact) && fact.node === event.header.node && fact.end?.eventIndex === index,
    );
    // If several ended at once, we can't tell which is which.
    return ids.length === 1 && calls.length === 1 ? { fact: calls[0]!, id: ids[0]! } : [];
  });
}

/**
 * Returns the faults to show even if they have no known link to the violation. For a shrunk run this is every
 * fault, because shrinking has removed the irrelevant ones.
 */
function findNeededFaults({ facts, isShrunk }: FailedRun, losses: readonly Loss[]): Fact[] {
  const faults = facts.filter(isFault);
  // A single planned fault can hit a large number of calls.
  const repeats = groupRepeats(faults);
  const firsts = faults.filter((fact) => fact.fault.type === 'planned' || fact === repeats.get(fact)![0]);
  if (isShrunk || faults.length === 1) return firsts;
  return faults.filter(({ broken }) => losses.some(({ connection }) => broken?.includes(connection)));
}

/**
 * Returns the faults, plus the program output and `note()` calls after the first fault, if they all fit in a few lines.
 * They may reveal a cause that we missed when tracing back from the violation.
 */
function findFewNotes({ steps, blackBoxes }: FactsOfRun, { facts }: Causes): Fact[] {
  const faults = facts.filter(isFault);
  const printed = facts.filter((fact) => fact.kind === 'output' && isRemark(fact) && !blackBoxes.includes(fact.node));
  const output = [...groupRepeats(printed)].flatMap(([line, equal]) => (equal.length === 1 ? line : []));
  const noted = steps.all.filter(({ sentences }) => sentences.some(({ isNote }) => isNote));
  const notes = [...output, ...noted].filter(({ at }) => at.order > (faults[0]?.at.order ?? Infinity));
  return notes.length > 0 && notes.length + faults.length <= MAX_NOTES ? [...faults, ...notes] : [];
}

/** Returns a story line if this run first differs from the fault-free run by skipping a call. */
function missingCallLines(difference: Difference | undefined, facts: readonly Fact[]): OrderedLine[] {
  if (difference?.omittedBy === undefined) return [];
  const { atMicros, mentions = [] } = difference;
  const { at } = facts.findLast((each) => each.at.atMicros <= atMicros) ?? facts[0]!;
  const intro = `First difference: only the fault-free run makes this call, at ${formatMicros(atMicros)}`;
  const text = `${intro}: ${difference.text}`;
  return [{ at: { ...at, order: at.eventIndex + 0.99 }, text, mentions }];
}

/**
 * Returns a remark such as "the reply does not contain id24", for a value mentioned in the violation. Only considers
 * values that appear literally in some call, because any other value might be in the reply in an encoded form.
 */
function describeMissingValue(fact: CallFact, values: readonly string[], { facts }: Causes): EventSentence | undefined {
  const body = (fact.end && fact.call.end!.reply?.body) ?? '';
  // Skip empty replies, and truncated replies, which might contain the value further on.
  if (!/^[[{]\s*\S.*[\]}]$/s.test(body)) return undefined;
  const missing = values
    .filter((value) => !body.includes(value) && !sends(fact, value))
    .filter((value) => facts.some((other) => isCall(other) && carries(other, value)))
    // Unless the reply is a list, a number is more likely an expected value than a lost item's id.
    .find((value) => body.includes('[') || Number.isNaN(Number(value)));
  return missing === undefined ? undefined : { text: `the reply does not contain ${missing}` };
}
