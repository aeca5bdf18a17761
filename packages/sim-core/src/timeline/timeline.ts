/**
 * Provides random access to the events of a run.
 *
 * The timeline executes the run once, and keeps checkpoints and a hash per event. To show an event, it restores the
 * checkpoint before it and executes the run from there. The handlers of nearby events run through Immer, which records
 * the state changes.
 *
 * Properties are checked only in the first execution.
 *
 * If any `NodeKind` doesn't support checkpoints, every world has to be executed from the start. In that case, events
 * and their causes are recorded in large batches.
 */
import { WorldSource } from '../run/build-world.ts';
import type { ActivityOptions } from '../engine/activity-tracer.ts';
import { ImmerRunner, type StateChange } from '../engine/handlers/immer-runner.ts';
import type { World, WorldOptions } from '../engine/world.ts';
import type { BrokenRule } from '../properties/harm.ts';
import type { ReportedViolation, Violation } from '../properties/observer.ts';
import { maskFaults } from '../run/mask-faults.ts';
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
  /** Minimum number of events between checkpoints. The default, 2,000, keeps most seeks down to milliseconds. */
  readonly checkpointEvery?: number;
  /** How many events to record state changes for in one batch. Default: 64, or 50,000 without checkpoints. */
  readonly windowSize?: number;
  /**
   * Receives the trace when the timeline first executes the run. Don't display this trace, because a credential isn't
   * masked until the run has recognized it as one.
   */
  readonly listener?: ActivityListener | undefined;
}

/** Receives a trace that includes `ACTIVITY_KINDS` lines, such as `call`. State machines don't produce those. */
export interface ActivityListener extends ActivityOptions {
  trace(line: TraceLine): void;
}

/** Lets a caller observe the run while `eventsBetween` executes it, instead of executing it a second time. */
export interface ExecutionWatcher {
  /**
   * Called before the first event in the requested range, and after each event in it. If `listener` is set, it is also
   * called after the events outside the range.
   */
  readonly onWorld?: (world: World) => void;
  /** Receives the trace of the whole run. */
  readonly listener?: ActivityListener | undefined;
  /** Whether to record each event's reads and writes, which takes about twice as long. */
  readonly withAccesses?: boolean;
}

export interface TimelineEvent {
  /** The event's index. Index 0 is the start of the run, when all nodes boot. */
  readonly index: number;
  readonly atMicros: Micros;
  /** The trace line of the event itself. Its kind is `start` for index 0. */
  readonly header: TraceLine;
  /** The event's other trace lines: sends, drops, notes, operations and so on. */
  readonly lines: readonly TraceLine[];
  /** How the node's state changed. Undefined if no handler ran or a state machine threw. */
  readonly change: StateChange | undefined;
  /** The event's cause. `eventAt` only sets this in runs without checkpoints; otherwise, use `explainEvent`. */
  readonly cause?: Cause | undefined;
  /** The event's reads and writes. Only set if `eventsBetween` was called with `withAccesses`. */
  readonly accesses?: Accesses;
}

/** How many events `headers` and `findPrevious` execute per batch. */
const CHUNK_SIZE = 2_000;

