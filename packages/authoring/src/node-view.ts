/** The nodes as checks and roles see them. */
import type { DurableView, Micros, NodeId, WorldView } from '@barksim/sim-core';

/** A node as properties see it. */
export interface NodeView<State = any> {
  readonly id: NodeId;
  readonly name: string;
  /** If the node is down, this is its last state before the crash. */
  readonly state: State;
  readonly isUp: boolean;
  /** The data that would survive a power loss now. */
  readonly disk: DurableView;
  /** Reading of the node's monotonic clock. */
  readonly clockMicros: Micros;
}

/** Returns the node that has a role now, or its id. A fault does not start if no node has the role. */
export type Role<Views = any, Settings = any> = (
  nodes: Views,
  run: { readonly view: WorldView; readonly settings: Settings },
) => NodeView | NodeId | undefined;
