import { NODES_FIELD, type FaultWindow, type Target } from '../../values/fault-data.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { drawServerId, endBeforeRestarts } from '../fault-drawing.ts';

/** A later sync does not write the lost data again. */
export interface SyncFailsFault extends FaultWindow {
  readonly kind: 'sync-fails';
  readonly nodes: readonly Target[];
  /** Default: 1,000,000. */
  readonly ppm?: number;
  /** Default: kept. */
  readonly cache?: 'kept' | 'reverted';
}

export const syncFails: FaultDefinition<SyncFailsFault> = {
  kind: 'sync-fails',
  family: 'disks',
  summary: 'syncs fail, and the writes that they cover are lost',
  source: 'fsyncgate (PostgreSQL, 2018); Rebello et al., Can Applications Recover from fsync Failures?, ATC 2020',
  fields: [
    NODES_FIELD,
    { name: 'ppm', type: 'ppm', default: 1_000_000, description: 'probability for each sync' },
    {
      name: 'cache',
      type: 'choice',
      choices: ['kept', 'reverted'],
      default: 'kept',
      description: 'whether later reads return the lost writes (ext4, XFS) or the durable data (btrfs)',
    },
  ],
  draw(drawing) {
    const { random } = drawing;
    const cache = random.pick(['kept', 'reverted'] as const);
    const nodes = [drawServerId(drawing)];
    const ppm = random.pick([20_000, 300_000, 1_000_000]);
    return [{ kind: 'sync-fails', nodes, ppm, cache, ...endBeforeRestarts(drawing) }];
  },
  damagesDurable: () => true,
  impairs: ({ nodes }) => nodes,
  applyToDisk({ ppm = 1_000_000, cache }, disk) {
    disk.addConditions().syncFailures.push({ ppm, revertsCache: cache === 'reverted' });
  },
};
