/**
 * Sends a burst of requests to all members whenever a fault starts or ends, and repeats it until a member accepts a
 * write. That way, a partitioned leader receives a write, and is later asked to read what its successor stored. There
 * is also a burst just before each planned fault.
 *
 * Faults that are chosen during a run, for example by triggers, are added to `plan.faults` for its replay. To behave
 * the same in that replay, bursts don't use random numbers or read `plan.faults` during a run.
 */
import { MILLISECOND, type Fault, type Micros, type WorkItem } from '@barksim/sim-core';
import type { KeyValueClient } from './key-value-client.ts';

/** How often to check whether a fault has started or ended. Well below typical election timeouts. */
const POLL_MICROS: Micros = 50 * MILLISECOND;
/** The backoff between repeated bursts of requests while no member accepts a write. It doubles each time. */
const RETRY = { firstMicros: 200 * MILLISECOND, maxMicros: 800 * MILLISECOND };
/** Each burst of requests adds this much to the minimum pause before the next, to keep runs with many faults cheap. */
const SLOWDOWN_MICROS: Micros = 15 * MILLISECOND;
/** How long before a planned fault to send writes, so that they are in flight or just acknowledged when it starts. */
const LEAD_MICROS: Micros = 20 * MILLISECOND;
/** Planned faults that start closer together than this are preceded by a single burst of requests. */
const MIN_GAP_MICROS: Micros = 300 * MILLISECOND;

/** Schedules a burst of requests just before each fault. Skips call faults, which have no fixed start time. */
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
  /**
   * How many times faults had started or ended when the last successful write was sent. Once that count rises, another
   * burst of requests is due.
   */
  #servedChanges = 0;

  constructor(client: KeyValueClient) {
    this.#client = client;
  }

  /** Sends bursts before and after faults. `planned` comes from `planBursts`. All faults are over by `endMicros`. */
  async sendAround(planned: readonly WorkItem[], endMicros: Micros): Promise<void> {
    await Promise.all([this.#sendBefore(planned), this.#sendAfter(endMicros)]);
    await Promise.all(this.#writes.values());
  }

  async #sendBefore(planned: readonly WorkItem[]): Promise<void> {
    const { host } = this.#client.cluster;
    for (const { atMicros } of planned) {
      // The setup may have taken longer than planned.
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
      // The last poll happens after all faults are over, so its burst can't be postponed.
      const isDue = host.nowMicros() >= last.atMicros + pauseMicros || host.nowMicros() > endMicros;
      if (changes === this.#servedChanges || !isDue) continue;
      const retryMicros = isRetry ? Math.min(2 * last.retryMicros, RETRY.maxMicros) : RETRY.firstMicros;
      last = { changes, atMicros: host.nowMicros(), retryMicros, count: last.count + 1 };
      this.#send(changes, isRetry);
    }
  }

  #send(changes: number, isRetry: boolean): void {
    const idle = this.#client.cluster.members.filter((member) => !this.#writes.has(member));
    // A member that doesn't accept writes yet may already serve reads from an incomplete state.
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
