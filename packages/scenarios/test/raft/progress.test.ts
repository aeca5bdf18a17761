import type { Fault, Plan } from '@barksim/sim-core';
import { runSeed, SECOND } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { BOUNDED_RESENDS, LEADER_ELECTED, PROGRESS } from '../../src/raft/properties/property-names.ts';
import { DEFAULT_RAFT_SETTINGS, RUN_MICROS, type RaftSettings } from '../../src/raft/settings.ts';
import { raftSteady } from '../../src/raft/steady.ts';
import { raftSwarm } from '../../src/raft/swarm.ts';

/** Returns a plan with these faults. Its deadlines assume that faults end at 6 s, even if they last longer. */
function planWith(faults: readonly Fault[]): Plan {
  return { ...runSeed(raftSteady, '1', { untilMicros: 1_000 }).plan, faults: [...faults] };
}

function propertyOf(fault: Fault): string | undefined {
  return runSeed(raftSteady, '1', { plan: planWith([fault]) }).violations[0]?.property;
}

describe('the deadlines after the last fault', () => {
  it(`${LEADER_ELECTED} fails if a majority stays down`, () => {
    expect(propertyOf({ kind: 'crash', nodes: [0, 1, 2], at: 2 * SECOND, until: 20 * SECOND })).toBe(LEADER_ELECTED);
  });

  it(`${PROGRESS} fails if no client can reach the leader`, () => {
    const groups = [
      [0, 1, 2, 3, 4],
      [5, 6, 7],
    ];
    expect(propertyOf({ kind: 'partition', groups, at: 2 * SECOND, until: 20 * SECOND })).toBe(PROGRESS);
  });

  it('hold if the same faults end in time', () => {
    expect(propertyOf({ kind: 'crash', nodes: [0, 1, 2], at: 2 * SECOND, until: 6 * SECOND })).toBeUndefined();
    expect(
      propertyOf({
        kind: 'partition',
        groups: [
          [0, 1, 2, 3, 4],
          [5, 6, 7],
        ],
        at: 2 * SECOND,
        until: 6 * SECOND,
      }),
    ).toBeUndefined();
  });
});

describe('a follower that was cut off for six seconds', () => {
  function planOf(raft: Partial<RaftSettings['raft']>, client: Partial<RaftSettings['client']> = {}): Plan {
    const settings: RaftSettings = {
      ...DEFAULT_RAFT_SETTINGS,
      raft: { ...DEFAULT_RAFT_SETTINGS.raft, clusterSize: 3, preVote: true, ...raft },
      client: { ...DEFAULT_RAFT_SETTINGS.client, ...client },
    };
    return { settings, faults: [{ kind: 'partition', groups: [[2], [0, 1]], at: 0, until: 6 * SECOND }] };
  }

  it('catches up without a resend storm, but only with flow control', () => {
    const plan = planOf({ maxEntriesPerMessage: 1, snapshotAfterEntries: 1_000 });
    expect(runSeed(raftSwarm, '1', { plan }).violations).toEqual([]);
    expect(runSeed(raftSwarm, '1', { plan, bug: 'R62' }).violations[0]?.property).toBe(BOUNDED_RESENDS);
  });

  it('gets a snapshot that takes longer to send than clients wait between leadership transfers', () => {
    const plan = planOf(
      { snapshotAfterEntries: 5, trailingEntries: 0, snapshotChunkBytes: 1, maxEntriesHeldForTransfer: 1_000 },
      // Many keys make the snapshot large.
      { keyCount: 350, transferPpm: 1_000_000 },
    );
    // The run would last longer if it had to wait for the follower.
    expect(runSeed(raftSwarm, '1', { plan })).toMatchObject({ violations: [], simulatedMicros: RUN_MICROS });
  });
});
