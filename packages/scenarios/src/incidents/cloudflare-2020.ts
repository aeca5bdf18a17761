/**
 * Cloudflare, 2020: a switch fails in part, so that some servers of an etcd cluster reach only one other server. They hear no
 * leader, and start one election after the other. Each of them deposes the leader of the rest. The switch: PreVote. With it, a
 * server first asks whether others would vote for it.
 */
import { always, defineScenario, group, SECOND } from '@barksim/authoring';
import type { Narrator } from '@barksim/authoring/protocols';
import { DEFAULT_RAFT_OPTIONS, makeRaftProgram, type RaftProgram, type RaftState } from '@barksim/barkfs-nodes/raft';

const MOST_TERMS = 10;

const raft = makeRaftProgram();

const withoutPreVote: RaftProgram = {
  ...raft,
  start: (host, options) => raft.start(host, { ...options, preVote: false }),
};

const narrator: Narrator<RaftState> = {
  event({ node, before, after: { role, currentTerm } }) {
    if (role === 'candidate' && currentTerm > before.currentTerm)
      return [{ text: `${node} hears from no leader, and starts election ${currentTerm}`, importance: 2 }];
    if ((before.role === 'leader') === (role === 'leader')) return [];
    const text =
      role === 'leader' ? `wins election ${currentTerm}` : `hears of election ${currentTerm}, and steps down`;
    return [{ text: `${node} ${text}`, importance: 3 }];
  },
};

export const cloudflare2020 = defineScenario({
  name: 'incident/cloudflare-2020',
  description: 'Cloudflare, 2020: servers that reach only one other server depose every leader',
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
      return term <= MOST_TERMS || `there have been ${term} elections`;
    }),
  ],
  bugs: { 'no-pre-vote': { server: withoutPreVote } },
});
