/** Measures how soon a swarm reaches the harm of a known bug, with all rules off. */
import { runSeed, type PlantedBug, type RunReport, type Scenario } from '@barksim/sim-core';
import type { FoundHarm, KnownHarm } from './known-bugs-page.ts';

const MAX_EVENTS = 3_000_000;

/** The properties whose violation only costs time or space. */
const ABOUT_PROGRESS = new RegExp(
  [
    /^raft\/(L\d|S16|recovery|core-converges|grants-vote|waits-for-leader|later-term-adopted)/,
    /^barkfs\/(servers-registered|garbage-deleted|replication-restored|placement|drained|balanced|corruption-found)/,
    /^barkfs\/(lost-reads-fail|intact-blocks-read|comes-to-rest|usable-again|success-after-faults|prompt|core-converges)/,
    /^barkfs\/(leases-extended|requests-answered|no-false-death|clone-limits)/,
  ]
    .map(({ source }) => source)
    .join('|'),
);

export function isSafetyBug({ expectedProperties }: PlantedBug): boolean {
  return !expectedProperties.every((property) => ABOUT_PROGRESS.test(property));
}

/** Runs a seed until its first harm. With `onlyClients`, it goes on until a client sees an impossible result. */
export function runForHarm(swarm: Scenario, bug: string, seed: number, onlyClients: boolean): RunReport {
  const inside = Object.entries(swarm.harms!).filter(([, harm]) => onlyClients && harm !== 'impossible-result');
  const accept = Object.fromEntries(inside.map(([property]) => [property, 'only clients count']));
  return runSeed({ ...swarm, accept }, `${seed}`, { bug, onlyHarm: true });
}

export function searchHarm(swarm: Scenario, bug: string): KnownHarm {
  let any: FoundHarm | null = null;
  for (let seed = 0, events = 0; events < MAX_EVENTS; seed += 1) {
    const foundIn = ({ violations: [violation], events: own }: RunReport): FoundHarm | null =>
      violation?.harm === undefined ? null : { seed, events: events + own, harm: violation.harm };
    let report = runForHarm(swarm, bug, seed, any !== null);
    if (any === null) {
      any = foundIn(report);
      if (any !== null) report = runForHarm(swarm, bug, seed, true);
    }
    const seenByClient = foundIn(report);
    if (seenByClient !== null) return { any, seenByClient };
    events += report.events;
  }
  return { any, seenByClient: null };
}
