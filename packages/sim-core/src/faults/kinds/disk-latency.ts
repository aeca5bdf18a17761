import { NODES_FIELD, type FaultWindow, type Target } from '../../values/fault-data.ts';
import type { DelayShape } from '../../random/delay.ts';
import { MILLISECOND, SECOND } from '../../values/time.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { drawServers } from '../fault-drawing.ts';

export interface DiskLatencyFault extends FaultWindow {
  readonly kind: 'disk-latency';
  readonly nodes: readonly Target[];
  readonly syncDelay?: DelayShape;
  readonly writeDelay?: DelayShape;
}

const DRAWN_DELAYS: readonly DelayShape[] = [
  { kind: 'exponential', minMicros: MILLISECOND, meanMicros: 10 * MILLISECOND, maxMicros: 200 * MILLISECOND },
  { kind: 'heavy-tailed', minMicros: MILLISECOND, maxMicros: SECOND },
];

export const diskLatency: FaultDefinition<DiskLatencyFault> = {
  kind: 'disk-latency',
  family: 'disks',
  summary: 'syncs take longer by random delays',
  source: 'Hao et al., The Tail at Store, FAST 2016; io_latency of turmoil',
  fields: [
    NODES_FIELD,
    {
      name: 'syncDelay',
      type: 'delay',
      default: null,
      description: 'extra delay of each sync',
      details: 'absent: none',
    },
    {
      name: 'writeDelay',
      type: 'delay',
      default: null,
      description: 'extra delay of a sync for each write that it covers',
      details: 'absent: none',
    },
  ],
  draw(drawing) {
    const syncDelay = drawing.random.pick(DRAWN_DELAYS);
    const { at, until } = drawing;
    return [{ kind: 'disk-latency', nodes: drawServers(drawing), syncDelay, at, until }];
  },
  applyToDisk({ syncDelay, writeDelay }, disk) {
    if (syncDelay !== undefined) disk.addConditions().syncDelays.push(syncDelay);
    if (writeDelay !== undefined) disk.addConditions().writeDelays.push(writeDelay);
  },
};
