/** Replaces the roles in a fault, such as `leader`, with the nodes that have them when it starts. */
import type { AnyFault, FaultField, Target } from '../../values/fault-data.ts';
import type { NodeId } from '../../values/ids.ts';

type FindNode = (role: string) => NodeId | undefined;

/** Returns the fault with node ids in place of roles, or undefined if any role is vacant. */
export function resolveRoles(fault: AnyFault, fields: readonly FaultField[], findNode: FindNode): AnyFault | undefined {
  const resolved: Record<string, unknown> = { ...fault };
  for (const { name, type } of fields) {
    if (resolved[name] === undefined) continue;
    resolved[name] = resolveField(type, resolved[name], findNode);
    if (resolved[name] === undefined) return undefined;
  }
  return resolved as unknown as AnyFault;
}

function resolveField(type: FaultField['type'], value: unknown, findNode: FindNode): unknown {
  switch (type) {
    case 'target':
      return resolveTarget(value as Target, findNode);
    case 'targets':
      return resolveAll(value as Target[], findNode);
    case 'groups': {
      const groups = (value as Target[][]).map((group) => resolveAll(group, findNode));
      return groups.includes(undefined) ? undefined : withoutDuplicates(groups as NodeId[][]);
    }
    case 'pairs': {
      // Both targets of a pair may resolve to the same node.
      const pairs = (value as Target[][]).map((pair) => pair.map((target) => resolveTarget(target, findNode)));
      return pairs.flat().includes(undefined) ? undefined : pairs;
    }
    default:
      return value;
  }
}

function resolveTarget(target: Target, findNode: FindNode): NodeId | undefined {
  return typeof target === 'number' ? target : findNode(target);
}

function resolveAll(targets: readonly Target[], findNode: FindNode): NodeId[] | undefined {
  // A role may resolve to a node that the list already includes by id.
  const nodes = new Set<NodeId>();
  for (const target of targets) {
    const node = resolveTarget(target, findNode);
    if (node === undefined) return undefined;
    nodes.add(node);
  }
  return [...nodes];
}

/** Removes duplicate nodes, which a resolved role may cause. A node belongs to the first group that lists it. */
function withoutDuplicates(groups: readonly NodeId[][]): NodeId[][] {
  const seen = new Set<NodeId>();
  return groups.map((group) => group.filter((node) => !seen.has(node) && seen.add(node)));
}
