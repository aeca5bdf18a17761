/** Enforces a lab test's budgets. A violation is reported as soon as a message goes over budget. */
import { SNAPSHOT_CELL, type RaftMessage, type RaftState } from '@barksim/barkfs-nodes/raft';
import { formatMicros, type Micros, type NodeId } from '@barksim/authoring';
import type { Observer, Reporter, WorldView } from '@barksim/authoring/protocols';
import type { Budget, Counted, LabSettings } from './lab-settings.ts';
import { MESSAGE_BUDGET, STORAGE_BUDGET } from './property-names.ts';

/** Messages that the lab would count as RPCs. */
const REQUESTS: ReadonlySet<RaftMessage['type']> = new Set<RaftMessage['type']>([
  'request-vote',
  'pre-vote-request',
  'append-entries',
  'install-snapshot',
  'install-snapshot-chunk',
  'read-round',
  'timeout-now',
]);

interface LabMemory {
  readonly counts: number[];
  readonly settled: number;
  readonly snapshotIndices: number[];
}

export class LabObserver implements Observer {
  readonly #view: WorldView;
  readonly #report: Reporter;
  readonly #clusterSize: number;
  /** Sorted by the end of their time windows. */
  readonly #budgets: readonly Budget[];
  readonly #maxLogEntries: number;
  readonly #maxSnapshotChars: number;

  #counts: number[];
  /** Number of budgets whose time window is over. */
  #settled = 0;
  #snapshotIndices: number[] = [];

  constructor(view: WorldView, report: Reporter, settings: LabSettings) {
    this.#view = view;
    this.#report = report;
    this.#clusterSize = settings.raft.clusterSize;
    this.#budgets = settings.budgets.toSorted((a, b) => a.untilMicros - b.untilMicros);
    this.#maxLogEntries = settings.maxLogEntries ?? Infinity;
    this.#maxSnapshotChars = settings.maxSnapshotChars ?? Infinity;
    this.#counts = this.#budgets.map(() => 0);
    for (let node = 0; node < this.#clusterSize; node += 1) this.#snapshotIndices.push(0);
  }

  afterEvent(node: NodeId): void {
    if (node >= 0 && node < this.#clusterSize) this.#checkStorage(node);
    this.#settle(this.#view.nowMicros);
  }

  #checkStorage(node: NodeId): void {
    const state: RaftState = this.#view.stateOf(node);
    const { length } = state.log;
    if (length > this.#maxLogEntries)
      this.#reportTooLarge(node, `a log of at most ${this.#maxLogEntries} entries`, `${length} entries`);
    if (this.#maxSnapshotChars === Infinity || state.snapshotIndex === this.#snapshotIndices[node]) return;
    this.#snapshotIndices[node] = state.snapshotIndex;
    const chars = JSON.stringify(this.#view.diskOf(node).cell(SNAPSHOT_CELL).read()).length;
    if (chars > this.#maxSnapshotChars)
      this.#reportTooLarge(node, `a snapshot of at most ${this.#maxSnapshotChars} characters`, `${chars} characters`);
  }

  #reportTooLarge(node: NodeId, expected: string, seen: string): void {
    this.#report.violation(STORAGE_BUDGET, `${this.#view.nameOf(node)} keeps ${expected}`, seen, [node]);
  }

  onSend(from: NodeId, to: NodeId, message: RaftMessage): void {
    if (from >= this.#clusterSize) return;
    const now = this.#view.nowMicros;
    for (let i = this.#settled; i < this.#budgets.length; i += 1) {
      const budget = this.#budgets[i]!;
      if (now >= budget.fromMicros && now < budget.untilMicros) this.#count(i, budget, from, to, message);
    }
  }

  #count(i: number, budget: Budget, from: NodeId, to: NodeId, message: RaftMessage): void {
    const amount = amountOf(message, budget.counts, to < this.#clusterSize);
    for (let k = 0; k < amount; k += 1) this.#report.sometimes(`mit/${budget.name}`);
    this.#counts[i]! += amount;
    if (amount === 0 || budget.atMost === null || this.#counts[i]! <= budget.atMost) return;
    this.#report.violation(MESSAGE_BUDGET, `${describe(budget)}: at most ${budget.atMost}`, `${this.#counts[i]}`, [
      from,
      to,
    ]);
  }

  #settle(now: Micros): void {
    while (this.#settled < this.#budgets.length && now >= this.#budgets[this.#settled]!.untilMicros) {
      const budget = this.#budgets[this.#settled]!;
      const count = this.#counts[this.#settled]!;
      if (count < budget.atLeast)
        this.#report.violation(MESSAGE_BUDGET, `${describe(budget)}: at least ${budget.atLeast}`, `${count}`, []);
      this.#settled += 1;
    }
  }

  onBoot(node: NodeId): void {
    if (node < this.#clusterSize) this.#snapshotIndices[node] = (this.#view.stateOf(node) as RaftState).snapshotIndex;
  }

  atTheEnd(): void {
    this.#settle(this.#view.nowMicros);
  }

  save(): LabMemory {
    return {
      counts: this.#counts.slice(),
      settled: this.#settled,
      snapshotIndices: this.#snapshotIndices.slice(),
    };
  }

  load(saved: LabMemory): void {
    this.#counts = saved.counts.slice();
    this.#settled = saved.settled;
    this.#snapshotIndices = saved.snapshotIndices.slice();
  }
}

function describe({ name, fromMicros, untilMicros }: Budget): string {
  return `${name.replaceAll('-', ' ')}, from ${formatMicros(fromMicros)} to ${formatMicros(untilMicros)}`;
}

function amountOf(message: RaftMessage, counted: Counted, isToServer: boolean): number {
  switch (counted) {
    case 'requests':
      return isToServer && REQUESTS.has(message.type) ? 1 : 0;
    case 'entries':
      return message.type === 'append-entries' ? message.entries.filter((entry) => entry.client >= 0).length : 0;
    case 'refusals':
      return message.type === 'append-reply' && !message.success ? 1 : 0;
    case 'snapshots':
      return message.type === 'install-snapshot' || (message.type === 'install-snapshot-chunk' && message.offset === 0)
        ? 1
        : 0;
    case 'answers':
      return message.type === 'client-reply' ? 1 : 0;
  }
}
