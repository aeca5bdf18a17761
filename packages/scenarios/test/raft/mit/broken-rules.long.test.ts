/** Breaks one part of Raft at a time, and checks that the lab tests for this part fail with the expected property. */
import {
  NOBODY,
  correctRaftRules,
  lastLogIndex,
  makeRaftProgram,
  type RaftMessage,
  type RaftRules,
} from '@barksim/barkfs-nodes/raft';
import type { Scenario } from '@barksim/sim-core';
import { MILLISECOND, runSeed } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { sized } from '../../../../../testing/test-kit.ts';
import { mitScenarios } from './labs/index.ts';
import { AGREEMENT, LEADER, MESSAGE_BUDGET, STORAGE_BUDGET } from './labs/property-names.ts';
import type { RaftWrapper } from '../../../src/raft/zoo/planted-raft-bug.ts';
import { afterBoot, changesSent, withHost } from '../../../src/wrappers.ts';

const SEEDS = sized(1, 3);

interface BrokenRaft {
  /** Describes the defect. Completes the test name "… fails if". */
  readonly defect: string;
  readonly rules?: Partial<RaftRules>;
  readonly wrap?: RaftWrapper;
  readonly property: string;
  readonly fails: readonly string[];
}

const hasEntries = (message: RaftMessage): boolean => message.type === 'append-entries' && message.entries.length > 0;

function repeatsSent(times: number, isRepeated: (message: RaftMessage) => boolean): RaftWrapper {
  return withHost((host) => ({
    send(to, message) {
      for (let i = 0; i < (isRepeated(message) ? times : 1); i += 1) host.send(to, message);
    },
    sendWhenDurable(to, message) {
      for (let i = 0; i < (isRepeated(message) ? times : 1); i += 1) host.sendWhenDurable(to, message);
    },
  }));
}

