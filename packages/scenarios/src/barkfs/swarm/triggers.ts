/** Generates runs in which faults are triggered by chunk events or by the masters' Raft events. */
import type { RandomStream } from '@barksim/authoring';
import { drawTriggers, type Plan, type TriggerOptions } from '@barksim/authoring/protocols';
import { raftMoments } from '@barksim/authoring/raft';
import type { BarkfsMessage } from '@barksim/barkfs-nodes/barkfs';
import { clusterOptions, type BarkfsSettings } from '../settings.ts';

function sends(type: BarkfsMessage['type']): string {
  return `sends:${type}`;
}

/** Sending one of these messages can trigger a fault. Each one marks a step in a chunk's life cycle. */
const MOMENTS: Pick<TriggerOptions, 'moments' | 'progress'> = {
  moments: [
    { when: sends('register'), does: 'asks', weight: 3 },
    { when: sends('adopt-version'), does: 'asks', weight: 3 },
    { when: sends('version-adopted'), does: 'promises', weight: 3 },
    { when: sends('grant-lease'), does: 'decides', weight: 3 },
    { when: sends('lease-held'), does: 'decides', weight: 3 },
    { when: sends('clone-chunk'), does: 'asks', weight: 3 },
    { when: sends('chunk-cloned'), does: 'promises', weight: 3 },
    { when: sends('delete-replica') },
    { when: sends('mutation'), does: 'decides', isFrequent: true },
    { when: sends('mutation-ack'), does: 'promises', isFrequent: true },
    { when: sends('mutation-reply'), does: 'promises', isFrequent: true },
  ],
  progress: [sends('mutation-reply'), sends('chunk-found')],
};

/** Adds event-triggered faults to a plan. Half of the runs drop the timed faults, which often interfere with them. */
export function withTriggers(random: RandomStream, { settings, faults }: Plan<BarkfsSettings>): Plan<BarkfsSettings> {
  const { masters, chunkServers, serverTimeoutMicros } = clusterOptions(settings);
  const timeoutMicros = serverTimeoutMicros >> 1;
  const chunkTriggers = { nodes: [...masters, ...chunkServers], ...MOMENTS, timeoutMicros };
  const raftTriggers = { nodes: masters, ...raftMoments, timeoutMicros };
  const triggers = drawTriggers(random, masters.length > 1 && random.chance(250_000) ? raftTriggers : chunkTriggers);
  return { settings, faults: random.chance(500_000) ? faults : [], triggers };
}
