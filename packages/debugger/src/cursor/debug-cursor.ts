/**
 * A position in the timeline of a run. At position i, event i has just been executed. At position 0, all nodes have
 * booted. A step by line adds a stop within the event.
 *
 * The cursor prints nothing, so that other front ends than the terminal can use it.
 */
import type { Focus, Micros, Timeline, TimelineEvent, TraceLine } from '@barksim/sim-core';
import type { World } from '@barksim/sim-core/internal';
import { searchCalls } from '../model/find-calls.ts';
import { RunModel } from '../model/run-model.ts';
import { matches, vocabularyOf, type EventCriterion, type EventVocabulary } from './event-criterion.ts';

export type DebugNode = World['nodes'][number];

/**
 * One execution of a statement of the user's code, before the statement runs. The stops of a run are numbered in the
 * order of their execution. The number is the same in every execution of the run.
 */
export interface LineStop {
  readonly index: number;
  readonly event: number;
  readonly atMicros: Micros;
  /** Undefined for code that belongs to no node, such as `format` of a disk. */
  readonly node: string | undefined;
  /** An absolute path. For compiled code with a source map, that of the source. */
  readonly file: string;
  /** Counted from 1. */
  readonly line: number;
  /** Such as `Raft.#onRequestVote`, `createServer callback` or `(top level)`. */
  readonly functionName: string;
}

/** Number of headers that are found at once, and that are kept. */
const HEADERS_AT_ONCE = 128;
const HEADERS_KEPT = 10_000;

export class DebugCursor {
  readonly timeline: Timeline;
  readonly model: RunModel;
  readonly vocabulary: EventVocabulary;
  readonly #headers = new Map<number, TraceLine>();
  #position = 0;
  #stop: LineStop | undefined;
  #focus: Focus | undefined;
  /** The world at the position of the last access to `world`. */
  #world: World;

  constructor(timeline: Timeline) {
    this.timeline = timeline;
    this.model = new RunModel(timeline);
    this.#world = timeline.worldAt(0);
    this.vocabulary = vocabularyOf(this.#world);
  }

  get position(): number {
    return this.#position;
  }

  /** The line within the event. Undefined after a move to an event. */
  get stop(): LineStop | undefined {
    return this.#stop;
  }

  /** Set from `moveToFocus` until the next move. Its line has no `stop` yet, because finding that executes the run. */
  get focus(): Focus | undefined {
    return this.#focus;
  }

  /** Index of the last event of the run. */
  get end(): number {
    return this.timeline.totalEvents;
  }

  /** The event at the position, with its changes. */
  get event(): TimelineEvent {
    return this.timeline.eventAt(this.#position);
  }

  /** The world after the event. Callers must not change it. */
  get world(): World {
    const { eventCount } = this.#world;
    if (eventCount < this.#position && eventCount >= this.timeline.checkpointBefore(this.#position)) {
      this.timeline.advance(this.#world, this.#position);
    } else if (eventCount !== this.#position) {
      this.#world.dispose();
      this.#world = this.timeline.worldAt(this.#position);
    }
    return this.#world;
  }

  /** Returns the trace line of any event. The start of the run has none. */
  headerAt(event: number): TraceLine | undefined {
    if (!this.#headers.has(event)) {
      if (this.#headers.size >= HEADERS_KEPT) this.#headers.clear();
      const first = event - (event % HEADERS_AT_ONCE);
      for (const { header } of this.timeline.headers(first, first + HEADERS_AT_ONCE - 1))
        this.#headers.set(header.i, header);
    }
    return this.#headers.get(event);
  }

  nameOf(node: number): string {
    return this.vocabulary.nodes[node] ?? `node ${node}`;
  }

  findNode(name: string): DebugNode | undefined {
    return this.world.nodes.find((node) => node.name === name);
  }

  /** Goes to an event, or to the nearest end of the run if there is no such event. */
  moveTo(event: number): void {
    this.#position = Math.max(0, Math.min(event, this.end));
    this.#stop = this.#focus = undefined;
  }

  moveToFocus(focus: Focus): void {
    this.moveTo(focus.eventIndex);
    this.#focus = focus;
  }

  moveToStop(stop: LineStop): void {
    this.moveTo(stop.event);
    this.#stop = stop;
  }

  /** Returns the nearest later or earlier event that starts a call with all these words (`searchCalls`). */
  findCall(direction: 'next' | 'previous', words: readonly string[] = []): number | undefined {
    const events = searchCalls(this.model.activity, words).map(({ start }) => start.eventIndex);
    if (direction === 'next') return events.find((event) => event > this.#position);
    return events.findLast((event) => event < this.#position);
  }

  /** Returns the nearest later or earlier event that matches the criterion. */
  findEvent(direction: 'next' | 'previous', criterion: EventCriterion): number | undefined {
    const accepts = (header: TraceLine): boolean => matches(header, criterion, (node) => this.nameOf(node));
    if (direction === 'next') return this.timeline.findNext(this.#position, accepts);
    return this.timeline.findPrevious(this.#position, accepts);
  }
}
