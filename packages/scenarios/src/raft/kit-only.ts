/**
 * Our Raft, tested like anybody else's: with the Raft kit, ready-made clients and general faults. It has none of the
 * checks and faults of `raft/swarm`. `npm run zoo:kit` measures the kit with it.
 */
import {
  defineScenario,
  group,
  linearizable,
  MILLISECOND,
  progress,
  storeClients,
  type RandomStream,
  type Scenario,
} from '@barksim/authoring';
import { raftKit, type RaftKitOptions } from '@barksim/authoring/raft';
import {
  DEFAULT_RAFT_OPTIONS,
  makeRaftProgram,
  raftOperator,
  type OperatorTask,
  type RaftOptions,
} from '@barksim/barkfs-nodes/raft';
import { drawTasks } from './swarm/draw-membership.ts';
import { raftViews } from './views.ts';
import { raftZoo } from './zoo/index.ts';

interface Settings {
  readonly raft: Partial<RaftOptions> & Pick<RaftOptions, 'clusterSize'>;
  /** Membership changes. */
  readonly tasks: readonly OperatorTask[];
}

const server = makeRaftProgram();

const client = storeClients<any>({
  keys: ['0', '1'],
  request: ({ type: f, id, ...rest }, node) => [
    node.random.pick(node.group('n')),
    { type: f === 'get' ? 'read-request' : 'client-request', session: 1, sequence: id, command: { f, ...rest } },
  ],
  answers: {
    'client-reply': ({ sequence, result }) => ({ id: sequence, result }),
    'not-leader': ({ sequence }) => ({ id: sequence, outcome: 'retry' }),
  },
});

function drawSettings(random: RandomStream): Settings {
  const raft = {
    clusterSize: random.pick([3, 3, 4, 5]),
    preVote: random.chance(500_000),
    checkQuorum: random.chance(500_000),
    snapshotAfterEntries: random.pick([2, 10, 100]),
    trailingEntries: random.pick([0, 2, 32]),
    maxEntriesPerMessage: random.pick([1, 4, 32]),
  };
  if (!random.chance(200_000)) return { raft, tasks: [] };
  // Without CheckQuorum, removed nodes would disrupt the cluster (dissertation 4.2.3).
  return { raft: { ...raft, clusterSize: 5, spareCount: 1, checkQuorum: true }, tasks: drawTasks(random, 5) };
}

/** `views` replaces options of the kit, to measure it with less. */
export function makeKitOnly(views: Omit<RaftKitOptions, 'group'> = raftViews): Scenario {
  return defineScenario({
    name: 'raft/kit-only',
    settings: drawSettings,
    nodes: ({ raft, tasks }) => ({
      n: group(server, { count: raft.clusterSize, options: { ...DEFAULT_RAFT_OPTIONS, ...raft } }),
      c: [2, client],
      o: group(raftOperator, {
        count: Math.min(tasks.length, 1),
        options: { serverCount: raft.clusterSize, tasks, retryMicros: 30 * MILLISECOND },
      }),
    }),
    checks: [
      raftKit({ group: 'n', ...views, electionTimeout: DEFAULT_RAFT_OPTIONS.electionTimeoutMinMicros }),
      linearizable(),
      progress({ within: '3s' }),
    ],
    faults: {
      kinds: 'all',
      // Our Raft survives these only with other options, or not at all.
      except: ['misdirected-read', 'reordered-writes', 'corruption'],
      on: ['n'],
      timeouts: ['150ms', '300ms'],
    },
    disk: { syncMinMicros: 500, syncMaxMicros: 5 * MILLISECOND },
    bugs: raftZoo.map(({ id, summary, needs, programs }) => ({
      id,
      summary,
      needs,
      programs: () => ({ n: programs().n }),
    })),
  });
}
