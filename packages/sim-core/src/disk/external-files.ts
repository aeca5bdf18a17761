/**
 * Files that a node keeps outside the simulation, such as a real server's data. Their owner tracks unsynced changes,
 * and the engine decides which of those survive a power loss.
 */
import type { Survivors } from '../values/survivors.ts';
import type { Micros } from '../values/time.ts';
import type { DamagedData, PastFileCall, UnsyncedChange } from '../trace/facts.ts';
import { SECTOR_BYTES } from './damage.ts';
import type { DiskConditions } from './disk-conditions.ts';
import type { DiskGate } from './disk-gate.ts';
import type { DiskOwner } from './disk-owner.ts';
import { drawSectors, drawSurvivals, KEPT, type Change, type Sector, type Survival } from './survivors.ts';
import { drawLie } from './sync-outcome.ts';

/** The effect of a power loss on one change. `sectors` is empty unless the change is a write. */
export interface ChangeFate {
  readonly outcome: Survival;
  readonly sectors: readonly Sector[];
}

export interface ExternalFiles {
  /** Stops the program that writes the files. Returns its unsynced changes, oldest first. */
  listUnsynced(): readonly UnsyncedChange[];
  /** Keeps, drops or tears each unsynced change. */
  losePower(fates: readonly ChangeFate[]): void;
  /** Flips a bit in a file whose name starts with `prefix`. Returns undefined if no such file has data. */
  flipBit(prefix: string, seed: number, label: string): DamagedData | undefined;
  /** Undoes the `flipBit` with this label, unless the byte has changed since. */
  repair(label: string): void;
  /** The program's recent file operations, if barksim sees them. */
  readonly history?: {
    /** Whether a fault stopped the program right after the last one. */
    readonly isInterrupted: boolean;
    /** Returns the last few, oldest first. */
    list(): PastFileCall[];
  };
  /** Copies the files to a real folder, as the program will find them. Only call this right before it starts. */
  saveTo(folder: string): void;
  /** Stops the program and restores the files it originally started with. */
  wipe(): void;
}

/** How disk faults affect external files. */
export interface ExternalDiskFaults {
  readonly extraSyncMicros: Micros;
  readonly heldSyncMicros: Micros;
  /** Randomly decides whether a sync starting now reports success without making anything durable. */
  drawLie(): boolean;
  /** The limit that `disk-full` faults put on the total length of the files, or Infinity. */
  readonly capacityBytes: number;
  /** Call this when a write has failed or stopped short because of that limit. */
  noteFull(): void;
  /** Whether a `disk-errors` fault affects reads, so that `drawError` has to be asked about reads too. */
  readonly mayFailReads: boolean;
  /** Randomly decides whether a `disk-errors` fault makes an operation on this file fail. */
  drawError(operation: 'read' | 'write', name: string): boolean;
}

interface FaultyDisk {
  readonly extraSyncMicros: Micros;
  readonly heldSyncMicros: Micros;
  readonly conditions: DiskConditions | null;
  readonly gate: Pick<DiskGate, 'drawError'>;
}

export class ExternalDisk implements ExternalDiskFaults {
  readonly files: ExternalFiles;
  readonly #disk: FaultyDisk;
  readonly #owner: DiskOwner;

  constructor(files: ExternalFiles, disk: FaultyDisk, owner: DiskOwner) {
    this.files = files;
    this.#disk = disk;
    this.#owner = owner;
  }

  get extraSyncMicros(): Micros {
    return this.#disk.extraSyncMicros;
  }

  get heldSyncMicros(): Micros {
    return this.#disk.heldSyncMicros;
  }

  drawLie(): boolean {
    return this.#disk.conditions !== null && drawLie(this.#disk.conditions, this.#owner);
  }

  get capacityBytes(): number {
    return this.#disk.conditions?.capacityBytes ?? Infinity;
  }

  noteFull(): void {
    this.#owner.hadEffect('disk-full');
  }

