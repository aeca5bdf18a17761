/** Draws the mix of operations of the ready-made clients, and hands it to these clients. */
import type { Micros, NodeId, NodeSpec, Plan, RandomStream } from '@barksim/sim-core';
import type { ClientRun } from './client-program.ts';

/** The share of the runs without triggers or rounds that have a mix. */
const MIX_PPM = 250_000;

/** Triggers and rounds look for data loss, so their runs always have a mix, and mostly one that hides no loss. */
export function drawClientMix(random: RandomStream, hasTriggers: boolean): Pick<Plan, 'clientMix'> {
  if (!hasTriggers && !random.chance(MIX_PPM)) return {};
  const onlyAppends = random.chance(hasTriggers ? 700_000 : 400_000);
  // Nobody misses a lost read, and the reads at the end show each lost write.
  const readPpm = random.pick(onlyAppends ? [50_000, 200_000] : [100_000, 300_000, 500_000, 800_000]);
  return { clientMix: { readPpm, burstLength: random.pick([1, 1, 4, 12]), onlyAppends } };
}

/** `faultsEndMicros` is null if faults never end. */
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
