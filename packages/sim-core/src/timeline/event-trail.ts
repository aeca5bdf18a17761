/**
 * Records a strict run, to compare it with another run of the same seed. Stores a hash per event, and full details for
 * a window of events. Two runs diverge at the first hash that differs. To see what differs there, record both runs
 * again with a window around that event.
 *
 * The hash covers the strict fingerprint, the event's trace lines, and the node's pending timers and random streams. A
 * divergence therefore shows up in the first handler that behaves differently, not later when its message arrives.
 */
import { WorldSource } from '../run/build-world.ts';
import { ImmerRunner } from '../engine/handlers/immer-runner.ts';
import type { SimNode } from '../engine/node/sim-node.ts';
import type { World } from '../engine/world.ts';
import { digest, tryDigest } from '../fingerprint/digest.ts';
import { execute } from '../run/run-seed.ts';
import type { RunOptions } from '../run/run.ts';
import type { Scenario } from '../run/scenario.ts';
import type { Micros } from '../values/time.ts';
import type { TraceLine } from '../trace/trace-line.ts';
import { EVENT_KINDS } from '../trace/tracer.ts';
import { ContractError } from '../validation/contract-error.ts';
import { CauseFinder, type Cause } from './causes.ts';

/** The inclusive range of events to record in detail. */
export interface EventWindow {
  readonly from: number;
  readonly to: number;
}

/** The full details of an event, as plain data. */
export interface TrailEvent {
  /** The event's index. Index 0 is the start of the run, when all nodes boot. */
  readonly index: number;
  /** The event's own trace line. Undefined for the start of the run. */
  readonly header: TraceLine | undefined;
  /** The other trace lines since the previous event. */
  readonly lines: readonly TraceLine[];
  /** Name of the node. Undefined for events without a node, such as faults. */
  readonly node: string | undefined;
  readonly program: string | undefined;
  readonly cause: Cause | undefined;
  /** The state of the node before the event. If the event has no node, the states of all nodes by name. */
  readonly before: unknown;
  /** The state after the event, in the same form as `before`. */
  readonly after: unknown;
  /** The node's pending timers after the event. Covers all nodes if the event has no node. */
  readonly timers: readonly { readonly node: string; readonly type: string; readonly firesAtMicros: Micros }[];
  /** A hash of the node's random streams after the event. Covers all nodes if the event has no node. */
  readonly streams: number;
}

export interface EventTrail {
  /** A hash for each event. The first one is the start of the run. */
  readonly hashes: readonly number[];
  readonly fingerprint: string;
  /** `pass`, `violation of ...`, or the error that ended the run. */
  readonly ending: string;
  /** Full details for the events in the requested range. */
  readonly events: readonly TrailEvent[];
  /** Source locations in processes that may cause nondeterminism, each with an explanation. */
  readonly suspects: readonly string[];
}

export type EventTrailOptions = Pick<RunOptions, 'plan' | 'bug' | 'untilMicros' | 'maxEvents' | 'handlers'>;

/** The maximum number of events to record, which limits memory use. */
const MAX_EVENTS = 500_000;

/** Runs a seed in strict mode and records a hash of each event. An error is returned in `ending`, not thrown. */
export function recordTrail(
  scenario: Scenario,
  seed: string,
  options: EventTrailOptions,
  window?: EventWindow,
): EventTrail {
  return new TrailBuilder(scenario, seed, options, window).record();
}

class TrailBuilder {
  readonly #source: WorldSource;
  readonly #world: World;
  readonly #window: EventWindow;
  readonly #maxEvents: number;
  readonly #causes: CauseFinder;
  readonly #hashes: number[] = [];
  readonly #events: TrailEvent[] = [];

  // The current event.
  #lines: TraceLine[] = [];
  #linesHash = 0;
  #header: TraceLine | undefined = undefined;
  #cause: Cause | undefined = undefined;

  constructor(scenario: Scenario, seed: string, options: EventTrailOptions, window: EventWindow | undefined) {
    this.#window = window ?? { from: Infinity, to: -1 };
    this.#maxEvents = Math.min(options.maxEvents ?? Infinity, MAX_EVENTS);
    this.#source = new WorldSource(scenario, seed, options);
    this.#world = this.#source.create({ strict: true, trace: (line) => this.#addLine(line) });
    if (options.handlers === 'immer') this.#world.runThroughImmer(new ImmerRunner(false));
    this.#causes = new CauseFinder(this.#world);
  }

