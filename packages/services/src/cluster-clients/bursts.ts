/**
 * Sends requests to all members whenever a fault starts or ends, and again until one of them takes a write. So a cut-off
 * leader gets a write, and later a read of what its successor has stored. A planned fault also gets a burst just before
 * it starts.
 *
 * Bursts use no random numbers, and don't read `plan.faults` during a run. So a run stays the same when the faults of
 * triggers and rounds are written into its plan.
 */
import { MILLISECOND, type Fault, type Micros, type WorkItem } from '@barksim/sim-core';
import type { KeyValueClient } from './key-value-client.ts';

/** Well below the usual election timeouts. */
const POLL_MICROS: Micros = 50 * MILLISECOND;
/** The pause before a burst is repeated. It doubles each time. */
const RETRY = { firstMicros: 200 * MILLISECOND, maxMicros: 800 * MILLISECOND };
/** Each burst after a fault adds this to the minimum pause before the next, which limits the cost of many faults. */
const SLOWDOWN_MICROS: Micros = 15 * MILLISECOND;
/** A burst precedes a planned fault by this much, so that its write is in progress or has just been acknowledged. */
const LEAD_MICROS: Micros = 20 * MILLISECOND;
/** Planned faults that are closer than this share the burst before them. */
const MIN_GAP_MICROS: Micros = 300 * MILLISECOND;

/** Returns the bursts before the faults that interrupt the work. A call fault has no time: it waits for its call. */
export function planBursts(faults: readonly Fault[], startMicros: Micros, endMicros: Micros): WorkItem[] {
  const timed = faults.filter(({ kind, at }) => kind !== 'call-fault' && at > startMicros && at <= endMicros);
  const bursts: WorkItem[] = [];
  for (const { at } of timed.toSorted((a, b) => a.at - b.at)) {
    const atMicros = at - LEAD_MICROS;
    if (bursts.length === 0 || atMicros >= bursts.at(-1)!.atMicros + MIN_GAP_MICROS) bursts.push({ atMicros });
  }
  return bursts;
}

export class Bursts {
  readonly #client: KeyValueClient;
  /** The writes in progress, by member. */
  readonly #writes = new Map<string, Promise<unknown>>();
  /** The number of fault changes after which a write has succeeded. */
  #servedChanges = 0;

  constructor(client: KeyValueClient) {
    this.#client = client;
  }

  /** `planned` comes from `planBursts`. All faults have ended by `endMicros`. */
  async sendAround(planned: readonly WorkItem[], endMicros: Micros): Promise<void> {
    await Promise.all([this.#sendBefore(planned), this.#sendAfter(endMicros)]);
    await Promise.all(this.#writes.values());
  }

  async #sendBefore(planned: readonly WorkItem[]): Promise<void> {
    const { host } = this.#client.cluster;
    for (const { atMicros } of planned) {
      // The setup may have taken longer.
      if (atMicros < host.nowMicros()) continue;
      await host.sleep(atMicros - host.nowMicros());
      this.#send(host.countFaultChanges(), false);
    }
  }

  async #sendAfter(endMicros: Micros): Promise<void> {
    const { host } = this.#client.cluster;
    let last = { changes: 0, atMicros: 0, retryMicros: 0, count: 0 };
    while (host.nowMicros() <= endMicros) {
      await host.sleep(POLL_MICROS);
      const changes = host.countFaultChanges();
      const isRetry = changes === last.changes;
      const pauseMicros = Math.max(isRetry ? last.retryMicros : 0, last.count * SLOWDOWN_MICROS);
      // The last poll comes after all faults have ended, and can't put off its burst.
      const isDue = host.nowMicros() >= last.atMicros + pauseMicros || host.nowMicros() > endMicros;
      if (changes === this.#servedChanges || !isDue) continue;
      const retryMicros = isRetry ? Math.min(2 * last.retryMicros, RETRY.maxMicros) : RETRY.firstMicros;
      last = { changes, atMicros: host.nowMicros(), retryMicros, count: last.count + 1 };
      this.#send(changes, isRetry);
    }
  }

  #send(changes: number, isRetry: boolean): void {
    const idle = this.#client.cluster.members.filter((member) => !this.#writes.has(member));
    // A member that takes no writes yet may already serve reads from an incomplete state.
    if (isRetry) this.#readNewest(idle);
    for (const member of idle) this.#writes.set(member, this.#write(member, changes));
  }

  async #write(member: string, changes: number): Promise<void> {
    const { cluster } = this.#client;
    const { outcome } = await this.#client.write(member, cluster.nextValue());
    this.#writes.delete(member);
    if (outcome !== 'ok' || changes <= this.#servedChanges) return;
    this.#servedChanges = changes;
    this.#readNewest(cluster.members.filter((other) => other !== member));
  }

  #readNewest(members: readonly string[]): void {
    const key = this.#client.keys.at(-1);
    if (key !== undefined) for (const member of members) void this.#client.read(member, key);
  }
}
