/** Looks up the current leader and the newest metadata, for use in checks and faults. */
import type { BarkfsOptions, LeadingState, MasterMetadata, MasterState } from '@barksim/barkfs-nodes/barkfs';
import type { NodeId } from '@barksim/authoring';
import type { WorldView } from '@barksim/authoring/protocols';

export interface LeadingMaster {
  readonly node: NodeId;
  readonly metadata: MasterMetadata;
  readonly leading: LeadingState;
}

/** Returns the running leader with the highest term, or undefined if there is no leader. */
export function findLeadingMaster(view: WorldView, { masters }: BarkfsOptions): LeadingMaster | undefined {
  let latest: MasterState | undefined;
  for (const node of masters) {
    const state: MasterState = view.stateOf(node);
    if (view.isUp(node) && state.leading !== null && state.currentTerm > (latest?.currentTerm ?? 0)) latest = state;
  }
  if (latest === undefined || latest.leading === null) return undefined;
  return { node: latest.self, metadata: latest.machine, leading: latest.leading };
}

/** Returns the metadata from the master that has applied the most log entries. */
export function newestMetadata(view: WorldView, { masters }: BarkfsOptions): MasterMetadata {
  const states = masters.map((node): MasterState => view.stateOf(node));
  return states.reduce((newest, state) => (state.lastApplied > newest.lastApplied ? state : newest)).machine;
}
