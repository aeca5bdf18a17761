/**
 * Memoizes the states of individual nodes and the transitions between them. A small cluster has few node states but
 * millions of combinations of them, so each transition is computed once and the search works with state numbers.
 */
import {
  ContractError,
  parseTaggedJson,
  SECOND,
  type ExploreBounds,
  type ExploreScope,
  type Micros,
  type NodeId,
  type NodeSpec,
  type Survivors,
  type TimerId,
  type Typed,
} from '@barksim/sim-core';
import { Choices } from './choices.ts';
import { NodeRun, type StepViolation, type NodeSnapshot, type HistoryStep } from './node-run.ts';
import { encode } from './plain-data.ts';
import type { FailingCall } from './search-disk.ts';

/** The state of a node before it has booted. */
export const UNBOOTED = 0;

/** An event is encoded as a message number (0 or greater), a `timerEvent`, or one of these two constants. */
export const BOOT = -1;
export const CRASH = -2;

export function timerEvent(timer: TimerId): number {
  return -10 - timer;
}

function timerOf(event: number): TimerId {
  return -10 - event;
}

/** A message that a node sent or a timer that it set. Order matters, because plans refer to them as `#1`, `#2`, etc. */
export type Effect =
  | { readonly kind: 'send'; readonly message: number }
  /** A timer was set or reset. */
  | { readonly kind: 'timer'; readonly id: TimerId; readonly type: string };

/** One way in which a node can handle an event. */
export interface StepOutcome extends StepFaults {
  readonly next: number;
  /** The ids of the messages that the node sent. */
  readonly sent: readonly number[];
  readonly historySteps: readonly HistoryStep[];
  readonly finding: StepViolation | undefined;
  readonly effects: readonly Effect[];
}

export interface StepFaults {
  /** Set if the node crashed, either in a crash event or while the event's writes were still unsynced. */
  readonly survives?: Survivors | undefined;
  /** Set if the event's Nth call of this kind failed. If that stopped the program, it was restarted. */
  readonly error?: StepError | undefined;
}

interface StepError extends Pick<FailingCall, 'cause'> {
  readonly call: string;
  readonly occurrence: number;
  readonly isRestarted: boolean;
}

export interface KnownMessage {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly type: string;
  readonly text: string;
}

/** An event that a node handles in one of its states. */
export interface NodeEvent {
  readonly node: NodeId;
  readonly state: number;
  readonly event: number;
}

/** How one execution of a handler differs from the usual one. */
interface Conditions {
  readonly nowMicros?: Micros;
  readonly failingCall?: FailingCall | undefined;
}

/** Called once for each combination of node state and event, after the handler has run. */
type OnHandled = (handled: NodeEvent, outcomes: readonly StepOutcome[]) => void;

/**
 * A handler that reads a clock is run again with the clock set to this value, to see if its behavior changes. The value
 * isn't a round number, in case the handler computes something like `now % 1000`.
 */
const LATER_MICROS: Micros = 100_003 * SECOND + 7_919;
/** Maximum number of combinations of random choices in one handler. */
const MAX_COMBINATIONS = 4_096;

/** Memory limit for states and outcomes. Usage is estimated from the two constants below. */
const MAX_BYTES = 1e9;
const BYTES_PER_OBJECT = 500;
const BYTES_PER_CHARACTER = 4;

/** A shared empty array, which saves memory and avoids cache misses. */
const NONE: readonly never[] = [];

export class NodeStates {
  readonly #nodes: readonly NodeSpec[];
  readonly #scope: ExploreScope;
  readonly #mayCrash: boolean;
  readonly #mayFail: boolean;
  readonly #onHandled: OnHandled;
  #bytes = 0;
  /** This array and the next three are indexed by state number. */
  readonly #texts: string[] = [''];
  readonly #timers: (readonly TimerId[])[] = [[]];
  readonly #snapshots: (NodeSnapshot | undefined)[] = [undefined];
  readonly #outcomes: Map<number, readonly StepOutcome[]>[] = [new Map()];
  readonly #numbers = new Map<string, number>();
  readonly messages: KnownMessage[] = [];
  readonly #messageNumbers = new Map<string, number>();

  constructor(
    nodes: readonly NodeSpec[],
    scope: ExploreScope,
    { crashes, errors }: ExploreBounds,
    onHandled: OnHandled,
  ) {
    this.#mayCrash = crashes > 0;
    this.#mayFail = errors > 0;
    this.#nodes = nodes;
    this.#scope = scope;
    this.#onHandled = onHandled;
  }

