/** Runs a workload's steps one at a time, to learn what their requests change and which fields vary. */
import { isWriteRoute } from '@barksim/wire';
import { isFromMail, type LinkedExchange } from '../recorded-requests/link.ts';
import type { RecordedStep } from '../recorded-requests/recorded-requests.ts';
import { routeOf } from '../recorded-requests/routes.ts';
import { slotsOf } from '../recorded-requests/slots.ts';
import type { PlannedStep } from '../workload/planned-steps.ts';
import { isAcceptedUnseen } from './judge.ts';
import {
  callsBetween,
  findVariations,
  noiseOf,
  NoResult,
  orNoResult,
  planOf,
  runScript,
  type TargetedCall,
  type Variations,
  type ScriptRun,
  type Stage,
} from './run-script.ts';
import { CONFIRM_MICROS, SETTLE_MICROS, type Example, type SurveyedRequest } from './script.ts';
import { changedTables, findReferences, type Noise } from './snapshots/compare.ts';
import type { Part } from './snapshots/difference-parts.ts';
import { effectOf, listChanges, listUnnoticed, type Effect } from './snapshots/effect.ts';
import { footprintOf, overlap, type Footprint } from './snapshots/footprint.ts';

const MAX_LATER_READS = 8;

/** A request that succeeded or changed data. */
export interface Candidate extends Effect {
  readonly example: Example;
  readonly writes: boolean;
  readonly footprint: Footprint;
  /** The request's origin, followed by the values in its path, query, headers and body. */
  readonly values: readonly string[];
  /** The calls that the service made for this request, including background work. */
  readonly calls: readonly TargetedCall[];
}

export class Survey {
  readonly candidates: readonly Candidate[];
  readonly variations: Variations;
  /** The fields whose generated values also appear in another field, such as a random id and its foreign keys. */
  readonly references: readonly string[];
  readonly shiftsIds: boolean;
  /** Whether to compare the responses to read requests, because no request changes a database that barksim can read. */
  readonly usesReads: boolean;
  readonly report: ScriptRun['report'];
  readonly #steps: readonly PlannedStep[];
  readonly #recorded: ReadonlyMap<string, RecordedStep>;