  record(): EventTrail {
    const world = this.#world;
    let ending: string;
    for (const realm of world.realms) realm.startDiagnosis?.();
    try {
      execute(world, () => this.#run());
      const { firstViolation } = world.results.findings;
      ending = firstViolation === null ? 'pass' : `violation of ${firstViolation.property} (${firstViolation.seen})`;
    } catch (error) {
      ending = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
      if (!(error instanceof ContractError)) ending = `the harness failed with ${ending}`;
    } finally {
      world.dispose();
    }
    const suspects = world.realms.flatMap((realm) => realm.endDiagnosis?.() ?? []);
    const fingerprint = world.fingerprint.toString();
    return { hashes: this.#hashes, fingerprint, ending, events: this.#events, suspects };
  }

  #run(): void {
    const world = this.#world;
    this.#recordEvent(() => {
      world.bootAll();
      return true;
    });
    while (this.#hashes.length <= this.#maxEvents && this.#recordEvent(() => world.step(this.#source.untilMicros))) {
      // One event per iteration.
    }
    world.finish(world.eventCount < this.#maxEvents);
  }

  /** Records the event that `step` executes, even if it throws. Returns false if there was no event. */
  #recordEvent(step: () => boolean): boolean {
    const index = this.#hashes.length;
    const before = this.#isInWindow(index) ? this.#world.nodes.map((node) => copyOf(node.state)) : undefined;
    this.#lines = [];
    this.#linesHash = 0;
    this.#header = undefined;
    this.#cause = undefined;
    let hasHappened = true;
    try {
      hasHappened = step();
    } finally {
      if (hasHappened) this.#finishEvent(index, before);
    }
    return hasHappened;
  }

  #finishEvent(index: number, before: readonly unknown[] | undefined): void {
    const world = this.#world;
    const node = index === 0 ? undefined : world.nodes[world.queue.node];
    const streams = this.#streamsOf(node);
    const [high, low] = world.fingerprint.save();
    this.#hashes.push(
      digest([high, low, this.#linesHash, this.#timersOf(node), streams, world.results.tally.coverage.size]),
    );
    if (before !== undefined) this.#events.push(this.#describeEvent(index, node, before, streams));
  }

  #describeEvent(index: number, node: SimNode | undefined, before: readonly unknown[], streams: number): TrailEvent {
    const { nodes } = this.#world;
    const { secrets } = this.#world.results;
    const byName = (states: readonly unknown[]): unknown =>
      Object.fromEntries(nodes.map(({ name }, id) => [name, states[id]]));
    return {
      index,
      header: this.#header,
      lines: this.#lines.filter((line) => line !== this.#header),
      node: node?.name,
      program: node?.program.kind,
      cause: this.#cause,
      before: secrets.mask(node === undefined ? byName(before) : before[node.id]),
      after: secrets.mask(node === undefined ? byName(nodes.map(({ state }) => copyOf(state))) : copyOf(node.state)),
      timers: this.#timersOf(node),
      streams,
    };
  }

  #addLine(line: TraceLine): void {
    const { i, kind, node, from, to, type, data } = line;
    this.#linesHash = digest([this.#linesHash, i, kind, node, from, to, type, tryDigest(data)]);
    const isHeader = this.#header === undefined && EVENT_KINDS.has(kind);
    if (isHeader) this.#cause = this.#causes.causeOf(line);
    this.#causes.add(line);
    if (!this.#isInWindow(this.#hashes.length)) {
      if (isHeader) this.#header = line;
      return;
    }
    const copy = { ...line, data: copyOf(data) };
    if (isHeader) this.#header = copy;
    this.#lines.push(copy);
  }

  #isInWindow(index: number): boolean {
    return index >= this.#window.from && index <= this.#window.to;
  }

  #timersOf(node: SimNode | undefined): { node: string; type: string; firesAtMicros: Micros }[] {
    const nodes = node === undefined ? this.#world.nodes : [node];
    return nodes.flatMap(({ name, timers }) =>
      timers.listPending().map(({ timer, deadline }) => ({ node: name, type: timer.type, firesAtMicros: deadline })),
    );
  }

  #streamsOf(node: SimNode | undefined): number {
    const nodes = node === undefined ? this.#world.nodes : [node];
    return digest(nodes.map(({ random, schedule }) => [random.save(), schedule.save()]));
  }
}

function copyOf(value: unknown): unknown {
  try {
    return structuredClone(value);
  } catch {
    return '(not plain data)';
  }
}
