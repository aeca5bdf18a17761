/** Finds where the calls of a run first differ from those of the same run without faults. */
import type { Micros, Timeline } from '@barksim/sim-core';
import type { RunCall } from '../../model/run-activity.ts';
import { RunModel } from '../../model/run-model.ts';
import { isCall, type CallFact, type Fact } from './facts.ts';
import { describeReply, describeRequest } from './tell-calls.ts';

export interface Difference {
  readonly atMicros: Micros;
  /** What happens without the faults. */
  readonly text: string;
  /** The call whose result differs. Undefined if a call is missing or added. */
  readonly fact?: CallFact;
}

/** Runs the seed of a timeline without its faults and interventions. */
export function findHealthyCalls(timeline: Timeline, untilMicros: Micros): readonly RunCall[] {
  const { interventions: _interventions, ...plan } = timeline.plan;
  return new RunModel(timeline.withPlan({ ...plan, faults: [] }, untilMicros)).activity.calls;
}

/** Compares the calls of each node in their order. Other times alone are no difference. */
export function findFirstDifference(facts: readonly Fact[], healthy: readonly RunCall[]): Difference | undefined {
  const faultMicros = facts.find(({ kind }) => kind === 'fault')?.at.atMicros ?? 0;
  const calls = facts.filter(isCall);
  const differences = [...new Set(healthy.map(({ node }) => node))].flatMap((node) => {
    const isCompared = (call: RunCall): boolean => call.node === node && call.protocol !== 'file';
    const own = calls.filter(({ call }) => isCompared(call));
    for (const [place, usual] of healthy.filter(isCompared).entries()) {
      const difference = compare(own[place], usual);
      if (difference !== undefined) return difference.atMicros < faultMicros ? [] : [difference];
    }
    return [];
  });
  return differences.sort((a, b) => a.atMicros - b.atMicros)[0];
}

function compare(fact: CallFact | undefined, usual: RunCall): Difference | undefined {
  if (fact?.call.kind !== usual.kind) {
    const place = usual.place === undefined ? '' : ` (${usual.place.file}:${usual.place.line})`;
    return { atMicros: usual.start.atMicros, text: `${describeRequest(usual, [])}${place}` };
  }
  if (usual.end === undefined) return undefined;
  const { title, end } = fact.call;
  const isSameReply = title !== usual.title || end?.reply?.body === usual.end.reply?.body;
  if (fact.end !== undefined && end!.isFailed === usual.end.isFailed && isSameReply) return undefined;
  return { atMicros: Math.max(usual.end.atMicros, fact.at.atMicros), text: describeReply(usual, []), fact };
}
