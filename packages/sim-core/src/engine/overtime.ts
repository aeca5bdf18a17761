/**
 * Overtime tells a system that is slow to recover from one that is stuck. If a patient deadline is missed, the run goes on.
 * All patient deadlines are then checked again and again, until they hold together, or one has used up its patience. The
 * run also goes on while a built-in rule has a suspicion.
 *
 * The work of the overtime is limited. What is still open at that limit is undecided.
 */
import { DEADLINE } from '../events/event-kind.ts';
import { LAST_TIE } from '../events/event-queue.ts';
import { titleOf, type EndRules, type Suspicion } from '../properties/findings.ts';
import type { Deadline, Patience, ReportedViolation } from '../properties/observer.ts';
import { RECOVERED } from '../properties/rules.ts';
import { formatDuration, MILLISECOND, SECOND, type Micros } from '../values/time.ts';
import type { EventPosition } from '../trace/trace-line.ts';
import type { WorldSpec } from './world-spec.ts';
import type { World } from './world.ts';

const MIN_PAUSE_MICROS: Micros = 500 * MILLISECOND;
/** The pause between two checks grows: it is the time of waiting so far, divided by this. */
const PAUSE_DIVISOR = 8;
/** A shorter wait does not count as a slow recovery. */
const SLOW_MICROS: Micros = SECOND;
/** Until then, a check that fails with another text has a new cause. Later, its text may only show the passing time. */
const SETTLING_MICROS: Micros = 10 * SECOND;
/** The longest wait with `ShortOvertime`. It's enough to show whether a process reconnects. */
const SHORT_WAIT_MICROS: Micros = 60 * SECOND;

/** The most work of a wait. The events of state machines are many times faster than those in a realm. */
export const MAX_WAITING_WORK = { inRealms: 300_000, otherwise: 10_000_000 };
/** The events of a wait are mostly timers. `extraWork` is measured in ordinary events, which take longer. */
const TIMERS_PER_EVENT = 3;

/** Returns the work of a run, in the unit of `MAX_WAITING_WORK`. */
export function waitingWorkOf(events: number, extraWork: number): number {
  return events + TIMERS_PER_EVENT * extraWork;
}

/** Plain data. */
export interface OvertimeState {
  /** The work of the run before its first wait. */
  workBefore?: number;
  /** The time of the next check, or 0 if there is none. */
  nextCheckMicros: Micros;
  /** For each deadline that does not hold, by position: the event since which it has failed, and how. */
  readonly failingSince: Map<number, { readonly at: EventPosition; readonly seen: string }>;
}

export class Overtime {
  state: OvertimeState = { nextCheckMicros: 0, failingSince: new Map() };
  /** The run goes on until this time, even if it was planned to end before. */
  untilMicros: Micros = 0;
  readonly #world: World;
  readonly #deadlines: readonly Deadline[];
  readonly #endRules: EndRules | undefined;
  /** The suspicions of the last check, by title. Only nodes without checkpoints have any. */
  #suspected = new Map<string, { readonly at: EventPosition; readonly suspicion: Suspicion }>();
  #hasCheckedEndRules = false;
  readonly #extendsRun: boolean;
  readonly #short: ShortOvertime | undefined;

  /** `extendsRun`: false if the run must end at its given time. */
  constructor(world: World, { deadlines = [], endRules }: WorldSpec, extendsRun: boolean, short?: ShortOvertime) {
    this.#world = world;
    this.#deadlines = deadlines;
    this.#endRules = endRules;
    this.#extendsRun = extendsRun;
    this.#short = short;
  }

  /** Whether a patient deadline has been missed, and is not decided yet. */
  get isPending(): boolean {
    return this.state.nextCheckMicros > 0;
  }

  /** Whether the run goes on for such a deadline. */
  get isRunning(): boolean {
    return this.#extendsRun && this.isPending;
  }

