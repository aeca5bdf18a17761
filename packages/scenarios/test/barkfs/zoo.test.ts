import { raftKit } from '@barksim/authoring/raft';
import { correctChunkServerRules, correctFileClientRules, correctMasterRules } from '@barksim/barkfs-nodes/barkfs';
import { correctRaftRules } from '@barksim/barkfs-nodes/raft';
import { describe, expect, it } from 'vitest';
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

  it('have unique ids and existing properties', () => {
    const ids = barkfsZoo.map(({ id }) => id);
    expect(ids).toEqual([...new Set(ids)]);
    const ofKit = raftKit({ group: 'm', view: (state) => state })(() => undefined).propertyNames!;
    const properties: string[] = [...Object.values(propertyNames), ...ofKit, 'node/no-exception'];
    expect(properties).toEqual(expect.arrayContaining(barkfsZoo.flatMap((bug) => bug.expectedProperties)));
  });
});
