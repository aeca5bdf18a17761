/** Shortens bodies and the contents of files to the parts that matter. */
import type { CrashedFile } from '../../model/run-activity.ts';

const MAX_FILES = 3;
const FILE_WIDTH = 90;
/** Characters before the part that matters. */
const LEAD = 12;

/** Returns one line of about `width` characters. It shows the first of `wanted` that the text contains. */
export function excerpt(text: string, width: number, wanted: readonly string[] = []): string {
  const line = text.trim().replaceAll(/\r?\n/g, '\\n');
  if (line.length <= width) return line;
  const found = wanted.map((word) => indexOfWord(line, word)).find((index) => index >= 0) ?? 0;
  return cutAround(line, found < width / 2 ? 0 : found, width);
}

function indexOfWord(text: string, word: string): number {
  return text.search(new RegExp(`(?<!\\w)${word.replaceAll(/[.]/g, '\\.')}(?!\\w)`));
}

function cutAround(text: string, index: number, width: number): string {
  const start = Math.max(0, Math.min(index - LEAD, text.length - width));
  return `${start > 0 ? '…' : ''}${text.slice(start, start + width)}${start + width < text.length ? '…' : ''}`;
}

/** Continues a sentence that starts with the name of the node. */
export function describeLoss(files: readonly CrashedFile[]): string {
  const more = files.length > MAX_FILES ? `; and ${files.length - MAX_FILES} more files` : '';
  return `loses writes that were not synced: ${files.slice(0, MAX_FILES).map(describeChange).join('; ')}${more}`;
}

function describeChange({ path, before, after }: CrashedFile): string {
  let same = 0;
  while (same < (before?.length ?? 0) && before![same] === after?.[same]) same += 1;
  const show = (content: string): string => {
    if (content === '') return 'nothing';
    if (/[^\P{Cc}\s\0]/u.test(content)) return `${content.length} bytes`;
    return `\`${cutAround(content, same, FILE_WIDTH).replaceAll('\n', '\\n').replaceAll(/\0+/g, '<zeros>')}\``;
  };
  if (before === null) return `${path} is back, with ${show(after!)}`;
  return `${path} had ${show(before)}, and ${after === null ? 'is gone' : `now has ${show(after)}`}`;
}