  /**
   * Runs the steps and analyzes their requests. `stubs` names the node groups that fake third-party services.
   * Throws NoResult if the steps can't run.
   */
  constructor(stage: Stage, recorded: ReadonlyMap<string, RecordedStep>, stubs: readonly string[]) {
    this.#recorded = recorded;
    this.#steps = stage.base.workload!.steps.filter(
      ({ name, request }) => request !== undefined || !recorded.has(name),
    );
    const play = (variant: 0 | 1, shiftsIds: boolean): ScriptRun =>
      runScript(stage, planOf(stage, { variant, shiftsIds, prefix: this.#steps }));
    const plain = play(0, false);
    const shifted = unlessWorse(() => play(0, true), plain);
    const run = shifted ?? plain;
    this.report = run.report;
    this.shiftsIds = shifted !== undefined;
    this.variations = findVariations(run, () => play(1, this.shiftsIds));
    this.references = findReferences(run.state, this.variations.fault.generated);
    // Compare timestamps with the tolerance of the longest trial, which waits after each of its two requests.
    const noise = noiseOf(stage, { ...run, endMicros: run.endMicros + 2 * CONFIRM_MICROS }, this.variations.race);
    const restless = listChanges(run.state, run.afterIdling!);
    const effects = run.surveyed.map((each) => {
      const route = this.#exchangeOf(each.step)?.route ?? each.route;
      return effectOfRequest(each, noise, restless, (part) => isAcceptedUnseen(stage.scenario, route, part));
    });
    this.usesReads = effects.every(({ tables }) =>
      tables.every((table) => stubs.some((name) => table.startsWith(`${name}.`))),
    );
    this.candidates = run.surveyed.flatMap(
      ({ step, method, index, origin, request, route: sent, status, isAccepted, atMicros, before, settled }, at) => {
        const { tables, leftOut } = effects[at]!;
        if (!isAccepted && tables.length + leftOut.length === 0) return [];
        const route = this.#exchangeOf(step)?.route ?? sent;
        const untilMicros = Math.min(run.surveyed[at + 1]?.atMicros ?? Infinity, atMicros + SETTLE_MICROS);
        // Without a database, a write only shows in later read requests, so assume that this request changes data.
        const mayWriteUnseen = this.usesReads && isAccepted && isWriteRoute(route);
        return {
          example: { step, method, index, route, ...(!isAccepted && { writingStatus: status }) },
          writes: tables.length > 0 || mayWriteUnseen,
          values: [origin, ...slotsOf(request).map(({ value }) => value)],
          footprint: footprintOf(before, settled, restless),
          tables,
          leftOut: mayWriteUnseen ? [] : leftOut,
          calls: callsBetween(run, atMicros, untilMicros),
        };
      },
    );
  }

  /** Returns the routes whose writes are all ignored when runs are compared, with the fields and tables they write. */
  findLeftOut(): [route: string, names: string[]][] {
    return [...Map.groupBy(this.candidates, ({ example }) => example.route)].flatMap(([route, all]) => {
      const names = [...new Set(all.flatMap(({ leftOut }) => leftOut))];
      const isCompared = all.some(({ writes, leftOut }) => writes && leftOut.length === 0);
      return names.length === 0 || isCompared ? [] : [[route, names]];
    });
  }

  /** Whether a step needs a value from an earlier one. This is known only for steps from `barksim record`. */
  needs(later: PlannedStep, earlier: PlannedStep): boolean {
    const [recording, other] = [later, earlier].map(({ name }) => this.#recorded.get(name)?.recording);
    return (
      recording !== undefined &&
      recording === other &&
      recording.prerequisites.dependsOn(later.request!, earlier.request!)
    );
  }

  /**
   * Whether two steps are independent and write disjoint rows. Unlike a recorded request, a step written as a function
   * may touch different rows each time, so it conflicts with any step that writes to the same table.
   */
  areApart(one: PlannedStep, other: PlannedStep): boolean {
    if (one === other || this.needs(one, other) || this.needs(other, one)) return false;
    const [left, right] = [one, other].map((step) => this.candidates.filter(({ example }) => example.step === step));
    const collide = (first: Candidate, second: Candidate): boolean =>
      overlap(first.footprint, second.footprint) ||
      ([one.request, other.request].includes(undefined) && first.tables.some((table) => second.tables.includes(table)));
    return !left!.some((first) => right!.some((second) => collide(first, second)));
  }

  /**
   * Returns the steps to run as setup for the given requests: the writes that come before `until`, and the steps that
   * supply tokens or ids.
   */
  prefixOf(examples: readonly Example[], until: Example): PlannedStep[] {
    const writing = this.#steps.filter(
      (step) =>
        step.number < until.step.number &&
        this.#mayWrite(step) &&
        !examples.some((each) => each.step.number === step.number),
    );
    const wanted = [...writing, ...examples.map(({ step }) => step)];
    return this.#steps.filter((step) => writing.includes(step) || wanted.some((later) => this.needs(later, step)));
  }

  /** Returns the read requests that can be sent once the `prefix` steps have run, without any further requests. */
  readsAfter(prefix: readonly PlannedStep[]): Example[] {
    const reads = this.candidates.filter(
      ({ example: { step, route, index } }, at) =>
        !isWriteRoute(route) &&
        index === 0 &&
        this.candidates[at - 1]?.example.step !== step &&
        this.#steps.every((earlier) => !this.needs(step, earlier) || prefix.includes(earlier)),
    );
    const distinct = new Map(reads.map(({ example, values }) => [values.join(), example]));
    return [...distinct.values()].slice(0, MAX_LATER_READS);
  }

  #mayWrite(step: PlannedStep): boolean {
    const exchange = this.#exchangeOf(step);
    if (exchange === undefined || exchange.hasWritten || [...exchange.links.values()].some(isFromMail)) return true;
    return this.candidates.some(({ example, writes }) => writes && example.step.number === step.number);
  }

  #exchangeOf({ name, request }: PlannedStep): LinkedExchange | undefined {
    return this.#recorded.get(name)?.exchanges.find(({ number }) => number === request);
  }
}

/** Returns a request's effect, allowing for background work that finishes after the step's next request starts. */
function effectOfRequest(
  surveyed: SurveyedRequest,
  noise: Noise,
  restless: readonly string[],
  isUnseen: (part: Part) => boolean,
): Effect {
  const { before, after, settled, isAccepted, request } = surveyed;
  const own = effectOf(before, after, noise, restless);
  const mayComeLater = own.tables.length === 0 && after !== settled && isAccepted && isWriteRoute(routeOf(request));
  const { tables, leftOut } = mayComeLater ? effectOf(before, settled, noise, restless) : own;
  const unnoticed = listUnnoticed({ before, after: mayComeLater ? settled : after }, noise, isUnseen, restless);
  return { tables, leftOut: [...leftOut, ...unnoticed] };
}

/**
 * Calls `play`, which repeats the `plain` run with database ids in a different range. Returns the new run, or undefined
 * if fewer of its requests succeed or change data, for example because the steps hard-code ids.
 */
function unlessWorse(play: () => ScriptRun, plain: ScriptRun): ScriptRun | undefined {
  const progressOf = ({ surveyed }: ScriptRun): number =>
    surveyed.reduce(
      (sum, { isAccepted, before, after }) => sum + Number(isAccepted) + changedTables(before, after).length,
      0,
    );
  const run = orNoResult(play);
  return run instanceof NoResult || progressOf(run) < progressOf(plain) ? undefined : run;
}
