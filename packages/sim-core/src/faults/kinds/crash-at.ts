import { armCrash, CRASH_POINTS, disarmCrash, type CrashPoint } from '../../engine/node/crash-points.ts';
import { endOutageFor } from '../../engine/node/node-life.ts';
import { NODES_FIELD, type FaultWindow, type Target } from '../../values/fault-data.ts';
import { drawLoss, LOSS_FIELD, type WithLoss } from '../families/processes.ts';
import type { FaultDefinition } from '../fault-definition.ts';

/**
 * Each node crashes once, when it reaches the given point. Effects of the handler before that point remain. Nodes that
 * never reach the point do not crash.
 */
export interface CrashAtFault extends FaultWindow, WithLoss {
  readonly kind: 'crash-at';
  readonly nodes: readonly Target[];
  readonly point: CrashPoint;
  /** Default: every handler. */
  readonly handling?: string;
  /** Default: 1. */
  readonly occurrence?: number;
}

export const crashAt: FaultDefinition<CrashAtFault> = {
  kind: 'crash-at',
  family: 'processes',
  summary: 'the nodes crash in the middle of a handler, before or after a send, write or sync',
  source: 'crash-consistency tests (ALICE, OSDI 2014); crash points of FATE and DESTINI, NSDI 2011',
  fields: [
    NODES_FIELD,
    { name: 'point', type: 'choice', choices: CRASH_POINTS, description: 'where in the handler to crash' },
    {
      name: 'handling',
      type: 'text',
      default: null,
      description: 'only in handlers of this message or timer type',
      details: 'absent: in every handler',
    },
    {
      name: 'occurrence',
      type: 'count',
      min: 1,
      default: 1,
      description: 'crash the Nth time the node reaches this point',
    },
    LOSS_FIELD,
  ],
  draw(drawing) {
    const { random, cluster, at, until } = drawing;
    const nodes = [random.pick([...cluster.roles, ...cluster.servers])];
    const point = random.pick(CRASH_POINTS);
    const occurrence = random.pick([1, 1, 2, 7]);
    return [{ kind: 'crash-at', nodes, point, occurrence, loss: drawLoss(drawing), at, until }];
  },
  impairs: ({ nodes }) => nodes,
  problem({ handling }, { codes }) {
    const known = [...codes.messageNames, ...codes.timerNames];
    if (handling === undefined || known.includes(handling)) return undefined;
    return `handling names '${handling}'; expected a message or timer type of this scenario: ${known.join(', ')}`;
  },
  begin(fault, nodes, world) {
    for (const node of nodes) armCrash(fault, world.faults.labelOf(fault), node, world);
  },
  end(fault, nodes, world) {
    const label = world.faults.labelOf(fault);
    for (const node of nodes) {
      disarmCrash(label, node, world);
      endOutageFor(label, node, world);
    }
  },
};
