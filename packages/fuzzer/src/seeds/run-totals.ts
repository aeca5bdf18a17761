/** Adds up runs, batches and shards. The totals don't depend on the order or the grouping of the runs. */
import { hash } from 'node:crypto';
import {
  CountSum,
  NOTHING_TESTED,
  type CodeCoverage,
  type Remark,
  type RunReport,
  type Tested,
} from '@barksim/sim-core';
import { coverageOfWritten } from '../obligations/faults.ts';
import { bySeed } from './seed-sequence.ts';

export interface RunTotals {
  /** Number of seeds that ran, pass or fail. Excludes fixed test cases, and seeds that couldn't run. */
  readonly seedsRun: number;
  readonly events: number;
  readonly simulatedMicros: number;
  readonly coverage: Readonly<Record<string, number>>;
  /** Code coverage for processes, if the `codeCoverage` option is set. */
  readonly codeCoverage: CodeCoverage | undefined;
  readonly faults: FaultTallies;
  readonly tested: Tested;
  /** Warnings and accepted findings, with one entry per title. */
  readonly remarks: readonly CountedRemark[];
  /** An order-independent hash of all the runs' fingerprints, as 16 hexadecimal digits. */
  readonly fingerprint: string;
}

interface FaultTally {
  /** Number of runs whose plan included this kind of fault. */
  readonly drawn: number;
  /** Number of runs in which the fault started. It is skipped if no node matches, or too many are already faulty. */
  readonly fired: number;
  /** Number of runs in which the fault had an effect. */
  readonly mattered: number;
}

/** Run counts by fault kind. They reveal faults that never have an effect. */
export type FaultTallies = Readonly<Record<string, FaultTally>>;

/** A warning, or a finding that `rules.accept` allows, along with the first seed that produced it. */
export interface CountedRemark extends Remark {
  readonly seed: string;
  /** Number of seeds that produced this warning or finding. */
  readonly seeds: number;
}

export class RunSum {
  seedsRun = 0;
  events = 0;
  readonly tested = new CountSum<Tested>().add(NOTHING_TESTED);
  #simulatedMicros = 0;
  #fingerprint = 0n;
  #codeCoverage: CountSum<CodeCoverage> | undefined;
  readonly #coverage = new CountSum<RunTotals['coverage']>();
  readonly #faults = new CountSum<FaultTallies>();
  readonly #remarks = new Map<string, CountedRemark>();

  constructor(hasCodeCoverage = false) {
    if (hasCodeCoverage) this.#codeCoverage = new CountSum();
  }

  /**
   * Adds a run. `isNamed` marks a fixed test case. Its coverage and checks are ignored, so that they
   * can't mask what the random seeds miss.
   */
  addRun(report: RunReport, isNamed = false): void {
    const { seed, fingerprint, remarks, tested } = report;
    this.events += report.events;
    this.#simulatedMicros += report.simulatedMicros;
    this.#fingerprint += BigInt(`0x${hash('sha256', `${fingerprint} ${seed}`).slice(0, 16)}`);
    this.#codeCoverage?.add(report.codeCoverage ?? {});
    this.tested.add(isNamed ? { ...tested, checks: {} } : tested);
    for (const remark of remarks) this.addRemark({ ...remark, seed, seeds: 1 });
    if (isNamed) return;
    this.seedsRun += 1;
    this.#faults.add(tallyFaults(report));
    this.#coverage.add(report.coverage).add(coverageOfWritten(report));
  }

  add(totals: RunTotals): void {
    this.seedsRun += totals.seedsRun;
    this.events += totals.events;
    this.#simulatedMicros += totals.simulatedMicros;
    this.#fingerprint += BigInt(`0x${totals.fingerprint}`);
    this.#coverage.add(totals.coverage);
    this.#faults.add(totals.faults);
    this.tested.add(totals.tested);
    if (totals.codeCoverage !== undefined) (this.#codeCoverage ??= new CountSum()).add(totals.codeCoverage);
    for (const remark of totals.remarks) this.addRemark(remark);
  }

  addCoverage(coverage: RunTotals['coverage']): void {
    this.#coverage.add(coverage);
  }

  addRemark(remark: CountedRemark): void {
    const known = this.#remarks.get(remark.title) ?? { ...remark, seeds: 0 };
    const first = bySeed(remark, known) < 0 ? remark : known;
    this.#remarks.set(remark.title, { ...first, seeds: known.seeds + remark.seeds });
  }

  totals(): RunTotals {
    return {
      seedsRun: this.seedsRun,
      events: this.events,
      simulatedMicros: this.#simulatedMicros,
      coverage: sortByKey(this.#coverage.result()),
      codeCoverage: this.#codeCoverage?.result(),
      faults: sortByKey(this.#faults.result()),
      tested: this.tested.result(),
      remarks: [...this.#remarks.values()].sort((left, right) => (left.title < right.title ? -1 : 1)),
      fingerprint: BigInt.asUintN(64, this.#fingerprint).toString(16).padStart(16, '0'),
    };
  }
}

function tallyFaults({ plan, coverage }: RunReport): FaultTallies {
  const triggered = (plan.drawn?.triggers ?? []).map(({ fault }) => fault);
  const tallies: Record<string, FaultTally> = {};
  for (const kind of new Set([...plan.faults, ...triggered].map((fault) => fault.kind))) {
    const isFired = `fault/${kind}` in coverage;
    tallies[kind] = { drawn: 1, fired: Number(isFired), mattered: Number(isFired && `effect/${kind}` in coverage) };
  }
  return tallies;
}

function sortByKey<Value>(record: Readonly<Record<string, Value>>): Record<string, Value> {
  return Object.fromEntries(Object.entries(record).sort(([left], [right]) => (left < right ? -1 : 1)));
}
