/** Runs the steps of a workload one after another, to learn their requests and the generated fields. */
import { isWriteRoute } from '@barksim/wire';
import { isFromMail, type LinkedExchange } from '../recorded-requests/link.ts';
import type { RecordedStep } from '../recorded-requests/recorded-requests.ts';
import { routeOf } from '../recorded-requests/routes.ts';
import { slotsOf } from '../recorded-requests/slots.ts';
import type { PlannedStep } from '../workload/planned-steps.ts';
import {
  callsBetween,
  findGenerated,
  NoResult,
  orNoResult,
  planOf,
  runScript,
  type AimedCall,
  type Generated,
  type ScriptRun,
  type Stage,
} from './run-script.ts';
import { SETTLE_MICROS, type Example } from './script.ts';
import { unusedIgnores } from './snapshots/compare.ts';

const MAX_LATER_READS = 8;

/** A request that has succeeded. */
export interface Candidate {
  readonly example: Example;
  readonly writes: boolean;
  /** Its host, its caller and its arguments. */
  readonly values: readonly string[];
  readonly tables: readonly string[];
  /** With those of the background work after it. */
  readonly calls: readonly AimedCall[];
}

export class Survey {
  readonly candidates: readonly Candidate[];
  readonly generated: Generated;
  readonly unusedIgnores: readonly string[];
  readonly shiftsIds: boolean;
  /** Whether the replies to reads count as state, because no request changes a database. */
  readonly usesReads: boolean;
  readonly report: ScriptRun['report'];
  readonly #steps: readonly PlannedStep[];
  readonly #recorded: ReadonlyMap<string, RecordedStep>;

  /** `stubs` has the names of groups. Throws NoResult. */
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
    this.generated = findGenerated(run, () => play(1, this.shiftsIds));
    this.usesReads = run.surveyed.every(({ tables }) =>
      tables.every((table) => stubs.some((name) => table.startsWith(`${name}.`))),
    );
    // The survey has no replies among its tables.
    this.unusedIgnores = this.usesReads ? [] : unusedIgnores([run.state], stage.ignore);
    this.candidates = run.surveyed.flatMap(
      ({ step, method, index, origin, request, isAccepted, tables, atMicros }, at) => {
        if (!isAccepted) return [];
        const route = this.#exchangeOf(step)?.route ?? routeOf(request);
        const untilMicros = Math.min(run.surveyed[at + 1]?.atMicros ?? Infinity, atMicros + SETTLE_MICROS);
        return {
          example: { step, method, index, route },
          writes: isWriteRoute(route) && (this.usesReads || tables.length > 0),
          values: [origin, ...slotsOf(request).map(({ value }) => value)],
          tables,
          calls: callsBetween(run, atMicros, untilMicros),
        };
      },
    );
  }

  /** Whether a step needs a value from an earlier one. This is known only for recordings. */
  needs(later: PlannedStep, earlier: PlannedStep): boolean {
    const [recording, other] = [later, earlier].map(({ name }) => this.#recorded.get(name)?.recording);
    return (
      recording !== undefined &&
      recording === other &&
      recording.prerequisites.dependsOn(later.request!, earlier.request!)
    );
  }

  /** Returns the steps before the first example that may write, and those from which values flow. */
  prefixOf(examples: readonly Example[]): PlannedStep[] {
    const writing = this.#steps.filter((step) => step.number < examples[0]!.step.number && this.#mayWrite(step));
    const wanted = [...writing, ...examples.map(({ step }) => step)];
    return this.#steps.filter((step) => writing.includes(step) || wanted.some((later) => this.needs(later, step)));
  }

  /** Returns distinct reads with which steps start, and whose values the prefix gives. */
  readsAfter(prefix: readonly PlannedStep[]): Example[] {
    const reads = this.candidates.filter(
      ({ example: { step, route, index } }, at) =>
        !isWriteRoute(route) &&
        index === 0 &&
        this.candidates[at - 1]?.example.step !== step &&
        this.#steps.every((earlier) => !this.needs(step, earlier) || prefix.includes(earlier)),
    );
    return [...new Map(reads.map(({ example, values }) => [values.join(), example])).values()].slice(
      0,
      MAX_LATER_READS,
    );
  }

  #mayWrite(step: PlannedStep): boolean {
    const exchange = this.#exchangeOf(step);
    return exchange === undefined || exchange.hasWritten || [...exchange.links.values()].some(isFromMail);
  }

  #exchangeOf({ name, request }: PlannedStep): LinkedExchange | undefined {
    return this.#recorded.get(name)?.exchanges.find(({ number }) => number === request);
  }
}

/** Steps that have ids as constants fail, or change nothing, once sequences have other values. */
function unlessWorse(play: () => ScriptRun, plain: ScriptRun): ScriptRun | undefined {
  const effectOf = ({ surveyed }: ScriptRun): number =>
    surveyed.reduce((sum, { isAccepted, tables }) => sum + Number(isAccepted) + tables.length, 0);
  const run = orNoResult(play);
  return run instanceof NoResult || effectOf(run) < effectOf(plain) ? undefined : run;
}
