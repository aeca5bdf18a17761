/** The topics and consumer groups of the broker, and its response to each request. */
import { Journal, type Persistence } from '../journal.ts';
import type { ValueOf } from './codec.ts';
import { ConsumerGroup } from './consumer-group.ts';
import {
  INVALID_PARTITIONS,
  MESSAGES,
  NONE,
  OFFSET_OUT_OF_RANGE,
  TOPIC_ALREADY_EXISTS,
  UNKNOWN_TOPIC_OR_PARTITION,
  type MessageName,
  type Messages,
} from './messages.ts';
import { Partition, splitBatches, type AppendResult } from './partition.ts';

export interface BrokerAddress {
  readonly host: string;
  readonly port: number;
}

type Request<Name extends MessageName> = ValueOf<Messages[Name]['request']>;
type Response<Name extends MessageName> = ValueOf<Messages[Name]['response']>;
type Handlers = {
  readonly [Name in MessageName]: (
    request: Request<Name>,
    clientId: string,
  ) => Response<Name> | Promise<Response<Name>>;
};

interface CommittedOffset {
  readonly offset: number;
  readonly metadata: string | null;
}

/** Records of the journal. Consumers join their groups again after a restart. */
type JournalRecord =
  | readonly ['create', topic: string, partitionCount: number]
  | readonly ['delete', topic: string]
  | readonly ['append', topic: string, partition: number, batch: string]
  | readonly ['commit', group: string, topic: string, partition: number, committed: CommittedOffset];

const NODE_ID = 0;
const LATEST = -1;
const EARLIEST = -2;
const MAX_PRODUCER_ID = 2 ** 40;

export class Broker {
  readonly #address: () => BrokerAddress;
  readonly #journal: Journal;
  readonly #topics = new Map<string, readonly Partition[]>();
  readonly #groups = new Map<string, ConsumerGroup>();
  /** By group, then by topic and partition. */
  readonly #offsets = new Map<string, Map<string, CommittedOffset>>();
  /** Consumers that wait for new records. */
  readonly #waiting = new Set<() => void>();

  constructor(persistence: Persistence, address: () => BrokerAddress) {
    this.#address = address;
    this.#journal = new Journal(persistence, (change: JournalRecord) => this.#apply(change));
  }

