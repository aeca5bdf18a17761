/** Tells a failure in a few sentences: the faults, losses and events that explain its violation. */
import { idOfStep, type Failure, type ReportedViolation, type Scenario, type Story } from '@barksim/sim-core';
import { describeInGeneral } from '../model/describe-event.ts';
import { Narration } from '../model/narration.ts';
import type { PlacedSentence, TracedEvent } from '../model/run-event.ts';
import { RunModel } from '../model/run-model.ts';
import { chooseSentences } from './choose-sentences.ts';
import { describeCallFaults, describeFaults, describeInterventions } from './describe-faults.ts';
import { describeSilence } from './describe-silence.ts';
import { mergeSentences, type MergedSentence } from './merge-sentences.ts';

/** Number of events before the violation that a story covers. Recording them takes less than a second. */
const MAX_EVENTS = 10_000;

/** Adds the story to a failure, unless there is nothing to tell. */
export function withStory(scenario: Scenario, failure: Failure): Failure {
  const story = orProblem(failure.violation, () => tellStory(RunModel.ofFailure(scenario, failure), failure).story);
  return story.lines.length === 0 ? failure : { ...failure, story };
}

/** Returns the story of a run that has a violation. */
export function storyOf(model: RunModel, options?: StoryOptions): Story {
  return orProblem(model.violation!, () => tellStory(model, options).story);
}

/** If a narrator throws, the story says so, because the failure matters more. */
function orProblem({ eventIndex, atMicros }: ReportedViolation, tell: () => Story): Story {
  try {
    return tell();
  } catch (error) {
    return { lines: [{ eventIndex, atMicros, text: `cannot tell the story: ${String(error)}` }], nodes: [] };
  }
}

/** `foundIn` is set if the run is shrunk. */
export interface StoryOptions extends Pick<Failure, 'foundIn'> {
  readonly maxEvents?: number;
}

export interface ToldStory {
  readonly story: Story;
  /** All events that the story covers. */
  readonly narration: Narration;
  /** Returns the events of the story, with its sentences. */
  chosenEvents(): TracedEvent[];
}

type StorySentence = PlacedSentence & Pick<MergedSentence, 'members'>;

/** The run must have a violation. Throws what a narrator throws. */
export function tellStory(model: RunModel, { foundIn, maxEvents = MAX_EVENTS }: StoryOptions = {}): ToldStory {
  const { timeline, nodes } = model;
  const { plan } = timeline;
  const nodeNames = nodes.names;
  const violation = model.violation!;
  const { eventIndex, atMicros, expected, seen, evidence } = violation;
  const world = timeline.worldAt(eventIndex);
  const narration = new Narration(model, eventIndex - maxEvents, world);
  const { events } = narration;
  const merged = mergeSentences(narration.sentences, eventIndex);
  const last = events.at(-1);
  const isDeadline = last?.header.kind === 'deadline' || last?.header.kind === 'liveness';
  const chosen: StorySentence[] = chooseSentences(merged, {
    violation: `${expected} ${seen}`,
    nodeNames,
    evidence,
    isDeadline,
    stepIds: plan.workload?.steps.map(idOfStep) ?? [],
  });
  // A check at the end of the run is not related to the last event.
  if (last?.atMicros === atMicros && chosen.at(-1)?.eventIndex !== eventIndex) {
    const ending = merged.filter((event) => event.eventIndex === eventIndex);
    if (ending.length > 0) chosen.push(...ending);
    else if (last.header.node !== undefined)
      chosen.push({ eventIndex: last.index, atMicros, ...describeInGeneral(nodes, last) });
  }

  const words = new Set([expected, seen, ...chosen.map(({ text }) => text)].join(' ').split(/[^\w-]+/));
  const involved = nodeNames.flatMap((name, id) => (words.has(name) || violation.nodes.includes(name) ? [id] : []));
  // The first sentences are often about the background.
  const sinceMicros = chosen[(chosen.length - 1) >> 1]?.atMicros ?? 0;
  // A shrunk failure needs all its faults. A single fault is worth a line, even if it has long ended.
  const tellsAll = foundIn !== undefined || plan.faults.length === 1;
  const faults = [
    ...describeFaults(world, events, tellsAll ? undefined : { nodes: involved, sinceMicros }),
    ...describeCallFaults(events).filter((line) => !chosen.some(({ text }) => text.startsWith(line.text))),
    ...describeInterventions(plan.interventions ?? [], events),
  ];
  const running = involved.filter((id) => world.view.isUp(id)).map((id) => nodeNames[id] as string);
  const silence = isDeadline ? describeSilence(events, running, atMicros) : [];
  const lines: StorySentence[] = [
    ...faults,
    ...chosen,
    ...silence.map((text) => ({ eventIndex, atMicros, text })),
  ].sort((a, b) => a.eventIndex - b.eventIndex);
  const story: Story = {
    lines: lines.map(({ eventIndex: index, atMicros: at, text }) => ({ eventIndex: index, atMicros: at, text })),
    nodes: involved
      .map((id) => {
        const name = nodeNames[id] as string;
        return { name, text: world.view.isUp(id) ? narration.describeNode(name, world.view.stateOf(id)) : 'down' };
      })
      .filter(({ text }) => text !== ''),
  };
  world.dispose();
  const sentences = lines.flatMap((line): readonly PlacedSentence[] => line.members ?? [line]);
  return {
    story,
    narration,
    chosenEvents: () => narration.describeEvents(sentences).filter(({ isMinor }) => !isMinor),
  };
}
