/**
 * Describes what happened in each event of a run, and why. Failure reports, the terminal, the HTML viewer, the debug
 * adapter and the exports only select and format what this model returns.
 *
 * This file also runs in browsers.
 */
import {
  Timeline,
  type ActivityListener,
  type Cause,
  type Failure,
  type ReportedViolation,
  type Scenario,
  type TimelineEvent,
} from '@barksim/sim-core';
import { explainEvent, findCause, type StateWrite, type World } from '@barksim/sim-core/internal';
import { toRunEvent } from './describe-event.ts';
import { Narration } from './narration.ts';
import { ActivityCollector } from './activity-collector.ts';
import {
  endingOf,
  replayEvents,
  sliceEvents,
  type Ending,
  type ReplayedRun,
  type ReplayedEventsOptions,
} from './replayed-events.ts';
import type { RunActivity } from './run-activity.ts';
import type { TracedEvent } from './run-event.ts';
import { RunNodes } from './run-nodes.ts';
import { factOf, isProblemOf } from './trace-facts.ts';
import { ValueHistory } from './value-history.ts';

/** The earlier events that an event depends on. Lists are ordered newest first. */
export interface EventReasons {
  /** The event that sent the message, set the timer or began the sync. */
  readonly cause?: Cause | undefined;
  /** The events that last modified the state that the handler read. */
  readonly writes: readonly StateWrite[];
  /** A fallback for when `cause` and `writes` are unavailable: the events that led here, except acks and the like. */
  readonly origins: readonly number[];
}

/** One complete replay of a run. */
interface Recording {
  readonly run: ReplayedRun;
  /** Node and fault state at the violation and at the end of the run, keyed by event index. */
  readonly endings: ReadonlyMap<number, Ending>;
  readonly collector: ActivityCollector;
}

/** How many events `eventAt` replays and describes per batch. A run can have millions. */
const CHUNK_SIZE = 500;
const CHUNKS_KEPT = 8;
/** How many events ahead `findEffect` searches. */
const EFFECT_SEARCH = 2_000;
/** How many events back `findReasonsFrom` searches. */
const REASON_SEARCH = 10_000;
const MAX_ORIGINS = 8;
/** How many more events to replay after a check first fails, so that reports can show it being retried. */
export const LATER_EVENTS = 1_000;

/** The parts of a failure that are needed to replay and explain it. */
export interface StoryFailure extends Pick<Failure, 'seed' | 'plan' | 'violation' | 'foundIn'> {
  readonly options: Pick<Failure['options'], 'bug' | 'untilMicros'>;
}

/**
 * Replays a failure up to the time when the violation happened, which can be earlier than when it was detected. If the
 * final check failed, the replay continues so that it includes the check's retries.
 */
export function timelineOfFailure(scenario: Scenario, failure: StoryFailure, listener?: ActivityListener): Timeline {
  const { seed, plan, violation } = failure;
  const { bug, untilMicros } = failure.options;
  const hasLaterTries = violation.property === 'finalCheck';
  return new Timeline(scenario, seed, {
    plan,
    untilMicros: hasLaterTries ? untilMicros : violation.atMicros,
    shortOvertime: { violation, laterEvents: LATER_EVENTS },
    ...(bug !== null && { bug }),
    listener,
  });
}

export class RunModel {
  readonly timeline: Timeline;
  readonly nodes: RunNodes;
  readonly violation: ReportedViolation | undefined;
  #recording: Recording | undefined = undefined;
  /** Cached batches of events, keyed by their first index. */
  readonly #chunks = new Map<number, readonly TracedEvent[]>();
  #activity: RunActivity | undefined = undefined;
  readonly #wantsOrigin: ActivityListener['wantsOrigin'];

  /** `wantsOrigin` selects the events for which calls are traced back to their source lines. */
  constructor(timeline: Timeline, violation = timeline.violation, wantsOrigin?: ActivityListener['wantsOrigin']) {
    this.#wantsOrigin = wantsOrigin;
    // Only state machines support checkpoints, and they make no calls, so there is nothing to collect.
    if (timeline.hasCheckpoints) this.#activity = new ActivityCollector().finish();
    this.timeline = timeline;
    this.nodes = new RunNodes(timeline.scenario, timeline.plan, timeline.bug);
    this.violation = violation;
  }

  /**
   * Replays the run once and returns its events starting at `first`, calling `watch` after each event. The result is
   * cached, so `activity` needs no further replay. `findReasonsFrom` and `narrate` also use the cache, if the events
   * they need are in it and end at the violation or the last event.
   */
  record(first: number, watch: (world: World) => void): readonly TimelineEvent[] {
    const { timeline, violation } = this;
    const collector = new ActivityCollector(violation, this.#wantsOrigin);
    const endings = new Map<number, Ending>();
    const run = replayEvents(timeline, first, timeline.totalEvents, {
      activity: collector,
      watch(world) {
        if (world.eventCount === violation?.eventIndex) endings.set(world.eventCount, endingOf(world));
        watch(world);
      },
    });
    this.#recording = { run, endings: endings.set(timeline.totalEvents, run.ending), collector };
    this.#activity = collector.finish();
    return run.events;
  }

  /** How many stack traces `record` has captured. Infinity if it hasn't been called. */
  get recordedOrigins(): number {
    return this.#recording?.collector.originCount ?? Infinity;
  }

