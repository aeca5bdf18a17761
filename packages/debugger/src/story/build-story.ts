/** Builds a failure's story: a few sentences about the faults, losses and events that explain the violation. */
import {
  DivergenceError,
  findStarvation,
  type Failure,
  type ReportedViolation,
  type Scenario,
  type Story,
} from '@barksim/sim-core';
import type { Narration } from '../model/narration.ts';
import { inWords, type PlacedSentence, type TracedEvent } from '../model/run-event.ts';
import type { RunModel } from '../model/run-model.ts';
import { composeStory } from './compose-story.ts';
import { MAX_EVENTS, type FactsOfRun } from './facts/facts.ts';
import { gatherFacts } from './facts/list-facts.ts';
import type { Steps } from './facts/steps.ts';
import { modelForStory, storyModelOf } from './origin-budget.ts';
import { describeAssumptions } from './remarks/assumptions.ts';
import { describeBootOutput, withException } from './remarks/exception.ts';
import { findHealthyCalls } from './remarks/first-difference.ts';
import { describeLaterMessages } from './remarks/later-messages.ts';
import { describeEarlierFaults, describeHealing, describeInterventions } from './sentences/describe-faults.ts';

/**
 * How many events to consider when explaining a failure in a cluster of Linux servers. Heartbeats alone would use up
 * `MAX_EVENTS` in 30 s, leaving earlier faults out of the report.
 */
const MAX_EVENTS_OF_CLUSTER = 20 * MAX_EVENTS;

/** A story whose lines also identify the calls, faults and source lines that they describe. */
export interface LinkedStory extends Story {
  readonly lines: readonly PlacedSentence[];
}

/** Adds what explains a failure: its story, unless that is empty, and any signs of starvation. */
export function withStory(scenario: Scenario, found: Failure): Failure {
  let failure = found;
  const build = (): LinkedStory => {
    const starvation = findStarvation(scenario, found);
    failure = { ...found, ...(starvation && { starvation }) };
    return buildStory(modelForStory(scenario, found), found).story;
  };
  const story = orProblem(failure.violation, build, failure.options.strict);
  return story.lines.length === 0 ? failure : { ...failure, story: toSavedStory(story) };
}

/** Converts a story to the format stored in failure files. */
export function toSavedStory(linked: LinkedStory): Story {
  const lines = linked.lines.map(({ eventIndex, atMicros, text, isMarked, isWhole, parts }) => ({
    eventIndex,
    atMicros,
    text,
    ...(isMarked && { isMarked }),
    ...(isWhole && { isWhole }),
    ...(parts && { parts }),
  }));
  return { ...linked, lines };
}

/** Returns the same story that a report shows for the violation. */
export function reportedStoryOf(model: RunModel, saved: Pick<Failure, 'foundIn'>): LinkedStory {
  return storyOf(storyModelOf(model, saved), saved);
}

/** Returns the story of a run that has a violation. */
export function storyOf(model: RunModel, options?: StoryOptions): LinkedStory {
  return orProblem(model.violation!, () => buildStory(model, options).story);
}

/**
 * Builds a story, or returns a line that explains why it couldn't be built. An error here must not hide the failure.
 *
 * Building a story replays the run on copies of the nodes' state, which changes the outcome if a node mutates a shared
 * object. In strict mode, that mistake has already been reported, so the story is left empty.
 */
function orProblem(
  { eventIndex, atMicros }: ReportedViolation,
  build: () => LinkedStory,
  isStrict = false,
): LinkedStory {
  try {
    return build();
  } catch (error) {
    const hasDiverged = error instanceof DivergenceError;
    if (hasDiverged && isStrict) return { lines: [], nodes: [] };
    const text = hasDiverged ? error.message : `cannot build the story: ${String(error)}`;
    return { lines: [{ eventIndex, atMicros, text }], nodes: [] };
  }
}

/** Options for building a story. `foundIn` is set if the run was shrunk. */
export interface StoryOptions extends Pick<Failure, 'foundIn'> {
  /** How many events before the violation to narrate. Default: as many as the story needs. */
  readonly maxEvents?: number | undefined;
}

export interface BuiltStory {
  readonly story: LinkedStory;
  /** Descriptions of all the events considered for the story, including the ones it leaves out. */
  readonly narration: Narration;
  /** Returns the story's events, with their sentences attached. */
  chosenEvents(): TracedEvent[];
}

