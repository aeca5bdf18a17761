/**
 * Checks that the cluster recovers after the faults. The nodes only need to agree once, at any time, because under load
 * there is usually some follower lagging behind.
 */
import { findFaultDefinition, type AnyFault, type Micros } from '@barksim/sim-core';
import type { KnownNode } from './known-node.ts';
import { allOf, has, isQuorum } from '../quorums.ts';
import type { WatchedRun } from './watched-run.ts';

/** Records whether the cluster has recovered. Called whenever a node changes after the faults have ended. */
export function followRecovery(run: WatchedRun): void {
  const { memory } = run;
  memory.recoveryIndex ??= memory.entries.lastCommitted;
  memory.hasRecovered = memory.nodes.some(
    (known, node) =>
      known.role === 'leader' && known.term === memory.ledTerm && isHealthy(run, node) && hasAllMembers(run, known),
  );
}

function isHealthy(run: WatchedRun, node: number): boolean {
  const { isKnown, hasLostData } = run.memory.nodes[node]!;
  return isKnown && !hasLostData && run.isUp(node);
}

/** Bit rot that is never repaired only takes out its own node, so the others still have to recover. */
function isLastingRot(fault: AnyFault): boolean {
  return fault.kind === 'bit-rot' && (fault as { until?: Micros }).until === undefined;
}

/** Whether the node may never catch up, because of the state of its disk. */
function isDamaged(run: WatchedRun, node: number): boolean {
  return run.memory.nodes[node]!.hasLostData || run.hadFault(node, isLastingRot);
}

/** Whether a node that is down has to come back. Only a damaged disk excuses one that stops by itself. */
function isExpectedBack(run: WatchedRun, node: number): boolean {
  return run.world.hasStoppedItself(run.reader.firstId + node) && !run.hadDiskFault(node);
}

function hasAllMembers(run: WatchedRun, leader: KnownNode): boolean {
  const { nodes, recoveryIndex } = run.memory;
  // A new leader might not learn what is committed until the next client request (§8).
  const goal = Math.min(recoveryIndex!, leader.commitIndex ?? -1);
  return nodes.every((known, node) => {
    if (!has(allOf(leader.members), node) || isDamaged(run, node)) return true;
    if (!run.isUp(node)) return !isExpectedBack(run, node);
    const index = known.lastApplied ?? known.commitIndex ?? -1;
    return known.isKnown && known.term === leader.term && known.role !== 'candidate' && index >= goal;
  });
}

/**
 * Whether the cluster can still recover. It can't if a pause or a network or disk fault never ends, if a clock stays
 * stopped, or if a running node's configuration lacks a quorum of running nodes with intact data.
 */
export function canRecover(run: WatchedRun): boolean {
  const isCutOff = run.world.startedFaults.some((fault) => {
    const definition = findFaultDefinition(fault.kind);
    const { family, isMomentary = false } = definition ?? {};
    const isEndless = !isMomentary && !isLastingRot(fault) && (fault as { until?: Micros }).until === undefined;
    // A clock that is merely wrong doesn't keep a node from working.
    if (family === 'clocks') return isEndless && (definition!.impairs?.(fault).length ?? 0) > 0;
    return isEndless && (family !== 'processes' || fault.kind === 'pause');
  });
  const usable = run.nodesWhere(
    (_known, node) => (run.isUp(node) || isExpectedBack(run, node)) && !isDamaged(run, node),
  );
  // A node that is waiting to be added might not have a configuration yet.
  const hasQuorum = ({ members }: KnownNode): boolean => members.voters === 0 || isQuorum(usable, members);
  return !isCutOff && run.memory.nodes.every((known, node) => !run.isUp(node) || hasQuorum(known));
}

export function describeNodes(run: WatchedRun): string {
  const { nodes } = run.memory;
  const states = nodes.map(({ isKnown, role, term, commitIndex }, node) => {
    if (isExpectedBack(run, node)) return `${run.name(node)} has stopped by itself`;
    if (!run.isUp(node) || !isKnown) return `${run.name(node)} ${run.isUp(node) ? 'has no view' : 'is down'}`;
    const commit = commitIndex === undefined ? '' : ` with commit index ${commitIndex}`;
    return `${run.name(node)} is ${role} of term ${term}${commit}`;
  });
  return states.join(', ');
}