  get isFull(): boolean {
    return this.#bytes > MAX_BYTES;
  }

  timersOf(state: number): readonly TimerId[] {
    return this.#timers[state]!;
  }

  /** Returns the snapshot for a state. It is shared, so callers must not modify it. */
  snapshotOf(state: number): NodeSnapshot {
    return (this.#snapshots[state] ??= parseTaggedJson(this.#texts[state]!) as NodeSnapshot);
  }

  /** Returns every possible outcome of an event. All unbooted nodes share one state, so boots are cached by node. */
  outcomesOf(node: NodeId, state: number, event: number): readonly StepOutcome[] {
    const known = this.#outcomes[state]!;
    const key = state === UNBOOTED ? node : event;
    let outcomes = known.get(key);
    if (outcomes !== undefined) return outcomes;
    outcomes = this.#findOutcomes({ node, state, event });
    known.set(key, outcomes);
    this.#bytes += outcomes.length * BYTES_PER_OBJECT;
    this.#onHandled({ node, state, event }, outcomes);
    return outcomes;
  }

  /** Describes an event, for example as `server1 handles vote from server2`. */
  describe({ node, state, event }: NodeEvent): string {
    const { name } = this.#nodes[node]!;
    if (event === BOOT || event === CRASH) return `${name} starts`;
    if (event < 0) return `${name} handles ${new Map(this.snapshotOf(state).timers).get(timerOf(event))!.type}`;
    const { type, from } = this.messages[event]!;
    return `${name} handles ${type} from ${this.#nodes[from]!.name}`;
  }

  #findOutcomes(handled: NodeEvent): StepOutcome[] {
    const outcomes = new Map<string, StepOutcome>();
    const add = (run: NodeRun, faults: StepFaults): void => {
      const outcome = this.#outcomeOf(run, faults);
      const { next, sent, historySteps, finding, survives, error } = outcome;
      const key = encode([next, sent, historySteps, survives !== undefined, error !== undefined, finding?.property]);
      if (!outcomes.has(key)) outcomes.set(key, outcome);
    };
    let callCount = 0;
    for (const { run, survives } of this.#runAllChoices(handled)) {
      callCount = Math.max(callCount, run.disk.calls.length);
      add(run, { survives });
    }
    const hasErrors = this.#mayFail && !this.#isSpared(handled);
    const { diskErrors = ['disk-errors', 'disk-full', 'sync-fails'] } = this.#scope;
    for (const cause of hasErrors ? diskErrors : [])
      for (let position = 0; position < callCount; position += 1)
        for (const { run, survives } of this.#runAllChoices(handled, { position, cause }))
          if (run.disk.hasFailed) add(run, { survives, error: recoverFromError(run) });
    return [...outcomes.values()];
  }

  #isSpared({ event }: NodeEvent): boolean {
    return event === BOOT && this.#scope.hasAtomicFirstBoot === true;
  }

