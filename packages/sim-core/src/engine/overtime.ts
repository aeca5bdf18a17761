/**
 * Overtime distinguishes a system that is slow to recover from one that is stuck. If a deadline with a `gracePeriod`
 * is missed, the run continues. All such deadlines are then rechecked until they all hold or one runs out of time.
 * The run also continues while a built-in rule suspects a problem.
 *
 * Overtime has a work budget. Checks that are still open when it runs out are inconclusive.
 */
import { DEADLINE } from '../events/event-kind.ts';
import { LAST_TIE } from '../events/event-queue.ts';
import { titleOf, type EndRules, type Suspicion } from '../properties/findings.ts';
import type { Deadline, GracePeriod, ReportedViolation } from '../properties/observer.ts';
import { RECOVERED } from '../properties/rules.ts';
import { formatDuration, MILLISECOND, SECOND, type Micros } from '../values/time.ts';
import type { EventPosition } from '../trace/trace-line.ts';
import type { WorldSpec } from './world-spec.ts';
import type { World } from './world.ts';

const MIN_PAUSE_MICROS: Micros = 500 * MILLISECOND;
/** The pause before a failing check is retried is the time waited so far, divided by this. */
const PAUSE_DIVISOR = 8;
/** A recovery counts as slow if it takes longer than this. */
const SLOW_MICROS: Micros = SECOND;
/**
 * If a failing check's message changes this soon after recovery starts, the violation is reported at the time of that
 * change. Later changes are ignored, because usually only a timestamp in the message differs.
 */
const SETTLING_MICROS: Micros = 10 * SECOND;
/** The longest wait for recovery when rerunning a known failure. It is enough to show whether a process reconnects. */
const SHORT_WAIT_MICROS: Micros = 60 * SECOND;

/** How many events a run may spend waiting after a missed deadline: fewer with Node.js processes, which are slower. */
export const MAX_WAITING_WORK = { inRealms: 300_000, otherwise: 10_000_000 };
/**
 * How many timer events cost as much as one unit of `extraWork` (slow work such as loading modules). Cost is measured
 * in timer events here, because a run that is waiting for recovery does little but fire timers.
 */
const TIMERS_PER_EVENT = 3;

/** The state of a run that is waiting for recovery after a missed deadline, as plain data for checkpoints. */
export interface OvertimeState {
  /** The run's cost in events when it first missed a deadline. */
  workBefore?: number;
  /** The time of the next check, or 0 if there is none. */
  nextCheckMicros: Micros;
  /** Maps the index of each failing deadline check to the event at which it started failing, and to its message. */
  readonly failingSince: Map<number, { readonly at: EventPosition; readonly seen: string }>;
}

export class Overtime {
  state: OvertimeState = { nextCheckMicros: 0, failingSince: new Map() };
  /** The run continues until this time, even if it was planned to end earlier. */
  untilMicros: Micros = 0;
  readonly #world: World;
  readonly #deadlines: readonly Deadline[];
  readonly #endRules: EndRules | undefined;
  /**
   * Problems such as hung requests that will be reported if they persist, by title. Checkpoints omit them, because they
   * only occur in Node.js processes, which can't be checkpointed.
   */
  #suspected = new Map<string, { readonly at: EventPosition; readonly suspicion: Suspicion }>();
  #hasCheckedEndRules = false;
  readonly #extendsRun: boolean;
  readonly #short: ShortOvertime | undefined;

  /** Pass false for `extendsRun` if the run must end on schedule. */
  constructor(world: World, { deadlines = [], endRules }: WorldSpec, extendsRun: boolean, short?: ShortOvertime) {
    this.#world = world;
    this.#deadlines = deadlines;
    this.#endRules = endRules;
    this.#extendsRun = extendsRun;
    this.#short = short;
  }

  /** Whether a missed deadline or a suspected problem is still waiting for a verdict. */
  get isPending(): boolean {
    return this.state.nextCheckMicros > 0;
  }

  /** Whether the run is being extended to reach a verdict. */
  get isRunning(): boolean {
    return this.#extendsRun && this.isPending;
  }

  /** The property or rule that the run is waiting for, if any. */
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

