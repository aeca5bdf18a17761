/**
 * Adds checksums to disk cells, which are named values that are written atomically.
 *
 * The disk detects bit rot but not misdirected reads and writes, so each value is stored with a checksum that also
 * covers the cell's name. A mismatch stops the program with `ECORRUPT`, so the node can't vote or acknowledge entries
 * based on bad data.
 *
 * This doesn't detect the stale value that a misdirected write leaves behind, because its checksum is still valid.
 */
import { digest, DiskError, type Disk } from '@barksim/authoring/protocols';

interface Sealed {
  readonly seal: number;
}

/**
 * Reads the value stored on disk under `name`, or returns undefined if there is none. Throws a `DiskError` if
 * `isIntact` rejects the checksum.
 */
export function readSealed<Value extends object>(
  disk: Disk,
  name: string,
  isIntact: (seal: number, expected: number) => boolean,
): Value | undefined {
  const stored = disk.cell<Value & Sealed>(name).read();
  if (stored === undefined) return undefined;
  const { seal, ...value } = stored;
  if (!isIntact(seal, sealOf(name, value))) throw new DiskError('ECORRUPT', 'read', `cell '${name}'`);
  return value as unknown as Value;
}

export function writeSealed(disk: Disk, name: string, value: object): void {
  const sealed: Record<string, unknown> = {};
  // V8 is slow at adding a field to a spread object.
  for (const key in value) sealed[key] = value[key as keyof object];
  sealed['seal'] = sealOf(name, value);
  disk.cell(name).write(sealed);
}

/** Returns a checksum of a stored value and its name, without serializing the value. */
export function sealOf(name: string, value: object): number {
  return digest([name, value]);
}
