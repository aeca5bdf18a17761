/** A node's disk during an exhaustive state-space search, stored as plain data. */
import {
  ContractError,
  DiskError,
  type Cell,
  type Disk,
  type DurableView,
  type ExploreScope,
  type File,
  type Log,
} from '@barksim/sim-core';
import { diskCallOf, SYNC_CALL, type DiskMethod } from '@barksim/sim-core/internal';

export interface DiskData {
  readonly logs: Record<string, LogData>;
  readonly cells: Record<string, unknown>;
}

interface LogData {
  firstIndex: number;
  records: unknown[];
}

export interface FailingCall {
  /** The call's position in `SearchDisk.calls`. */
  readonly position: number;
  /** `sync-fails` only hits syncs, and the other two only hit writes. */
  readonly cause: NonNullable<ExploreScope['diskErrors']>[number];
}

export class SearchDisk implements Disk {
  /** The contents as the program reads them. */
  data: DiskData;
  /** The contents before each unsynced write, oldest first. A power loss can leave any of them, or `data`. */
  earlier: DiskData[];
  /** Whether the program has asked for a sync. */
  isSyncing = false;
  /** The kinds of the writes and syncs so far, as a `call-fault` names them. */
  readonly calls: string[] = [];
  failingCall: FailingCall | undefined;
  hasFailed = false;

  constructor(data: DiskData = { logs: {}, cells: {} }, earlier: readonly DiskData[] = []) {
    this.data = data;
    this.earlier = [...earlier];
  }

  get isClean(): boolean {
    return this.earlier.length === 0;
  }

  sync(): void {
    this.isSyncing ||= !this.isClean;
  }

  /** Does nothing, because logs and cells always survive in order. */
  barrier(): void {}

  /** Discards the unsynced writes, except for the oldest `keptCount`. */
  losePower(keptCount: number): void {
    this.data = copyOf(this.earlier[keptCount] ?? this.data);
    this.endSync();
  }

  endSync(): void {
    this.earlier = [];
    this.isSyncing = false;
  }

  /** Records a call, and returns whether it fails. */
  fails(kind: string): boolean {
    const { position, cause } = this.failingCall ?? {};
    const isHit = this.calls.push(kind) - 1 === position && (cause === 'sync-fails') === (kind === SYNC_CALL.kind);
    this.hasFailed ||= isHit;
    return isHit;
  }

  /** Undoes the unsynced writes in place, because the program may still hold its logs and cells. */
  failSync(): void {
    const { logs, cells } = this.earlier[0] ?? copyOf(this.data);
    for (const [name, log] of Object.entries(this.data.logs)) Object.assign(log, logs[name] ?? emptyLog());
    for (const name of this.cellNames()) delete this.data.cells[name];
    Object.assign(this.data.cells, cells);
    this.endSync();
  }

  #beforeWrite(method: DiskMethod, name: string): void {
    const code = this.failingCall?.cause === 'disk-full' ? 'ENOSPC' : 'EIO';
    if (this.fails(diskCallOf(method, name).kind)) throw new DiskError(code, 'write', name);
    this.earlier.push(copyOf(this.data));
  }

  cell<Value>(name: string): Cell<Value> {
    const { cells } = this.data;
    return {
      read: () => cells[name] as Value | undefined,
      write: (value) => {
        this.#beforeWrite('write', name);
        cells[name] = value;
      },
      remove: () => {
        if (cells[name] === undefined) return;
        this.#beforeWrite('remove', name);
        delete cells[name];
      },
    };
  }

  cellNames(): readonly string[] {
    return Object.keys(this.data.cells);
  }

  log<Record>(name: string): Log<Record> {
    const data = (this.data.logs[name] ??= emptyLog());
    return new SearchLog(name, data, (method) => this.#beforeWrite(method, name)) as Log<any>;
  }

  file(name: string): File {
    throw new ContractError(
      `a node uses the file ${name}, but exhaustive search only supports disk.log() and disk.cell()`,
    );
  }

  fileNames(): readonly string[] {
    return [];
  }

  freeBytes(): number {
    return Number.MAX_SAFE_INTEGER;
  }
}

class SearchLog implements Log<unknown> {
  readonly #name: string;
  readonly #data: LogData;
  readonly #onWrite: (method: DiskMethod) => void;

  constructor(name: string, data: LogData, onWrite: (method: DiskMethod) => void) {
    this.#name = name;
    this.#data = data;
    this.#onWrite = onWrite;
  }

  get firstIndex(): number {
    return this.#data.firstIndex;
  }

  get lastIndex(): number {
    return this.#data.firstIndex + this.#data.records.length - 1;
  }

  get(index: number): unknown {
    if (index < this.firstIndex || index > this.lastIndex)
      throw new RangeError(
        `log ${this.#name} has no record ${index}: expected ${this.firstIndex} to ${this.lastIndex}`,
      );
    return this.#data.records[index - this.firstIndex];
  }

  append(record: unknown): number {
    this.#onWrite('append');
    this.#data.records.push(record);
    return this.lastIndex;
  }

  rewrite(index: number): void {
    void this.get(index);
    this.#onWrite('rewrite');
  }

  truncateFrom(index: number): void {
    if (index < this.firstIndex)
      throw new RangeError(`log ${this.#name} cannot be truncated from ${index}: it starts at ${this.firstIndex}`);
    if (index > this.lastIndex) return;
    this.#onWrite('truncateFrom');
    this.#data.records.length = index - this.firstIndex;
  }

  compactTo(index: number): void {
    if (index <= this.firstIndex) return;
    this.#onWrite('compactTo');
    this.#data.records.splice(0, index - this.firstIndex);
    this.#data.firstIndex = index;
  }
}

function emptyLog(): LogData {
  return { firstIndex: 1, records: [] };
}

/** Copies only the containers, since records and cell values are immutable. */
function copyOf({ logs, cells }: DiskData): DiskData {
  const copies = Object.entries(logs).map(([name, log]) => [name, { ...log, records: [...log.records] }]);
  return { logs: Object.fromEntries(copies), cells: { ...cells } };
}

/** Returns the read-only view of durable data that checks use. */
export function durableView({ logs, cells }: DiskData): DurableView {
  return {
    readCell: (name) => cells[name],
    cellNames: () => Object.keys(cells),
    logFirstIndex: (name) => logs[name]?.firstIndex ?? 1,
    logLastIndex: (name) => (logs[name] === undefined ? 0 : logs[name].firstIndex + logs[name].records.length - 1),
    getRecord: (name, index) => logs[name]?.records[index - logs[name].firstIndex],
    recordError: () => undefined,
    fileNames: () => [],
    fileLength: () => 0,
    readFile: () => undefined,
    readPayload: () => '',
  };
}
