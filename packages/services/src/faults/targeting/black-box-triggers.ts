/** Draws the triggers of Linux programs under test. Their moments come from their traffic and their log, and need no protocol. */
import { supportsFault, type FaultPlan, type FaultTargets } from '@barksim/authoring/internal';
import { drawTriggers, type TriggerMoment } from '@barksim/authoring/protocols';
import { MILLISECOND, SECOND, shuffled, type Micros, type RandomStream, type Trigger } from '@barksim/sim-core';
import type { ServiceProfile } from '../../profile/learn-profile.ts';

/** `relay/server-moments.ts` of the package `servers` has their watchers. */
const MOMENTS: readonly TriggerMoment[] = [
  { when: 'server/answers', does: 'promises', isFrequent: true, weight: 2 },
  { when: 'server/sends-during-sync', does: 'promises', isFrequent: true, weight: 2 },
  { when: 'server/syncs', isFrequent: true },
  { when: 'server/sends', isFrequent: true, weight: 2 },
  // This finds the lines that only a recovery has.
  { when: 'prints:', isFrequent: true, weight: 3 },
];
/** The boot of a JVM takes seconds of processor time. */
const MIN_UPTIME_MICROS = 2 * SECOND;
const LINES_OF_A_RUN = 4;
/** For a program whose profiling run shows no election, such as a single server. */
const GUESSED_TIMEOUTS = [300 * MILLISECOND, SECOND, 2 * SECOND];

export function drawBlackBoxTimeout(random: RandomStream, faults: FaultPlan, profile: ServiceProfile): Micros {
  const timeouts = profile.electionMicros === undefined ? GUESSED_TIMEOUTS : profile.timeouts;
  return random.pick(faults.timeoutsOf({ ...profile, timeouts }));
}

export function drawBlackBoxTriggers(
  random: RandomStream,
  targets: FaultTargets,
  faults: FaultPlan,
  profile: ServiceProfile,
): Trigger[] {
  const { servers } = targets;
  const lines = shuffled(random, profile.rareLines).slice(0, LINES_OF_A_RUN);
  const timeoutMicros = drawBlackBoxTimeout(random, faults, profile);
  const triggers = drawTriggers(random, {
    nodes: servers,
    moments: [...MOMENTS, ...lines.map((kind) => ({ when: `prints:${kind}`, weight: 2 }))],
    progress: ['server/answers'],
    timeoutMicros,
    allows: (kind) => faults.allowsInKit(kind) && servers.every((node) => supportsFault(targets, node, kind)),
  });
  // Each fault causes new lines and messages. Without a break, those would start the next one at once.
  return triggers.map(({ calmMicros = 0, ...trigger }) => {
    const bootMicros = ['crash', 'kill'].includes(trigger.fault.kind) ? MIN_UPTIME_MICROS : 0;
    return { ...trigger, calmMicros: Math.max(calmMicros, bootMicros, timeoutMicros) };
  });
}
