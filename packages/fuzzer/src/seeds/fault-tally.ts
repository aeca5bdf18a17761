/** Counts in how many runs each kind of fault was drawn, fired and had an effect. Shows faults that test nothing. */
import type { RunReport } from '@barksim/sim-core';

export interface FaultTally {
  /** Runs whose plan contains the kind. */
  readonly drawn: number;
  /**
   * Runs in which one of these faults started: a node had its role, the run lasted long enough, and the budget allowed
   * it.
   */
  readonly fired: number;
  /** Runs in which one of these faults had an effect. */
  readonly mattered: number;
}

/** Keyed by the kind of fault. */
export type FaultTallies = Readonly<Record<string, FaultTally>>;

export class FaultCounter {
  readonly #tallies = new Map<string, FaultTally>();

  addRun({ plan, coverage }: RunReport): void {
    const faults = [...plan.faults, ...(plan.drawn?.triggers ?? []).map(({ fault }) => fault)];
    for (const kind of new Set(faults.map((fault) => fault.kind))) {
      const isFired = `fault/${kind}` in coverage;
      this.#add(kind, { drawn: 1, fired: Number(isFired), mattered: Number(isFired && `effect/${kind}` in coverage) });
    }
  }

  addAll(tallies: FaultTallies): void {
    for (const [kind, tally] of Object.entries(tallies)) this.#add(kind, tally);
  }

  #add(kind: string, { drawn, fired, mattered }: FaultTally): void {
    const before = this.#tallies.get(kind) ?? { drawn: 0, fired: 0, mattered: 0 };
    this.#tallies.set(kind, {
      drawn: before.drawn + drawn,
      fired: before.fired + fired,
      mattered: before.mattered + mattered,
    });
  }

  /** Sorted by name, so that the result does not depend on the order of the seeds. */
  result(): FaultTallies {
    return Object.fromEntries([...this.#tallies].sort(([left], [right]) => (left < right ? -1 : 1)));
  }
}
