/** Links calls, messages and handler executions to the faults and outages that affected them. */
import { SECOND, type FaultDefinition, type Micros } from '@barksim/sim-core';
import type { SentMessage } from '../../model/message-fates.ts';
import {
  hasFailed,
  isCall,
  isFault,
  isLife,
  type CallFact,
  type Fact,
  type FaultFact,
  type FactsOfRun,
  type StepFact,
} from './facts.ts';

type Family = FaultDefinition['family'];

const SLOW_MICROS = SECOND / 2;

/** A period during which a node is down. */
export interface Outage {
  readonly node: string;
  /** The event indexes at which the outage starts and ends. */
  readonly from: number;
  readonly to: number;
  /** The fault, the exit, any lost data, and the restart. */
  readonly facts: readonly Fact[];
}

export class FaultEffects {
  /** All outages, ordered by start. */
  readonly outages: readonly Outage[];
  /** The call that each `call-fault` affects. */
  readonly targetedCalls: ReadonlyMap<Fact, CallFact>;
  readonly #faults: readonly FaultFact[];
  readonly #run: FactsOfRun;

  constructor(run: FactsOfRun) {
    const { facts, activity, steps } = run;
    this.#run = run;
    this.#faults = facts.filter(isFault);
    this.targetedCalls = findTargetedCalls(this.#faults, facts.filter(isCall));
    const lives = facts.filter(isLife);
    const exits = lives.filter(({ change }) => change.type !== 'restart').map(({ node, at }) => ({ node, ...at }));
    // `activity` only records the crashes of processes.
    const stops = [...activity.crashes, ...exits, ...steps.listStops()];
    const starts = new Map(stops.map((stop) => [`${stop.eventIndex} ${stop.node}`, stop]));
    this.outages = [...starts.values()]
      .sort((a, b) => a.eventIndex - b.eventIndex)
      .map(({ node, eventIndex: from }) => {
        const own = lives.filter((life) => life.node === node && life.at.eventIndex >= from);
        const ending = own.filter(({ at, change }) => at.eventIndex === from && change.type !== 'restart');
        const restart = own.find(({ at, change }) => change.type === 'restart' && at.eventIndex > from);
        const earlier = this.#faults.filter(({ at, targets }) => at.eventIndex <= from && targets.includes(node));
        const atOnce = earlier.filter(({ at }) => at.eventIndex === from);
        // Some faults, such as deploys, stop a process only after a delay.
        const isUnexplained = atOnce.length === 0 && !ending.some(({ change }) => change.type === 'own-exit');
        const causes = isUnexplained ? earlier.filter(mayStopLater).slice(-1) : atOnce;
        const to = restart?.at.eventIndex ?? Infinity;
        return { node, from, to, facts: [...causes, ...ending, ...(restart ? [restart] : [])] };
      });
  }

  /**
   * Returns the faults that targeted a call. If the call failed or was slow, also returns any faults and outages that
   * could have affected it.
   */
  affecting(fact: CallFact): Fact[] {
    const { call, at, end, orphaned } = fact;
    const targeted = this.#faults.filter((fault) => this.targetedCalls.get(fault) === fact);
    const last = end ?? orphaned ?? { eventIndex: Infinity, atMicros: this.#run.violation.atMicros };
    const isSlow = !fact.isIdle && last.atMicros - at.atMicros > SLOW_MICROS;
    if (!hasFailed(fact) && !isSlow && orphaned === undefined) return targeted;
    const begun = this.#faults.filter((fault) => fault.at.eventIndex <= last.eventIndex);
    const breaking = begun.filter(({ broken = [] }) =>
      broken.some(({ calls, lastRequest }) => lastRequest === call.id || calls.includes(call.id)),
    );
    const outages = this.outages.filter(({ node, from, to }) =>
      node === call.target
        ? from <= last.eventIndex && to >= at.eventIndex
        : node === call.node && from === last.eventIndex,
    );
    const known = [...targeted, ...breaking, ...outages.slice(0, 1).flatMap(({ facts }) => facts)];
    // Don't blame a fault for a long-lived stream, or for an error status that the server returned promptly.
    const isIntended = call.partialReply !== undefined || (!isSlow && call.end?.statusCode !== undefined);
    if (known.length > 0 || isIntended) return known;
    const affects = (family?: Family): boolean =>
      family !== 'clocks' && (family === 'disks') === (call.file !== undefined);
    return this.#inWay([call.node, call.target], at.atMicros, last.eventIndex, affects).slice(-1);
  }

  /** Returns the faults that hit a node's messages or disk in a range of events, newest first. */
  targeting(name: string, first: number, last = first): Fact[] {
    const own = this.#faults.filter(({ node }) => node === name);
    return own.filter(({ at }) => at.eventIndex >= first && at.eventIndex <= last).reverse();
  }

  /** Returns the partition or outage that caused a message to be lost, if any. */
  causeOfLoss({ line, drop }: SentMessage): Fact[] {
    const { reason } = drop!.data as { readonly reason: string };
    const { atMicros, i } = drop!;
    if (reason === 'cut')
      return this.#inWay([line.from!, line.to!], atMicros, i, (each) => each === 'partitions').slice(-1);
    const outage = this.outages.find(({ node, from, to }) => node === line.to && from <= i && i <= to);
    return reason === 'down' ? (outage?.facts.slice(0, 1) ?? []) : [];
  }

  /** Returns the last fault that could have affected a handler since its message was sent or its timer was set. */
  around({ node, at, event: { cause, header, accesses } }: StepFact): Fact[] {
    const usesDisk = accesses === undefined || accesses.diskReads.size + accesses.diskWrites.size > 0;
    const nodes = header.kind === 'message' ? [node, header.from!] : [node];
    const affects = (family?: Family): boolean => family !== 'disks' || usesDisk;
    return this.#inWay(nodes, (cause ?? at).atMicros, at.eventIndex, affects).slice(-1);
  }

  /** Returns the fault that stopped `peer` or cut it off for most of the time between its last message and a step. */
  silencing(peer: string, sinceMicros: Micros, { node, at }: StepFact): Fact[] {
    const stops = (family?: Family): boolean => family === 'processes' || family === 'partitions';
    const coversMost = (fault: FaultFact): boolean =>
      Math.min(untilOf(fault), at.atMicros) - Math.max(fault.at.atMicros, sinceMicros) >
      (at.atMicros - sinceMicros) / 2;
    return this.#inWay([peer, node], sinceMicros, at.eventIndex, stops).filter(coversMost).slice(-1);
  }

  /** Returns the planned faults that affected `nodes` or their link between `fromMicros` and event `lastIndex`. */
  #inWay(
    nodes: readonly string[],
    fromMicros: Micros,
    lastIndex: number,
    affects: (family?: Family) => boolean,
  ): FaultFact[] {
    const [from, to] = nodes.map((name) => this.#run.nodeNames.indexOf(name));
    return this.#faults.filter((fact) => {
      const { fault, targets, at } = fact;
      if (fault.type !== 'planned' || at.eventIndex > lastIndex || untilOf(fact) <= fromMicros) return false;
      const { family, cuts } = fault.definition ?? {};
      if (!affects(family)) return false;
      if (family !== 'partitions' || to === undefined)
        return targets.length === 0 || nodes.some((node) => targets.includes(node));
      return cuts!(fault.plan, { from: from!, to }) || cuts!(fault.plan, { from: to, to: from! });
    });
  }
}

