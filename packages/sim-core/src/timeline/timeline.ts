/**
 * Gives access to every event of a run, in any order.
 *
 * The timeline executes the run once, and keeps checkpoints and a hash per event. To show an event, it restores the
 * checkpoint before it and executes the run from there. The handlers of nearby events run through Immer, which records
 * the state changes.
 *
 * Properties are checked only in the first execution.
 *
 * If a kind of node cannot be checkpointed (`NodeKind`), each world is executed from the start. The events of such a
 * run are recorded all at once, with their causes.
 */
import { WorldSource } from '../run/build-world.ts';
import type { ActivityOptions } from '../engine/activity-tracer.ts';
import { ImmerRunner, type StateChange } from '../engine/handlers/immer-runner.ts';
import type { World, WorldOptions } from '../engine/world.ts';
import type { BrokenRule } from '../properties/harm.ts';
import type { ReportedViolation, Violation } from '../properties/observer.ts';
import { execute, reportExceptions, reportViolation, resolvedPlan, runSeed } from '../run/run-seed.ts';
import type { RunOptions } from '../run/run.ts';
import type { Plan, Scenario } from '../run/scenario.ts';
import type { Micros } from '../values/time.ts';
import type { TraceLine } from '../trace/trace-line.ts';
import { ACTIVITY_KINDS, EVENT_KINDS, groupByEvent } from '../trace/tracer.ts';
import { AccessTracker, type Accesses } from './access-tracker.ts';
import { CauseFinder, type Cause } from './causes.ts';
import { CheckpointStore } from './checkpoint-store.ts';
import { loadWorld } from './checkpoint.ts';
import { hashOf, Repetition } from './repetition.ts';

export interface TimelineOptions extends Pick<RunOptions, 'plan' | 'bug' | 'untilMicros' | 'shortOvertime'> {
  /** Minimum number of events between checkpoints. Default: 2000, so that most events are reached within milliseconds. */
  readonly checkpointEvery?: number;
  /** Number of events whose state changes are recorded at once. Default: 64, or 50,000 without checkpoints. */
  readonly windowSize?: number;
  /** Follows the first execution. Its lines may have credentials that only later events reveal, so do not show them. */
  readonly listener?: ActivityListener | undefined;
}

/** Gets a trace that also has the lines of `ACTIVITY_KINDS`, such as `call`. State machines have none. */
export interface ActivityListener extends ActivityOptions {
  trace(line: TraceLine): void;
}

/** Takes part in an execution that records events, so that it needs none of its own. */
export interface ExecutionWatcher {
  /** Gets the world before the first recorded event and after each one. With `listener`, also after all other events. */
  readonly onWorld?: (world: World) => void;
  /** Gets the trace of the whole run. */
  readonly listener?: ActivityListener | undefined;
  /** Whether the events come with their accesses. That takes about twice as long. */
  readonly withAccesses?: boolean;
}

export interface TimelineEvent {
  /** Counted from 1. Index 0 is the start of the run, when all nodes boot. */
  readonly index: number;
  readonly atMicros: Micros;
  /** The trace line of the event itself. Its kind is `start` for index 0. */
  readonly header: TraceLine;
  /** The other trace lines of the event: sends, drops, notes, operations and so on. */
  readonly lines: readonly TraceLine[];
  /** The change of the node's state. Undefined if the event ran no handler, or if a state machine threw. */
  readonly change: StateChange | undefined;
  /** `eventAt` knows it only in runs without checkpoints. `explainEvent` finds it in all runs. */
  readonly cause?: Cause | undefined;
  /** Only if `eventsBetween` is asked for them. */
  readonly accesses?: Accesses;
}

/** Number of events that `headers` and `findPrevious` execute at once. */
const CHUNK_SIZE = 2_000;

/** Runs a plan with triggers or rounds once, because checkpoints and changes of the plan need faults with times. */
function withTimedFaults(source: WorldSource, { listener: _listener, ...options }: TimelineOptions): WorldSource {
  const { scenario, seed, plan: given } = source;
  if ((given.triggers ?? given.rounds) === undefined) return source;
  return new WorldSource(scenario, seed, {
    ...options,
    plan: runSeed(scenario, seed, { ...options, plan: given }).plan,
  });
}

