/** Describes the writes that a state machine or real server lost in a power failure. */
import { counted, grouped, type LostWrite, type LostWritesFact } from '@barksim/sim-core';
import { describeFileCall } from '@barksim/sim-core/internal';
import { changesBetween } from './short-texts.ts';
import { describeEntryChange } from './file-text.ts';
import { formatPath } from './paths.ts';
import { describeValue } from './short-values.ts';

const MAX_PARTS = 3;

/** Returns text such as `loses unsynced writes: 12 bytes of wal at offset 40`. A file's ranges are combined. */
export function describeLostWrites({ writes, lastCalls }: Omit<LostWritesFact, 'type'>): string {
  const calls = `these file operations: ${lastCalls?.map(describeFileCall).join(', ')}`;
  if (writes.length === 0 && lastCalls !== undefined) return `stops after ${calls}`;
  const folded = Map.groupBy(writes, (write) =>
    'bytes' in write ? `${write.type} ${write.name}` : describeWrite(write),
  );
  const loss = `loses unsynced writes: ${Array.from(folded.values(), describeAlike).join('; ')}`;
  return lastCalls === undefined ? loss : `${loss}. It stopped after ${calls}`;
}

function describeAlike(writes: readonly LostWrite[]): string {
  const ranges = writes.filter((write) => write.type === 'write');
  return ranges.length > 0 ? describeRanges(ranges) : describeWrite(writes.at(-1)!);
}

/** Returns text such as `1,024 bytes of wal (512 at offset 0, 512 at offset 2,048)`. */
function describeRanges(ranges: readonly Extract<LostWrite, { type: 'write' }>[]): string {
  const total = ranges.reduce((sum, { bytes }) => sum + bytes, 0);
  const parts = ranges.slice(0, MAX_PARTS).map(({ bytes, offset }) => `${grouped(bytes)} at offset ${grouped(offset)}`);
  if (ranges.length > MAX_PARTS) parts.push('...');
  const place = ranges.length === 1 ? `at offset ${grouped(ranges[0]!.offset)}` : `(${parts.join(', ')})`;
  const tear = ranges.some(({ isTorn }) => isTorn === true) ? ', which tears a write' : '';
  return `${counted(total, 'byte')} of ${ranges[0]!.name} ${place}${tear}`;
}

function describeWrite(write: LostWrite): string {
  if (write.type === 'entry') return describeEntryChange(write);
  if (write.type === 'resize') return `the resizing of ${write.name} to ${counted(write.bytes, 'byte')}`;
  if (write.type === 'write') return describeRanges([write]);
  if ('first' in write) {
    const { type, name, first, last } = write;
    const records = first === last ? `record ${first}` : `records ${first} to ${last}`;
    return `${type === 'removal' ? 'the removal of ' : ''}${records} of log ${name}`;
  }
  const { type, name } = write;
  const describe = (content: unknown): string | undefined => {
    if (type === 'file') return content === null ? undefined : `${content as number} bytes`;
    return content === undefined ? undefined : describeValue(content);
  };
  const parts = changesBetween(write.before, write.after);
  if (parts.length === 0) return `a change to ${type} ${name}`;
  const texts = parts.slice(0, MAX_PARTS).map(({ path, before, after }) => {
    const subject = path.length === 0 ? name : formatPath([name, ...path]);
    return `${type} ${describeUndoing(subject, describe(before), describe(after))}`;
  });
  if (parts.length > MAX_PARTS) texts.push(`${parts.length - MAX_PARTS} more in ${type} ${name}`);
  return texts.join('; ');
}

function describeUndoing(subject: string, before: string | undefined, after: string | undefined): string {
  if (before === undefined) return `${subject} is restored to ${after}`;
  // Long values, such as encoded ones, often only differ in the part that isn't shown.
  if (before === after) return `${subject} reverts to its earlier value`;
  return after === undefined
    ? `${subject} is gone (it was ${before})`
    : `${subject} reverts from ${before} to ${after}`;
}
