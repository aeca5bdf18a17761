/** Tells a failure in a few sentences: the faults, losses and events that explain its violation. */
import {
  DivergenceError,
  type Failure,
  type ReportedViolation,
  type Scenario,
  type Story,
  type TimelineEvent,
} from '@barksim/sim-core';
import { describeInGeneral } from '../model/describe-event.ts';
import { gistOfSent } from '../model/gist.ts';
import type { Narration } from '../model/narration.ts';
import { inWords, type NodeSentence, type PlacedSentence, type TracedEvent } from '../model/run-event.ts';
import type { RunModel } from '../model/run-model.ts';
import type { RunNodes } from '../model/run-nodes.ts';
import { transactionsNamedBy } from '../model/trace-facts.ts';
import { chooseSentences, subjectsOf, subjectsOfSentence } from './choose-sentences.ts';
import { describeCrashLosses } from './crash-losses.ts';
import { describeCallFaults, describeFaults, describeInterventions } from './describe-faults.ts';
import { describeSilence } from './describe-silence.ts';
import { describeExit, listExits } from './exits.ts';
import { keepOrder, mergeSentences, type MergedSentence } from './merge-sentences.ts';
import { excerpt } from './services/excerpts.ts';
import { listFacts, MAX_EVENTS } from './services/facts.ts';
import { findHealthyCalls } from './services/first-difference.ts';
import { modelForStory } from './services/origin-budget.ts';
import { tellServices } from './services/service-story.ts';

const STATE_WIDTH = 170;

/** Its lines also say which call or fault they tell. Their texts have their remarks. */
export interface LinkedStory extends Story {
  readonly lines: readonly PlacedSentence[];
}

/** Adds the story to a failure, unless there is nothing to tell. */
export function withStory(scenario: Scenario, failure: Failure): Failure {
  const { lines, ...rest } = orProblem(
    failure.violation,
    () => tellStory(modelForStory(scenario, failure), failure).story,
    failure.options.strict,
  );
  const story = { lines: lines.map(({ eventIndex, atMicros, text }) => ({ eventIndex, atMicros, text })), ...rest };
  return lines.length === 0 ? failure : { ...failure, story };
}

/** Returns the story of a run that has a violation. */
export function storyOf(model: RunModel, options?: StoryOptions): LinkedStory {
  return orProblem(model.violation!, () => tellStory(model, options).story);
}

/**
 * If a narrator throws, the story says so, because the failure matters more.
 *
 * A story records each state on its own, so its run diverges where a node changes a shared object. A strict run has
 * already named that object. It gets no story, and its report shows the last events.
 */
function orProblem(
  { eventIndex, atMicros }: ReportedViolation,
  tell: () => LinkedStory,
  isStrict = false,
): LinkedStory {
  try {
    return tell();
  } catch (error) {
    const hasDiverged = error instanceof DivergenceError;
    if (hasDiverged && isStrict) return { lines: [], nodes: [] };
    const text = hasDiverged ? error.message : `cannot tell the story: ${String(error)}`;
    return { lines: [{ eventIndex, atMicros, text }], nodes: [] };
  }
}

/** `foundIn` is set if the run is shrunk. */
export interface StoryOptions extends Pick<Failure, 'foundIn'> {
  readonly maxEvents?: number;
}

export interface ToldStory {
  readonly story: LinkedStory;
  /** All events that the story covers. */
  readonly narration: Narration;
  /** Returns the events of the story, with its sentences. */
  chosenEvents(): TracedEvent[];
}

type StorySentence = PlacedSentence & Pick<MergedSentence, 'members'>;

/** The run must have a violation. Throws what a narrator throws. */
export function tellStory(model: RunModel, { foundIn, maxEvents = MAX_EVENTS }: StoryOptions = {}): ToldStory {
  const { eventIndex } = model.violation!;
  const narration = model.narrate(eventIndex - maxEvents, eventIndex);
  const tell = isAboutServices(model, narration) ? tellOfServices : tellOfProtocol;
  const {
    lines,
    involved,
    overlap,
    focus,
    rival,
    shorten = (text) => text,
  } = tell({ model, narration, isShrunk: foundIn !== undefined });
  const story: LinkedStory = {
    lines: lines.map(toStoryLine),
    nodes: involved
      .map((id) => {
        const name = model.nodes.names[id] as string;
        const text = narration.ending.isUp[id] ? narration.describeNode(name) : 'down';
        return { name, text: shorten(text) };
      })
      .filter(({ text }) => text !== ''),
    ...(overlap && { overlap }),
    ...(focus && { focus }),
    ...(rival && { rival }),
  };
  const sentences = lines.flatMap((line): readonly PlacedSentence[] => line.members ?? [line]);
  return {
    story,
    narration,
    chosenEvents: () => narration.describeEvents(sentences).filter(({ isMinor }) => !isMinor),
  };
}

function toStoryLine(line: PlacedSentence): PlacedSentence {
  const { eventIndex, atMicros, isFault, isLostWrite, transaction, call, place, mentions = [] } = line;
  return {
    eventIndex,
    atMicros,
    text: inWords(line),
    ...(isFault && { isFault }),
    ...(isLostWrite && { isLostWrite }),
    ...(transaction && { transaction }),
    ...(call && { call, place }),
    ...(mentions.length > 0 && { mentions }),
  };
}

/** A run at its violation. */
interface FailedRun {
  readonly model: RunModel;
  readonly narration: Narration;
  readonly isShrunk: boolean;
}