/** A run whose events can be visited in any order. */
export class Timeline {
  readonly scenario: Scenario;
  readonly seed: string;
  readonly bug: string | undefined;
  /** As in a report: with resolved roles, and without server recordings. */
  readonly plan: Plan;
  /** Those of the given plan. */
  readonly serverRecordings: Plan['serverRecordings'];
  readonly untilMicros: Micros;
  /** Index of the last event. */
  readonly totalEvents: number;
  readonly endMicros: Micros;
  readonly violation: ReportedViolation | undefined;
  /** The value that a handler has thrown, which has ended the run. Its credentials are not masked. */
  readonly exception: unknown;
  /** In a run that checks only harm: each break of the rule that broke first. */
  readonly firstRuleBreaks: readonly BrokenRule[];
  readonly fingerprint: string;
  readonly #source: WorldSource;
  readonly #repetition: Repetition;
  /** For each event, a hash of all events up to it. */
  readonly #hashes: number[] = [];
  /** Undefined if a kind of node cannot be checkpointed. */
  readonly #checkpoints: CheckpointStore | undefined;
  readonly #windowSize: number;
  #window: readonly TimelineEvent[] = [];

  /** Executes the whole run once. Throws what `runSeed` throws. */
  constructor(scenario: Scenario, seed: string, options: TimelineOptions = {}) {
    this.#source = withTimedFaults(new WorldSource(scenario, seed, options), options);
    this.scenario = scenario;
    this.seed = seed;
    this.bug = options.bug;
    this.serverRecordings = this.#source.plan.serverRecordings;
    this.untilMicros = this.#source.untilMicros;
    const world = this.#source.create({ countsOccurrences: true, ...tracingFor(options.listener) });
    let ending: Violation | null = null;
    if (world.canCheckpoint) this.#checkpoints = new CheckpointStore(options.checkpointEvery ?? 2_000);
    this.#windowSize = options.windowSize ?? (world.canCheckpoint ? 64 : 50_000);
    try {
      this.exception = execute(world, () => {
        world.bootAll();
        this.#hashes.push(0);
        this.#checkpoints?.update(world);
        while (world.step(this.untilMicros)) {
          this.#hashes.push(hashOf(world));
          if (world.firstViolation === null) this.#checkpoints?.update(world);
        }
        ending = world.firstViolation;
        if (ending === null) {
          world.runUntil(this.untilMicros);
          world.finish();
        }
      });
      // A check has thrown after the last event. Repetitions have no checks, so they finish that event.
      if (!world.isInHandler && this.#hashes.at(world.eventCount) === undefined) {
        this.#hashes.push(hashOf(world));
        ending = world.firstViolation;
      }
      this.plan = resolvedPlan(this.#source.plan, world);
      this.totalEvents = world.eventCount;
      this.endMicros = world.nowMicros;
      const [violation] = world.findings.violations;
      this.violation = violation && reportViolation(world, violation);
      const { brokenRules } = world.findings;
      this.firstRuleBreaks = brokenRules.filter(({ rule }) => rule === brokenRules[0]!.rule);
      this.fingerprint = world.fingerprint.toString();
      const first = { untilMicros: this.untilMicros, hashes: this.#hashes, ending, violation: this.violation };
      this.#repetition = new Repetition(world, first, () => this.#source.create({}));
    } finally {
      world.dispose();
    }
  }

  /**
   * Returns a new world in the state right after event `index`. `advance` executes more events in it. The world checks
   * no properties, but ends with the same violation as the run.
   *
   * `listen` gets the world before it executes any event, and returns a function that receives the trace. The trace
   * contains at least the events after `index`, and for event 0 also the boot. `activity` adds the lines of an
   * `ActivityListener`.
   *
   * Like all methods, throws RangeError if there is no such event, and DivergenceError if the run is nondeterministic.
   */
  worldAt(index: number, listen?: (world: World) => (line: TraceLine) => void, activity?: ActivityOptions): World {
    this.#check(index);
    const tracing = listen === undefined ? {} : { trace: (line: TraceLine) => trace?.(line), activity };
    const world: World = this.#source.create({ isObserved: false, countsOccurrences: true, ...tracing });
    const trace = listen?.(world);
    const isBootTraced = listen !== undefined && index === 0;
    const checkpoint = isBootTraced ? undefined : this.#checkpoints?.findLast(({ eventCount }) => eventCount <= index);
    try {
      if (checkpoint === undefined) execute(world, () => world.bootAll());
      else loadWorld(world, checkpoint);
      this.#repetition.repeatViolation(world);
      this.advance(world, index);
      return world;
    } catch (error) {
      world.dispose();
      throw error;
    }
  }

  /**
   * Like `worldAt`, but the world checks the properties. Only for runs with checkpoints, and before their violation.
   */
  checkedWorldAt(index: number): World {
    const world = this.#source.create({ countsOccurrences: true });
    const checkpoint = this.#checkpoints!.findLast(({ eventCount }) => eventCount <= index)!;
    loadWorld(world, checkpoint);
    this.advance(world, index);
    return world;
  }

  /** Executes the same seed with another plan, for a listener. Checks no properties. */
  traceActivityOf(plan: Plan, untilMicros: Micros, listener: ActivityListener): void {
    const bug = this.bug === undefined ? {} : { bug: this.bug };
    const source = new WorldSource(this.scenario, this.seed, { ...bug, plan, untilMicros });
    const world = source.create({ isObserved: false, countsOccurrences: true, ...tracingFor(listener) });
    try {
      execute(world, () => {
        world.bootAll();
        while (world.step(untilMicros));
      });
    } finally {
      world.dispose();
    }
  }

  /** Returns the timeline of the same seed with another plan. */
  withPlan(plan: Plan, untilMicros: Micros = this.untilMicros): Timeline {
    const bug = this.bug === undefined ? {} : { bug: this.bug };
    return new Timeline(this.scenario, this.seed, { ...bug, plan, untilMicros });
  }

  /** Returns the index of the first event that differs from the other run, or undefined if none does. */
  firstDifference(other: Timeline): number | undefined {
    const longer = this.#hashes.length > other.#hashes.length ? this.#hashes : other.#hashes;
    return [...longer.keys()].find((index) => this.#hashes[index] !== other.#hashes[index]);
  }

  /** Without checkpoints, going back executes the run from its start, and events come with their causes. */
  get hasCheckpoints(): boolean {
    return this.#checkpoints !== undefined;
  }

  /** Returns the index of the event after which the last checkpoint before event `index` was saved, or 0. */
  checkpointBefore(index: number): number {
    return this.#checkpoints?.findLast(({ eventCount }) => eventCount < index)?.eventCount ?? 0;
  }

  /** Returns the index of the last event at or before an instant, or 0 if there is none. */
  indexAt(instant: Micros): number {
    const checkpoint = this.#checkpoints?.findLast(({ nowMicros }) => nowMicros <= instant);
    const world = this.worldAt(checkpoint?.eventCount ?? 0);
    let index = world.eventCount;
    try {
      execute(world, () => {
        // In overtime, a step may go beyond the instant.
        while (
          index < this.totalEvents &&
          world.step(Math.min(instant, this.untilMicros)) &&
          world.nowMicros <= instant
        )
          index = world.eventCount;
      });
      return index;
    } finally {
      world.dispose();
    }
  }

  /** Executes events in a world from `worldAt`, up to event `index` or the end of the run. */
  advance(world: World, index: number, afterEvent?: () => void): void {
    execute(world, () => {
      while (world.eventCount < index && this.#repetition.step(world)) afterEvent?.();
    });
  }

  #check(index: number): void {
    if (!Number.isInteger(index) || index < 0 || index > this.totalEvents) {
      throw new RangeError(`event ${index} does not exist: expected an index from 0 to ${this.totalEvents}`);
    }
  }

  /** Returns an event with its state change. */
  eventAt(index: number): TimelineEvent {
    this.#check(index);
    const first = this.#window[0];
    if (first === undefined || index < first.index || index >= first.index + this.#window.length) {
      // Windows start at multiples of their size, so that stepping across a boundary and back records each only once.
      const start = index - (index % this.#windowSize);
      this.#window = this.eventsBetween(start, start + this.#windowSize - 1);
    }
    const start = (this.#window[0] as TimelineEvent).index;
    return this.#window[index - start] as TimelineEvent;
  }

  /**
   * Returns the events from `first` to `last` or the end of the run. A message is the same object in all of them.
   * `findsCauses` adds the causes since the checkpoint before `first`.
   */
  eventsBetween(
    first: number,
    last: number,
    findsCauses = !this.hasCheckpoints,
    { onWorld, listener, withAccesses = false }: ExecutionWatcher = {},
  ): TimelineEvent[] {
    this.#check(first);
    const events: TimelineEvent[] = [];
    let lines: TraceLine[] = [];
    let cause: Cause | undefined;
    let isCollecting = true;
    const listen = (listened: World): ((line: TraceLine) => void) => {
      const finder = findsCauses ? new CauseFinder(listened) : undefined;
      return (line) => {
        listener?.trace(line);
        if (!isCollecting || ACTIVITY_KINDS.has(line.kind)) return;
        if (EVENT_KINDS.has(line.kind)) cause = finder?.causeOf(line);
        finder?.add(line);
        lines.push(line);
      };
    };
    const before = Math.max(0, first - 1);
    const world = this.worldAt(listener === undefined ? before : 0, listen, listener);
    try {
      if (listener !== undefined) this.advance(world, before, () => onWorld?.(world));
      onWorld?.(world);
      // Lines of the last recorded event.
      let eventLines: TraceLine[] = first === 0 ? lines : [];
      if (first === 0) events.push(startEvent(eventLines));
      const end = Math.min(last, this.totalEvents);
      const tracker = withAccesses ? new AccessTracker(world) : undefined;
      const runner = tracker ?? new ImmerRunner(true);
      world.runThroughImmer(runner);
      execute(world, () => {
        // Execute one more event than needed. Messages dropped between two events are lines of the earlier event.
        while (world.eventCount <= end) {
          lines = [];
          runner.lastChange = undefined;
          const previous = world.eventCount;
          reportExceptions(world, () => this.#repetition.step(world));
          eventLines.push(...lines.filter(({ i }) => i === previous));
          if (world.eventCount > previous) onWorld?.(world);
          if (world.eventCount > previous && world.eventCount === this.totalEvents)
            this.#repetition.compareLastStates(world);
          if (world.eventCount === previous || previous === end) break;
          const [header, ...rest] = lines.filter(({ i }) => i > previous) as [TraceLine, ...TraceLine[]];
          eventLines = rest;
          events.push({
            index: header.i,
            atMicros: header.atMicros,
            header,
            lines: eventLines,
            change: runner.lastChange,
            ...(findsCauses && { cause }),
            ...(tracker && { accesses: tracker.take() }),
          });
        }
      });
      isCollecting = false;
      // This runner records nothing. Without any, state machines would change the recorded states in place.
      world.runThroughImmer(new ImmerRunner(false));
      if (listener !== undefined) this.advance(world, this.totalEvents, () => onWorld?.(world));
      // This spares `eventAt` an execution of its own.
      if (!this.hasCheckpoints && findsCauses && first === 0) this.#window = events;
      return events;
    } finally {
      world.dispose();
    }
  }

  /** Yields the events from `first` to `last` without their state changes. Much faster than `eventAt`. */
  *headers(first: number, last: number): Generator<EventLines> {
    const start = Math.max(1, first);
    const end = Math.min(last, this.totalEvents);
    if (start > end) return;
    if (!this.hasCheckpoints) {
      for (let index = start; index <= end; index += 1) yield this.eventAt(index);
      return;
    }
    let lines: TraceLine[] = [];
    const world = this.worldAt(start - 1, () => (line) => lines.push(line));
    try {
      while (world.eventCount <= end) {
        const target = Math.min(end + 1, world.eventCount + CHUNK_SIZE);
        this.advance(world, target);
        const isOver = world.eventCount < target;
        // More lines of the last event may follow: messages that are dropped before the next event.
        const open = isOver ? Infinity : world.eventCount;
        const complete = lines.filter(({ i }) => i >= start && i < open);
        lines = lines.filter(({ i }) => i >= open);
        yield* groupByEvent(complete);
        if (isOver) return;
      }
    } finally {
      world.dispose();
    }
  }

  /** Returns the index of the first event after `index` whose header is accepted. */
  findNext(index: number, accepts: (header: TraceLine) => boolean): number | undefined {
    for (const { header } of this.headers(index + 1, this.totalEvents)) if (accepts(header)) return header.i;
    return undefined;
  }

  /** Returns the index of the last event before `index` whose header is accepted. */
  findPrevious(index: number, accepts: (header: TraceLine) => boolean): number | undefined {
    let end = index - 1;
    while (end >= 1) {
      // Search from one checkpoint to the next, because all events between them are executed in any case.
      const start = this.checkpointBefore(end);
      let match: number | undefined;
      for (const { header } of this.headers(start + 1, end)) if (accepts(header)) match = header.i;
      if (match !== undefined) return match;
      end = start;
    }
    return undefined;
  }
}

/** The trace lines of an event: the event itself, and what happened during it. */
export interface EventLines {
  readonly header: TraceLine;
  readonly lines: readonly TraceLine[];
}

function tracingFor(listener: ActivityListener | undefined): Pick<WorldOptions, 'trace' | 'activity'> {
  return listener === undefined ? {} : { trace: (line) => listener.trace(line), activity: listener };
}

function startEvent(lines: readonly TraceLine[]): TimelineEvent {
  const header: TraceLine = { i: 0, atMicros: 0, kind: 'start' };
  return { index: 0, atMicros: 0, header, lines, change: undefined };
}
