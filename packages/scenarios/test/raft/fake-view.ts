/** A fake five-node Raft cluster for testing `ExtensionObserver`. Tests set the nodes' states and disks directly. */
import {
  DEFAULT_RAFT_OPTIONS,
  ENTRIES_LOG,
  HARD_STATE_CELL,
  IDENTITY_CELL,
  lastLogIndex,
  NOBODY,
  SNAPSHOT_CELL,
  type HardState,
  type KeyValueClientState,
  type LogEntry,
  type LoggedConfiguration,
  type RaftMessage,
  type RaftState,
  type Snapshot,
} from '@barksim/barkfs-nodes/raft';
import type {
  Disk,
  DurableView,
  Fault,
  NodeId,
  Observer,
  OperationRecord,
  Reporter,
  WorldView,
} from '@barksim/sim-core';
import { ExtensionObserver } from '../../src/raft/properties/extension-observer.ts';

const FIRST: LoggedConfiguration = {
  index: 0,
  configuration: { voters: [0, 1, 2, 3, 4], outgoing: [], learners: [], learnersNext: [], autoLeave: false },
};

interface FakeDisk {
  /** Undefined if the disk was lost. */
  identity: NodeId | undefined;
  hardState: HardState | undefined;
  snapshot: Snapshot | undefined;
  entries: LogEntry[];
}

export class FakeCluster {
  readonly states: RaftState[] = [];
  readonly disks: FakeDisk[] = [];
  readonly violations: { readonly property: string; readonly seen: string }[] = [];
  readonly inconclusive: string[] = [];
  readonly history = {
    operations: [] as OperationRecord[],
    ended: [] as OperationRecord[],
    endedCount: 0,
    invokedCount: 0,
    forgetEnded: () => undefined,
  };
  nowMicros = 0;
  eventCount = 0;
  readonly down = new Set<NodeId>();
  /** The time on every node's wall clock and monotonic clock. */
  clockMicros = 0;
  /** When a timer last had to wait behind other events, on any node. */
  timerDelayedAtMicros = 0;
  /** The two clients' states. Both start out idle. */
  readonly clients: Pick<KeyValueClientState, 'isDirect' | 'command' | 'session' | 'sequence'>[] = [
    { isDirect: false, command: null, session: 1, sequence: 0 },
    { isDirect: false, command: null, session: 1, sequence: 0 },
  ];
  /** Overrides the first index of every on-disk log. By default, it matches the in-memory log. */
  firstOnDisk: number | undefined = undefined;
  /** The message or timer delivered by the current event. */
  handled: unknown = undefined;
  handledFrom: NodeId = -1;
  readonly view: WorldView = new FakeView(this);
  observer: Observer;

  /** Nodes 0 to 4 are Raft nodes. Nodes 5 and 6 are clients. */
  constructor() {
    for (let node = 0; node < 5; node += 1) {
      this.states.push(newState(node));
      this.disks.push({ identity: node, hardState: undefined, snapshot: undefined, entries: [] });
    }
    this.observer = this.newObserver();
    for (let node = 0; node < 5; node += 1) this.observer.onBoot!(node);
  }

  newObserver(): Observer {
    return new ExtensionObserver(this.view, this.#reporter(), {
      clusterSize: 5,
      spareCount: 0,
      clientCount: 2,
      quietFromMicros: 1_000,
      stableFromMicros: 1_400,
      catchUpMicros: 1_000,
    });
  }

  get properties(): string[] {
    return this.violations.map(({ property }) => property);
  }

  /** Simulates an event that changes a node's state. */
  touch(node: NodeId, change: Partial<RaftState>): void {
    Object.assign(this.states[node]!, change);
    this.observer.afterEvent(node);
  }

  /** Simulates sending a message, which only needs the fields that the checks read. */
  send(from: NodeId, to: NodeId, message: object): void {
    this.observer.onSend!(from, to, message as RaftMessage);
  }

  /** Makes a node the leader of a term, with durable votes from nodes 0 to 2. */
  elect(node: NodeId, term: number): void {
    for (const voter of [0, 1, 2]) {
      this.disks[voter]!.hardState = { currentTerm: term, votedFor: node };
      this.send(voter, node, { type: 'vote', term, granted: true, requestTerm: term });
    }
    this.touch(node, { currentTerm: term, votedFor: node, role: 'candidate', leader: NOBODY });
    this.touch(node, { role: 'leader', leader: node });
  }

  /** Appends entries to a node's log, and to its disk if `durably` is true. */
  append(node: NodeId, entries: readonly LogEntry[], durably = true): void {
    if (durably) this.disks[node]!.entries.push(...entries);
    this.touch(node, { log: [...this.states[node]!.log, ...entries] });
  }

  #reporter(): Reporter {
    return {
      violation: (property, _expected, seen) => void this.violations.push({ property, seen }),
      sometimes: () => undefined,
      inconclusive: (property) => void this.inconclusive.push(property),
    };
  }
}

/** A message that a node sends during an event. */
export type Sent = readonly [to: NodeId, message: object];

/** Simulates an event in which a node handles a message or timer, sends messages and changes its state. */
export function handle(
  cluster: FakeCluster,
  node: NodeId,
  from: NodeId,
  message: object,
  change: Partial<RaftState> = {},
  sent: readonly Sent[] = [],
): void {
  cluster.eventCount += 1;
  cluster.handled = message;
  cluster.handledFrom = from;
  for (const [to, each] of sent) cluster.send(node, to, each);
  cluster.touch(node, change);
  cluster.handled = undefined;
  cluster.handledFrom = -1;
}