/** Matches each `call-fault` to a call. The fault only records the kind of call, so the oldest open one is chosen. */
function findTargetedCalls(faults: readonly FaultFact[], calls: readonly CallFact[]): Map<Fact, CallFact> {
  const affected = calls.filter(({ call }) => call.fault !== undefined);
  const targetedCalls = new Map<Fact, CallFact>();
  const taken = new Set<CallFact>();
  for (const fact of faults) {
    const { at, node, fault } = fact;
    if (fault.type !== 'call-fault') continue;
    const begun = affected.filter(
      ({ call }) => call.node === node && call.kind === fault.kind && call.start.eventIndex <= at.eventIndex,
    );
    const isOpen = ({ end, orphaned }: CallFact): boolean =>
      ((end ?? orphaned)?.eventIndex ?? Infinity) >= at.eventIndex;
    const target = begun.find((each) => isOpen(each) && !taken.has(each)) ?? begun.at(-1);
    if (target === undefined) continue;
    targetedCalls.set(fact, target);
    taken.add(target);
  }
  return targetedCalls;
}

function mayStopLater(fact: FaultFact): boolean {
  return fact.fault.type === 'call-fault' ? fact.fault.action === 'crash-callee' : familyOf(fact) === 'processes';
}

export function familyOf({ fault }: FaultFact): Family | undefined {
  return fault.type === 'planned' ? fault.definition?.family : undefined;
}

export function untilOf({ fault }: FaultFact): Micros {
  return (fault.type === 'planned' && 'until' in fault.plan ? fault.plan.until : undefined) ?? Infinity;
}
