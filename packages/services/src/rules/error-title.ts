/** Names an error so that its occurrences in different seeds have the same name. */
import { inspect, stripVTControlCharacters } from 'node:util';
import { messageOfError } from '@barksim/processes';

const MAX_LENGTH = 100;
/** A word with a digit, such as `id7` or `10.0.0.2:80`, unless it may be an HTTP status. */
const ID = /(?<![\w.:-])(?![1-5]\d\d(?![\w-]|[.:]\w))[\w.:-]*\d(?:[\w.:-]*\w)?/g;

/**
 * Returns the name and the first line of the message, such as `Error: connect ECONNREFUSED *`. `mask` hides credentials,
 * which it would not find in the shortened text.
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
