/**
 * Adds membership changes to 45% of swarm runs. One or two operators add, remove, replace and demote nodes (including
 * the leader), either one at a time or several at once through joint consensus. Some requests are unsafe.
 *
 * Some changes are interrupted by a partition, which can leave two leaders with different configurations (Ongaro 2015).
 */
import type { OperatorTask, TaskAim } from '@barksim/barkfs-nodes/raft';
import { MILLISECOND, SECOND, type Fault, type Micros, type RandomStream } from '@barksim/authoring';
import type { Target } from '@barksim/authoring/protocols';
import type { RaftSettings } from '../settings.ts';
import { FAULTS_END_MICROS } from '../settings.ts';

export const FIRST_TASK_MICROS: Micros = 300 * MILLISECOND;
const LAST_TASK_MICROS: Micros = FAULTS_END_MICROS - SECOND;

export interface DrawnMembership {
  readonly settings: RaftSettings;
  /** Faults timed to coincide with the changes. */
  readonly faults: readonly Fault[];
}

export function drawMembership(random: RandomStream, settings: RaftSettings): DrawnMembership {
  if (!random.chance(450_000)) return { settings, faults: [] };
  // Favor four voters, because after an even split each side can have a majority of its own configuration.
  const voters = random.pick([2, 3, 4, 4, 4, 5, 5]);
  const spareCount = random.pick([0, 1, 2, 2]);
  const clusterSize = voters + spareCount;
  const operators = [];
  const faults: Fault[] = [];
  const operatorCount = random.pick([1, 2, 2]);
  for (let operator = 0; operator < operatorCount; operator += 1) {
    const tasks = drawTasks(random, clusterSize);
    operators.push({ tasks, retryMicros: random.pick([10, 30, 100]) * MILLISECOND });
    for (const task of tasks) {
      if (random.chance(400_000)) faults.push(drawLeaderPartition(random, task, clusterSize));
      if (random.chance(300_000)) faults.push(...drawChangedNodeFaults(random, task));
    }
  }
  // Without CheckQuorum, removed nodes would disrupt the cluster (dissertation 4.2.3).
  const raft = { ...settings.raft, clusterSize, spareCount, checkQuorum: true };
  // Removed servers may not know the leader, so clients must try the others.
  const client = { ...settings.client, asksOn: true };
  return { settings: { ...settings, raft, client, operators }, faults };
}

function drawTasks(random: RandomStream, clusterSize: number): OperatorTask[] {
  const tasks: OperatorTask[] = [];
  const count = random.int(1, 5);
  // Short pauses let replies that were sent before a change arrive after it.
  const longestPauseMicros = random.pick([20, 300, 1_500]) * MILLISECOND;
  let atMicros = random.int(FIRST_TASK_MICROS, LAST_TASK_MICROS);
  for (let i = 0; i < count && atMicros < LAST_TASK_MICROS; i += 1) {
    const before = tasks[i - 1];
    const removed = before?.aims.length === 1 && before.aims[0]!.kind === 'remove' ? before.aims[0]!.node : 'leader';
    const change =
      removed !== 'leader' && random.chance(500_000) ? drawReturn(random, removed) : drawChange(random, clusterSize);
    const haste = random.chance(150_000) && { isHasty: true, joint: random.chance(300_000) };
    tasks.push({ atMicros, ...change, ...haste, patienceMicros: random.pick([50, 300, 1_000]) * MILLISECOND });
    atMicros += random.int(0, longestPauseMicros);
  }
  return tasks;
}

type MembershipChange = Pick<OperatorTask, 'aims' | 'joint' | 'autoLeave'>;

/** Re-adds the node that was just removed, while its earlier replies may still be in flight. */
function drawReturn(random: RandomStream, node: number): MembershipChange {
  return { aims: [{ kind: random.pick(['add-voter', 'add-learner']), node }], joint: false, autoLeave: true };
}

function drawChange(random: RandomStream, clusterSize: number): MembershipChange {
  const node = (): TaskAim['node'] => (random.chance(250_000) ? 'leader' : random.int(0, clusterSize - 1));
  const autoLeave = random.chance(800_000);
  const share = random.int(0, 99);
  if (share < 25)
    return { aims: [{ kind: 'add-voter', node: random.int(0, clusterSize - 1) }], joint: false, autoLeave };
  if (share < 55) return { aims: [{ kind: 'remove', node: node() }], joint: random.chance(200_000), autoLeave };
  if (share < 65) return { aims: [{ kind: 'add-learner', node: node() }], joint: random.chance(200_000), autoLeave };
  if (share < 80) {
    const aims: TaskAim[] = [
      { kind: 'add-voter', node: random.int(0, clusterSize - 1) },
      { kind: 'remove', node: node() },
    ];
    return { aims, joint: random.chance(500_000), autoLeave };
  }
  const aims: TaskAim[] = [];
  if (share < 87) {
    // Remove all voters but one, so that the joint quorum needs both the old majority and that one node.
    const last = random.int(0, clusterSize - 1);
    for (let other = 0; other < clusterSize; other += 1) if (other !== last) aims.push({ kind: 'remove', node: other });
    return { aims, joint: true, autoLeave };
  }
  const count = random.int(2, clusterSize);
  for (let i = 0; i < count; i += 1)
    aims.push({ kind: random.pick(['add-voter', 'remove', 'remove', 'add-learner']), node: node() });
  return { aims, joint: true, autoLeave };
}

/**
 * Keeps the affected node from learning about a membership change in time. Either its links are slow in both
 * directions, or it stops hearing from the leader, which then crashes.
 */
function drawChangedNodeFaults(random: RandomStream, task: OperatorTask): Fault[] {
  const { node } = task.aims[0]!;
  const at = task.atMicros + random.int(-10, 50) * MILLISECOND;
  const until = at + random.int(200, 1_500) * MILLISECOND;
  if (random.chance(400_000)) {
    const extraMicros = random.int(10, 150) * MILLISECOND;
    return [
      { kind: 'slow-link', from: [node], extraMicros, at, until },
      { kind: 'slow-link', to: [node], extraMicros, at, until },
    ];
  }
  const crashAt = at + random.int(20, 300) * MILLISECOND;
  return [
    { kind: 'one-way-partition', from: ['leader'], to: [node], at, until },
    { kind: 'crash', nodes: ['leader'], at: crashAt, until: crashAt + random.int(100, 1_000) * MILLISECOND },
  ];
}

/**
 * Splits the servers in two. The leader's side has just the leader, the leader and the follower with the longest log,
 * or the leader and some random servers. Clients and operators can still reach both sides.
 */
function drawLeaderPartition(random: RandomStream, task: OperatorTask, clusterSize: number): Fault {
  const servers = Array.from({ length: clusterSize }, (_, node) => node);
  const side: Target[] = ['leader'];
  const shape = random.int(0, 2);
  if (shape === 1) side.push('best-follower');
  else if (shape === 2) for (const node of servers) if (random.chance(300_000)) side.push(node);
  const at = task.atMicros + random.int(-20, 60) * MILLISECOND;
  const until = Math.min(at + random.int(100, 1_200) * MILLISECOND, FAULTS_END_MICROS);
  return { kind: 'partition', groups: [side, servers], at, until };
}
