/** Detects repeated calls, faults and log lines, such as the requests from a polling loop. */
import { stopsCaller, type Fault } from '@barksim/sim-core';
import type { Fact } from './facts.ts';

const patterns = new WeakMap<Fact, string>();

/** Returns a key that is equal for repeats of the same call, fault or log line. */
export function patternOf(fact: Fact): string {
  if (!patterns.has(fact)) patterns.set(fact, JSON.stringify(contentOf(fact)));
  return patterns.get(fact)!;
}

/** Maps each call, fault or log line to the ordered list of all its occurrences, including itself. */
export function groupRepeats(facts: readonly Fact[]): Map<Fact, readonly Fact[]> {
  const groups = Map.groupBy(facts, patternOf);
  return new Map(facts.map((fact) => [fact, groups.get(patternOf(fact))!]));
}

function contentOf(fact: Fact): unknown {
  switch (fact.kind) {
    case 'call': {
      const { node, target, worker, title, request } = fact.call;
      const end = fact.end && fact.call.end;
      return [node, target, worker, title, request.body, end?.outcome, end?.reply?.body ?? ''];
    }
    case 'fault':
      // Each stop after a file operation leaves different files behind.
      if (fact.fault.type === 'call-fault' && fact.fault.medium === 'file' && stopsCaller(fact.fault.action))
        return [fact.node, fact.at.eventIndex];
      return [fact.node, fact.fault.type === 'planned' ? [fact.targets, withoutAmounts(fact.fault.plan)] : fact.fault];
    case 'life': {
      const { node, change } = fact;
      return [node, change.type === 'own-exit' ? [change.code, change.reason, change.place, change.others] : change];
    }
    case 'statement':
      return [fact.node, { ...fact.step, batch: 'batch' in fact.step ? fact.step.batch.sql : '' }];
    case 'step':
      return [fact.node, fact.at.eventIndex];
    default:
      return [fact.node, fact.pattern ?? fact.text, fact.place];
  }
}

/** Strips a fault's numbers, so that faults of one kind match only if their lengths are within a factor of 3.2. */
function withoutAmounts(fault: Fault): unknown {
  const magnitude = 'until' in fault && Math.floor(Math.log10((fault.until ?? Infinity) - fault.at) * 2);
  return [magnitude, Object.values(fault).map((value) => (typeof value === 'number' ? value < 0 : value))];
}
