/**
 * Measures the election timeout of a cluster of Linux programs, whose timers barksim can't see. Assumes that the
 * busiest member is the leader, crashes it, and measures how long it takes for traffic among the others to rise.
 */
import type { Cluster } from '@barksim/authoring/internal';
import { MILLISECOND, SECOND, type Micros, type NodeId } from '@barksim/sim-core';
import type { OpenRun } from '@barksim/sim-core/internal';
import { findReplicated, type GroupPath } from './traffic.ts';

const MIN_SAMPLE_MICROS: Micros = 2 * SECOND;
const LONGEST_MICROS: Micros = 10 * SECOND;
/** The minimum timeout to report. Fault lengths are based on it, and shorter faults end before TCP retransmits. */
const SHORTEST_MICROS: Micros = 200 * MILLISECOND;
/**
 * An election is detected once the members send this many more messages than they would at twice their usual rate.
 * Periodic health checks don't cause a spike that large.
 */
const SURPLUS_MESSAGES = 20;

/** Returns the sets of servers that talk to each other, or an empty list unless all servers are Linux programs. */
export function findBlackBoxClusters(contacts: readonly GroupPath[], cluster: Cluster): NodeId[][] {
  const paths = contacts.filter((path) => path.every((group) => cluster.serverGroups?.includes(group)));
  return cluster.hasOnlyBlackBoxes ? findReplicated({ paths }, cluster) : [];
}

/** The messages in a stretch of the profiling run in which no client is active. */
export class IdleSample {
  /** The sender and receiver of each message. */
  readonly messages: (readonly NodeId[])[] = [];
  micros: Micros = 0;

  extend(run: OpenRun, untilMicros: Micros): void {
    this.micros += Math.max(0, untilMicros - run.nowMicros);
    run.runUntil(untilMicros, () => {
      if (run.view.handledFrom !== run.eventNode) this.messages.push([run.view.handledFrom, run.eventNode]);
      return false;
    });
  }
}

/** Crashes the leader and returns how long the others take to react, if they do. Call this last in a profiling run. */
export function measureElectionTimeout(run: OpenRun, members: readonly NodeId[], idle: IdleSample): Micros | undefined {
  if (members.length < 3) return undefined;
  if (idle.micros < MIN_SAMPLE_MICROS) idle.extend(run, run.nowMicros + MIN_SAMPLE_MICROS - idle.micros);
  const usual = idle.messages.filter((ends) => ends.every((node) => members.includes(node)));
  const countWithout = (node: NodeId): number => usual.filter((ends) => !ends.includes(node)).length;
  const leader = members.toSorted((left, right) => countWithout(left) - countWithout(right))[0]!;
  const others = members.filter((node) => node !== leader);
  run.crash(leader);
  const waitedMicros = awaitSurge(run, others, (2 * countWithout(leader)) / idle.micros);
  return waitedMicros === undefined ? undefined : Math.max(waitedMicros, SHORTEST_MICROS);
}

/** Returns how long it takes for traffic among the nodes to exceed a rate, detected with CUSUM (Page, 1954). */
function awaitSurge(run: OpenRun, nodes: readonly NodeId[], messagesPerMicro: number): Micros | undefined {
  const fromMicros = run.nowMicros;
  let startMicros = fromMicros;
  let count = 0;
  const surplus = (): number => count - messagesPerMicro * (run.nowMicros - startMicros);
  run.runUntil(fromMicros + LONGEST_MICROS, () => {
    if (!isMessageAmong(run, nodes)) return false;
    if (surplus() <= 0) {
      startMicros = run.nowMicros;
      count = 0;
    }
    count += 1;
    return surplus() >= SURPLUS_MESSAGES;
  });
  return surplus() >= SURPLUS_MESSAGES ? startMicros - fromMicros : undefined;
}

function isMessageAmong({ view, eventNode }: OpenRun, nodes: readonly NodeId[]): boolean {
  return view.handledFrom !== eventNode && nodes.includes(view.handledFrom) && nodes.includes(eventNode);
}
