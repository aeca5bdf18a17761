/** Describes the writes of a state machine or a real server that a power loss has undone. */
import type { LostWrite } from '@barksim/sim-core';
import { describeEntryChange } from './file-text.ts';
import { inOneLine } from './values.ts';

const MAX_WRITES = 3;
const VALUE_WIDTH = 70;

/** Continues a sentence that starts with the name of the node. */
export function describeLostWrites(writes: readonly LostWrite[]): string {
  const more = writes.length > MAX_WRITES ? [`and ${writes.length - MAX_WRITES} more`] : [];
  return `loses writes that were not synced: ${[...writes.slice(0, MAX_WRITES).map(describeWrite), ...more].join('; ')}`;
}

function describeWrite(write: LostWrite): string {
  if (write.type === 'entry') return describeEntryChange(write);
  if (write.type === 'resize') return `the resizing of ${write.name} to ${write.bytes} bytes`;
  if (write.type === 'write') return `${write.isTorn ? 'a part of ' : ''}${write.bytes} bytes of ${write.name}`;
  if ('first' in write) {
    const { type, name, first, last } = write;
    const records = first === last ? `record ${first}` : `records ${first} to ${last}`;
    return `${type === 'removal' ? 'the removal of ' : ''}${records} of log ${name}`;
  }
  const { type, name } = write;
  const [before, after] = [write.before, write.after].map((content) => {
    if (type === 'file') return content === null ? undefined : `${content as number} bytes`;
    return content === undefined ? undefined : inOneLine(content, VALUE_WIDTH);
  });
  if (before === undefined) return `${type} ${name} is back, with ${after}`;
  if (after === undefined) return `${type} ${name} had ${before}, and is gone`;
  return before === after ? `a change of ${type} ${name}` : `${type} ${name} had ${before}, and now has ${after}`;
}
