import { NODES_FIELD, type Target } from '../../values/fault-data.ts';
import type { Micros } from '../../values/time.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { drawNodes } from '../fault-drawing.ts';

export interface ConnectionResetFault {
  readonly kind: 'connection-reset';
  readonly at: Micros;
  readonly nodes: readonly Target[];
  readonly closes?: boolean;
}

export const connectionReset: FaultDefinition<ConnectionResetFault> = {
  kind: 'connection-reset',
  family: 'links',
  summary: 'the next data that each node sends is cut off, and its connection is reset or closed',
  source: 'proxies, load balancers and firewalls that restart or time out; half an answer is what clients handle worst',
  fields: [
    NODES_FIELD,
    {
      name: 'closes',
      type: 'flag',
      default: false,
      description: 'the connection is closed normally instead of reset',
    },
  ],
  needs: 'connections',
  takesEffectImmediately: true,
  isMomentary: true,
  frequency: 'often',
  draw(drawing) {
    const nodes = drawNodes(drawing);
    const closes = drawing.random.chance(500_000) ? { closes: true } : {};
    return [{ kind: 'connection-reset', nodes, ...closes, at: drawing.at }];
  },
  begin({ closes = false }, nodes) {
    for (const { isUp, nodeKind, state } of nodes)
      if (isUp) nodeKind.breakConnection?.(state, closes ? 'close' : 'reset');
  },
};