class FakeView implements WorldView {
  readonly isStateUntouched = false;
  readonly nodeCount = 7;
  readonly history: FakeCluster['history'];
  readonly #cluster: FakeCluster;

  constructor(cluster: FakeCluster) {
    this.#cluster = cluster;
    this.history = cluster.history;
  }

  get nowMicros(): number {
    return this.#cluster.nowMicros;
  }

  get eventCount(): number {
    return this.#cluster.eventCount;
  }

  nameOf(node: NodeId): string {
    return node < 5 ? `n${node + 1}` : `c${node - 4}`;
  }

  get handled(): unknown {
    return this.#cluster.handled;
  }

  get handledFrom(): NodeId {
    return this.#cluster.handledFrom;
  }

  kindOf(node: NodeId): string {
    return node < 5 ? 'raft' : 'kv-client';
  }

  stateOf(node: NodeId): any {
    return node < 5 ? this.#cluster.states[node]! : this.#cluster.clients[node - 5]!;
  }

  isLost(): boolean {
    return false;
  }

  queueLengthOf(): number {
    return 0;
  }

  isUp(node: NodeId): boolean {
    return !this.#cluster.down.has(node);
  }

  lastTimerDelayOf(): number {
    return this.#cluster.timerDelayedAtMicros;
  }

  hasStoppedItself(): boolean {
    return false;
  }

  isInterrupted(): boolean {
    return false;
  }

  isPaused(): boolean {
    return false;
  }

  /** A placeholder fault that accounts for any disk damage that a test sets up by hand. */
  startedFaults: readonly Fault[] = [{ kind: 'wipe-disk', nodes: [0, 1, 2, 3, 4, 5, 6], at: 0 }];

  bootCountOf(): number {
    return 1;
  }

  /** Returns a disk whose log ends at the same index as the in-memory log. */
  diskOf(node: NodeId): Disk {
    const state = this.#cluster.states[node]!;
    const lastIndex = lastLogIndex(state);
    return {
      log: () => ({ firstIndex: this.#cluster.firstOnDisk ?? state.baseIndex + 1, lastIndex }),
    } as unknown as Disk;
  }

  durableDiskOf(node: NodeId): DurableView {
    return durableView(this.#cluster.disks[node]!);
  }

  wallClockOf(): number {
    return this.#cluster.clockMicros;
  }

  monotonicClockOf(): number {
    return this.#cluster.clockMicros;
  }
}

function durableView(disk: FakeDisk): DurableView {
  return {
    readCell: (name) =>
      ({ [IDENTITY_CELL]: disk.identity, [HARD_STATE_CELL]: disk.hardState, [SNAPSHOT_CELL]: disk.snapshot })[name],
    cellNames: () => [],
    logFirstIndex: () => 1,
    logLastIndex: (name) => (name === ENTRIES_LOG ? disk.entries.length : 0),
    getRecord: (name, index) => (name === ENTRIES_LOG ? disk.entries[index - 1] : undefined),
    recordError: () => undefined,
    fileNames: () => [],
    fileLength: () => 0,
    readPayload: () => '',
    readFile: () => undefined,
  };
}

function newState(self: NodeId): RaftState {
  return {
    options: DEFAULT_RAFT_OPTIONS,
    self,
    currentTerm: 0,
    votedFor: NOBODY,
    log: [],
    baseIndex: 0,
    baseTerm: 0,
    snapshotIndex: 0,
    configuration: FIRST.configuration,
    configurationIndex: 0,
    peers: [0, 1, 2, 3, 4].filter((node) => node !== self),
    isChangeUnfinished: false,
    configurations: [FIRST],
    commitIndex: 0,
    lastApplied: 0,
    role: 'follower',
    leader: NOBODY,
    electionTimer: 0,
    heartbeatTimer: 0,
    electionTimeoutMicros: 0,
    leaderHeardAtMicros: -1_000_000,
    votes: [],
    preVoteRound: 0,
    standsForTransfer: false,
    nextIndex: [9, 9, 9, 9, 9],
    matchIndex: [0, 0, 0, 0, 0],
    mode: [],
    inflight: [[], [], [], [], []],
    matchAtHeartbeat: [],
    contacts: [],
    quorumCheckAtMicros: 0,
    memberSession: [0, 0, 0, 0, 0],
    transferTarget: NOBODY,
    transferUntilMicros: 0,
    readRound: 0,
    answeredRounds: [0, 0, 0, 0, 0],
    leaseRound: 0,
    leaseRoundAtMicros: 0,
    leaseUntilMicros: 0,
    isLeaseRevoked: false,
    pendingReads: [],
    awaitedReads: [],
    outgoing: [null, null, null, null, null],
    snapshotSentAtMicros: [0, 0, 0, 0, 0],
    incoming: null,
    durableSnapshotIndex: 0,
    awaitedInstall: null,
    isRetired: false,
    repairIndex: 0,
    repairTerm: 0,
    cutsLogFrom: 0,
    awaitsDurability: false,
    sessions: [],
    expiry: { logTimeMicros: 0, open: [] },
    machine: { values: [] },
    leading: null,
  };
}

export function noOp(term: number): LogEntry {
  return { term, client: NOBODY, session: 0, sequence: 0, command: null, stampMicros: 0 };
}

/** Returns an entry in which client 5 writes `sequence` to key 0. */
export function put(term: number, sequence: number): LogEntry {
  const command = { f: 'put', key: 0, value: sequence, session: 1, sequence };
  return { term, client: 5, session: 1, sequence, command, stampMicros: 0 };
}
