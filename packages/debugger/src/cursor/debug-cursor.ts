/**
 * A position in a run's timeline. At position i, event i has just been executed. At position 0, all nodes have booted.
 * When stepping by line, the position also includes a `LineStop` within the event.
 *
 * The cursor doesn't print anything, so any front end can use it.
 */
import type { Focus, Micros, Timeline, TimelineEvent, TraceLine } from '@barksim/sim-core';
import type { World } from '@barksim/sim-core/internal';
import { searchCalls } from '../model/find-calls.ts';
import { RunModel } from '../model/run-model.ts';
import { matches, vocabularyOf, type EventCriterion, type EventVocabulary } from './event-criterion.ts';

export type DebugNode = World['nodes'][number];

/**
 * The point just before one execution of a statement in user code. Stops are numbered in execution order, so a stop has
 * the same index every time the run is replayed.
 */
export interface LineStop {
  readonly index: number;
  readonly event: number;
  readonly atMicros: Micros;
  /** The node that runs the statement. Undefined for code outside any node, such as a disk's `format` function. */
  readonly node: string | undefined;
  /** The file's absolute path. For compiled code with a source map, this is the original source file. */
  readonly file: string;
  /** The 1-based line number. */
  readonly line: number;
  /** For example, `Raft.#onRequestVote`, `createServer callback` or `(top level)`. */
  readonly functionName: string;
}

export class DebugCursor {
  readonly timeline: Timeline;
  readonly model: RunModel;
  readonly vocabulary: EventVocabulary;
  #position = 0;
  #stop: LineStop | undefined;
  #focus: Focus | undefined;
  /** Cached by the `world` getter, so it can lag behind the position. */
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

  /** The current source line within the event. Undefined if the last move was to an event rather than a line. */
  get stop(): LineStop | undefined {
    return this.#stop;
  }

  /**
   * The source line that the failure report suggests under `look at`, or undefined once the debugger has moved away
   * from it. While this is set, `stop` is undefined, because finding the exact statement requires a replay.
   */
  get focus(): Focus | undefined {
    return this.#focus;
  }

  /** Index of the run's last event. */
  get end(): number {
    return this.timeline.totalEvents;
  }

  /** The number of events that reports give for the run. It ends at the violation, if there is one. */
  get eventCount(): number {
    return this.timeline.violation?.eventIndex ?? this.end;
  }

  /** The current event and its state changes. */
  get event(): TimelineEvent {
    return this.timeline.eventAt(this.#position);
  }

  /** The simulation's state after the current event. Callers must not change it. */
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

  findNode(name: string): DebugNode | undefined {
    return this.world.nodes.find((node) => node.name === name);
  }

  /** Moves to an event. An out-of-range index is clamped to the start or end of the run. */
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

  /** Returns the next or previous event that starts a call matching all `words` (see `searchCalls`). */
  findCall(direction: 'next' | 'previous', words: readonly string[] = []): number | undefined {
    const events = searchCalls(this.model.activity, words).map(({ start }) => start.eventIndex);
    if (direction === 'next') return events.find((event) => event > this.#position);
    return events.findLast((event) => event < this.#position);
  }

  /** Returns the next or previous event that matches the criterion. */
  findEvent(direction: 'next' | 'previous', criterion: EventCriterion): number | undefined {
    const accepts = (header: TraceLine): boolean => matches(header, criterion, this.model.nodes);
    if (direction === 'next') return this.timeline.findNext(this.#position, accepts);
    return this.timeline.findPrevious(this.#position, accepts);
  }
}
