import { callFromEventLoop, learnAndDraw, runSeed, type RunReport, type Scenario } from '@barksim/sim-core';

/** Runs the first seeds whose plans have a fault of this kind. */
export async function runsWith(kind: string, scenario: Scenario, count: number): Promise<RunReport[]> {
  const reports: RunReport[] = [];
  for (let seed = 0; reports.length < count && seed < 200; seed += 1) {
    const { faults } = await callFromEventLoop(() => learnAndDraw(scenario, String(seed)));
    if (faults.some((fault) => fault.kind === kind))
      reports.push(await callFromEventLoop(() => runSeed(scenario, String(seed))));
  }
  return reports;
}

/** Returns the properties that these runs violate. */
export function violatedIn(reports: readonly RunReport[]): string[] {
  return [...new Set(reports.flatMap(({ violations }) => violations.map(({ property }) => property)))];
}
