/** Three Raft nodes observed by the kit. Tests set their views, disks and messages directly. */
import type { Deadline, Fault, Observer, WorldView } from '@barksim/sim-core';
import type { CheckedRun } from '../../src/checks/check.ts';
import { raftKit, type RaftKitOptions, type RaftMessageView, type RaftView } from '../../src/entries/raft.ts';
import type { Sent } from '../../src/raft/packets.ts';

export interface Entry {
  readonly term: number;
  readonly command?: string;
}

interface Stored {
  term: number;
  votedFor: number | null;
  log: readonly Entry[];
}

export const DISK: NonNullable<RaftKitOptions['disk']> = {
  hardState: (disk) => disk.readCell('all'),
  termAt: (disk, index) => disk.readCell('all').log[index - 1]?.term,
};

export const MESSAGES = { message: (message: RaftMessageView) => message };

export const entries = (...terms: number[]): Entry[] => terms.map((term) => ({ term }));

const NEW_NODE: RaftView<Entry> = { term: 0, role: 'follower', votedFor: null, log: [], commitIndex: 0 };

export class ScriptedCluster {
  readonly views: RaftView<Entry>[];
  readonly disks: Stored[];
  readonly violations: string[] = [];
  readonly down = new Set<number>();
  /** The nodes in `down` that stopped by themselves. */
  readonly restarting = new Set<number>();
  readonly world = {
    nameOf: (node: number) => `n${node + 1}`,
    stateOf: (node: number) => this.views[node],
    isUp: (node: number) => !this.down.has(node),
    hasStoppedItself: (node: number) => this.restarting.has(node),
    bootCountOf: (node: number) => this.#boots[node],
    durableDiskOf: (node: number) => ({ readCell: () => this.disks[node] }),
    monotonicClockOf: () => 0,
    startedFaults: [] as Fault[],
    handled: undefined as unknown,
    handledFrom: -1,
    isStateUntouched: false,
    eventCount: 1,
    nowMicros: 0,
  };
  readonly observer: Observer;
  readonly recovery: Deadline;
  /** Whether changes to a view reach the disk immediately. */
  syncs = true;
  readonly #boots: number[];

  /** Faults end at time 100, and the run at 200. */
  constructor(
    options: Partial<RaftKitOptions> = {},
    first: Partial<RaftView<Entry>> = NEW_NODE,
    count = 3,
    features: string[] = [],
  ) {
    const servers = [...Array(count).keys()];
    this.views = servers.map(() => ({ term: 0, role: 'follower', ...first }));
    this.disks = servers.map(() => ({ term: 0, votedFor: null, log: [] }));
    this.#boots = servers.map(() => 0);
    const { observe, deadline } = raftKit({ group: 'n', view: (view) => view, ...options })(() => undefined);
    const facts = { faultsEndMicros: 100, durationMicros: 200 };
    this.recovery = deadline!(
      { facts, gracePeriod: { isExplicit: false, limitMicros: 0 } } as unknown as CheckedRun,
      () => this.observer,
    );
    this.observer = observe!(
      this.world as unknown as WorldView,
      { violation: (property) => void this.violations.push(property), sometimes() {}, inconclusive() {} },
      {
        plan: {},
        cluster: {
          nodeKinds: servers.map(() => ({ features, isBlackBox: features.includes('threads') })),
          roster: { groups: { n: servers } },
        },
        facts,
        faultsEnd: true,
      } as unknown as CheckedRun,
    );
    for (const node of servers) this.restart(node, first);
  }

  /** Simulates an event that changes a node's view. */
  change(node: number, change: Partial<RaftView<Entry>>): this {
    this.#set(node, change);
    this.observer.afterEvent(node);
    this.world.eventCount += 1;
    return this;
  }

  restart(node: number, change: Partial<RaftView<Entry>> = {}): this {
    this.#boots[node]! += 1;
    Object.assign(this.views[node]!, { role: 'follower', ...change });
    this.observer.onBoot!(node);
    return this;
  }

  #set(node: number, change: Partial<RaftView<Entry>>): void {
    const { term, votedFor = null, log = [] } = Object.assign(this.views[node]!, change);
    if (this.syncs) this.disks[node] = { term, votedFor: votedFor as number | null, log };
  }

  send(from: number, to: number, message: RaftMessageView | Sent): this {
    this.observer.onSend!(from, to, message);
    return this.change(from, {});
  }

  receive(node: number, from: number, message: RaftMessageView, change: Partial<RaftView<Entry>> = {}): this {
    Object.assign(this.world, { handled: message, handledFrom: from });
    this.change(node, change);
    Object.assign(this.world, { handled: undefined, handledFrom: -1 });
    return this;
  }

  stand(node: number, term: number): this {
    return this.change(node, { term, role: 'candidate', ...this.#vote(node) });
  }

  elect(node: number, term: number, voters = [(node + 1) % 3]): this {
    this.stand(node, term);
    for (const voter of voters) this.change(voter, { term, role: 'follower', ...this.#vote(node) });
    return this.change(node, { role: 'leader' });
  }

  #vote(votedFor: number): Partial<RaftView<Entry>> {
    return this.views[votedFor]!.votedFor === undefined ? {} : { votedFor };
  }

  /** n1 leads term 1, and n2 holds its two entries. */
  replicate(): this {
    const log = entries(1, 1);
    return this.elect(0, 1).change(0, { log }).change(1, { log });
  }

  /** Like `replicate`, but n1 also commits the entries. */
  commit(): this {
    return this.replicate().change(0, { commitIndex: 2 });
  }
}
