/** The nodes as checks and roles see them. */
import { ContractError, type DurableView, type Micros, type NodeId, type WorldView } from '@barksim/sim-core';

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

/** Returns the id in the result of a role. Throws ContractError if that is neither a node nor empty. */
export function readRole(role: string, found: unknown, nodeCount: number): NodeId | undefined {
  if (found === undefined || found === null || found === false) return undefined;
  const id = typeof found === 'number' ? found : (found as NodeView).id;
  if (Number.isInteger(id) && id >= 0 && id < nodeCount) return id;
  const given = Array.isArray(found) ? 'a list' : typeof found === 'object' ? 'an object' : JSON.stringify(found);
  throw new ContractError(`the role '${role}' returns ${given}: expected one node, its id, or undefined`);
}

/** Libraries look for these members on any object, to print or compare it. They are no misspelled names. */
export const PROBED_MEMBERS = ['then', 'toJSON', 'asymmetricMatch', 'nodeType', '$$typeof'];
