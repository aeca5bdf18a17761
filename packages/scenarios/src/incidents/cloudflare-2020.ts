/**
 * Cloudflare, 2020. A partial switch failure leaves some etcd servers able to reach only one peer. They can't hear the
 * leader, so they keep starting elections, and each election deposes the current leader. The fix is PreVote, which
 * makes a server first ask whether the others would vote for it.
 */
import { always, defineScenario, group, SECOND } from '@barksim/authoring';
import type { Narrator } from '@barksim/authoring/protocols';
import { DEFAULT_RAFT_OPTIONS, makeRaftProgram, type RaftProgram, type RaftState } from '@barksim/barkfs-nodes/raft';

const MAX_TERMS = 10;

const raft = makeRaftProgram();

const withoutPreVote: RaftProgram = {
  ...raft,
  start: (host, options) => raft.start(host, { ...options, preVote: false }),
};

const narrator: Narrator<RaftState> = {
  event({ node, before, after: { role, currentTerm } }) {
    if (role === 'candidate' && currentTerm > before.currentTerm)
      return [
        { text: `${node} doesn't hear from a leader and starts an election for term ${currentTerm}`, importance: 2 },
      ];
    if ((before.role === 'leader') === (role === 'leader')) return [];
    const text =
      role === 'leader' ? `becomes leader in term ${currentTerm}` : `learns of term ${currentTerm} and steps down`;
    return [{ text: `${node} ${text}`, importance: 3 }];
  },
};

export const cloudflare2020 = defineScenario({
  name: 'incident/cloudflare-2020',
  description: 'Cloudflare, 2020: servers that can reach only one peer keep deposing the leader',
  nodes: {
    server: group(raft, { count: 5, options: { ...DEFAULT_RAFT_OPTIONS, preVote: true }, narrator }),
  },
  faults: [
    {
      kind: 'partial-partition',
      pairs: [
        ['server4', 'server1'],
        ['server4', 'server3'],
        ['server4', 'server5'],
        ['server5', 'server1'],
        ['server5', 'server2'],
      ],
      at: 2 * SECOND,
      until: 10 * SECOND,
    },
  ],
  duration: '20s',
  checks: [
    always('leaders stay', ({ server }) => {
      const term = Math.max(...server.map(({ state }) => state.currentTerm));
      return term <= MAX_TERMS || `there have been ${term} elections`;
    }),
  ],
  bugs: { 'no-pre-vote': { server: withoutPreVote } },
});
