import { raftKit } from '@barksim/authoring/raft';
import { correctChunkServerRules, correctFileClientRules, correctMasterRules } from '@barksim/barkfs-nodes/barkfs';
import { correctRaftRules } from '@barksim/barkfs-nodes/raft';
import { describe, expect, it, vi } from 'vitest';
import * as propertyNames from '../../src/barkfs/properties/property-names.ts';
import { barkfsZoo } from '../../src/barkfs/zoo/index.ts';

describe('the known BarkFS bugs', () => {
  it('each replace one existing rule or wrap one program', () => {
    const rules = Object.keys({
      ...correctMasterRules,
      ...correctChunkServerRules,
      ...correctFileClientRules,
      ...correctRaftRules,
    });
    for (const { replaces, wrapMaster, wrapMetadata, wrapChunkServer, wrapFileClient } of barkfsZoo) {
      const wrappers = [wrapMaster, wrapMetadata, wrapChunkServer, wrapFileClient].filter((wrap) => wrap !== undefined);
      expect(replaces.length + wrappers.length).toBe(1);
      expect(rules).toEqual(expect.arrayContaining([...replaces]));
    }
  });

  it('have unique ids and only expect properties that exist', () => {
    const ids = barkfsZoo.map(({ id }) => id);
    expect(ids).toEqual([...new Set(ids)]);
    const ofKit = raftKit({ group: 'm', view: (state) => state })(() => undefined).propertyNames!;
    const properties: string[] = [...Object.values(propertyNames), ...ofKit, 'node/no-exception'];
    expect(properties).toEqual(expect.arrayContaining(barkfsZoo.flatMap((bug) => bug.expectedProperties)));
  });
});

it.each([
  ['drops an order to delete a removed chunk', { type: 'delete-replica', handle: 2 }, 0],
  ['sends an order to delete a replica of a live chunk', { type: 'delete-replica', handle: 1 }, 1],
  ['sends other messages', { type: 'other' }, 1],
])('a master with bug G1 %s', (_claim, message, sentCount) => {
  const correct: any = { onTimer: (_state: unknown, _timer: unknown, host: any) => host.send(1, message) };
  const master = barkfsZoo.find(({ id }) => id === 'G1')!.wrapMaster!(correct);
  const send = vi.fn<(to: number, message: any) => void>();
  master.onTimer({ machine: { chunks: new Map([[1, {}]]) } } as never, {} as never, { send } as never);
  expect(send).toHaveBeenCalledTimes(sentCount);
});
