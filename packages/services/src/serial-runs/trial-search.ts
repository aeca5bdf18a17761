/**
 * Runs one trial, which either interleaves two requests in several ways or injects a fault into one request. Compares
 * each result with fault-free runs that send one request at a time.
 */
import {
  describeCallFault,
  describeSurvivors,
  findAcceptEntry,
  MILLISECOND,
  SECOND,
  type Micros,
  type Plan,
  type RunReport,
} from '@barksim/sim-core';
import { maskName } from '@barksim/sim-core/internal';
import { maskPrivateValues } from '@barksim/wire';
import { chooseHolds } from './choose-trials.ts';
import { isAcceptedUnseen, isSameOutcome, judge, orderOf, ordersFor, type Judgment } from './judge.ts';
import {
  faultOn,
  callsBetween,
  findVariations,
  mayWrite,
  noiseOf,
  NoResult,
  planOf,
  runScript,
  type TrialFault,
  type ScriptRun,
  type Stage,
} from './run-script.ts';
import {
  CONFIRM_MICROS,
  mapExpectation,
  SETTLE_MICROS,
  type Expectation,
  type Script,
  type Sending,
} from './script.ts';
import type { Variation } from './snapshots/compare.ts';
import { describeLeftOut, effectOf, listUnnoticed } from './snapshots/effect.ts';
import { maskCells } from './snapshots/secret-cells.ts';

const HOLD_MICROS: Micros = 400 * MILLISECOND;
const RECOVER_MICROS: Micros = 8 * SECOND;
const MAX_CACHED_RUNS = 64;

/** The preparatory steps and the requests that all runs in a trial share. */
export type Subject = Pick<Script, 'prefix' | 'shiftsIds'> & Pick<Sending, 'examples' | 'reads'>;

export interface Schedule
  extends Pick<Sending, 'mode' | 'order' | 'waitMicros' | 'leadMicros'>, Pick<Expectation, 'how'> {
  readonly fault?: TrialFault | undefined;
}

interface Attempt extends Judgment {
  readonly schedule: Schedule;
  readonly run: ScriptRun;
}

/**
 * Looks for an interleaving or fault that makes the given requests misbehave. Throws NoResult if they can't be tested,
 * for example because they change no data.
 */
export class TrialSearch {
  /** The generated and timestamp fields found so far, whose values may differ between runs. */
  variation: Variation;
  readonly #stage: Stage;
  readonly #subject: Subject;
  readonly #cache: Map<string, ScriptRun>;
  /** The masked form of each key or table name that contains a credential. */
  readonly #secretNames = new Map<string, string>();

  /** `cache` holds the baseline runs, which send one request at a time, so that other searches can reuse them. */
  constructor(stage: Stage, subject: Subject, variation: Variation, cache = new Map<string, ScriptRun>()) {
    this.#stage = stage;
    this.#subject = subject;
    this.variation = variation;
    this.#cache = cache;
  }

