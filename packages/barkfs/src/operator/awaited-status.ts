/** Waits for the cluster to be ready for an operator command, for example until an election finishes. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { BarkfsClient } from '../client.ts';
import type { ClusterStatus } from '../cluster/status.ts';
import { HttpError } from '../http-error.ts';

export const POLL_MILLIS = 250;
const TIMEOUT_MILLIS = 20_000;

export type LedStatus = ClusterStatus & { readonly leader: NonNullable<ClusterStatus['leader']> };

/** Polls until there is a leader and `obstacleIn` reports no problem. On timeout, throws the last problem. */
export async function awaitStatus(
  client: BarkfsClient,
  obstacleIn: (status: LedStatus) => string | undefined = () => undefined,
): Promise<LedStatus> {
  const deadlineMillis = performance.now() + TIMEOUT_MILLIS;
  for (let shown: string | undefined; ; await sleep(POLL_MILLIS)) {
    const status = await client.status();
    const obstacle = status.leader === null ? 'there is no leader' : obstacleIn(status as LedStatus);
    if (obstacle === undefined) return status as LedStatus;
    if (performance.now() > deadlineMillis) throw new HttpError(503, obstacle);
    if (process.stderr.isTTY && obstacle !== shown) console.error(`Waiting: ${obstacle}`);
    shown = obstacle;
  }
}