  /** Schedules the end-of-run rules, unless they are due after `lastMicros`. */
  scheduleEndRules(lastMicros: Micros): void {
    if (this.#endRules === undefined || this.#endRules.atMicros > lastMicros) return;
    const { atMicros, names } = this.#endRules;
    for (const name of names) this.#world.results.tally.countCheck(name, 0);
    this.#world.queue.push(atMicros, LAST_TIE, DEADLINE, -1, this.#deadlines.length + 1, 0, 0, undefined);
  }

  /** Executes an event that this class has scheduled. */
  execute(position: number): void {
    if (position === this.#deadlines.length) return this.#checkAgain();
    this.#hasCheckedEndRules = true;
    const times = this.#checkEndRules();
    if (times.length > 0 && !this.isPending) this.#schedule(Math.min(...times));
  }

  /** Runs the first check of a deadline that has a grace period. */
  checkFirst(position: number): void {
    const againMicros = this.#check(position);
    const { property, countedAs = property } = this.#deadlines[position]!;
    if (againMicros === undefined) this.#world.results.tally.countCheck(countedAs);
    else if (!this.isPending) this.#schedule(againMicros);
  }

  /** Reruns every check that is past its deadline and has a grace period, since one that passed may now fail. */
  #checkAgain(): void {
    const { nowMicros } = this.#world;
    const { tally } = this.#world.results;
    const due = [...this.#deadlines.entries()].filter(([, each]) => each.gracePeriod && each.atMicros <= nowMicros);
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
    // Never cut short a time limit that the scenario set explicitly.
    const hasTimeLeft = ({ isExplicit, sinceMicros, limitMicros }: GracePeriod): boolean =>
      isExplicit && nowMicros < (sinceMicros(view) ?? nowMicros) + limitMicros;
    if (this.#suspected.size > 0 && nowMicros < (this.#endRules!.assuredUntilMicros ?? 0)) return false;
    return !open.some(({ gracePeriod }) => hasTimeLeft(gracePeriod!));
  }

  /** The run's cost in events, including slow work such as loading modules. */
  get #work(): number {
    return this.#world.eventCount + TIMERS_PER_EVENT * this.#world.results.tally.extraWork;
  }

  /**
   * Stops waiting for recovery and returns the properties that still fail. They are inconclusive rather than violated,
   * because more time might have helped. Warnings and accepted findings are excluded.
   */
  #giveUp(open: readonly Deadline[]): string[] {
    const world = this.#world;
    const cut = describeCut(world);
    const ofChecks = open
      .map(({ property, check }) => ({ property, seen: `${check(world.view) ?? 'it does not hold yet'} (${cut})` }))
      .filter(({ property, seen }) => !world.results.findings.accepts(property, seen));
    const ofRules = [...this.#suspected.values()]
      .filter(({ suspicion }) => world.results.findings.wouldFail(suspicion))
      .map(({ suspicion }) => ({ property: suspicion.rule, seen: `${suspicion.subject} (${cut})` }));
    const undecided = [...ofChecks, ...ofRules];
    for (const { property, seen } of undecided) world.results.findings.giveUp(property, seen);
    return undecided.map(({ property }) => property);
  }

  /** Reports the suspected problems whose deadline has passed, and returns when to recheck each of the others. */
  #checkEndRules(): Micros[] {
    const { view, nowMicros } = this.#world;
    const { findings, tally } = this.#world.results;
    const endRules = this.#endRules!;
    const before = this.#suspected;
    this.#suspected = new Map();
    for (const found of endRules.suspect(view)) {
      const title = findings.titleOf(found);
      if (findings.has(title) || this.#suspected.has(title) || this.#isExplained(found)) continue;
      const { at = findings.markEvent(), suspicion: last = found } = before.get(title) ?? {};
      // Never move the due time earlier. A timer that postponed it is gone once it fires, but its effects take time.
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

  /** Whether this problem is a symptom of another finding. If so, only that one is reported. */
  #isExplained({ cause }: Suspicion): boolean {
    if (cause === undefined) return false;
    const { findings } = this.#world.results;
    const title = findings.titleOf(cause);
    const open = this.#suspected.get(title);
    if (cause.isTraced && (open !== undefined || findings.has(title))) return true;
    return open === undefined ? findings.hasFailed(title) : findings.wouldFail(open.suspicion);
  }

  /** Whether a check was passing when its grace period ended. The run may still be waiting for a different check. */
  #hasHeldInTime(position: number): boolean {
    const { view, nowMicros } = this.#world;
    const { sinceMicros, limitMicros } = this.#deadlines[position]!.gracePeriod!;
    return !this.state.failingSince.has(position) && nowMicros - (sinceMicros(view) ?? nowMicros) > limitMicros;
  }

  /** Runs a deadline's check. Returns when to try again, or undefined if it passed or a violation was reported. */
  #check(position: number): Micros | undefined {
    const world = this.#world;
    const { view, nowMicros, eventCount } = world;
    const { failingSince } = this.state;
    const { property, expected, gracePeriod, asFinding, ...deadline } = this.#deadlines[position]!;
    const seen = deadline.applies?.(view) === false ? undefined : deadline.check(view);
    const sinceMicros = gracePeriod!.sinceMicros(view);
    const waitedMicros = nowMicros - (sinceMicros ?? nowMicros);
    if (seen === undefined) {
      if (failingSince.delete(position) && waitedMicros > SLOW_MICROS)
        world.results.tally.sometimes(`${RECOVERED}${Math.ceil(waitedMicros / SECOND)}s/${property}`);
      return undefined;
    }
    if (sinceMicros === undefined) return nowMicros + MIN_PAUSE_MICROS;
    const before = failingSince.get(position);
    if (before === undefined || (before.seen !== seen && waitedMicros < SETTLING_MICROS))
      failingSince.set(position, { at: world.results.findings.markEvent(), seen });
    // Backdate the violation to the first miss, because the cause precedes it and later events just repeat.
    const { at } = failingSince.get(position)!;
    const about = deadline.findAbout?.(view) ?? deadline.about;
    const described = asFinding?.describe(view);
    const finding = described && { rule: asFinding!.rule, ...described };
    const report = (text: string): undefined => {
      if (finding === undefined) world.results.findings.violation(property, expected, text, [], { at, about });
      else world.results.findings.add({ ...finding, seen: text, about }, undefined, at);
    };
    const title = finding === undefined ? property : world.results.findings.titleOf(finding);
    if (this.#isDecided(title, at)) return report(this.#short!.violation.seen);
    const leftMicros = gracePeriod!.limitMicros - waitedMicros;
    // A check that is still waiting doesn't have a result yet.
    const isExhausted =
      finding === undefined && gracePeriod!.isExhausted?.(view, waitedMicros, eventCount - at.eventIndex) === true;
    if (leftMicros > 0 && !isExhausted) return nowMicros + Math.min(pauseAfter(waitedMicros), leftMicros);
    // The run continues after a finding, or if the scenario accepts the violation.
    failingSince.delete(position);
    const separator = seen.includes('\n') ? '\n' : ' ';
    return report(`${seen}${separator}(${describeWait(gracePeriod!, waitedMicros)})`);
  }

  /** Whether a rerun can stop waiting: the check failed just as in the original run, and the shortened wait is over. */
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

function describeWait({ limitMicros, isExplicit }: GracePeriod, waitedMicros: Micros): string {
  if (waitedMicros >= limitMicros) {
    const prefix = isExplicit ? 'too slow or stuck: ' : '';
    return `${prefix}still failing after ${formatDuration(limitMicros)} without faults`;
  }
  const waited = formatDuration(waitedMicros - (waitedMicros % SECOND));
  return `still failing after ${waited} without faults; to wait longer, set \`recoversWithin\``;
}

function describeCut({ nowMicros, configuredBy }: Pick<World, 'nowMicros' | 'configuredBy'>): string {
  const time = formatDuration(nowMicros - (nowMicros % SECOND));
  const advice = configuredBy === 'file' ? '; to wait longer, set or raise `recoversWithin`' : '';
  return `still failing at ${time}, when the event limit was reached${advice}`;
}

function pauseAfter(waitedMicros: Micros): Micros {
  return Math.max(MIN_PAUSE_MICROS, Math.floor(waitedMicros / PAUSE_DIVISOR));
}

/**
 * Shortens the wait after a missed deadline when rerunning a failure. The first run already showed that the system
 * never recovers, and showing it again could take many times more events than the rest of the run.
 */
export interface ShortOvertime {
  /** The violation from the original run. It is reused if the same check first fails at the same event. */
  readonly violation: ReportedViolation;
  /** The run ends at the first check after this many events, or one minute, have passed since the missed deadline. */
  readonly laterEvents: number;
}
