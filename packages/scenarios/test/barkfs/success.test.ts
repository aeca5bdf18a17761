/** Checks that the swarm requires progress, since a system that never replies would pass every safety check. */
import type { BarkfsMessage } from '@barksim/barkfs-nodes/barkfs';
import { runSeed, SECOND, SeededStreams } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { sized } from '../../../../testing/test-kit.ts';
import { makeBarkfsPrograms } from '../../src/barkfs/programs.ts';
import { SUCCESS_AFTER_FAULTS, USABLE_AGAIN } from '../../src/barkfs/properties/property-names.ts';
import { perform, results, runScripts, swarmWith, waitUntil } from './script-runs.ts';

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

describe('the check for success after faults', () => {
  it('allows a read of a lost chunk to fail, even if the chunk is removed afterward', () => {
    const steps = [
      perform({ f: 'create', path: '/a' }),
      perform({ f: 'write', path: '/a', offset: 0, data: 'woof' }),
      waitUntil(6 * SECOND),
      perform({ f: 'read', path: '/a', offset: 0, length: 4 }),
      perform({ f: 'truncate', path: '/a', length: 0 }),
    ];
    const bounds = { registrationBoundMicros: 5 * SECOND, replicationBoundMicros: 5 * SECOND };
    const { report, operations } = runScripts({
      scripts: [steps],
      faults: [{ kind: 'wipe-disk', nodes: [1, 2, 3], at: 2 * SECOND, until: 3 * SECOND }],
      settings: { chunkServerCount: 3, quietFromMicros: 3 * SECOND, ...bounds, lastOperationsBoundMicros: 5 * SECOND },
    });
    expect(report.violations).toEqual([]);
    expect(results(operations[0])[2]).toBe('EIO');
  });

  it("doesn't allow `EIO` for an intact chunk, even just after a server with a faulty disk has restarted", () => {
    const programs = makeBarkfsPrograms({
      wrapFileClient: (client) => ({
        ...client,
        onMessage(state, message, from, host) {
          if (message.type !== 'chunk-found') return client.onMessage(state, message, from, host);
          client.onMessage(state, { type: 'chunk-not-found', request: message.request, errno: 'EIO' }, from, host);
        },
      }),
    });
    const write = perform({ f: 'write', path: '/a', offset: 0, data: 'woof' });
    const { report } = runScripts({
      scripts: [[perform({ f: 'create', path: '/a' }), waitUntil(3 * SECOND), write]],
      programs,
      faults: [
        { kind: 'bit-rot', node: 1, filePrefix: 'none', at: SECOND },
        { kind: 'crash', nodes: [1], at: SECOND, until: 2 * SECOND },
      ],
      settings: { chunkServerCount: 3, quietFromMicros: 2.9 * SECOND, lastOperationsBoundMicros: 5 * SECOND },
    });
    expect(report.violations[0]?.property).toBe(SUCCESS_AFTER_FAULTS);
  });
});