  /**
   * Races two requests. Each run pauses one of them just before one of its writes and lets the other run. A final run
   * starts both at once.
   */
  race(): RunReport {
    const order = [0, this.#subject.examples.length - 1];
    const orders = order[1] === 0 ? [order] : [order, order.toReversed()];
    // A slow request would overlap with the next one in a serial run too.
    const isSlow = orders.some((each) => this.#serial(each, SETTLE_MICROS).firstMicros >= SETTLE_MICROS);
    const waitMicros = isSlow ? CONFIRM_MICROS : SETTLE_MICROS;
    this.#checkEffect(order, waitMicros);
    const report = this.#search([
      ...orders.flatMap((each) => this.#holdsOf(each, waitMicros)),
      { mode: 'race', order, waitMicros, leadMicros: 0, how: 'both start at the same time' },
    ]);
    // Check again, because the search may have learned that the only changed fields are generated.
    if (report.violations.length === 0) this.#checkNoticed(order, waitMicros, report);
    return report;
  }

  /**
   * Races the first request against all the others at once, which is faster than racing it against each in turn.
   * Returns undefined if any request fails or any two runs differ. The caller then tests each pair separately.
   */
  raceTogether(): RunReport | undefined {
    const order = [...this.#subject.examples.keys()];
    const waitMicros = SETTLE_MICROS;
    // Give each request a turn at going first, because an earlier request might make one of its writes unnecessary.
    const others = order.slice(1);
    const reversed = others.map((lead) => [lead, ...others.filter((each) => each !== lead), 0]);
    const atOnce: Schedule = { mode: 'race', order, waitMicros, leadMicros: 0, how: '' };
    const expected = this.#serial(order, waitMicros);
    const isSame = (run: ScriptRun): boolean => isSameOutcome(run, expected, noiseOf(this.#stage, run, this.variation));
    const remarks = new Set<string>();
    const isAsExpected = (run: ScriptRun): boolean => {
      const accepted = run.replies.filter(({ isAccepted }) => isAccepted).length;
      if (accepted < order.length || run.firstMicros >= waitMicros || run.report.verdict !== 'pass') return false;
      for (const { title } of run.report.remarks) remarks.add(title);
      if (isSame(run)) return true;
      this.#learnFrom(order, atOnce);
      return isSame(run);
    };
    if (![order, ...reversed].every((each) => isAsExpected(this.#serial(each, waitMicros)))) return undefined;
    const run = this.#run(atOnce);
    const othersMicros = this.#serial(reversed[0]!, waitMicros).firstMicros;
    const holds = [
      ...this.#holdsOf(order, waitMicros, othersMicros),
      ...reversed.flatMap((each) => this.#holdsOf(each, waitMicros)),
    ];
    if (!isAsExpected(run) || !holds.every((each) => isAsExpected(this.#run(each)))) return undefined;
    return [...remarks].every((title) => run.report.remarks.some((each) => each.title === title))
      ? run.report
      : undefined;
  }

  disturb(fault: TrialFault, caller: string): RunReport {
    const { calls } = this.#checkEffect([0], RECOVER_MICROS);
    const how = `${caller} ${describeFault(fault, calls)}`;
    const schedule = { mode: 'fault', order: [0, 0], waitMicros: RECOVER_MICROS, fault, how } as const;
    const report = this.#moveFault(schedule, this.#search([schedule]));
    if (report.violations.length > 0) return report;
    const masked = report.plan.faults.find((each) => each.kind === 'call-fault');
    if (masked !== undefined && report.affectedCalls.length === 0)
      throw new NoResult(
        `cannot inject the fault: when sent again, the request does not call ${masked.call} and writes nothing`,
        report,
      );
    this.#checkNoticed([0], RECOVER_MICROS, report);
    return report;
  }

  /**
   * Replays a failure file's interleaving or fault. If that passes, tries other interleavings or fault positions,
   * because a code change may have moved the bug.
   */
  repeat(schedule: Schedule, routes: readonly string[] = []): RunReport {
    const recorded = this.#search([schedule]);
    if (recorded.violations.length > 0) return recorded;
    const other = schedule.mode === 'race' ? this.race() : this.#moveFault(schedule, recorded);
    if (other.violations.length > 0) return other;
    const sent = this.#serial(schedule.mode === 'fault' ? [0] : schedule.order, schedule.waitMicros).routes;
    if (routes.some((route, at) => !isSameRoute(route, sent[at] ?? '')))
      throw new NoResult(`the steps now send ${sent.join(' and ')} in place of ${routes.join(' and ')}`, recorded);
    return recorded;
  }

  /** Masks the credentials in a table or field name, such as a token in a stub's route. */
  mask(name: string): string {
    let masked = name;
    // Longer names go first, because masking a shorter name inside one would keep it from matching.
    const secrets = [...this.#secretNames].sort(([left], [right]) => right.length - left.length);
    for (const [secret, stars] of secrets) masked = masked.replaceAll(secret, () => stars);
    return maskPrivateValues(masked);
  }

  /** If the targeted call never happens, tries the fault on each write that the request does make. */
  #moveFault({ fault, ...schedule }: Schedule, recorded: RunReport): RunReport {
    if (recorded.violations.length > 0) return recorded;
    const run = this.#checkEffect([0], schedule.waitMicros);
    if (fault?.kind !== 'call-fault' || recorded.affectedCalls.length > 0) return recorded;
    const schedules = callsBetween(run, run.startMicros, run.startMicros + SETTLE_MICROS)
      .filter((call) => mayWrite(call) && call.nodes[0] === fault.nodes[0])
      .map((call) => ({
        ...schedule,
        fault: faultOn(call, fault.action, fault.durationMicros ?? 0),
        how: `the fault (${fault.action}) has moved to ${call.kind}`,
      }));
    return schedules.length === 0 ? recorded : this.#search(schedules);
  }

  /** Runs the requests one at a time. Throws if they have no visible effect, since any comparison would then pass. */
  #checkEffect(order: readonly number[], waitMicros: Micros): ScriptRun {
    const run = this.#serial(order, waitMicros);
    const { examples, reads } = this.#subject;
    const routes = [...new Set(examples.map(({ route }) => route))].join(' and ');
    const hasApplied = run.replies.some(
      ({ isAccepted, example, status }) => isAccepted || status === examples[example]!.writingStatus,
    );
    if (!hasApplied) throw new NoResult(`resending ${routes} fails`, run.report);
    if (reads === undefined) return run;
    const { tables, leftOut } = effectOf(
      this.#serial([], waitMicros).state,
      run.state,
      noiseOf(this.#stage, run, this.variation),
    );
    if (leftOut.length > 0) throw new NoResult(describeLeftOut(leftOut), run.report);
    // This reason names no routes, so that a route with several trials reports it only once.
    if (tables.length === 0)
      throw new NoResult(
        'resending has no visible effect on databases, stubs or responses to read requests',
        run.report,
      );
    return run;
  }

  /** Like `#checkEffect`, but also throws if the whole effect is accepted. `report` is the result of the search. */
  #checkNoticed(order: readonly number[], waitMicros: Micros, report: RunReport): void {
    const run = this.#checkEffect(order, waitMicros);
    const { examples, reads } = this.#subject;
    if (reads === undefined) return;
    const routes = examples.map(({ route }) => route);
    const names = listUnnoticed(
      { before: this.#serial([], waitMicros).state, after: run.state },
      noiseOf(this.#stage, run, this.variation),
      (part) => routes.every((route) => isAcceptedUnseen(this.#stage.scenario, route, part)),
    );
    if (names.length > 0) throw new NoResult(describeLeftOut(names), report);
  }

  /** Returns the interleavings to try. Each pauses the first request at a different call while the second one runs. */
  #holdsOf(order: readonly number[], waitMicros: Micros, extraMicros: Micros = 0): Schedule[] {
    const run = this.#serial(order, waitMicros);
    const { startMicros, firstMicros, firstReplyMicros = Infinity } = run;
    const calls = callsBetween(run, startMicros, Math.min(startMicros + firstMicros, firstReplyMicros));
    return chooseHolds(calls.filter(({ medium }) => medium !== 'file')).map(([call, action]) => ({
      mode: 'race',
      order,
      waitMicros,
      leadMicros: call.atMicros - startMicros + HOLD_MICROS / 8,
      fault: faultOn(call, action, HOLD_MICROS + firstMicros + extraMicros),
      how: `the first waits ${action === 'delay' ? 'before' : 'after'} ${call.kind} while the second runs`,
    }));
  }

  /** Runs each interleaving and returns the worst report. Wrong data is worst, then other violations, then warnings. */
  #search(schedules: readonly Schedule[]): RunReport {
    const attempts: Attempt[] = [];
    for (const schedule of schedules) {
      const first = this.#attempt(schedule);
      const mayHeal = hasWrongData(first) && schedule.waitMicros < CONFIRM_MICROS;
      const attempt = mayHeal ? this.#attempt({ ...schedule, waitMicros: CONFIRM_MICROS }) : first;
      attempts.push(attempt);
      if (!hasWrongData(attempt)) continue;
      // The run may still accept the finding by its masked title.
      const report = this.#reportOf(attempt);
      if (report.violations.length > 0) return report;
    }
    const worst =
      attempts.find(({ run }) => run.report.violations.length > 0) ??
      attempts.find(hasWrongData) ??
      attempts.find(({ finding }) => finding !== undefined) ??
      attempts.find(({ run }) => run.report.remarks.length > 0) ??
      attempts.find(({ accepted }) => accepted.length > 0) ??
      attempts[0]!;
    return this.#mergeReports([worst, ...attempts]);
  }

  /** Returns one report with the remarks of all attempts, so that no `accept` entry in use looks unused. */
  #mergeReports(attempts: readonly Attempt[]): RunReport {
    const subjects = new Set<string>();
    const reports = attempts.map((attempt) => {
      const { size } = subjects;
      for (const { subject } of [attempt.finding ?? [], attempt.accepted].flat()) subjects.add(subject);
      return subjects.size > size ? this.#reportOf(attempt) : attempt.run.report;
    });
    const report = reports.find(({ violations }) => violations.length > 0) ?? reports[0]!;
    const remarks = [report, ...reports].flatMap((each) => each.remarks);
    return { ...report, remarks: [...Map.groupBy(remarks, ({ title }) => title).values()].map(([first]) => first!) };
  }

  #reportOf(attempt: Attempt): RunReport {
    const { run, scenario } = this.#stage;
    return isClean(attempt) ? attempt.run.report : run(scenario, this.#withVerdict(attempt));
  }

  #run(schedule: Schedule): ScriptRun {
    const { mode, order, waitMicros, fault } = schedule;
    const earlier = this.#serial(mode === 'fault' ? [0] : order, waitMicros);
    return runScript(this.#stage, planOf(this.#stage, this.#scriptOf(schedule), earlier, fault));
  }

  #attempt(schedule: Schedule): Attempt {
    const { waitMicros, how } = schedule;
    const accepts = (title: string): boolean => findAcceptEntry(this.#stage.scenario, title) !== undefined;
    const script = this.#scriptOf(schedule);
    const run = this.#run(schedule);
    const serial: ScriptRun[] = [];
    const find = (): Attempt => {
      const expected = { ...noiseOf(this.#stage, run, this.variation), serial, how };
      return { schedule, run, ...judge(script.sending!, run, expected, accepts) };
    };
    for (const each of ordersToRun(schedule, run)) {
      serial.push(this.#serial(each, waitMicros));
      const attempt = find();
      if (isClean(attempt)) return attempt;
    }
    // The difference might be in a generated field that stayed empty during the survey.
    const { comparisons } = find();
    for (const each of comparisons.slice(0, comparisons[0]?.wrong.length === 0 ? 1 : 2))
      if (find().finding !== undefined) this.#learnFrom(orderOf(each.serial.replies), schedule);
    return find();
  }

  #learnFrom(order: readonly number[], { mode, waitMicros }: Schedule): void {
    const found = findVariations(this.#serial(order, waitMicros), () => this.#serial(order, waitMicros, 1));
    const learned = found[mode === 'fault' ? mode : 'race'];
    const join = (list: keyof Variation): string[] => [...new Set([...this.variation[list], ...learned[list]])].sort();
    this.variation = { generated: join('generated'), times: join('times') };
  }

  #withVerdict({ schedule, run }: Attempt): Plan {
    const serial = ordersToRun(schedule, run).map((order) => this.#serial(order, schedule.waitMicros));
    const secrets = new Map(serial.flatMap((each) => each.secrets!.cells));
    const { plan } = run.report;
    const { span } = noiseOf(this.#stage, run, this.variation);
    const expected = mapExpectation(
      { serial, ...this.variation, span, routes: run.routes, how: describeMasked(schedule, plan) },
      (snapshot) => maskCells(snapshot, secrets),
      (name) => maskName(name, (text) => this.mask(text)),
    );
    return { ...plan, script: { ...plan.script!, expected } };
  }

  #serial(order: readonly number[], waitMicros: Micros, variant: Script['variant'] = 0): ScriptRun {
    const script = { ...this.#scriptOf({ mode: 'serial', order, waitMicros, how: '' }), variant };
    const key = JSON.stringify(script);
    const run = this.#cache.get(key) ?? runScript(this.#stage, planOf(this.#stage, script));
    for (const [name, masked] of run.secrets?.names ?? []) this.#secretNames.set(name, masked);
    this.#cache.delete(key);
    this.#cache.set(key, run);
    if (this.#cache.size > MAX_CACHED_RUNS) this.#cache.delete(this.#cache.keys().next().value!);
    return run;
  }

  #scriptOf({ fault: _fault, how: _how, ...timing }: Schedule): Script {
    const { prefix, shiftsIds, ...requests } = this.#subject;
    return { variant: 0, shiftsIds, prefix, sending: { ...requests, ...timing } };
  }
}

/** Describes a schedule. A call's name may contain credentials, so this uses the redacted name from `plan`. */
function describeMasked({ how, fault }: Schedule, plan: Plan): string {
  if (fault?.kind !== 'call-fault' || fault.call === undefined) return how;
  const masked = plan.faults.find((each) => each.kind === 'call-fault');
  return how.replaceAll(fault.call, () => masked?.call ?? 'a call');
}

function describeFault(fault: TrialFault, calls: ScriptRun['calls']): string {
  if (fault.kind === 'crash') return `loses power right after its reply${describeSurvivors(fault)}`;
  const { action, call: kind = '', durationMicros = 0 } = fault;
  const medium = calls.find((call) => call.kind === kind)?.medium ?? 'stream';
  return describeCallFault({ type: 'call-fault', action, kind, medium, durationMicros, awaits: kind });
}

/**
 * Returns the orders in which to send the requests, one at a time, to find out which results are acceptable. If a fault
 * is injected, the request may have no effect, so sending nothing at all is included too.
 */
function ordersToRun({ mode }: Schedule, { replies }: ScriptRun): number[][] {
  const orders = ordersFor(replies);
  return mode === 'fault' ? [[0], [], ...orders.filter(({ length }) => length > 1)] : orders;
}

function isClean({ finding, accepted }: Attempt): boolean {
  return finding === undefined && accepted.length === 0;
}

function hasWrongData({ finding }: Attempt): boolean {
  return finding !== undefined && finding.isWarning !== true;
}

/**
 * Compares routes, letting a redacted part (`***`) match any text of the same length. Machines with different `.env`
 * files redact different words.
 */
function isSameRoute(left: string, right: string): boolean {
  const covers = (masked: string, route: string): boolean =>
    masked.replaceAll(/\*{2,}/g, (stars, at: number) => route.slice(at, at + stars.length)) === route;
  return covers(left, right) || covers(right, left);
}