const BROKEN: readonly BrokenRaft[] = [
  {
    defect: 'voters never reply',
    // A candidate that ignored its votes would violate a Raft property first.
    wrap: changesSent((message) => (message.type === 'vote' ? undefined : message)),
    property: LEADER,
    fails: ['3a-initial-election'],
  },
  {
    defect: 'all election timeouts are equal',
    rules: { drawElectionTimeout: () => 150 * MILLISECOND },
    property: LEADER,
    fails: ['3a-many-elections'],
  },
  {
    defect: 'candidates request votes only while their log is empty',
    wrap: changesSent((message) => (message.type === 'request-vote' && message.lastLogIndex > 0 ? undefined : message)),
    property: LEADER,
    fails: ['3a-re-election'],
  },
  {
    defect: 'candidates send each vote request ten times',
    wrap: repeatsSent(10, (message) => message.type === 'request-vote'),
    property: MESSAGE_BUDGET,
    fails: ['3a-initial-election', '3b-count'],
  },
  {
    defect: 'leaders send entries twice',
    wrap: repeatsSent(2, hasEntries),
    property: MESSAGE_BUDGET,
    fails: ['3b-rpc-bytes'],
  },
  {
    // Flow control batches the ten commands of `3b-count`, so a few copies stay within its budget.
    defect: 'leaders send entries five times',
    wrap: repeatsSent(5, hasEntries),
    property: MESSAGE_BUDGET,
    fails: ['3b-rpc-bytes', '3b-count'],
  },
  {
    defect: 'leaders wait for every server',
    rules: { quorumMatchIndex: ({ matchIndex }) => Math.min(...matchIndex) },
    property: AGREEMENT,
    fails: [
      '3b-follower-failure',
      '3b-leader-failure',
      '3b-fail-agree',
      '3b-rejoin',
      '4a-leader-failure',
      '3d-snapshot-install',
    ],
  },
  {
    defect: 'leaders never backtrack to the matching entry',
    rules: { nextIndexAfterRefusal: (_state, _peer, reply) => reply.prevLogIndex + 1 },
    property: AGREEMENT,
    fails: ['3b-fail-agree', '3b-leader-failure'],
  },
  {
    defect: 'leaders commit entries that no follower has',
    rules: { quorumMatchIndex: ({ matchIndex, self }) => matchIndex[self]! },
    property: 'raft/committed-on-quorum',
    fails: ['3b-fail-no-agree', '3b-follower-failure', '4a-leader-partition'],
  },
  {
    defect: 'leaders drop commands while another one is in progress',
    rules: { acceptsProposals: (state) => state.commitIndex === lastLogIndex(state) },
    property: AGREEMENT,
    fails: ['3b-concurrent-starts', '4a-concurrent'],
  },
  {
    // Followers then acknowledge entries that they do not have.
    defect: 'followers keep conflicting entries',
    rules: { firstConflict: () => 0 },
    property: 'raft/durable-ack',
    fails: ['3b-rejoin', '3b-backup', '4a-leader-partition'],
  },
  {
    defect: 'leaders backtrack one entry at a time',
    rules: { nextIndexAfterRefusal: (state, peer, reply) => Math.max(state.matchIndex[peer]! + 1, reply.prevLogIndex) },
    property: MESSAGE_BUDGET,
    fails: ['3b-backup'],
  },
  {
    defect: 'nodes forget their term and vote when they restart',
    wrap: afterBoot((state) => {
      state.currentTerm = 0;
      state.votedFor = NOBODY;
    }),
    property: 'raft/durable-term',
    fails: ['3c-persist-1', '3c-persist-2', '3c-persist-3', '3c-figure-8', '3c-reliable-churn', '4a-restart-replay'],
  },
  {
    defect: 'followers acknowledge entries at the next heartbeat',
    wrap: changesSent((message) =>
      message.type === 'append-reply' && message.success ? { ...message, matchIndex: message.prevLogIndex } : message,
    ),
    property: MESSAGE_BUDGET,
    fails: ['4b-speed', '4c-speed'],
  },
  {
    defect: 'servers never take snapshots',
    rules: { isSnapshotDue: () => false },
    property: STORAGE_BUDGET,
    fails: [
      '3d-snapshot-basic',
      '3d-snapshot-install',
      '4c-rsm-snapshot',
      '4c-snapshot-rpc',
      '4c-snapshot-size',
      '4c-speed',
    ],
  },
  {
    defect: 'servers never compact their log',
    rules: { compactionIndex: () => 0 },
    property: STORAGE_BUDGET,
    fails: ['3d-snapshot-basic', '3d-snapshot-all-crash', '4c-snapshot-size'],
  },
  {
    defect: 'leaders never send snapshots',
    wrap: changesSent((message) => (message.type === 'install-snapshot' ? undefined : message)),
    property: AGREEMENT,
    fails: ['3d-snapshot-install', '3d-snapshot-install-crash', '3d-snapshot-install-unreliable', '4c-snapshot-rpc'],
  },
];

function withDefect(name: string, { rules, wrap }: BrokenRaft): Scenario {
  const scenario = mitScenarios.find((known) => known.name === `mit/${name}`)!;
  const correct = makeRaftProgram({ ...correctRaftRules, ...rules });
  const program = wrap?.(correct) ?? correct;
  return {
    ...scenario,
    build(plan) {
      const world = scenario.build(plan);
      return {
        ...world,
        nodes: world.nodes.map((node) => (node.program.kind === 'raft' ? { ...node, program } : node)),
      };
    },
  };
}

const CASES = BROKEN.flatMap((broken) => broken.fails.map((name) => [name, broken.defect, broken] as const));

it.each(CASES)('%s fails if %s', (name, _defect, broken) => {
  const seen = Array.from(
    { length: SEEDS },
    (_, seed) => runSeed(withDefect(name, broken), `${seed}`).violations[0]?.property,
  );
  expect(seen).toEqual(Array.from({ length: SEEDS }, () => broken.property));
});

it('these cases cover more than half of the lab tests', () => {
  expect(new Set(CASES.map(([name]) => name)).size).toBeGreaterThan(mitScenarios.length / 2);
});