  /** The calls, output and crashes of all processes. Replays the run, unless `narrate` already has. */
  get activity(): RunActivity {
    if (this.#activity === undefined) this.replay(1, 0);
    return this.#activity!;
  }

  /** Describes the events from `first` to `last`. */
  narrate(first: number, last: number, options?: Pick<ReplayedEventsOptions, 'withAccesses'>): Narration {
    return new Narration(this, this.replay(Math.max(1, first), last, options));
  }

  /** Returns the events from `first` to `last` with their states. The first replay also fills in `activity`. */
  replay(first: number, last: number, options?: ReplayedEventsOptions): ReplayedRun {
    const { run, endings } = this.#recording ?? {};
    const ending = endings?.get(last);
    if (run && ending && first >= run.events[0]!.index) return { ...sliceEvents(run, first, last), ending };
    const collector = this.#activity ? undefined : new ActivityCollector(this.violation, this.#wantsOrigin);
    const replayed = replayEvents(this.timeline, first, last, { ...options, activity: collector });
    this.#activity ??= collector!.finish();
    return replayed;
  }

  eventAt(index: number): TracedEvent {
    if (index === 0) {
      const start = { ...this.timeline.eventAt(0), lines: [] };
      return { ...toRunEvent(this.nodes, start), header: start.header, lines: [] };
    }
    const first = index - ((index - 1) % CHUNK_SIZE);
    let chunk = this.#chunks.get(first);
    if (chunk === undefined) {
      chunk = this.narrate(first, Math.min(first + CHUNK_SIZE - 1, this.timeline.totalEvents)).describeEvents();
      const [oldest] = this.#chunks.keys();
      if (this.#chunks.size === CHUNKS_KEPT) this.#chunks.delete(oldest!);
      this.#chunks.set(first, chunk);
    }
    return chunk[index - first]!;
  }

  /** Returns the first event that delivers a message sent in this event, or undefined if none follows soon. */
  findEffect(index: number): number | undefined {
    const last = Math.min(this.timeline.totalEvents, index + EFFECT_SEARCH);
    for (let later = index + 1; later <= last; later += 1) {
      const { arrival, cause } = this.eventAt(later);
      if (arrival !== undefined && cause === index) return later;
    }
    return undefined;
  }

  findReasons(index: number): EventReasons {
    return this.#reasonsOf(index, explainEvent(this.timeline, index));
  }

  /** Like calling `findReasons` for every event from `first` on, but without a separate replay for each. */
  findReasonsFrom(first: number): EventReasons[] {
    const { hasCheckpoints, totalEvents } = this.timeline;
    if (!hasCheckpoints)
      return Array.from({ length: totalEvents + 1 - first }, (_, at) => this.findReasons(first + at));
    const { events } = this.replay(Math.max(1, first - REASON_SEARCH), totalEvents, { withAccesses: true });
    const values = new ValueHistory(events);
    const reasons = events
      .filter(({ index }) => index >= first)
      .map((event) => this.#reasonsOf(event.index, { cause: event.cause, reads: values.writesReadBy(event) }));
    return first === 0 ? [this.findReasons(0), ...reasons] : reasons;
  }

  #reasonsOf(index: number, { cause, reads }: ReturnType<typeof explainEvent>): EventReasons {
    if (reads === undefined || this.#isFailedCheck(index)) return { writes: [], origins: this.#findOrigins(index) };
    // Omit state that hasn't changed recently, because it doesn't explain anything.
    return { cause, writes: reads.filter((write) => write.index > 0), origins: [] };
  }

  #findOrigins(index: number): number[] {
    const origins: number[] = [];
    let origin = this.#isFailedCheck(index) ? this.#findLastTry(index) : this.findCaller(index);
    for (; origin !== undefined && origins.length < MAX_ORIGINS; origin = this.findCaller(origin)) origins.push(origin);
    return origins;
  }

  /** Returns the event that caused this one, skipping routine events such as TCP handshakes. */
  findCaller(index: number): number | undefined {
    // Prefer the recording, because each backward step in a long run could replay it from the start.
    const { events = [] } = this.#recording?.run ?? {};
    const eventAt = (at: number): TimelineEvent => events[at - (events[0]?.index ?? 0)] ?? this.timeline.eventAt(at);
    let caller: number | undefined = index;
    do caller = (this.timeline.hasCheckpoints ? findCause(this.timeline, caller) : eventAt(caller).cause)?.index;
    while (caller !== undefined && this.nodes.isRoutineEvent(eventAt(caller).header));
    return caller;
  }

  /** Whether this event is when the time for `finalCheck` to pass ran out. No other event directly causes it. */
  #isFailedCheck(index: number): boolean {
    const { property, eventIndex } = this.violation ?? {};
    return property === 'finalCheck' && eventIndex === index && this.timeline.eventAt(index).header.kind === 'deadline';
  }

  /**
   * Returns the last event before `end` in which the final check failed. Falls back to the test process's last event,
   * ignoring routine ones such as acks.
   */
  #findLastTry(end: number): number | undefined {
    let failed: number | undefined;
    let last: number | undefined;
    for (const { header, lines } of this.timeline.headers(1, end - 1)) {
      if (header.node !== this.nodes.tester) continue;
      if (lines.some((line) => isProblemOf(this.violation!.seen, factOf(line, 'placed-note')?.problem)))
        failed = header.i;
      if (!this.nodes.isRoutineEvent(header)) last = header.i;
    }
    return failed ?? last;
  }
}
