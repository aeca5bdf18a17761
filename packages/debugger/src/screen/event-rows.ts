/** The events that the screen can show: those of the story, or all events of the run. */
import type { Timeline } from '@barksim/sim-core';
import type { RunStep } from '../story/run-step.ts';
import { narrateEvents } from '../story/tell-events.ts';

export interface EventRows {
  readonly count: number;
  at(row: number): RunStep;
  /** Returns the row of an event, or of the last one before it. */
  rowOf(event: number): number;
}

export class StoryRows implements EventRows {
  readonly #steps: readonly RunStep[];

  constructor(steps: readonly RunStep[]) {
    this.#steps = steps;
  }

  get count(): number {
    return this.#steps.length;
  }

  at(row: number): RunStep {
    return this.#steps[row] as RunStep;
  }

  rowOf(event: number): number {
    return Math.max(
      0,
      this.#steps.findLastIndex(({ index }) => index <= event),
    );
  }
}

/** Number of events that are described at once. */
const CHUNK_SIZE = 500;
const CHUNKS_KEPT = 8;
/** Number of later events in which the effect of an event is searched. */
const EFFECT_SEARCH = 2_000;

const START: RunStep = {
  index: 0,
  atMicros: 0,
  header: { i: 0, atMicros: 0, kind: 'start' },
  lines: [],
  sentences: [{ node: undefined, text: 'start: all nodes have booted' }],
  isMinor: true,
  losses: [],
};

/** Describes events when they are shown, because a run can have millions. */
export class AllRows implements EventRows {
  readonly #timeline: Timeline;
  readonly #chunks = new Map<number, readonly RunStep[]>();

  constructor(timeline: Timeline) {
    this.#timeline = timeline;
  }

  get count(): number {
    return this.#timeline.totalEvents + 1;
  }

  at(row: number): RunStep {
    if (row === 0) return START;
    const first = row - ((row - 1) % CHUNK_SIZE);
    const chunk = this.#chunks.get(first) ?? this.#describe(first);
    return chunk[row - first] as RunStep;
  }

  #describe(first: number): readonly RunStep[] {
    const last = Math.min(first + CHUNK_SIZE - 1, this.#timeline.totalEvents);
    const chunk = narrateEvents(this.#timeline, first, last);
    const [oldest] = this.#chunks.keys();
    if (this.#chunks.size === CHUNKS_KEPT) this.#chunks.delete(oldest as number);
    this.#chunks.set(first, chunk);
    return chunk;
  }

  rowOf(event: number): number {
    return event;
  }

  /** Returns the next event that an event caused by a message, or undefined if none follows soon. */
  findEffect(event: number): number | undefined {
    const last = Math.min(this.#timeline.totalEvents, event + EFFECT_SEARCH);
    for (let later = event + 1; later <= last; later += 1) if (this.at(later).arrival?.sentAt === event) return later;
    return undefined;
  }
}
