/** Generates runs with event-triggered faults, and tunes their clients and operators to expose lost writes. */
import { MILLISECOND, SECOND, type Micros, type RandomStream } from '@barksim/authoring';
import { drawTriggers, type DrawPurpose, type Plan } from '@barksim/authoring/protocols';
import { raftMoments } from '@barksim/authoring/raft';
import type { OperatorTask } from '@barksim/barkfs-nodes/raft';
import { FAULTS_END_MICROS, RUN_MICROS, type RaftSettings } from '../settings.ts';
import { FIRST_TASK_MICROS } from './draw-membership.ts';

/** Adds event-triggered faults to a plan. Half of the runs drop their timed faults, which often interfere. */
export function withTriggers(
  random: RandomStream,
  plan: Plan<RaftSettings>,
  { onlyHarm }: DrawPurpose,
): Plan<RaftSettings> {
  // User-visible failures appear within a second of the last fault. Only the progress checks need to wait longer.
  const quietFromMicros = onlyHarm ? RUN_MICROS - SECOND : FAULTS_END_MICROS;
  const timed = { ...plan.settings, quietFromMicros };
  const settings = random.chance(600_000) ? withRivalOperators(random, timed, quietFromMicros - SECOND) : timed;
  const { clusterSize, electionTimeoutMaxMicros: timeoutMicros } = settings.raft;
  const nodes = Array.from({ length: clusterSize }, (_, node) => node);
  const triggers = drawTriggers(random, { nodes, ...raftMoments, timeoutMicros });
  return { settings, faults: random.chance(500_000) ? plan.faults : [], triggers };
}

/** Adjusts the workload for event-triggered faults, usually making it lighter and likelier to reveal a lost write. */
export function withRevealingClients(random: RandomStream, settings: RaftSettings): RaftSettings {
  const light = random.chance(800_000) ? withLessWork(random, settings) : settings;
  return random.chance(700_000) ? withoutOverwrites(light) : light;
}

/** Reduces the cluster size and load. The cheaper run still has many faults, as most are triggered by elections. */
function withLessWork(random: RandomStream, { raft, client, clientCount, ...settings }: RaftSettings): RaftSettings {
  return {
    ...settings,
    raft: { ...raft, clusterSize: Math.min(raft.clusterSize, random.pick([3, 3, 5])) },
    clientCount: Math.min(clientCount, random.int(1, 3)),
    client: { ...client, thinkMaxMicros: random.pick([100, 300]) * MILLISECOND },
  };
}

/** Replaces `put` with `cas`. Every operation then observes the previous value, so none can hide a lost write. */
function withoutOverwrites({ client, ...settings }: RaftSettings): RaftSettings {
  return { ...settings, client: { ...client, putPpm: 0, casPpm: Math.min(client.putPpm + client.casPpm, 700_000) } };
}

/**
 * Makes all operators work concurrently until `lastMicros`. Each one repeatedly removes and re-adds a node, so every
 * new leader receives a membership change as soon as it's elected.
 */
function withRivalOperators(random: RandomStream, settings: RaftSettings, lastMicros: Micros): RaftSettings {
  const patienceMicros = random.pick([300, 600]) * MILLISECOND;
  const drawTasks = (): OperatorTask[] => {
    const tasks: OperatorTask[] = [];
    let node = 0;
    for (let atMicros = FIRST_TASK_MICROS; atMicros < lastMicros; atMicros += patienceMicros) {
      const isRemoval = tasks.length % 2 === 0;
      if (isRemoval) node = random.int(0, settings.raft.clusterSize - 1);
      const aims = [{ kind: isRemoval ? 'remove' : 'add-voter', node } as const];
      tasks.push({
        atMicros: atMicros + random.int(0, patienceMicros >> 1),
        aims,
        joint: false,
        autoLeave: true,
        patienceMicros,
      });
    }
    return tasks;
  };
  return {
    ...settings,
    operators: settings.operators.map(() => ({ retryMicros: 10 * MILLISECOND, tasks: drawTasks() })),
  };
}
