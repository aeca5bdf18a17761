/** Handwritten runs in which each bug loses a value and the correct program passes. Times are in seconds. */
import { defineScenario, nodeProcess, SECOND } from 'barksim';
import { linuxServer } from 'barksim/servers';

/** Election timeouts that favor node1 as the leader, followed by node2. */
const TIMEOUTS = { node1: '200ms', node2: '600ms', node3: '1h' };
const NODE1 = 0;
const NODE2 = 1;
const NODE3 = 2;

const member = linuxServer({
  command: './go-raft',
  args: ({ name, peers }) => ['--id', name, '--peers', peers.join(','), '--election-timeout', TIMEOUTS[name]],
  port: 8000,
});

const during = (from, to) => ({ at: from * SECOND, until: to * SECOND });
const crash = (node, from, to) => ({ kind: 'crash', nodes: [node], ...during(from, to) });
const cutNode1From = (...others) => ({ kind: 'partition', groups: [[NODE1], others] });
/** A write after the first second reaches only node1, which then stays down until the given time. */
const strandWrite = (until) => [crash(NODE2, 1, 2), crash(NODE3, 1, 2), crash(NODE1, 1.75, until)];

function writtenRun(name, { faults, triggers = [], requests }) {
  return defineScenario({
    name,
    nodes: { node: [3, member], client: nodeProcess('./sim/client.mjs', { args: requests }) },
    faults: { draw: () => ({ settings: null, faults, triggers }), until: null },
    duration: Math.max(...faults.map(({ until }) => until)),
  });
}

export const commitsAlone = writtenRun('commits-alone', {
  faults: strandWrite(5),
  requests: ['1.25 PUT node1 a', '4.5 GET node2 a'],
});

export const votesForAnyLog = writtenRun('votes-for-any-log', {
  faults: [crash(NODE1, 1, 4), crash(NODE2, 3.5, 7)],
  requests: ['3 PUT node2 a', '6.5 GET node1 a'],
});

export const readsWithoutQuorum = writtenRun('reads-without-quorum', {
  faults: [{ ...cutNode1From(NODE2, NODE3), ...during(1, 5) }],
  requests: ['3 PUT node2 a', '3.5 GET node1 a'],
});

/** node1 keeps `a` instead of node2's no-op, and serves it after becoming leader again. */
export const keepsFirstConflict = writtenRun('keeps-first-conflict', {
  faults: [...strandWrite(4), crash(NODE2, 8, 9.5), crash(NODE1, 12, 16)],
  requests: ['1.25 PUT node1 a', '3.75 PUT node2 b', '11.5 GET node1 a', '15.5 GET node2 a'],
});

/** Figure 8 of the paper: node1 commits `a` in a later term, and node2 still replaces it with `b`. */
export const commitsOldTerms = writtenRun('commits-old-terms', {
  faults: [...strandWrite(5), crash(NODE3, 4, 5), crash(NODE2, 4.75, 8), crash(NODE1, 7.5, 13)],
  requests: ['1.25 PUT node1 a', '4.25 PUT node2 b', '7 GET node1 a', '12.5 GET node2 a'],
});

/** node3 loses power before it hears from the winner, and then elects node2 for the same term. */
export const voteNotSynced = writtenRun('vote-not-synced', {
  faults: [{ ...cutNode1From(NODE2), ...during(0, 6) }, crash(NODE3, 0.5, 0.55)],
  triggers: [{ when: 'prints:became the leader', nodes: [NODE1], fault: cutNode1From(NODE3), lastsMicros: 2 * SECOND }],
  requests: ['1.75 PUT node2 a', '4.5 GET node1 a', '5 PUT node1 b'],
});