/**
 * Runs the plan once to replace its event-triggered faults with faults at fixed times. Restoring a checkpoint and
 * editing the plan both require fixed times.
 */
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
  /** The plan as reports show it: targets such as `leader` are resolved to nodes, and `serverRecordings` is omitted. */
  readonly plan: Plan;
  /** The real servers' saved replies, which are replayed instead of running the servers. `plan` omits them. */
  readonly serverRecordings: Plan['serverRecordings'];
  readonly untilMicros: Micros;
  /** Index of the last event. */
  readonly totalEvents: number;
  readonly endMicros: Micros;
  readonly violation: ReportedViolation | undefined;
  /** The exception that ended the run, if a handler threw one. Credentials in it are not masked. */
  readonly exception: unknown;
  /** Every violation of the invariant that failed first. Empty unless `onlyHarm` let the run continue past it. */
  readonly firstRuleBreaks: readonly BrokenRule[];
  readonly fingerprint: string;
  readonly #source: WorldSource;
  readonly #repetition: Repetition;
  /** For each event, a hash of all events up to it. */
  readonly #hashes: number[] = [];
  /** The run's checkpoints. Undefined if any node kind doesn't support them. */
  readonly #checkpoints: CheckpointStore | undefined;
  readonly #windowSize: number;
  #window: readonly TimelineEvent[] = [];

  /** Executes the whole run once. Throws the same errors as `runSeed`. */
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
          if (world.results.findings.firstViolation === null) this.#checkpoints?.update(world);
        }
        ending = world.results.findings.firstViolation;
        if (ending === null) {
          world.runUntil(this.untilMicros);
          world.finish();
        }
      });
      // A check threw after the last event. Re-executions skip checks and complete that event, so it needs a hash.
      if (!world.isInHandler && this.#hashes.at(world.eventCount) === undefined) {
        this.#hashes.push(hashOf(world));
        ending = world.results.findings.firstViolation;
      }
      const plan = resolvedPlan(this.#source.plan, world);
      this.plan = maskFaults({ plan, faultsFired: [] }, world.results.secrets).plan;
      this.totalEvents = world.eventCount;
      this.endMicros = world.nowMicros;
      const [violation] = world.results.findings.violations;
      this.violation = violation && reportViolation(world, violation);
      const { brokenRules } = world.results.findings;
      this.firstRuleBreaks = brokenRules.filter(({ rule }) => rule === brokenRules[0]!.rule);
      this.fingerprint = world.fingerprint.toString();
      const first = { untilMicros: this.untilMicros, hashes: this.#hashes, ending, violation: this.violation };
      this.#repetition = new Repetition(world, first, () => this.#source.create({}));
    } finally {
      world.dispose();
    }
  }

  /**
   * Returns a new world as it was right after event `index`. Use `advance` to execute more events in it. The world
   * doesn't check properties, but still ends with the run's violation.
   *
   * `listen` is called with the world before any event executes, and returns a function that receives the trace. The
   * trace includes at least the events after `index`, plus the boot if `index` is 0. Pass `activity` to include the
   * extra lines that an `ActivityListener` receives.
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

  /** Like `worldAt`, but the world checks properties. Requires checkpoints and an index before the violation. */
  checkedWorldAt(index: number): World {
    const world = this.#source.create({ countsOccurrences: true });
    const checkpoint = this.#checkpoints!.findLast(({ eventCount }) => eventCount <= index)!;
    loadWorld(world, checkpoint);
    this.advance(world, index);
    return world;
  }

  /** Runs the same seed with a different plan and sends the trace to `listener`, without checking properties. */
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

  /** Returns a timeline for the same seed with a different plan. */
  withPlan(plan: Plan, untilMicros: Micros = this.untilMicros): Timeline {
    const bug = this.bug === undefined ? {} : { bug: this.bug };
    return new Timeline(this.scenario, this.seed, { ...bug, plan, untilMicros });
  }

  /** Returns the index of the first event that differs from the other run, or undefined if none does. */
  firstDifference(other: Timeline): number | undefined {
    const longer = this.#hashes.length > other.#hashes.length ? this.#hashes : other.#hashes;
    return [...longer.keys()].find((index) => this.#hashes[index] !== other.#hashes[index]);
  }

  /**
   * Whether the run has checkpoints. Without them, seeking backward means rerunning from the start, so each event's
   * `cause` is recorded along with the event rather than looked up later.
   */
  get hasCheckpoints(): boolean {
    return this.#checkpoints !== undefined;
  }

  /** Returns the event index of the last checkpoint before event `index`, or 0 if there is none. */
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
        while (index < this.totalEvents && world.step(Math.min(instant, this.untilMicros))) {
          // In overtime, a step can overshoot the requested time.
          if (world.nowMicros > instant) break;
          index = world.eventCount;
        }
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
   * Returns the events from `first` to `last`, or to the end of the run. Messages keep their object identity across
   * these events. With `findsCauses`, events include causes that go back as far as the checkpoint before `first`.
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
        // Execute one extra event, because messages dropped between two events are listed under the earlier one.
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
      // Keep using Immer, without recording, so that state machines can't mutate the states that were recorded.
      world.runThroughImmer(new ImmerRunner(false));
      if (listener !== undefined) this.advance(world, this.totalEvents, () => onWorld?.(world));
      // Cache the events so that `eventAt` doesn't have to execute the run again.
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
        // The last event may still gain lines, if messages are dropped before the next event.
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

  /** Returns the index of the first event after `index` whose header matches the predicate. */
  findNext(index: number, accepts: (header: TraceLine) => boolean): number | undefined {
    for (const { header } of this.headers(index + 1, this.totalEvents)) if (accepts(header)) return header.i;
    return undefined;
  }

  /** Returns the index of the last event before `index` whose header matches the predicate. */
  findPrevious(index: number, accepts: (header: TraceLine) => boolean): number | undefined {
    let end = index - 1;
    while (end >= 1) {
      // Search a whole checkpoint interval at a time, since all of its events have to be executed anyway.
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