  /** The property of a deadline that does not hold yet, if there is one. */
  get awaited(): string | undefined {
    const [position] = this.state.failingSince.keys();
    return position === undefined
      ? [...this.#suspected.values()][0]?.suspicion.rule
      : this.#deadlines[position]!.property;
  }

  load(state: OvertimeState): void {
    this.state = state;
    if (this.#extendsRun) this.untilMicros = state.nextCheckMicros;
  }

  /** The rules do not run if their time is after `lastMicros`. */
  scheduleEndRules(lastMicros: Micros): void {
    if (this.#endRules === undefined || this.#endRules.atMicros > lastMicros) return;
    const { atMicros, names } = this.#endRules;
    for (const name of names) this.#world.tally.countCheck(name, 0);
    this.#world.queue.push(atMicros, LAST_TIE, DEADLINE, -1, this.#deadlines.length + 1, 0, 0, undefined);
  }

  /** Executes an event that this class has scheduled. */
  execute(position: number): void {
    if (position === this.#deadlines.length) return this.#checkAgain();
    this.#hasCheckedEndRules = true;
    const times = this.#checkEndRules();
    if (times.length > 0 && !this.isPending) this.#schedule(Math.min(...times));
  }

  /** Checks a patient deadline at its own time. */
  checkFirst(position: number): void {
    const againMicros = this.#check(position);
    const { property, countedAs = property } = this.#deadlines[position]!;
    if (againMicros === undefined) this.#world.tally.countCheck(countedAs);
    else if (!this.isPending) this.#schedule(againMicros);
  }

  /** Checks all patient deadlines whose time has come. One that has held before may have stopped holding. */
  #checkAgain(): void {
    const { nowMicros, tally } = this.#world;
    const due = [...this.#deadlines.entries()].filter(([, each]) => each.patience && each.atMicros <= nowMicros);
    const times = this.#hasCheckedEndRules ? this.#checkEndRules() : [];
    const open: Deadline[] = [];
    for (const [position, deadline] of due) {
      const againMicros = this.#hasHeldInTime(position) ? undefined : this.#check(position);
      if (againMicros === undefined) continue;
      times.push(againMicros);
      open.push(deadline);
    }
    this.state.nextCheckMicros = 0;
    if (times.length > 0 && !this.#isOutOfWork(open)) return this.#schedule(Math.min(...times));
    const undecided = times.length > 0 ? this.#giveUp(open) : [];
    for (const [, { property, countedAs = property }] of due)
      if (tally.checks.get(countedAs) === 0 && !undecided.includes(property)) tally.countCheck(countedAs);
  }

  #isOutOfWork(open: readonly Deadline[]): boolean {
    const { realms, nowMicros, view } = this.#world;
    const maxWork = realms.length > 0 ? MAX_WAITING_WORK.inRealms : MAX_WAITING_WORK.otherwise;
    if (!this.#extendsRun || this.#work - this.state.workBefore! < maxWork) return false;
    // A time that the scenario has set is never cut short.
    const hasTimeLeft = ({ isBound, sinceMicros, limitMicros }: Patience): boolean =>
      isBound && nowMicros < (sinceMicros(view) ?? nowMicros) + limitMicros;
    if (this.#suspected.size > 0 && nowMicros < (this.#endRules!.assuredUntilMicros ?? 0)) return false;
    return !open.some(({ patience }) => hasTimeLeft(patience!));
  }

  get #work(): number {
    return waitingWorkOf(this.#world.eventCount, this.#world.tally.extraWork);
  }

  /**
   * Ends the wait, and returns the properties that stay undecided. More time might have helped, so these are no
   * violations. A check that cannot fail the run is not among them.
   */
  #giveUp(open: readonly Deadline[]): string[] {
    const world = this.#world;
    const cut = describeCut(world.nowMicros);
    const ofChecks = open
      .map(({ property, check }) => ({ property, seen: `${check(world.view) ?? 'it does not hold yet'} (${cut})` }))
      .filter(({ property, seen }) => !world.findings.accepts(property, seen));
    const ofRules = [...this.#suspected.values()]
      .filter(({ suspicion }) => world.findings.wouldFail(suspicion))
      .map(({ suspicion }) => ({ property: suspicion.rule, seen: `${suspicion.subject} (${cut})` }));
    const undecided = [...ofChecks, ...ofRules];
    for (const { property, seen } of undecided) world.giveUp(property, seen);
    return undecided.map(({ property }) => property);
  }

  /** Reports the suspicions that are due. Returns the time for the next check of each other one. */
  #checkEndRules(): Micros[] {
    const { view, nowMicros, findings, tally } = this.#world;
    const endRules = this.#endRules!;
    const before = this.#suspected;
    this.#suspected = new Map();
    for (const found of endRules.suspect(view)) {
      const title = findings.titleOf(found);
      if (findings.has(title) || this.#suspected.has(title) || this.#isExplained(found)) continue;
      const { at = findings.markEvent(), suspicion: last = found } = before.get(title) ?? {};
      // The timer that has postponed it is gone once it fires, but its effects still need their time.
      const suspicion = { ...found, dueMicros: Math.max(found.dueMicros, last.dueMicros) };
      const { seen, about } = this.#short?.violation ?? found;
      if (this.#isDecided(title, at)) findings.add({ ...found, seen, about }, found.node, at);
      else if (suspicion.dueMicros <= nowMicros) findings.add(found, found.node, at);
      else this.#suspected.set(title, { at, suspicion });
    }
    const open = [...this.#suspected.values()].map(({ suspicion }) => suspicion);
    for (const name of endRules.names)
      if (tally.checks.get(name) === 0 && !open.some(({ rule }) => rule === name)) tally.countCheck(name);
    return open.map(({ dueMicros }) => Math.min(dueMicros, nowMicros + pauseAfter(nowMicros - endRules.atMicros)));
  }

  /** Whether its cause fails the run, now or when it is due. If the cause goes away, the suspicion counts again. */
  #isExplained({ cause }: Suspicion): boolean {
    if (cause === undefined) return false;
    const { findings } = this.#world;
    const title = findings.titleOf(cause);
    const open = this.#suspected.get(title);
    return open === undefined ? findings.hasFailed(title) : findings.wouldFail(open.suspicion);
  }

  /** Whether a deadline has held when its patience ended. Another one, with more patience, keeps the run going. */
  #hasHeldInTime(position: number): boolean {
    const { view, nowMicros } = this.#world;
    const { sinceMicros, limitMicros } = this.#deadlines[position]!.patience!;
    return !this.state.failingSince.has(position) && nowMicros - (sinceMicros(view) ?? nowMicros) > limitMicros;
  }

  /** Returns the time for the next check, or undefined if the deadline holds or is violated. */
  #check(position: number): Micros | undefined {
    const world = this.#world;
    const { view, nowMicros, eventCount } = world;
    const { failingSince } = this.state;
    const { property, expected, about, patience, asFinding, ...deadline } = this.#deadlines[position]!;
    const seen = deadline.applies?.(view) === false ? undefined : deadline.check(view);
    const sinceMicros = patience!.sinceMicros(view);
    const waitedMicros = nowMicros - (sinceMicros ?? nowMicros);
    if (seen === undefined) {
      if (failingSince.delete(position) && waitedMicros > SLOW_MICROS)
        world.sometimes(`${RECOVERED}${Math.ceil(waitedMicros / SECOND)}s/${property}`);
      return undefined;
    }
    if (sinceMicros === undefined) return nowMicros + MIN_PAUSE_MICROS;
    const before = failingSince.get(position);
    if (before === undefined || (before.seen !== seen && waitedMicros < SETTLING_MICROS))
      failingSince.set(position, { at: world.findings.markEvent(), seen });
    // The cause is before the first miss, and the events since then only repeat themselves.
    const { at } = failingSince.get(position)!;
    const described = asFinding?.describe(view);
    const finding = described && { rule: asFinding!.rule, ...described };
    const report = (text: string): undefined => {
      if (finding === undefined) world.violation(property, expected, text, [], { at, about });
      else world.findings.add({ ...finding, seen: text, about }, undefined, at);
    };
    const title = finding === undefined ? property : world.findings.titleOf(finding);
    if (this.#isDecided(title, at)) return report(this.#short!.violation.seen);
    const leftMicros = patience!.limitMicros - waitedMicros;
    // A check that still waits has not settled on a result.
    const isExhausted =
      finding === undefined && patience!.isExhausted?.(view, waitedMicros, eventCount - at.eventIndex) === true;
    if (leftMicros > 0 && !isExhausted) return nowMicros + Math.min(pauseAfter(waitedMicros), leftMicros);
    // The run goes on after a finding, or if the scenario accepts the violation.
    failingSince.delete(position);
    const separator = seen.includes('\n') ? '\n' : ' ';
    return report(`${seen}${separator}(${describeWait(patience!, waitedMicros)})`);
  }

  /** Whether an earlier run has shown that this miss lasts, and this run has gone on for long enough. */
  #isDecided(title: string, miss: EventPosition): boolean {
    if (this.#short === undefined) return false;
    const { violation, laterEvents } = this.#short;
    const isSame =
      titleOf(violation) === title && violation.eventIndex === miss.eventIndex && violation.atMicros === miss.atMicros;
    const { eventCount, nowMicros } = this.#world;
    return isSame && (eventCount - miss.eventIndex >= laterEvents || nowMicros - miss.atMicros >= SHORT_WAIT_MICROS);
  }

  #schedule(atMicros: Micros): void {
    this.state.nextCheckMicros = atMicros;
    this.state.workBefore ??= this.#work;
    if (this.#extendsRun) this.untilMicros = atMicros;
    this.#world.queue.push(atMicros, LAST_TIE, DEADLINE, -1, this.#deadlines.length, 0, 0, undefined);
  }
}

function describeWait({ limitMicros, isBound }: Patience, waitedMicros: Micros): string {
  if (waitedMicros >= limitMicros)
    return `${isBound ? 'too slow or stuck: ' : ''}still so after ${formatDuration(limitMicros)} without faults`;
  const waited = formatDuration(waitedMicros - (waitedMicros % SECOND));
  return `still so after ${waited} without faults; to wait longer, set \`recoversWithin\``;
}

function describeCut(nowMicros: Micros): string {
  const time = formatDuration(nowMicros - (nowMicros % SECOND));
  return `still so at ${time}, when the wait had used up its events; to wait longer, set or raise \`recoversWithin\``;
}

function pauseAfter(waitedMicros: Micros): Micros {
  return Math.max(MIN_PAUSE_MICROS, Math.floor(waitedMicros / PAUSE_DIVISOR));
}

/**
 * Spares most of the overtime when a failure runs again. A check that never holds is reported at its first miss, and
 * the wait for that verdict may have many times as many events. A run that has no such miss is not affected.
 */
export interface ShortOvertime {
  /** The result of a complete run. If the same event misses the same check, it becomes the result of this run. */
  readonly violation: ReportedViolation;
  /** The run ends at the first check that is at least this many events, or a minute, after the miss. */
  readonly laterEvents: number;
}
