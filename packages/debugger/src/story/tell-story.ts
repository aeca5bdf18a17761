/** Tells a failure in a few sentences: the faults, losses and events that explain its violation. */
import { Timeline, type Failure, type Scenario, type Story } from '@barksim/sim-core';
import { chooseSentences } from './choose-sentences.ts';
import { describeFaults, describeInterventions } from './describe-faults.ts';
import { describeSilence } from './describe-silence.ts';
import { RunNarrator } from './narrate-run.ts';
import { recordEvents, type RecordedEvent } from './recorded-events.ts';
import type { RunStep } from './run-step.ts';
import { mergeSentences, type ToldLine } from './told-event.ts';

/** Number of events before the violation that a story covers. Recording them takes less than a second. */
const MAX_EVENTS = 10_000;

/**
 * Adds the story to a failure, unless there is nothing to tell. If a narrator throws, the story says so, because the
 * failure matters more.
 */
export function withStory(scenario: Scenario, failure: Failure): Failure {
  try {
    const { story } = tell(scenario, failure, MAX_EVENTS);
    return story.lines.length === 0 ? failure : { ...failure, story };
  } catch (error) {
    const { eventIndex, atMicros } = failure.violation;
    const text = `cannot tell the story: ${String(error)}`;
    return { ...failure, story: { lines: [{ eventIndex, atMicros, text }], nodes: [] } };
  }
}

/** A failing run, event by event. */
export interface NarratedFailure {
  readonly story: Story;
  /** The events of the story, with its sentences. */
  readonly storySteps: readonly RunStep[];
  /** Describes all events up to the violation, or the last ones. */
  describeAll(): readonly RunStep[];
}

/** What is needed to run a failure again. */
export type FailingRun = Pick<Failure, 'seed' | 'plan' | 'options' | 'violation' | 'nodeNames' | 'foundIn'>;

/** Throws what a narrator throws. */
export function narrateFailure(scenario: Scenario, failure: FailingRun, maxEvents = MAX_EVENTS): NarratedFailure {
  const { story, told, chosen, narrator, events } = tell(scenario, failure, maxEvents);
  const lines = chosen.flatMap((line): readonly ToldLine[] => line.members ?? [line]);
  const toldIndexes = new Set(lines.map(({ eventIndex }) => eventIndex));
  return {
    story,
    storySteps: narrator.stepsOf(
      events.filter(({ index }) => toldIndexes.has(index)),
      lines,
    ),
    describeAll: () => narrator.stepsOf(events, told),
  };
}

interface ToldFailure {
  readonly story: Story;
  /** The sentences of the story. */
  readonly chosen: readonly ToldLine[];
  /** The sentences about all events. */
  readonly told: readonly ToldLine[];
  readonly narrator: RunNarrator;
  readonly events: readonly RecordedEvent[];
}

function tell(scenario: Scenario, failure: FailingRun, maxEvents: number): ToldFailure {
  const { seed, plan, options, violation, nodeNames, foundIn } = failure;
  const { eventIndex, atMicros, expected, seen } = violation;
  const bug = options.bug ?? undefined;
  const timeline = new Timeline(scenario, seed, {
    plan,
    untilMicros: atMicros,
    ...(bug === undefined ? {} : { bug }),
  });
  const world = timeline.worldAt(eventIndex);
  const run = recordEvents(timeline, Math.max(1, eventIndex - maxEvents), world);
  const { events } = run;
  const narrator = new RunNarrator(scenario.build(plan, bug).nodes, run);
  const told = events.flatMap((event) =>
    event.index === eventIndex ? orElse([], () => narrator.tell(event)) : narrator.tell(event),
  );
  const merged = mergeSentences(told, eventIndex);
  const last = events.at(-1);
  const isDeadline = last?.header.kind === 'deadline' || last?.header.kind === 'liveness';
  const { evidence } = violation;
  const chosen = chooseSentences(merged, { violation: `${expected} ${seen}`, nodeNames, evidence, isDeadline });
  // A check at the end of the run is not related to the last event.
  if (last?.atMicros === atMicros && chosen.at(-1)?.eventIndex !== eventIndex) {
    const ending = merged.filter((event) => event.eventIndex === eventIndex);
    chosen.push(...(ending.length > 0 ? ending : narrator.describeHandling(last)));
  }

  const words = new Set([expected, seen, ...chosen.map(({ text }) => text)].join(' ').split(/[^\w-]+/));
  const involved = nodeNames.flatMap((name, id) => (words.has(name) || violation.nodes.includes(name) ? [id] : []));
  // The first sentences are often about the background.
  const sinceMicros = chosen[(chosen.length - 1) >> 1]?.atMicros ?? 0;
  // A shrunk failure needs all its faults. A single fault is worth a line, even if it has long ended.
  const tellsAll = foundIn !== undefined || plan.faults.length === 1;
  const faults = [
    ...describeFaults(world, events, tellsAll ? undefined : { nodes: involved, sinceMicros }),
    ...describeInterventions(plan.interventions ?? [], events),
  ];
  const running = involved.filter((id) => world.view.isUp(id)).map((id) => nodeNames[id] as string);
  const silence = isDeadline ? describeSilence(events, running, atMicros) : [];
  const lines: ToldLine[] = [...faults, ...chosen, ...silence.map((text) => ({ eventIndex, atMicros, text }))].sort(
    (a, b) => a.eventIndex - b.eventIndex,
  );
  const story: Story = {
    lines: lines.map(({ eventIndex: index, atMicros: at, text }) => ({ eventIndex: index, atMicros: at, text })),
    nodes: involved
      .map((id) => {
        const name = nodeNames[id] as string;
        const describe = (): string => narrator.describeNode(name, world.view.stateOf(id));
        return { name, text: world.view.isUp(id) ? orElse('', describe) : 'down' };
      })
      .filter(({ text }) => text !== ''),
  };
  world.dispose();
  return { story, chosen: lines, told, narrator, events };
}

/** For the violating event. It may have left a state that a narrator cannot describe. */
function orElse<T>(fallback: T, describe: () => T): T {
  try {
    return describe();
  } catch {
    return fallback;
  }
}
