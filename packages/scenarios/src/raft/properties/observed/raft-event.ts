/** The event object passed to Raft checks. */
import type { NodeId } from '@barksim/authoring';
import type { Reporter, WorldView } from '@barksim/authoring/protocols';
import type { RaftMessage, RaftState } from '@barksim/barkfs-nodes/raft';
import type { ExtensionOptions } from '../extension-observer.ts';
import type { RunMemory } from '../run-memory.ts';
import type { SentMessages } from './sent-messages.ts';
import type { WatchedNode } from './watched-node.ts';

export interface RaftRun {
  readonly view: WorldView;
  readonly report: Reporter;
  /** Raft nodes have the ids below `clusterSize`. Clients and operators follow. */
  readonly clusterSize: number;
  readonly options: ExtensionOptions;
  memory: RunMemory;
}

/** An event on a Raft node. The observer updates and reuses one object per run. */
export interface RaftEvent extends RaftRun {
  node: NodeId;
  /** The node's state after the event. */
  state: RaftState;
  /** The node's state before the event. The observer updates it after the checks. */
  before: WatchedNode;
  /** Messages that the node sent during the event. */
  readonly sent: SentMessages;
}

/** Returns the message or timer delivered by the current event, if any. Timers also have a `type`, but no sender. */
export function messageOf(view: WorldView): RaftMessage | undefined {
  return view.handled as RaftMessage | undefined;
}
