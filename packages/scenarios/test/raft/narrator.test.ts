import { describe, expect, it } from 'vitest';
import { RunModel } from '@barksim/debugger';
import { Timeline } from '@barksim/sim-core';
import { raftSwarm } from '../../src/raft/swarm.ts';

/** Returns the narration for the last 50 events of a failing run. */
function sentencesOf(bug: string, seed: string): string {
  const timeline = new Timeline(raftSwarm, seed, { bug });
  const { sentences } = new RunModel(timeline).narrate(Math.max(1, timeline.totalEvents - 50), timeline.totalEvents);
  return sentences.map(({ text }) => text).join('\n');
}

describe('the Raft narrator', () => {
  it('compares the logs when a node votes', () => {
    expect(sentencesOf('E8', '0')).toMatch(
      /^n\d votes for n\d in term \d+, whose request claims a log up to entry \d+ of term \d+; n\d has a log up to/m,
    );
  });

  it('says which nodes hold the entries that a leader commits', () => {
    expect(sentencesOf('R1', '0')).toMatch(
      /^n\d commits entr(y|ies \d+ to) \d+ of term \d+, held by \d of \d voters \((n\d, )+n\d\)$/m,
    );
  });

  it('says why a follower removes entries', () => {
    expect(sentencesOf('R5', '0')).toMatch(
      /^n\d removes entries \d+ to \d+ .* because n\d sends .* after entry \d+ of term \d+$/m,
    );
  });

  it('says when a leader counts a follower that lacks the entry', () => {
    expect(sentencesOf('R46', '0')).toMatch(/^n\d records that (n\d) has the log up to entry 1; \1 has an empty log$/m);
  });
});
