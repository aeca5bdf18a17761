import { describe, expect, it } from 'vitest';
import { RunModel } from '@barksim/debugger';
import { SECOND, Timeline, type Plan } from '@barksim/sim-core';
import { DEFAULT_RAFT_SETTINGS } from '../../src/raft/settings.ts';
import { raftSwarm } from '../../src/raft/swarm.ts';

/**
 * A follower falls behind, and has to vote for the other one when the leader is cut off. The old leader keeps appending
 * its clients' entries, and loses them when it rejoins.
 */
const PLAN: Plan = {
  settings: { ...DEFAULT_RAFT_SETTINGS, raft: { ...DEFAULT_RAFT_SETTINGS.raft, clusterSize: 3 } },
  faults: [
    { kind: 'crash', nodes: ['worst-follower'], at: 0.75 * SECOND, until: SECOND },
    { kind: 'partition', groups: [['leader'], [0, 1, 2]], at: SECOND, until: 2 * SECOND },
  ],
};

function narrate(options: { bug?: string } = {}): string {
  const timeline = new Timeline(raftSwarm, '0', { ...options, plan: PLAN, untilMicros: 2.5 * SECOND });
  const { sentences } = new RunModel(timeline).narrate(1, timeline.totalEvents);
  return sentences.map(({ text }) => text).join('\n');
}

describe('the Raft narrator', () => {
  const sentences = narrate();

  it('compares the logs when a node votes', () => {
    expect(sentences).toMatch(
      /^n\d votes for n\d in term \d+, whose request claims a log up to entry \d+ of term \d+; n\d has a log up to/m,
    );
  });

  it('says which nodes hold the entries that a leader commits', () => {
    expect(sentences).toMatch(
      /^n\d commits entr(y|ies \d+ to) \d+ of term \d+, held by \d of \d voters \((n\d, )+n\d\)$/m,
    );
  });

  it('says why a follower removes entries', () => {
    expect(sentences).toMatch(/^n\d removes entries \d+ to \d+ .* because n\d sends .* after entry \d+ of term \d+$/m);
  });

  it('says when a leader counts a follower that lacks the entry', () => {
    expect(narrate({ bug: 'R46' })).toMatch(/^n\d records that (n\d) has the log up to entry 1; \1 has an empty log$/m);
  });
});
