/** Tells the failure of state machines, or of processes whose protocol has a narrator, as a chain of causes. */
import type { Story } from '@barksim/sim-core';
import type { Narration } from '../../model/narration.ts';
import { withRemark, type PlacedSentence } from '../../model/run-event.ts';
import type { RunModel } from '../../model/run-model.ts';
import { describeCallFaults, describeInterventions } from '../describe-faults.ts';
import { describeExit, listExits } from '../exits.ts';
import { describeFaults, describeHealing } from './chain-faults.ts';
import { findCulprit, isOfEvent, walkBack, type ChainEvent } from './chain.ts';
import { chooseEvents, type ToldEvent } from './choose-events.ts';
import { describeCrashLosses } from './crash-losses.ts';
import { describeSilence } from './describe-silence.ts';
import { describeStep, inOrder, lossesOf, type StepSentence } from './describe-step.ts';
import { findFocus } from './focus.ts';

/** A run at its violation. */
export interface FailedRun {
  readonly model: RunModel;
  readonly narration: Narration;
  readonly isShrunk: boolean;
}

export interface ProtocolStory extends Pick<Story, 'focus'> {
  readonly lines: readonly PlacedSentence[];
  /** The ids of the nodes that the story or the violation names. */
  readonly involved: readonly number[];
}

export function tellOfProtocol(run: FailedRun): ProtocolStory {
  const { model, narration } = run;
  const { timeline, nodes, activity } = model;
  const violation = model.violation!;
  const chain = walkBack(model, narration).filter((step) => !isUnrelatedCall(step, run));
  const culprit = findCulprit(chain, timeline);
  const told = chooseEvents(chain, narration, violation, culprit);
  const focus = findFocus(told, run, culprit);
  const steps = told.flatMap((step) =>
    describeWithRemarks(step, run).map((line) =>
      step.event.index === focus?.eventIndex ? { ...line, isMarked: true as const } : line,
    ),
  );
  const named = new Set([...violation.nodes, ...steps.map(({ node }) => node)]);
  const involved = nodes.names.filter((name) => named.has(name));
  const exits = listExits(activity, violation.eventIndex)
    .filter(({ isEssential }) => isEssential)
    .map((exit) => ({ eventIndex: exit.eventIndex, atMicros: exit.atMicros, ...describeExit(exit) }));
  const lines = [
    ...describeAllFaults(told, run),
    ...describeCrashLosses(narration.events, activity, involved),
    ...steps,
    ...exits,
    ...describeStandstill(involved, run),
  ];
  return {
    lines: inOrder(lines),
    involved: involved.map((name) => nodes.names.indexOf(name)),
    ...(focus && { focus }),
  };
}

/** A printed state doesn't say which request has changed it. So only the calls of the violation itself are causes. */
function isUnrelatedCall({ event, distance }: ChainEvent, { model: { nodes }, narration }: FailedRun): boolean {
  if (distance < 1 || !nodes.blackBoxes.some((name) => nodes.printsState(name))) return false;
  return narration.sentencesIn(event.index).every(({ node, call }) => call !== undefined || !nodes.printsState(node));
}

function describeWithRemarks(step: ToldEvent, { model, narration }: FailedRun): StepSentence[] {
  const { index } = step.event;
  const { firstRuleBreaks } = model.timeline;
  const earlier = step.repeats.filter((other) => other <= index);
  // A loop explains why nothing else happens.
  const isLoop = !isOfEvent(model.violation!, narration) && earlier.length > 2;
  const remarks = [
    ...(isLoop ? [`${earlier.length} times like this since #${earlier[0]}`] : []),
    ...(firstRuleBreaks.some(({ eventIndex }) => eventIndex === index)
      ? [`breaks the rule ${firstRuleBreaks[0]!.rule}`]
      : []),
  ];
  const sentences = describeStep(step, narration, model.nodes);
  const main = sentences.toSorted((a, b) => (b.importance ?? 0) - (a.importance ?? 0))[0];
  return sentences.map((sentence) => (sentence === main ? remarks.reduce(withRemark, sentence) : sentence));
}

function describeAllFaults(told: readonly ToldEvent[], { model, narration, isShrunk }: FailedRun): PlacedSentence[] {
  const { faults, interventions = [] } = model.timeline.plan;
  // A single fault is worth a line, even if it has long ended.
  const needsAll = isShrunk || faults.length === 1;
  const events = told.map(({ event }) => event);
  const lost = told.flatMap((step) => lossesOf(step, narration, model.nodes));
  const gists = events.flatMap(({ index }) => narration.sentencesIn(index)).map(({ gist }) => gist);
  const lines = [
    ...describeFaults(model, narration, needsAll ? undefined : { events, lost }),
    // Those on the chain are among the sentences of their events.
    ...(needsAll ? describeCallFaults(narration.events, gists) : []),
    ...describeInterventions(interventions, narration.events),
  ];
  return lines.length === 0 ? [] : [...lines, ...describeHealing(narration)];
}

/** Says who is silent, if the violation is that something has not happened. */
function describeStandstill(involved: readonly string[], { model, narration }: FailedRun): PlacedSentence[] {
  const { eventIndex, atMicros } = model.violation!;
  if (isOfEvent(model.violation!, narration)) return [];
  const running = involved.filter((name) => narration.ending.isUp[model.nodes.names.indexOf(name)]);
  return describeSilence(narration.events, running, atMicros).map((text) => ({ eventIndex, atMicros, text }));
}
