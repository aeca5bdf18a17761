import { callFromEventLoop, learnAndDraw, runSeed, type RunReport, type Scenario } from '@barksim/sim-core';

/** Runs the seeds below `limit` whose plans have a fault of this kind. */
async function* eachRunWith(kind: string, scenario: Scenario, limit: number): AsyncGenerator<RunReport> {
  for (let seed = 0; seed < limit; seed += 1) {
    const { faults } = await callFromEventLoop(() => learnAndDraw(scenario, String(seed)));
    if (faults.some((fault) => fault.kind === kind)) yield callFromEventLoop(() => runSeed(scenario, String(seed)));
  }
}

/** Runs the first seeds whose plans have a fault of this kind. */
export async function runsWith(kind: string, scenario: Scenario, count: number): Promise<RunReport[]> {
  const reports: RunReport[] = [];
  for await (const report of eachRunWith(kind, scenario, 200)) {
    reports.push(report);
    if (reports.length === count) break;
  }
  return reports;
}

/** Searches the seeds whose plans have a fault of this kind, and returns the first property that one violates. */
export async function firstViolatedWith(kind: string, scenario: Scenario): Promise<string | undefined> {
  for await (const { violations } of eachRunWith(kind, scenario, 1_000))
    if (violations.length > 0) return violations[0]!.property;
  return undefined;
}

/** Returns the properties that these runs violate. */
export function violatedIn(reports: readonly RunReport[]): string[] {
  return [...new Set(reports.flatMap(({ violations }) => violations.map(({ property }) => property)))];
}
