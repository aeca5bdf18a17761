/** Draws a run's operation mix and passes it to the ready-made clients. */
import type { Micros, NodeId, NodeSpec, Plan, RandomStream } from '@barksim/sim-core';
import type { ClientRun } from './client-program.ts';

/** Probability that a run with no event-triggered faults randomizes its clients' read ratio and burst length. */
const MIX_PPM = 250_000;

/**
 * Picks the clients' read ratio and burst length. If faults are triggered by events such as elections (`hasTriggers`),
 * the clients are more likely to write only by appending, which makes lost writes visible.
 */
export function drawClientMix(random: RandomStream, hasTriggers: boolean): Pick<Plan, 'clientMix'> {
  if (!hasTriggers && !random.chance(MIX_PPM)) return {};
  const onlyAppends = random.chance(hasTriggers ? 700_000 : 400_000);
  // Append-only runs need few reads, because the final read-back reveals every lost write.
  const readPpm = random.pick(onlyAppends ? [50_000, 200_000] : [100_000, 300_000, 500_000, 800_000]);
  return { clientMix: { readPpm, burstLength: random.pick([1, 1, 4, 12]), onlyAppends } };
}

/** Tells each client built with `createClient` which operation mix to use and when the faults end (null for never). */
export function withClientOptions(
  nodes: readonly NodeSpec[],
  readyMadeClients: readonly NodeId[],
  { clientMix, isExplored }: Plan,
  faultsEndMicros: Micros | null,
): readonly NodeSpec[] {
  if (readyMadeClients.length === 0 || isExplored === true) return nodes;
  const options: ClientRun = { mix: clientMix ?? null, faultsEndMicros };
  return nodes.map((node, id) => (readyMadeClients.includes(id) ? { ...node, options } : node));
}
