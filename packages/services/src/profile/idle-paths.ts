/**
 * Finds the connections that a real NAT gateway would forget: those that stay open for minutes without a segment. A
 * heartbeat may be rarer than a run is long, so only a longer run without faults shows them.
 */
import { IDLE_LIMITS, SECOND, type Micros, type RunOptions, type RunReport } from '@barksim/sim-core';

/** The names of the group that opens connections, and of the one that accepts them. */
export type GroupPath = readonly [from: string, to: string];

/** The first one is cheap, and outlasts the idle connections of HTTP. */
const EXTENSIONS: readonly Micros[] = [15 * SECOND, IDLE_LIMITS.real + 15 * SECOND];
/** A system that has more events than these after its usual end is not examined. */
const SPARE_EVENTS = 20_000;

/**
 * Returns the candidates on which all connections stay idle beyond the real limit. `report` is from a run without faults,
 * which `runAgain` repeats.
 */
export function findIdlePaths(
  candidates: readonly GroupPath[],
  report: RunReport,
  runAgain: (options: RunOptions) => RunReport,
): GroupPath[] {
  let paths = candidates.filter((path) => isIdleFor(IDLE_LIMITS.short, path, report));
  for (const extension of EXTENSIONS) {
    if (paths.length === 0) break;
    const longer = runAgain({ untilMicros: report.untilMicros + extension, maxEvents: report.events + SPARE_EVENTS });
    paths = paths.filter((path) => isIdleFor(extension, path, longer));
  }
  return paths;
}

function isIdleFor(leastMicros: Micros, [from, to]: GroupPath, { tested, processes }: RunReport): boolean {
  const namesIn = (group: string): string[] => Object.keys(tested.nodes[group] ?? {});
  const times = namesIn(from).flatMap((name) => namesIn(to).flatMap((peer) => processes[name]?.idleMicros[peer] ?? []));
  return times.length > 0 && times.every((idleMicros) => idleMicros >= leastMicros);
}
