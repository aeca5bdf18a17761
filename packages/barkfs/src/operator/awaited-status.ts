/** Waits for the states of a cluster that an operation needs. They may be a moment away, as during an election. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { BarkfsClient } from '../client.ts';
import type { ClusterStatus } from '../cluster/status.ts';
import { HttpError } from '../http-error.ts';

export const POLL_MILLIS = 250;
const PATIENCE_MILLIS = 20_000;

export type LedStatus = ClusterStatus & { readonly leader: NonNullable<ClusterStatus['leader']> };

/** Returns a status with a leader, for which `obstacleIn` returns nothing. Otherwise throws the last obstacle. */
export async function awaitStatus(
  client: BarkfsClient,
  obstacleIn: (status: LedStatus) => string | undefined = () => undefined,
): Promise<LedStatus> {
  const deadlineMillis = performance.now() + PATIENCE_MILLIS;
  for (let shown: string | undefined; ; await sleep(POLL_MILLIS)) {
    const status = await client.status();
    const obstacle = status.leader === null ? 'no master leads' : obstacleIn(status as LedStatus);
    if (obstacle === undefined) return status as LedStatus;
    if (performance.now() > deadlineMillis) throw new HttpError(503, obstacle);
    if (process.stderr.isTTY && obstacle !== shown) console.error(`Waiting: ${obstacle}`);
    shown = obstacle;
  }
}