  get mayFailReads(): boolean {
    return (this.#disk.conditions?.errors.read.length ?? 0) > 0;
  }

  drawError(operation: 'read' | 'write', name: string): boolean {
    const { conditions, gate } = this.#disk;
    return conditions !== null && gate.drawError(operation, name, conditions);
  }

  /** Simulates a power loss. Returns a function that lists what was lost, which only a trace needs. */
  losePower(survives: Survivors = 'nothing'): () => UnsyncedChange[] {
    const changes = this.files.listUnsynced();
    if (changes.length === 0) return () => [];
    const stream = this.#owner.stream('power-loss');
    const fates = drawSurvivals(changes.map(toChange), survives, stream).map((outcome, position) => {
      const change = changes[position]!;
      const sectors = change.type === 'write' ? drawSectors(change.offset, change.bytes, outcome, stream) : [];
      return { outcome, sectors };
    });
    this.files.losePower(fates);
    const lostMetadata = changes.filter(({ type }, position) => type !== 'write' && fates[position]!.outcome !== KEPT);
    return () => [...listLostData(changes, fates), ...withoutTemporaryFiles(lostMetadata)];
  }
}

function toChange(change: UnsyncedChange): Change {
  if (change.type === 'entry') return { type: 'other', file: undefined };
  if (change.type === 'write') return { type: 'file-data', file: change.name };
  return { type: change.bytes === 0 ? 'removal' : 'resize', file: change.name };
}

type Write = Extract<UnsyncedChange, { type: 'write' }>;

/** Lists the byte ranges that were written and lost. The most recently written file comes first. */
function listLostData(changes: readonly UnsyncedChange[], fates: readonly ChangeFate[]): Write[] {
  const lostByName = new Map<string, Map<number, Write>>();
  for (const [position, write] of changes.entries()) {
    if (write.type !== 'write') continue;
    const lostBySector = lostByName.get(write.name) ?? new Map<number, Write>();
    lostByName.delete(write.name);
    lostByName.set(write.name, lostBySector);
    const { sectors } = fates[position]!;
    const isTorn = sectors.some(({ isKept }) => isKept);
    for (const { offset: start, isKept } of sectors) {
      const offset = Math.max(start, write.offset);
      const bytes = Math.min(start + SECTOR_BYTES, write.offset + write.bytes) - offset;
      const part = { ...write, offset, bytes, ...(isTorn && { isTorn }) };
      // A sector that survives also has the earlier writes to it.
      if (isKept) lostBySector.delete(start);
      else lostBySector.set(start, span(lostBySector.get(start) ?? part, part));
    }
  }
  return [...lostByName.values()].reverse().flatMap((lostBySector) => joinAdjacent([...lostBySector.values()]));
}

function joinAdjacent(parts: readonly Write[]): Write[] {
  const ranges: Write[] = [];
  for (const part of parts.toSorted((left, right) => left.offset - right.offset)) {
    const last = ranges.at(-1);
    const isAdjacent = last !== undefined && last.offset + last.bytes === part.offset;
    ranges.push(isAdjacent ? span(ranges.pop()!, part) : part);
  }
  return ranges;
}

/** Returns the smallest range that covers both. */
function span(one: Write, other: Write): Write {
  const offset = Math.min(one.offset, other.offset);
  const bytes = Math.max(one.offset + one.bytes, other.offset + other.bytes) - offset;
  return { ...one, ...other, offset, bytes };
}

/** Omits files that were created and then deleted. */
function withoutTemporaryFiles(changes: readonly UnsyncedChange[]): Set<UnsyncedChange> {
  const left = new Set(changes);
  const creations = new Map<string, UnsyncedChange>();
  for (const change of changes.filter((each) => each.type === 'entry')) {
    if (change.from === null) {
      creations.set(change.to!, change);
      continue;
    }
    const creation = creations.get(change.from);
    creations.delete(change.from);
    if (creation !== undefined && change.to === null) for (const each of [creation, change]) left.delete(each);
  }
  return left;
}
