/** Builds a title for an error that stays the same across seeds. */
import { inspect, stripVTControlCharacters } from 'node:util';
import { messageOfError } from '@barksim/processes';

const MAX_LENGTH = 100;
/** Matches a word containing a digit, such as `id7` or `10.0.0.2:80`, unless it could be an HTTP status code. */
const ID = /(?<![\w.:-])(?![1-5]\d\d(?![\w-]|[.:]\w))[\w.:-]*\d(?:[\w.:-]*\w)?/g;

/**
 * Returns the error's name and the first line of its message, such as `Error: connect ECONNREFUSED *`. Credentials are
 * masked first, because `mask` might not recognize them after truncation.
 */
export function titleOfError(error: unknown, mask: (text: string) => string): string {
  const text =
    error instanceof Error ? `${error.name}: ${messageOfError(error)}` : inspect(error, { breakLength: Infinity });
  const [line = ''] = mask(stripVTControlCharacters(text)).split('\n');
  const title = line
    .replaceAll(ID, '*')
    .replaceAll(/\*{2,}/g, '*')
    .trim();
  return title.length > MAX_LENGTH ? `${title.slice(0, MAX_LENGTH)}…` : title;
}
