/** Runs in which faults fire on what happens to chunks, and to the Raft of the masters. */
import type { RandomStream } from '@barksim/authoring';
import { drawTriggers, type Plan, type TriggerOptions } from '@barksim/authoring/protocols';
import { raftMoments } from '@barksim/authoring/raft';
import type { BarkfsMessage } from '@barksim/barkfs-nodes/barkfs';
import { clusterOptions, type BarkfsSettings } from '../settings.ts';

function sends(type: BarkfsMessage['type']): string {
  return `sends:${type}`;
}

/** Each step in the life of a chunk ends with a message. */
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

/** Changes a drawn plan. Half of the runs lose their other faults, which often spoil what triggers set up. */
export function withTriggers(random: RandomStream, { settings, faults }: Plan<BarkfsSettings>): Plan<BarkfsSettings> {
  const { masters, chunkServers, serverTimeoutMicros } = clusterOptions(settings);
  const timeoutMicros = serverTimeoutMicros >> 1;
  const ofChunks = { nodes: [...masters, ...chunkServers], ...MOMENTS, timeoutMicros };
  const ofMasters = { nodes: masters, ...raftMoments, timeoutMicros };
  const triggers = drawTriggers(random, masters.length > 1 && random.chance(250_000) ? ofMasters : ofChunks);
  return { settings, faults: random.chance(500_000) ? faults : [], triggers };
}
