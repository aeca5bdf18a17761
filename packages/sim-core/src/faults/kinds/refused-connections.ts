import { NODES_FIELD, type FaultWindow, type Target } from '../../values/fault-data.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { drawNodes } from '../fault-drawing.ts';

/** An outage as its clients see it. The processes keep their memory, so the fault also suits a stub. */
export interface RefusedConnectionsFault extends FaultWindow {
  readonly kind: 'refused-connections';
  readonly nodes: readonly Target[];
}

export const refusedConnections: FaultDefinition<RefusedConnectionsFault> = {
  kind: 'refused-connections',
  family: 'links',
  summary: 'the connections that the nodes have accepted are reset, and new ones are refused; the processes go on',
  source: 'failovers of managed databases; Kubernetes services without a ready endpoint',
  fields: [NODES_FIELD],
  needs: 'connections',
  takesEffectImmediately: true,
  draw(drawing) {
    const { at, until } = drawing;
    return [{ kind: 'refused-connections', nodes: drawNodes(drawing), at, until }];
  },
  impairs: ({ nodes }) => nodes,
  inWords: ({ nodes }, namesOf) => `the connections to ${namesOf(nodes)} are reset, and new ones are refused`,
  applyToNode(_fault, node) {
    node.acceptsConnections = false;
  },
  begin(_fault, nodes) {
    for (const { isUp, nodeKind, state } of nodes) if (isUp) nodeKind.resetAcceptedConnections?.(state);
  },
};
