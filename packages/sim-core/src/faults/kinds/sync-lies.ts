import { NODES_FIELD, type FaultWindow, type Target } from '../../values/fault-data.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { drawPowerLosses, drawServers } from '../fault-drawing.ts';

/** After the fault, the next sync makes all writes durable that are still in the cache. */
export interface SyncLiesFault extends FaultWindow {
  readonly kind: 'sync-lies';
  readonly nodes: readonly Target[];
  /** Default: 1,000,000. */
  readonly ppm?: number;
}

export const syncLies: FaultDefinition<SyncLiesFault> = {
  kind: 'sync-lies',
  family: 'disks',
  summary: 'syncs report success, but a power loss discards the writes that they cover',
  source: 'drives that ignore cache flushes; LazyFS (Jepsen); lost fsyncs in Jepsen: NATS 2.12.1',
  fields: [NODES_FIELD, { name: 'ppm', type: 'ppm', default: 1_000_000, description: 'probability for each sync' }],
  draw(drawing) {
    const { at, until } = drawing;
    const nodes = drawServers(drawing);
    return [{ kind: 'sync-lies', nodes, at, until }, ...drawPowerLosses(drawing, nodes)];
  },
  damagesDurable: () => true,
  applyToDisk({ ppm = 1_000_000 }, disk) {
    disk.addConditions().syncLies.push(ppm);
  },
};
