/** Performs the `httpKeyValue` operations for one run, and records each request in the history. */
import { describeReplies, type ClusterClient, type Reply } from './cluster-client.ts';
import type { RequestTemplate } from './request-template.ts';

export type Templates = Readonly<Record<'write' | 'read', RequestTemplate>>;

/** One member's replies, by key. */
type Replies = ReadonlyMap<string, Reply>;

/** Maximum concurrent reads per member in the final check. More could time out in a slow leader's queue. */
const BATCH_SIZE = 2;
/**
 * If a member can't serve a key, the final check stops reading from it, since it may be a follower that refuses all
 * reads. It first tries at least this many keys (the newest and the oldest).
 */
const FOLLOWER_REFUSALS = 2;

export class KeyValueClient {
  readonly cluster: ClusterClient;
  readonly #templates: Templates;
  /** Maps each value sent so far to its key. */
  readonly #keysOfValues = new Map<string, string>();
  /** The last acknowledged value of each key, oldest first. */
  readonly #acknowledged = new Map<string, string>();
  /** The keys of writes that may have arrived, but got no reply. */
  readonly #unanswered = new Set<string>();
  /** Members whose final reads timed out. They get one read at a time, in case they only serve one connection. */
  readonly #slowMembers = new Set<string>();

  constructor(cluster: ClusterClient, templates: Templates) {
    this.cluster = cluster;
    this.#templates = templates;
  }

  /** The keys with an acknowledged write. The most recent one is last. */
  get keys(): string[] {
    return [...this.#acknowledged.keys()];
  }

  /** Writes a value. By default it gets its own key, so that a later write can't hide its loss. */
  async write(member: string, value: string, key = keyOf(value)): Promise<Reply> {
    const { history } = this.cluster.host;
    this.#keysOfValues.set(value, key);
    const id = history.invoke({ f: 'write', key, value });
    const reply = await this.cluster.send(this.#templates.write, member, key, value);
    if (reply.outcome === 'ok') {
      history.ok(id, null);
      this.#acknowledged.delete(key);
      this.#acknowledged.set(key, value);
    } else {
      // An error never proves that a write had no effect, because a leader can step down after replicating it.
      history.unknown(id, reply.text);
      if (reply.outcome === 'silent' && reply.error !== 'ECONNREFUSED') this.#unanswered.add(key);
    }
    return reply;
  }

  /**
   * Reads a key and logs the read in the history. A missing key counts as a success. If stale reads are allowed, the
   * read is logged as failed so that the checker ignores it, unless it returns a value never written to that key.
   */
  async read(member: string, key: string): Promise<Reply> {
    const { history, expectsFreshReads } = this.cluster.host;
    const id = history.invoke({ f: 'read', key });
    const sent = await this.cluster.send(this.#templates.read, member, key);
    const reply: Reply = sent.outcome === 'missing' ? { ...sent, outcome: 'ok', values: [] } : sent;
    const invented = reply.values.find((value) => this.#keysOfValues.get(value) !== key);
    if (reply.outcome !== 'ok') history.fail(id, reply.text);
    else if (invented !== undefined) history.ok(id, invented);
    else if (expectsFreshReads) history.ok(id, reply.values.join(' and ') || null);
    else history.fail(id, `${reply.text}, which may be stale`);
    return reply;
  }

  /** Waits until a value can be written and read back, which shows that the `write` and `read` options are correct. */
  async waitUntilServed(): Promise<void> {
    await this.cluster.waitFor('a write', (member, value) => this.write(member, value));
    await this.cluster.waitFor('a read of the written value', async (member) => {
      const reply = await this.cluster.send(this.#templates.read, member, this.keys[0]!);
      return reply.values.length > 0 ? reply : { ...reply, outcome: 'missing' };
    });
  }

  /** Reads all keys from all members. Throws if the cluster has not recovered yet. */
  async readEverything(): Promise<void> {
    // A new Raft leader may not apply older entries until it has committed one of its own. Leave this write out of
    // `keys`, unless it's the only one. Otherwise, every retry of this check would have to wait for lagging members
    // again.
    await this.cluster.expectWrite(async (member, value) => {
      const reply = await this.write(member, value);
      if (this.#acknowledged.size > 1) this.#acknowledged.delete(keyOf(value));
      return reply;
    });
    const { members, host } = this.cluster;
    // The newest and the oldest key come first, because a member that has lost data may still have one of them.
    const required = [...new Set([...this.keys.slice(-1), ...this.keys])];
    const keys = [...new Set([...required, ...this.#unanswered])];
    const all = await Promise.all(members.map((member) => this.#readAllAt(member, keys)));
    this.cluster.expectReads(members.map((member, at) => this.#summarize(member, all[at]!)));
    for (const key of host.expectsFreshReads ? keys : required) await this.#compare(key, all);
  }

  /** Reads keys from one member in batches. Stops early if the member is a follower or hasn't recovered. */
  async #readAllAt(member: string, keys: readonly string[]): Promise<Replies> {
    const replies = new Map<string, Reply>();
    const batchSize = this.#slowMembers.has(member) ? 1 : BATCH_SIZE;
    for (let at = 0; at < keys.length; at += batchSize) {
      const reads = keys.slice(at, at + batchSize).map(async (key) => [key, await this.read(member, key)] as const);
      const batch = await Promise.all(reads);
      for (const [key, reply] of batch) replies.set(key, reply);
      if (batch.some(([, { error }]) => error === 'ETIMEDOUT')) this.#slowMembers.add(member);
      if (batch.some(([, { outcome }]) => outcome === 'silent')) break;
      const hasGap = [...replies].some(([key, reply]) => this.#lacks(key, reply));
      if (hasGap && replies.size >= FOLLOWER_REFUSALS) break;
    }
    return replies;
  }

  #lacks(key: string, { outcome, values }: Reply): boolean {
    // If reads must be fresh, the history already proves the loss, and there is nothing to wait for.
    const mayLag = values.length === 0 && !this.cluster.host.expectsFreshReads;
    return this.#acknowledged.has(key) && (outcome !== 'ok' || mayLag);
  }

  /** Returns one reply that represents all of a member's replies. Throws if the member serves only some keys. */
  #summarize(member: string, replies: Replies): Reply {
    const all = [...replies.values()];
    const summary = all.find(({ outcome }) => outcome === 'silent') ?? all.find(({ outcome }) => outcome === 'ok');
    for (const [key, reply] of replies)
      if (summary?.outcome === 'ok' && this.#lacks(key, reply))
        throw new Error(
          `${member} is missing the acknowledged value ${this.#acknowledged.get(key)} of ${key}: ${reply.text}`,
        );
    return summary ?? all[0]!;
  }

  /**
   * Throws if the members disagree on a key. If stale reads are forbidden, it rereads the key instead, so that the
   * checker finds the stale read in the operation history.
   */
  async #compare(key: string, all: readonly Replies[]): Promise<void> {
    const { members, host } = this.cluster;
    const served = all.flatMap((replies) => replies.get(key) ?? []).filter(({ outcome }) => outcome === 'ok');
    if (new Set(served.map(({ values }) => values.toSorted().join())).size <= 1) return;
    if (!host.expectsFreshReads) throw new Error(`the members disagree on ${key}: ${describeReplies(served)}`);
    // Read again, because a late write can make concurrent reads disagree once, but not twice.
    await Promise.all(members.map((member) => this.read(member, key)));
  }
}

/** Derives a key from a value. They must differ, because a "not found" response may echo the key. */
function keyOf(value: string): string {
  return value.replace('id', 'key');
}
