/** Checks that the swarm requires progress, since a system that never replies would pass every safety check. */
import type { BarkfsMessage } from '@barksim/barkfs-nodes/barkfs';
import { runSeed, SeededStreams } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { sized } from '../../../../testing/test-kit.ts';
import { makeBarkfsPrograms } from '../../src/barkfs/programs.ts';
import { SUCCESS_AFTER_FAULTS, USABLE_AGAIN } from '../../src/barkfs/properties/property-names.ts';
import { swarmWith } from './script-runs.ts';

const REPLIES: readonly (readonly [string, BarkfsMessage['type']])[] = [
  ['write', 'mutation-reply'],
  ['read', 'read-reply'],
  ['query', 'namespace-result'],
  ['change', 'session-opened'],
];

describe('barkfs/swarm', () => {
  it.each(REPLIES)('reports a violation if every %s fails', (_what, reply) => {
    const programs = makeBarkfsPrograms({
      wrapFileClient: (client) => ({
        ...client,
        onMessage(state, message, from, host) {
          if (message.type !== reply) client.onMessage(state, message, from, host);
        },
      }),
    });
    const scenario = swarmWith(programs);
    for (let seed = 0; seed < sized(1, 5); seed += 1) {
      // A liveness phase would replace these deadlines, and lost data would excuse the failures.
      const { settings } = scenario.draw(new SeededStreams(String(seed)));
      const { violations } = runSeed(scenario, String(seed), { plan: { settings, faults: [] } });
      expect([SUCCESS_AFTER_FAULTS, USABLE_AGAIN]).toContain(violations[0]?.property);
    }
  });
});
