/** The read-only view of a node that a scenario's `checks` and `roles` functions receive. */
import { ContractError, type DurableView, type Micros, type NodeId, type WorldView } from '@barksim/sim-core';

/** A node, as passed to the functions in a scenario's `checks` and `roles`. */
export interface NodeView<State = any> {
  readonly id: NodeId;
  readonly name: string;
  /** The node's state. If the node is down, this is its last state before the crash. */
  readonly state: State;
  readonly isUp: boolean;
  /** The data that would survive if the node lost power right now. */
  readonly disk: DurableView;
  /** The current time on the node's monotonic clock. */
  readonly clockMicros: Micros;
}

/** A cluster's nodes, by group name. */
export type NodeViews = Readonly<Record<string, NodeView | readonly NodeView[]>>;

/** Replaces each node. Keeps the prototype, which rejects unknown group names. */
export function mapNodes(groups: NodeViews, replace: (node: NodeView, group: string) => NodeView): NodeViews {
  const entries = Object.entries(groups).map(([group, nodes]) => [
    group,
    'id' in nodes ? replace(nodes, group) : nodes.map((node) => replace(node, group)),
  ]);
  return Object.setPrototypeOf(Object.fromEntries(entries), Object.getPrototypeOf(groups));
}

/**
 * Returns the node that currently has a role, such as the leader, or that node's id. If no node has the role, faults
 * that target the role are skipped.
 */
export type Role<Views = any, Settings = any> = (
  nodes: Views,
  run: { readonly view: WorldView; readonly settings: Settings },
) => NodeView | NodeId | undefined;

/** Converts a role function's result to a node id. Throws ContractError if the result is invalid. */
export function readRole(role: string, found: unknown, nodeCount: number): NodeId | undefined {
  if (found === undefined || found === null || found === false) return undefined;
  const id = typeof found === 'number' ? found : (found as NodeView).id;
  if (Number.isInteger(id) && id >= 0 && id < nodeCount) return id;
  throw new ContractError(
    `the role '${role}' returned ${describeValue(found)}: expected one node, its id, or undefined`,
  );
}

function describeValue(value: unknown): string {
  if (Array.isArray(value)) return 'a list';
  return typeof value === 'object' ? 'an object' : JSON.stringify(value);
}

/** Libraries probe for these members when they print or compare an object, so reading one isn't a typo. */
const PROBED_MEMBERS = ['then', 'toJSON', 'asymmetricMatch', 'nodeType', '$$typeof'];

/** Returns a proxy that reports each read of a field. `trap` is the function that the reading code called. */
export function watchReads<Target extends object>(
  target: Target,
  onRead: (key: string, trap: Function) => void,
): Target {
  const get = (_: Target, key: string | symbol): unknown => {
    if (typeof key === 'string' && !PROBED_MEMBERS.includes(key)) onRead(key, get);
    return Reflect.get(target, key);
  };
  return new Proxy(target, { get });
}
