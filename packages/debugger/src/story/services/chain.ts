/** Walks from a violation back through its causes, the nearest first. */
import type { Causes, Trail } from './causes.ts';
import { callOf, groupRepeats, type Fact } from './facts.ts';

/** The walk ends this many steps from the violation, or when its story has this many lines. */
const MAX_STEPS = 4;
const MAX_LINES = 20;

/** Returns the chain in the order of the walk. Each fact comes with its parts, such as its faults. */
export function walkBack(starts: readonly Trail[], causes: Causes, countLines: (told: Set<Fact>) => number): Set<Fact> {
  const repeats = groupRepeats(causes.facts.filter((fact) => callOf(fact)?.fault === undefined));
  const chain = new Set<Fact>();
  const followed = new Set<Fact>();
  // Two equal facts may be a duplicate. More are polling, for which one stands.
  const isPolling = (equal: readonly Fact[] = []): boolean =>
    equal.length > 2 && equal.some((each) => followed.has(each));
  const isNew = (fact: Fact): boolean => !followed.has(fact) && !isPolling(repeats.get(fact));
  let trails = starts;
  for (let steps = 0; steps < MAX_STEPS; steps += 1) {
    const next: Trail[] = [];
    for (const trail of trails) {
      const fact = trail.length === 1 && steps === 0 ? trail[0] : trail.find(isNew);
      if (fact === undefined || followed.has(fact)) continue;
      if (countLines(chain) >= MAX_LINES) return chain;
      const parts = causes.partsOf(fact).filter((part) => !chain.has(part));
      for (const each of [fact, ...parts]) chain.add(each);
      followed.add(fact);
      next.push(...causes.of(fact), trail.slice(trail.indexOf(fact) + 1), ...parts.flatMap((part) => causes.of(part)));
    }
    trails = next;
  }
  return chain;
}