/** Builds the story, along with descriptions of all the events considered for it. The run must have a violation. */
export function buildStory(model: RunModel, options: StoryOptions = {}): BuiltStory {
  const { timeline, nodes } = model;
  const violation = model.violation!;
  const { eventIndex, atMicros } = violation;
  const { foundIn, maxEvents = countCoveredEvents(model) } = options;
  const narration = model.narrate(eventIndex - maxEvents, eventIndex, { withAccesses: timeline.hasCheckpoints });
  const { events, ending } = narration;
  const run = gatherFacts(model, narration);
  const { steps, values } = run;
  const isShrunk = foundIn !== undefined;
  const composed = composeStory({ ...run, isShrunk, healthyCalls: findComparedCalls(run, isShrunk) });
  const { lines: written, overlap, disk, focus } = withException(composed, model);
  // Narrating the states may have revealed secrets that weren't known when the trace was recorded.
  const lines = written.map((line) => ({
    ...line,
    text: ending.mask(line.text),
    // A secret that has been cut short can't be recognized.
    abbreviations: (line.abbreviations ?? []).filter(({ long }) => ending.mask(long) === long),
  }));
  const named = new Set([...violation.nodes, ...lines.map(({ node }) => node)]);
  const isUp = (name: string): boolean => ending.isUp[nodes.names.indexOf(name)]!;
  // Omit processes that are down: a crash already has its own line, and a finished client doesn't need one.
  const involved = nodes.names.filter((name) => (steps.hasAllSteps(name) ? named.has(name) : isUp(name)));
  const describe = (name: string): string =>
    narration.describeNode(name, values, (field) => steps.isChecked(name, field));
  const states = involved.map((name) => ({ name, text: isUp(name) ? describe(name) : 'down' }));
  const problems = ending.mask([...nodes.narratorProblems.values()].slice(0, 1));
  const all = [
    ...(foundIn === undefined ? [] : describeEarlierFaults(nodes, narration)),
    ...describeInterventions(timeline.plan.interventions ?? [], events),
    ...(ending.faults.length === 0 ? [] : describeHealing(events)),
    ...(eventIndex === 0 ? describeBootOutput(timeline) : []),
    ...lines,
    ...describeLaterMessages(steps).map((text) => ({ eventIndex, atMicros, text, isWhole: true as const })),
    ...problems.map((text) => ({ eventIndex, atMicros, text })),
  ].sort((a, b) => a.eventIndex - b.eventIndex);
  const assumptions = foundIn === undefined ? [] : describeAssumptions(model, events);
  // A check at the end of the run has no event of its own.
  const hasEvent = narration.eventAt(eventIndex)?.atMicros === atMicros;
  const story: LinkedStory = {
    lines: all.map(toStoryLine),
    nodes: states.filter(({ text }) => text !== ''),
    ...(overlap && { overlap }),
    ...(disk && { disk }),
    ...(assumptions.length > 0 && { assumptions }),
    ...(focus && { focus: ending.mask(focus) }),
    ...(focus === undefined && hasEvent && { traceBack: findTraceBack(steps) }),
  };
  return { story, narration, chosenEvents: () => narration.describeEvents(all).filter(({ isMinor }) => !isMinor) };
}

/** Returns the debugger command that shows where the wrong value came from. A client only received that value. */
function findTraceBack(steps: Steps): string {
  const { eventIndex } = steps.model.violation!;
  const [source] = steps.answersTo(steps.in(eventIndex));
  return `why ${source?.at.eventIndex ?? eventIndex}`;
}

/**
 * Returns how many events before the violation to consider when explaining it. Tries to reach back to the last fault
 * and to the violation's `evidence` event.
 */
function countCoveredEvents({ violation, nodes, timeline }: RunModel): number {
  const { eventIndex, atMicros, evidence = eventIndex } = violation!;
  if (nodes.blackBoxes.length > 0) return MAX_EVENTS_OF_CLUSTER;
  const starts = timeline.plan.faults.map(({ at }) => at).filter((at) => at < atMicros);
  if (eventIndex <= MAX_EVENTS || starts.length === 0) return MAX_EVENTS;
  const first = Math.min(evidence, timeline.hasCheckpoints ? timeline.indexAt(Math.max(...starts)) : Infinity);
  return Math.min(MAX_EVENTS + eventIndex - first, 3 * MAX_EVENTS);
}

/** Returns the calls of the same run without faults, if comparing them is likely to help. */
function findComparedCalls({ facts, violation, nodeNames, blackBoxes, steps }: FactsOfRun, isShrunk: boolean) {
  const faultCount = facts.filter((fact) => fact.kind === 'fault').length;
  // The first difference from the fault-free run is rarely the cause if there are many faults. The same goes for
  // protocols, where any fault changes the traffic.
  const isProtocol = (name: string): boolean => blackBoxes.includes(name) || steps.hasAllSteps(name);
  const compares = faultCount > 0 && (isShrunk || faultCount === 1) && !nodeNames.some(isProtocol);
  const healthy = compares ? findHealthyCalls(steps.model.timeline, violation.atMicros) : undefined;
  return healthy?.filter(({ isDatagram, node }) => !isDatagram || !steps.showsState(node));
}

function toStoryLine(line: PlacedSentence): PlacedSentence {
  const { eventIndex, atMicros, isMarked, isFault, isLostWrite, transaction, call, place, mentions = [] } = line;
  const { node, text, remarks = [], importance = 0, abbreviations = [] } = line;
  const hasParts = node !== undefined || remarks.length + abbreviations.length > 0;
  return {
    eventIndex,
    atMicros,
    text: inWords(line),
    ...(hasParts && { parts: { ...(node && { node }), text, remarks, importance, abbreviations } }),
    ...(isMarked && { isMarked }),
    ...((line.isWhole ?? isLostWrite) && { isWhole: true }),
    ...(isFault && { isFault }),
    ...(isLostWrite && { isLostWrite }),
    ...(transaction && { transaction }),
    ...(call && { call, place }),
    ...(mentions.length > 0 && { mentions }),
  };
}
