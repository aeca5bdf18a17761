/** The input of the checks: Raft nodes and their events. */
import type { RaftMessage, RaftState } from '@barksim/barkfs-nodes/raft';
import type { NodeId } from '@barksim/authoring';
import type { Reporter, WorldView } from '@barksim/authoring/protocols';
import type { SentMessages } from './sent-messages.ts';
import type { WatchedNode } from './watched-node.ts';

/** An event on a Raft node. The observer updates and reuses one object per run. */
export interface RaftEvent {
  readonly view: WorldView;
  readonly report: Reporter;
  /** Raft nodes have the ids below `clusterSize`. Clients and operators follow. */
  readonly clusterSize: number;
  node: NodeId;
  /** The state of the node after the event. */
  state: RaftState;
  /** The state of the node before the event. The observer updates it after the checks. */
  before: WatchedNode;
  /** Messages that the node has sent during the event. */
  readonly sent: SentMessages;
}

/** Returns the message or timer that the event has delivered, if any. A timer has a type too, but no sender. */
export function messageOf(view: WorldView): RaftMessage | undefined {
  return view.handled as RaftMessage | undefined;
}
