import { describe, expect, it } from 'vitest';
import { Timeline } from '@barksim/sim-core';
import { raftNarrator } from '../../src/raft/narrator/raft-narrator.ts';
import { raftSwarm } from '../../src/raft/swarm.ts';

/** The sentences about the last 50 events of a failing seed. */
function sentencesOf(bug: string, seed: string): string[] {
  const timeline = new Timeline(raftSwarm, seed, { bug });
  const nodeNames = raftSwarm.build(timeline.plan, bug).nodes.map(({ name }) => name);
  const events = Array.from({ length: 51 }, (_, place) => timeline.eventAt(timeline.totalEvents - 50 + place));
  const states = new Map(events.toReversed().map(({ header, change }) => [header.node, change?.before]));
  const memory = new Map();
  return events.flatMap(({ header, lines, change }) => {
    const { node } = header;
    if (change === undefined || !node!.startsWith('n')) return [];
    states.set(node, change.after);
    const stateOf = (name: string): unknown => states.get(name);
    const event = { header, lines, node, hasBooted: false, nodeNames, stateOf, memory, ...change };
    return raftNarrator.event!(event as never).map(({ text }) => text);
  });
}

describe('the narrator of Raft', () => {
  it('compares the logs when a node votes', () => {
    expect(sentencesOf('E8', '0').at(-1)).toMatch(
      /^n\d votes for (n\d) in term \d+; the log of \1 ends at \d+ \(term \d+\), its own ends at \d+ \(term \d+\)/,
    );
  });

  it('says who holds the entries that a leader commits', () => {
    expect(sentencesOf('R1', '0').join('\n')).toMatch(
      /^n\d commits entr(y|ies \d+ to) \d+ of term \d+, held by \d of \d voters \((n\d, )*n\d and n\d\)$/m,
    );
  });

  it('says why a follower removes entries', () => {
    expect(sentencesOf('R5', '0').at(-1)).toMatch(
      /^n\d removes entries \d+ to \d+ .* because n\d sends .* after (entry \d+ \(term \d+\)|the start)/,
    );
  });

  it('says when a leader counts a follower that lacks the entry', () => {
    expect(sentencesOf('R46', '0').at(-1)).toMatch(
      /^n\d notes that (n\d) holds the log up to entry 1; the log of \1 is empty$/,
    );
  });
});
