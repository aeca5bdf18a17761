/**
 * Fault kinds added by an extension. The engine starts and ends these faults, but each node's program implements them.
 * Programs read ongoing faults from `probe.programFaults`. Instantaneous faults go to the node kind's `onFault` hook.
 */
import type { FaultDefinition } from './fault-definition.ts';

type Described = 'kind' | 'family' | 'summary' | 'source' | 'fields' | 'isMomentary' | 'inWords';

/** A fault kind that the nodes' programs implement instead of the engine. Faults must list their targets in `nodes`. */
export type ProgramFaultKind<F = any> = Pick<FaultDefinition<F>, Described | 'needs' | 'impairs'>;

/** Adds the engine hooks that tell a node's program about a fault of this kind, so that the program can apply it. */
export function withEffect(kind: ProgramFaultKind): FaultDefinition {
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
