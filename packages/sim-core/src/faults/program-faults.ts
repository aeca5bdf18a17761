/**
 * Fault kinds added by an extension. The engine starts and ends these faults, but each node's program implements them.
 * Programs read ongoing faults from `probe.programFaults`. Instantaneous faults go to the node kind's `onFault` hook.
 */
import { shutDown } from '../engine/node/node-life.ts';
import type { FaultDefinition } from './fault-definition.ts';

type Described = 'kind' | 'family' | 'summary' | 'source' | 'fields' | 'isMomentary' | 'inWords';

/** A fault kind that the nodes' programs implement instead of the engine. Faults must list their targets in `nodes`. */
export interface ProgramFaultKind<F = any> extends Pick<FaultDefinition<F>, Described | 'needs' | 'impairs'> {
  /** If set, the fault shuts its nodes down permanently and calls this function with each node's final state. */
  readonly onShutdown?: (state: any) => void;
}

/** Adds the engine hooks that tell a node's program about a fault of this kind, so that the program can apply it. */
export function withEffect(kind: ProgramFaultKind): FaultDefinition {
  const { onShutdown } = kind;
  if (onShutdown !== undefined)
    return {
      ...kind,
      begin(_fault, nodes, world) {
        world.results.tally.sometimes(`effect/${kind.kind}`);
        for (const node of nodes) {
          shutDown(node, world);
          if (node.state !== undefined) onShutdown(node.state);
        }
      },
    };
  if (kind.isMomentary === true)
    return {
      ...kind,
      begin(fault, nodes) {
        for (const { isUp, nodeKind, state } of nodes) if (isUp) nodeKind.onFault?.(state, fault);
      },
    };
  return {
    ...kind,
    applyToNode(fault, node) {
      node.programFaults = [...node.programFaults, fault];
    },
  };
}