interface Telling extends Pick<Story, 'overlap' | 'focus' | 'rival'> {
  readonly lines: readonly StorySentence[];
  /** The ids of the nodes whose states are told. */
  readonly involved: readonly number[];
  readonly shorten?: (state: string) => string;
}

/** False if a narrator tells the steps of a protocol, such as elections, even if processes run it. */
function isAboutServices({ activity }: RunModel, { sentences }: Narration): boolean {
  return (
    activity.calls.length + activity.output.length > 0 &&
    !sentences.some(({ importance, isNarrated }) => isNarrated === true && importance >= 2)
  );
}

function tellOfServices({ model, narration, isShrunk }: FailedRun): Telling {
  const { timeline, nodes, activity } = model;
  const { plan } = timeline;
  const violation = model.violation!;
  const facts = listFacts(narration, activity, nodes);
  const faultCount = facts.filter(({ kind }) => kind === 'fault').length;
  // Among many faults, the first difference is rarely the cause.
  const compares = faultCount > 0 && (isShrunk || faultCount === 1);
  const { lines, values, ...marks } = tellServices({
    facts,
    activity,
    endMicros: timeline.endMicros,
    violation,
    isShrunk,
    nodeNames: nodes.names,
    tester: timeline.scenario.extension?.work?.node,
    healthyCalls: compares ? findHealthyCalls(timeline, violation.atMicros) : undefined,
  });
  const interventions = describeInterventions(plan.interventions ?? [], narration.events, Infinity);
  return {
    lines: [...interventions, ...lines].sort((a, b) => a.eventIndex - b.eventIndex),
    // The story tells crashes, and a client that has finished is not worth a line.
    involved: [...nodes.names.keys()].filter((id) => narration.ending.isUp[id]),
    shorten: (state) => excerpt(state, STATE_WIDTH, values),
    ...marks,
  };
}

function tellOfProtocol({ model, narration, isShrunk }: FailedRun): Telling {
  const { timeline, nodes } = model;
  const { plan } = timeline;
  const work = timeline.scenario.extension?.work;
  const nodeNames = nodes.names;
  const violation = model.violation!;
  const { eventIndex, atMicros, expected, seen, evidence } = violation;
  const { events } = narration;
  const merged = mergeSentences(narration.sentences, eventIndex);
  const last = events.at(-1);
  const isDeadline = last?.header.kind === 'deadline' || last?.header.kind === 'liveness';
  const chosen = chooseSentences(merged, {
    violation: `${expected} ${seen}`,
    nodeNames,
    evidence,
    isDeadline,
    transactions: transactionsNamedBy(violation),
    stepIds: work?.itemsOf(plan).map((item) => work.idOf(item)) ?? [],
  });
  // A check at the end of the run is not related to the last event.
  if (last?.atMicros === atMicros && chosen.at(-1)?.eventIndex !== eventIndex) {
    const ending = merged.filter((event) => event.eventIndex === eventIndex);
    if (ending.length > 0) chosen.push(...ending);
    else if (last.header.node !== undefined) chosen.push(describeLast(nodes, last));
  }

  const named = new Set([
    ...subjectsOf(`${expected} ${seen}`, nodeNames),
    ...chosen.flatMap((sentence) => [...subjectsOfSentence(sentence, nodeNames)]),
  ]);
  const involved = nodeNames.flatMap((name, id) => (named.has(name) || violation.nodes.includes(name) ? [id] : []));
  const toldMicros = chosen.map((sentence) => sentence.atMicros);
  // A shrunk failure needs all its faults. A single fault is worth a line, even if it has long ended.
  const tellsAll = isShrunk || plan.faults.length === 1;
  const statuses = tellsAll ? narration.ending.faults : narration.ending.effectiveFaults;
  const faults = [
    ...describeFaults(statuses, nodes, events, tellsAll ? undefined : { nodes: involved, toldMicros }),
    ...describeCallFaults(
      events,
      chosen.map(({ gist }) => gist),
    ),
    ...describeInterventions(plan.interventions ?? [], events),
  ];
  const losses = describeCrashLosses(
    events,
    model.activity,
    involved.map((id) => nodeNames[id]!),
  );
  const exits = listExits(model.activity, eventIndex)
    .filter(({ isEssential }) => isEssential)
    .map((exit) => ({ eventIndex: exit.eventIndex, atMicros: exit.atMicros, ...describeExit(exit) }));
  const running = involved.filter((id) => narration.ending.isUp[id]).map((id) => nodeNames[id] as string);
  const silence = isDeadline ? describeSilence(events, running, atMicros) : [];
  const ending = silence.map((text) => ({ eventIndex, atMicros, text }));
  const latest = chosen.at(-1);
  return {
    lines: keepOrder<StorySentence>([...faults, ...chosen, ...losses, ...exits, ...ending]),
    involved,
    ...(latest && { focus: { eventIndex: latest.eventIndex, node: latest.node } }),
  };
}

/** Describes the event of a node about which no narrator has a sentence. */
function describeLast(nodes: RunNodes, event: TimelineEvent): NodeSentence {
  const { index: eventIndex, atMicros, header, lines } = event;
  const sent = gistOfSent(nodes, header.node, lines);
  const [senders, names] = header.kind === 'message' ? [[header.from!], [nodes.nameMessage(header)]] : [[], []];
  const gist = { kind: header.kind, nodes: [...senders, ...sent.nodes], texts: [...names, ...sent.texts] };
  return { ...describeInGeneral(nodes, event), node: header.node!, eventIndex, atMicros, importance: 0, gist };
}