  /** Runs an event with each combination of random choices, and with each power loss that can interrupt it. */
  *#runAllChoices(handled: NodeEvent, failingCall?: FailingCall): Generator<{ run: NodeRun; survives?: Survivors }> {
    const choices = new Choices();
    do {
      if (choices.combinations > MAX_COMBINATIONS)
        throw new ContractError(
          `when ${this.describe(handled)}, it makes too many random choices: ` +
            `expected at most ${MAX_COMBINATIONS} combinations`,
        );
      const run = this.#execute(handled, choices, { failingCall });
      // A node can also crash before the event's first sync completes.
      const isSyncing = run.settle() && !run.disk.isClean;
      if (this.#mayCrash && !this.#isSpared(handled) && (isSyncing || handled.event === CRASH)) {
        const writeCount = run.disk.earlier.length;
        for (let keptCount = 0; keptCount <= writeCount; keptCount += 1) {
          const crashed = this.#execute(handled, choices.repeat(), { failingCall });
          crashed.settle();
          crashed.crash(keptCount);
          endAllSyncs(crashed);
          yield { run: crashed, survives: survivorsOf(keptCount, writeCount) };
        }
      }
      if (handled.event === CRASH) continue;
      endAllSyncs(run);
      if (run.hasReadClock) this.#assertTimeIndependent(handled, run, choices);
      yield { run };
    } while (choices.advance());
  }

  /** Throws ContractError if the handler behaves differently at a later time. A node may still record its boot time. */
  #assertTimeIndependent(handled: NodeEvent, run: NodeRun, choices: Choices): void {
    if (this.#scope.stopsClocks === true || handled.event === BOOT) return;
    const later = this.#execute(handled, choices.repeat(), {
      nowMicros: LATER_MICROS,
      failingCall: run.disk.failingCall,
    });
    endAllSyncs(later);
    const resultOf = ({ id, snapshot, effects, historySteps, finding }: NodeRun): string =>
      encode([this.#relevantPart(id, snapshot), effects, historySteps, finding?.property]);
    if (resultOf(later) === resultOf(run)) return;
    throw new ContractError(
      `when ${this.describe(handled)}, the result depends on its clock, so the search cannot recognize states that ` +
        'it has already seen. Use timers instead, exclude timestamps with `explore.relevant`, or set ' +
        '`explore.stopClocks` to search with frozen clocks',
    );
  }

  #execute(
    { node, state, event }: NodeEvent,
    choices: Choices,
    { nowMicros = 0, failingCall }: Conditions = {},
  ): NodeRun {
    const snapshot = state === UNBOOTED ? undefined : (parseTaggedJson(this.#texts[state]!) as NodeSnapshot);
    const run = new NodeRun(node, this.#nodes[node]!, this.#nodes.length, choices, snapshot);
    run.nowMicros = nowMicros;
    run.disk.failingCall = failingCall;
    // A crash has no handler.
    if (event === CRASH) return run;
    if (event === BOOT) {
      run.start();
    } else if (event < 0) {
      run.handleTimer(timerOf(event));
    } else {
      const { from, text } = this.messages[event]!;
      run.handleMessage(from, parseTaggedJson(text) as Typed);
    }
    return run;
  }

  #outcomeOf(run: NodeRun, { survives, error }: StepFaults): StepOutcome {
    const { id, effects, historySteps, finding } = run;
    const numbered = effects.map((effect): Effect =>
      'to' in effect
        ? { kind: 'send', message: this.#numberOf(id, effect.to, effect.message) }
        : { kind: 'timer', ...effect },
    );
    const sent = numbered.flatMap((effect) => (effect.kind === 'send' ? [effect.message] : []));
    // Without crashes, only the durable contents matter, and only to checks.
    if (!this.#mayCrash) run.disk.earlier.splice(1);
    const next = this.#add(id, run.snapshot);
    return {
      next,
      sent: sent.length > 0 ? sent : NONE,
      historySteps: historySteps.length > 0 ? historySteps : NONE,
      finding,
      survives,
      error,
      effects: numbered,
    };
  }

  #relevantPart(node: NodeId, snapshot: NodeSnapshot): NodeSnapshot {
    const { relevantState } = this.#scope;
    if (relevantState === undefined) return snapshot;
    return { ...snapshot, state: relevantState(node, structuredClone(snapshot.state)) };
  }

  #add(node: NodeId, snapshot: NodeSnapshot): number {
    const relevant = this.#relevantPart(node, snapshot);
    const key = `${node} ${encode(relevant)}`;
    const known = this.#numbers.get(key);
    if (known !== undefined) return known;
    const number = this.#texts.push(relevant === snapshot ? key.slice(key.indexOf(' ') + 1) : encode(snapshot)) - 1;
    this.#numbers.set(key, number);
    this.#bytes += BYTES_PER_OBJECT + this.#texts[number]!.length * BYTES_PER_CHARACTER;
    this.#timers.push(snapshot.timers.map(([timer]) => timer));
    this.#snapshots.push(undefined);
    this.#outcomes.push(new Map());
    return number;
  }

  #numberOf(from: NodeId, to: NodeId, message: Typed): number {
    const text = encode(message);
    const key = `${from}>${to} ${text}`;
    const known = this.#messageNumbers.get(key);
    if (known !== undefined) return known;
    const number = this.messages.push({ from, to, type: message.type, text }) - 1;
    this.#messageNumbers.set(key, number);
    return number;
  }
}

function endAllSyncs(run: NodeRun): void {
  while (run.settle()) run.endSync();
}

/** Restarts the program if its failed call has stopped it. Returns a description of that call. */
function recoverFromError(run: NodeRun): StepFaults['error'] {
  const { disk, hasStopped } = run;
  const { position, cause } = disk.failingCall!;
  const calls = disk.calls.slice(0, position + 1);
  const call = calls.at(-1)!;
  disk.failingCall = undefined;
  disk.hasFailed = false;
  if (hasStopped) run.restart();
  endAllSyncs(run);
  return { call, cause, occurrence: calls.filter((each) => each === call).length, isRestarted: hasStopped };
}

function survivorsOf(keptCount: number, writeCount: number): Survivors {
  if (keptCount === 0) return 'nothing';
  return keptCount === writeCount ? 'everything' : 'prefix';
}
