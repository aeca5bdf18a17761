/**
 * Measures cases in turns, so that noise on the machine affects all of them. The best turn has the least noise.
 */

export interface Sample {
  /** Number of events or runs. */
  readonly amount: number;
  readonly seconds: number;
}

export interface Measured {
  readonly name: string;
  /** Amount per second. */
  readonly best: number;
  readonly median: number;
  readonly samples: readonly Sample[];
}

export interface Case {
  readonly name: string;
  /** Runs before each turn. Not measured. */
  readonly prepare?: (turn: number) => void;
  /** Does the work once, and returns its amount. `turn` starts at 0 and includes the warm-up turns. */
  readonly run: (turn: number) => number;
}

/** Returns the processor time of this process so far. Other programs disturb it less than wall-clock time. */
export function processorSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

/** Returns the processor time that `work` takes. */
export function processorMillis(work: () => void): number {
  const start = processorSeconds();
  work();
  return (processorSeconds() - start) * 1_000;
}

/** Returns the upper median, which is always one of the values. */
export function median(values: readonly number[]): number {
  return [...values].sort((left, right) => left - right)[values.length >> 1] ?? Infinity;
}

/** Runs all cases in turns. Ignores the first `warmUps` turns. */
export function measure(cases: readonly Case[], warmUps: number, turns: number): Measured[] {
  const samples = cases.map((): Sample[] => []);
  for (let turn = 0; turn < warmUps + turns; turn += 1) {
    for (const [at, { prepare, run }] of cases.entries()) {
      prepare?.(turn);
      const start = processorSeconds();
      const amount = run(turn);
      const seconds = processorSeconds() - start;
      if (turn >= warmUps) samples[at]?.push({ amount, seconds });
    }
  }
  return cases.map(({ name }, at) => summarize(name, samples[at] as Sample[]));
}

function summarize(name: string, samples: readonly Sample[]): Measured {
  const rates = samples.map(({ amount, seconds }) => amount / seconds);
  return { name, best: Math.max(...rates), median: median(rates), samples };
}