  readonly handlers: Handlers = {
    apiVersions: () => ({
      error: NONE,
      versions: Object.values(MESSAGES).map(({ key, version }) => ({ key, min: version, max: version })),
    }),
    metadata: ({ topics, canCreateTopics }) => {
      const names = topics ?? [...this.#topics.keys()];
      for (const topic of names) if (canCreateTopics && !this.#topics.has(topic)) this.#change(['create', topic, 1]);
      return {
        throttleMillis: 0,
        brokers: [{ nodeId: NODE_ID, ...this.#address(), rack: null }],
        clusterId: 'barksim',
        controllerId: NODE_ID,
        topics: names.map((topic) => this.#describeTopic(topic)),
      };
    },
    createTopics: ({ topics }) => ({
      topics: topics.map(({ topic, partitionCount, assignments }) => {
        const count = assignments.length > 0 ? assignments.length : partitionCount === -1 ? 1 : partitionCount;
        if (this.#topics.has(topic)) return { topic, error: TOPIC_ALREADY_EXISTS };
        if (count < 1) return { topic, error: INVALID_PARTITIONS };
        this.#change(['create', topic, count]);
        return { topic, error: NONE };
      }),
    }),
    deleteTopics: ({ topics }) => ({
      topics: topics.map((topic) => {
        if (!this.#topics.has(topic)) return { topic, error: UNKNOWN_TOPIC_OR_PARTITION };
        this.#change(['delete', topic]);
        return { topic, error: NONE };
      }),
    }),
    initProducerId: () => ({
      throttleMillis: 0,
      error: NONE,
      producerId: Math.floor(Math.random() * MAX_PRODUCER_ID),
      producerEpoch: 0,
    }),
    produce: ({ topics }) => {
      const response = {
        topics: this.#forPartitions(topics, (partition, { records }, topic, index) => {
          if (partition === undefined) return { error: UNKNOWN_TOPIC_OR_PARTITION, baseOffset: -1, appendTime: -1 };
          const results = splitBatches(records).map((batch) => this.#append(topic, index, batch));
          const { error, baseOffset } = results.find((result) => result.error !== NONE) ?? results[0]!;
          return { error, baseOffset, appendTime: -1 };
        }),
        throttleMillis: 0,
      };
      for (const wake of this.#waiting) wake();
      return response;
    },
    fetch: (request) => this.#fetch(request),
    listOffsets: ({ topics }) => ({
      topics: this.#forPartitions(topics, (partition, { timestamp }) => {
        if (partition === undefined) return { error: UNKNOWN_TOPIC_OR_PARTITION, timestamp: -1, offset: -1 };
        if (timestamp === LATEST) return { error: NONE, timestamp: -1, offset: partition.nextOffset };
        if (timestamp === EARLIEST) return { error: NONE, timestamp: -1, offset: 0 };
        const batch = partition.findTime(timestamp);
        return { error: NONE, timestamp: batch?.maxTimestamp ?? -1, offset: batch?.firstOffset ?? -1 };
      }),
    }),
    findCoordinator: () => ({ throttleMillis: 0, error: NONE, message: null, nodeId: NODE_ID, ...this.#address() }),
    joinGroup: (request, clientId) => this.#group(request.group).join(request, clientId),
    syncGroup: (request) => this.#group(request.group).sync(request),
    heartbeat: ({ group, member, generation }) => ({ error: this.#group(group).heartbeat(member, generation) }),
    leaveGroup: ({ group, member }) => ({ error: this.#group(group).leave(member) }),
    offsetCommit: ({ group, member, generation, topics }) => {
      const refusal = this.#group(group).checkCommit(member, generation);
      return {
        topics: this.#forPartitions(topics, (partition, { offset, metadata }, topic, index) => {
          const error = partition === undefined ? UNKNOWN_TOPIC_OR_PARTITION : refusal;
          if (error === NONE) this.#change(['commit', group, topic, index, { offset, metadata }]);
          return { error };
        }),
      };
    },
    offsetFetch: ({ group, topics }) => {
      const offsets = this.#offsets.get(group) ?? new Map<string, CommittedOffset>();
      const all = [...this.#topics].map(([topic, partitions]) => ({
        topic,
        partitions: [...partitions.keys()].filter((partition) => offsets.has(`${topic} ${partition}`)),
      }));
      const asked = topics ?? all.filter(({ partitions }) => partitions.length > 0);
      return {
        topics: asked.map(({ topic, partitions }) => ({
          topic,
          partitions: partitions.map((partition) => {
            const { offset, metadata } = offsets.get(`${topic} ${partition}`) ?? { offset: -1, metadata: '' };
            return { partition, offset, metadata, error: NONE };
          }),
        })),
        error: NONE,
      };
    },
  };

  /** Waits until there are `minBytes`, or until the time is over. */
  async #fetch(request: Request<'fetch'>): Promise<Response<'fetch'>> {
    const deadline = Date.now() + request.maxWaitMillis;
    for (;;) {
      const topics = this.#read(request);
      const partitions = topics.flatMap((topic) => topic.partitions);
      const byteCount = partitions.reduce((sum, { records }) => sum + records.length, 0);
      const waitMillis = deadline - Date.now();
      const isReady = byteCount >= request.minBytes || partitions.some(({ error }) => error !== NONE);
      if (isReady || waitMillis <= 0) return { throttleMillis: 0, topics };
      await new Promise<void>((resolve) => {
        const wake = (): void => {
          clearTimeout(timer);
          this.#waiting.delete(wake);
          resolve();
        };
        const timer = setTimeout(wake, waitMillis);
        this.#waiting.add(wake);
      });
    }
  }

  #read({ topics, maxBytes }: Request<'fetch'>): Response<'fetch'>['topics'] {
    let rest = maxBytes;
    return this.#forPartitions(topics, (partition, { offset, maxBytes: limit }) => {
      const records = rest > 0 ? partition?.read(offset, Math.min(limit, rest)) : Buffer.alloc(0);
      rest -= records?.length ?? 0;
      const end = partition?.nextOffset ?? -1;
      const error =
        partition === undefined ? UNKNOWN_TOPIC_OR_PARTITION : records === undefined ? OFFSET_OUT_OF_RANGE : NONE;
      return {
        error,
        highWatermark: end,
        lastStableOffset: end,
        abortedTransactions: [],
        records: records ?? Buffer.alloc(0),
      };
    });
  }

  /** Builds the response for each partition of a request. */
  #forPartitions<Item extends { readonly partition: number }, Result>(
    topics: readonly { readonly topic: string; readonly partitions: readonly Item[] }[],
    respond: (partition: Partition | undefined, item: Item, topic: string, index: number) => Result,
  ): readonly { topic: string; partitions: readonly (Result & { partition: number })[] }[] {
    return topics.map(({ topic, partitions }) => ({
      topic,
      partitions: partitions.map((item) => ({
        partition: item.partition,
        ...respond(this.#topics.get(topic)?.[item.partition], item, topic, item.partition),
      })),
    }));
  }

  #describeTopic(topic: string): Response<'metadata'>['topics'][number] {
    const partitions = this.#topics.get(topic);
    return {
      error: partitions === undefined ? UNKNOWN_TOPIC_OR_PARTITION : NONE,
      topic,
      isInternal: false,
      partitions: (partitions ?? []).map((_, partition) => ({
        error: NONE,
        partition,
        leader: NODE_ID,
        replicas: [NODE_ID],
        inSyncReplicas: [NODE_ID],
      })),
    };
  }

  #group(name: string): ConsumerGroup {
    let group = this.#groups.get(name);
    if (group === undefined) this.#groups.set(name, (group = new ConsumerGroup()));
    return group;
  }

  #append(topic: string, index: number, batch: Buffer): AppendResult {
    const result = this.#topics.get(topic)![index]!.append(batch);
    if (result.isNew) this.#journal.append(['append', topic, index, batch.toString('latin1')] satisfies JournalRecord);
    return result;
  }

  #change(change: JournalRecord): void {
    this.#apply(change);
    this.#journal.append(change);
  }

  #apply(change: JournalRecord): void {
    switch (change[0]) {
      case 'create':
        this.#topics.set(
          change[1],
          Array.from({ length: change[2] }, () => new Partition()),
        );
        break;
      case 'delete':
        this.#topics.delete(change[1]);
        break;
      case 'append':
        this.#topics.get(change[1])![change[2]]!.append(Buffer.from(change[3], 'latin1'));
        break;
      case 'commit': {
        const [, group, topic, partition, committed] = change;
        const offsets = this.#offsets.get(group) ?? new Map<string, CommittedOffset>();
        this.#offsets.set(group, offsets.set(`${topic} ${partition}`, committed));
      }
    }
  }
}
