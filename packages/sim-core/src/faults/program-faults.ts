/**
 * The kinds of faults that an extension adds. The engine starts and ends them, and the program of each node carries them
 * out. The program reads lasting ones from `programFaults` of its probe, and its node kind gets the others in `onFault`.
 */
import { shutDown } from '../engine/node/node-life.ts';
import type { FaultDefinition } from './fault-definition.ts';

type Described = 'kind' | 'family' | 'summary' | 'source' | 'fields' | 'isMomentary' | 'inWords';

/** Its faults name their targets in `nodes`. */
export interface ProgramFaultKind<F = any> extends Pick<FaultDefinition<F>, Described | 'needs' | 'impairs'> {
  /** If set, the fault shuts its nodes down permanently. This gets the last state of each. */
  readonly onShutdown?: (state: any) => void;
}

/** Returns the kind with the effect that passes its faults to the programs. */
export function withEffect(kind: ProgramFaultKind): FaultDefinition {
  const { onShutdown } = kind;
  if (onShutdown !== undefined)
    return {
      ...kind,
      begin(_fault, nodes, world) {
        world.sometimes(`effect/${kind.kind}`);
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
