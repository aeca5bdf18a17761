/** Returns this process's CPU time so far, which is less sensitive to background load than wall-clock time. */
export function processorSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

/** Returns the CPU time that `work` takes. */
export function processorMillis(work: () => void): number {
  const start = processorSeconds();
  work();
  return (processorSeconds() - start) * 1_000;
}

/** Returns the upper median, which is always one of the values. */
export function median(values: readonly number[]): number {
  return quantile(values, 0.5);
}

export function quantile(values: readonly number[], share: number): number {
  return values.toSorted((left, right) => left - right)[Math.floor(values.length * share)] ?? Infinity;
}
