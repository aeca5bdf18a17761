/** Joins and describes a Linux program's file operations, and describes damage, for traces and reports. */
import { counted, grouped } from '../values/counts.ts';
import type { DamagedData, PastFileCall } from './facts.ts';

/** Returns a single write for two successful writes in a row to the same file. Returns undefined for other calls. */
export function joinWrites(first: PastFileCall | undefined, second: PastFileCall): PastFileCall | undefined {
  if (first?.bytes === undefined || second.bytes === undefined || first.path !== second.path) return undefined;
  if ((first.error ?? second.error) !== undefined) return undefined;
  const { offset, ...joined } = { ...first, bytes: first.bytes + second.bytes, count: (first.count ?? 1) + 1 };
  return offset !== undefined && offset + first.bytes === second.offset ? { ...joined, offset } : joined;
}

/** Returns text such as `write 12 bytes to wal at offset 40 (cut short)`. */
export function describeFileCall(call: PastFileCall): string {
  const { syscall, count, error } = call;
  const result = error === 'short' ? 'cut short' : (error ?? (count && `in ${count} calls`));
  return `${syscall} ${describeArguments(call)}${result === undefined ? '' : ` (${result})`}`;
}

function describeArguments({ path, dest, bytes, offset, length }: PastFileCall): string {
  if (dest !== undefined) return `${path} to ${dest}`;
  if (length !== undefined) return `${path} to ${counted(length, 'byte')}`;
  if (bytes === undefined) return path;
  return `${counted(bytes, 'byte')} to ${path}${offset === undefined ? '' : ` at offset ${grouped(offset)}`}`;
}

export function describeDamage({ name, index, offset }: DamagedData): string {
  if (index !== undefined) return `record ${index} of ${name} is damaged`;
  return `${name} is damaged${offset === undefined ? '' : ` at offset ${grouped(offset)}`}`;
}
