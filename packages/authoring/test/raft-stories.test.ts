import { learnAndDraw, type NarratedEvent } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { raftKit, type RaftView } from '../src/entries/raft.ts';
import { defineScenario, program } from '../src/index.ts';

const viewOf = (role: RaftView['role'], terms: number[], commitIndex: number): RaftView => ({
  term: 2,
  role,
  log: terms.map((term) => ({ term })),
  commitIndex,
});

/** Narrates a follower handling a message from a leader whose log has terms 1, 2 and 2. */
function narrate(before: RaftView, after: RaftView): string[] {
  const narrator = raftKit({ group: 'n', view: (state) => state })(() => undefined).kit!.narrate([0, 1], {
    message: ({ text }) => text,
  });
  const leader = viewOf('leader', [1, 2, 2], 2);
  const shared = { nodeNames: ['n1', 'n2'], lines: [], memory: new Map(), stateOf: () => leader };
  const event = (fields: object) => narrator.event!({ ...shared, ...fields } as unknown as NarratedEvent);
  event({ node: 'n1', header: { kind: 'timer' }, before: leader, after: leader });
  const header = { kind: 'message', type: 'udp', from: 'n1', data: { text: 'a heartbeat' } };
  return event({ node: 'n2', header, before, after }).map(({ text }) => text);
}

const CONFLICT =
  "although entry 2 has term 1 in its log, but term 2 in leader n1's; the last message from n1 was a heartbeat";

it('says when a follower commits an entry that its leader does not have', () => {
  expect(narrate(viewOf('follower', [1, 1], 1), viewOf('follower', [1, 1], 2))).toEqual([
    `n2 commits entry 2 of term 1, ${CONFLICT}`,
  ]);
});

it('says when a follower appends after an entry that its leader does not have', () => {
  expect(narrate(viewOf('follower', [1, 1], 1), viewOf('follower', [1, 1, 2], 1))).toEqual([
    `n2 appends entry 3 of term 2 from n1, ${CONFLICT}`,
  ]);
});

it('only names the message if the follower agrees with its leader', () => {
  expect(narrate(viewOf('follower', [1, 2], 1), viewOf('follower', [1, 2], 2))).toEqual([
    'n2 commits entry 2 of term 2, after receiving a heartbeat from n1',
  ]);
});

it('does not restart diskless nodes by default', () => {
  const scenario = defineScenario({
    name: 'in-memory',
    nodes: { n: [3, program({ start: () => viewOf('follower', [], 0) })] },
    checks: [raftKit({ group: 'n', view: (state) => state, disk: 'none' })],
  });
  const faults = Array.from({ length: 30 }, (_, seed) => learnAndDraw(scenario, `${seed}`).faults).flat();
  expect(faults.filter(({ kind }) => kind === 'partition')).not.toEqual([]);
  expect(faults.filter(({ kind }) => /crash|kill|deploy/.test(kind))).toEqual([]);
});
