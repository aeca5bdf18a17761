/** Common parts of process faults: a process dies alone, or together with the power of its machine. */
import type { CrashLoss } from '../../engine/node/node-life.ts';
import type { FaultField, Target } from '../../values/fault-data.ts';
import { drawNodes, type FaultDrawing } from '../fault-drawing.ts';

export interface WithLoss {
  /** `process`: loses volatile state and timers. `power`: also loses unsynced writes. Default: power. */
  readonly loss?: CrashLoss;
}

export const LOSS_FIELD: FaultField = {
  name: 'loss',
  type: 'choice',
  choices: ['process', 'power'],
  default: 'power',
  description: 'whether only the process dies, or a power loss also discards unsynced writes',
};

export function drawLoss({ random }: FaultDrawing): CrashLoss {
  return random.pick<CrashLoss>(['process', 'power']);
}

/** Usually one node, sometimes several or all servers. */
export function drawNodesOrAllServers(drawing: FaultDrawing): Target[] {
  return drawing.random.chance(100_000) ? [...drawing.cluster.servers] : drawNodes(drawing);
}
