/**
 * At the end of a run, checks that a quorum holds all acknowledged writes, and that the stores of all running nodes
 * equal the reference store. During the run, S6, S14 and S18 protect the writes.
 */
import type { Configuration, RaftState } from '@barksim/barkfs-nodes/raft';
import type { NodeId } from '@barksim/authoring';
import type { Reporter, WorldView } from '@barksim/authoring/observers';
import { hasLostDisk, hasLostEntry, holdsDurably } from './disk-state.ts';
import type { LogTable } from './log-table.ts';
import { rowAt } from './log-table.ts';
import { countIn, isQuorum, voterSetsOf } from './node-sets.ts';
import { DURABILITY } from './property-names.ts';
import { digestOfStore } from './reference-store.ts';

export interface FinalState {
  readonly table: LogTable;
  /** The latest committed configuration. */
  readonly configuration: Configuration;
  /** Highest log index of an operation that a client knows to be complete. */
  readonly acknowledged: number;
}

export function checkDurability(view: WorldView, report: Reporter, clusterSize: number, final: FinalState): void {
  if (final.acknowledged > 0) checkDisks(view, report, clusterSize, final);
  for (let node = 0; node < clusterSize; node += 1) if (view.isUp(node)) checkStore(view, report, node, final.table);
}

function checkDisks(view: WorldView, report: Reporter, clusterSize: number, final: FinalState): void {
  const { table, configuration, acknowledged } = final;
  const row = rowAt(table, acknowledged);
  if (row === undefined) return;
  const { term } = row.entry;
  let holders = 0;
  for (let node = 0; node < clusterSize; node += 1) {
    // Entries that disk faults have taken count as held, like those of a permanently crashed node.
    if (
      holdsDurably(view, node, acknowledged, term) ||
      hasLostDisk(view, node) ||
      hasLostEntry(view, node, acknowledged)
    )
      holders |= 1 << node;
  }
  const voters = voterSetsOf(configuration);
  if (isQuorum(holders, voters)) return;
  report.violation(
    DURABILITY,
    `entry ${acknowledged}, which was acknowledged to a client, is durable on a quorum at the end`,
    `it is durable on ${countIn(holders, voters)}`,
    [],
    { evidence: row.committedIn },
  );
}

function checkStore(view: WorldView, report: Reporter, node: NodeId, table: LogTable): void {
  const state: RaftState = view.stateOf(node);
  const row = rowAt(table, state.lastApplied);
  if (row === undefined || row.committedBy === 0 || row.digest === digestOfStore(state.machine, state.sessions)) return;
  report.violation(
    DURABILITY,
    `at the end, the store of ${view.nameOf(node)} is the result of the log up to entry ${state.lastApplied}`,
    `values ${JSON.stringify(state.machine.values)}, sessions ${JSON.stringify(state.sessions)}`,
    [node],
  );
}
