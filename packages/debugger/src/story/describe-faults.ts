/** Chooses and describes the faults that may have led to a violation. */
import {
  findFaultDefinition,
  targetsOf,
  type Fault,
  type Gist,
  type Intervention,
  type Micros,
  type NodeId,
  type TimelineEvent,
} from '@barksim/sim-core';
import type { FaultStatus } from '@barksim/sim-core/internal';
import { callFaultInWords, faultInWords } from '../model/describe-event.ts';
import { gistOfCallFault } from '../model/gist.ts';
import type { PlacedSentence } from '../model/run-event.ts';
import type { RunNodes } from '../model/run-nodes.ts';
import { factOf } from '../model/trace-facts.ts';

const MAX_FAULTS = 3;
const MAX_PARTITIONS = 2;
const MAX_CALL_FAULTS = 4;
const MAX_INTERVENTIONS = 4;

/** Families of faults that stop nodes, lose data or cut links. The others slow the cluster down. */
const HARMFUL: readonly string[] = ['disks', 'partitions', 'processes'];

/** The faults that a story mentions. */
export interface RelevantFaults {
  /** They affected one of these nodes. */
  readonly nodes: readonly NodeId[];
  /** The times of the story's sentences, in order. */
  readonly toldMicros: readonly Micros[];
}

/** Returns the last relevant faults, and prefers harmful ones. `relevant` is undefined if the run needs all its faults. */
export function describeFaults(
  statuses: readonly FaultStatus[],
  nodes: RunNodes,
  events: readonly TimelineEvent[],
  relevant: RelevantFaults | undefined,
): PlacedSentence[] {
  const active = statuses
    .filter(({ fault, status }) => (status === 'active' || status === 'over') && isRelevant(fault, nodes, relevant))
    .map(({ fault }) => fault)
    .filter(({ kind }) => kind !== 'call-fault' && kind !== 'start-date')
    .sort((a, b) => Number(isHarmful(a, nodes)) - Number(isHarmful(b, nodes)) || a.at - b.at);
  const inWords = (fault: Fault): string => faultInWords(fault, nodes.names, nodes.definitionOf(fault));
  // The date explains events long after the start, so every story tells it.
  const dates = statuses
    .map(({ fault }) => fault)
    .filter(({ kind }) => kind === 'start-date')
    .map((fault) => ({ eventIndex: 0, atMicros: 0, text: inWords(fault), isFault: true }));
  // A crash shows in the sentences of its node. A partition does not, so later faults must not displace it.
  const told = new Set([...active.filter(isPartition).slice(-MAX_PARTITIONS), ...active.slice(-MAX_FAULTS)]);
  const last = active
    .filter((fault) => told.has(fault))
    .flatMap((fault) => {
      const event = events.find(({ atMicros, header }) => atMicros === fault.at && header.type === fault.kind);
      if (event === undefined) return [];
      return [{ eventIndex: event.index, atMicros: fault.at, text: inWords(fault), isFault: true }];
    });
  return [...dates, ...last];
}

/**
 * Returns a line for each of the last calls that a `call-fault` has affected, unless `chosen` tells it. Of several alike,
 * the first one counts.
 */
export function describeCallFaults(events: readonly TimelineEvent[], chosen: readonly Gist[]): PlacedSentence[] {
  const firsts = new Map<string, PlacedSentence>();
  for (const { index: eventIndex, atMicros, lines } of events) {
    for (const line of lines) {
      const fault = factOf(line, 'call-fault');
      if (fault === undefined) continue;
      const key = JSON.stringify(gistOfCallFault(line.node!, fault));
      if (!firsts.has(key))
        firsts.set(key, { eventIndex, atMicros, text: callFaultInWords(line.node!, fault), isFault: true });
    }
  }
  const told = new Set(chosen.map((gist) => JSON.stringify(gist)));
  return [...firsts].slice(-MAX_CALL_FAULTS).flatMap(([key, line]) => (told.has(key) ? [] : line));
}

/**
 * Returns a line for each action among the interventions of a plan. The line of `drop` stands at the first message that an
 * intervention loses, and the others at the start.
 */
export function describeInterventions(
  all: readonly Intervention[],
  events: readonly TimelineEvent[],
  limit = MAX_INTERVENTIONS,
): PlacedSentence[] {
  const firstDrop = events.find(({ lines }) =>
    lines.some(({ kind, data }) => kind === 'drop' && (data as { readonly reason: string }).reason === 'intervention'),
  );
  // These only choose an order of events, which needs no fault.
  const actions = new Set(all.map(({ action }) => action).filter((action) => action !== 'at' && action !== 'never'));
  return [...actions].map((action) => {
    const names = all.filter((each) => each.action === action).map(({ on }) => targetInWords(on));
    const more = names.length > limit ? `; and ${names.length - limit} more` : '';
    const { index = 0, atMicros = 0 } = (action === 'drop' && firstDrop) || {};
    return {
      eventIndex: index,
      atMicros,
      text: `Fault ${action}: ${names.slice(0, limit).join('; ')}${more}`,
      isFault: true,
    };
  });
}

/** Such as `every fin from n1 to n2` for `n1>n2 fin *`. */
function targetInWords(on: string): string {
  const [, from, to, type, occurrence] = /^([^\s>]+)(?:>(\S+))? (?:(.+) )?(\S+)$/.exec(on)!;
  const what = occurrence === '*' ? `every ${type ?? 'message'}` : `${type} number ${occurrence!.slice(1)}`;
  if (to !== undefined) return `${what} from ${from} to ${to}`;
  return occurrence === '*' ? `${what} from and to ${from}` : `${what} of ${from}`;
}

function isRelevant(fault: Fault, nodes: RunNodes, relevant: RelevantFaults | undefined): boolean {
  if (relevant === undefined) return true;
  const targets = targetsOf(fault);
  const isNear = targets.length === 0 || targets.some((target) => relevant.nodes.includes(target as NodeId));
  const { toldMicros } = relevant;
  const endMicros = endOf(fault, nodes);
  // The first sentences are often about the background.
  const isRecent = endMicros >= (toldMicros[(toldMicros.length - 1) >> 1] ?? 0);
  return isNear && (isRecent || (isPartition(fault) && toldMicros.some((at) => fault.at <= at && at <= endMicros)));
}

function isPartition({ kind }: Fault): boolean {
  return findFaultDefinition(kind)?.family === 'partitions';
}

function isHarmful(fault: Fault, nodes: RunNodes): boolean {
  return HARMFUL.includes(nodes.definitionOf(fault)?.family ?? '');
}

function endOf(fault: Fault, nodes: RunNodes): Micros {
  if (nodes.definitionOf(fault)?.isMomentary === true) return fault.at;
  return (fault as { readonly until?: Micros }).until ?? Infinity;
}
