/** Requests: an array of bulk strings, or a line of words. */
import type { InputBuffer } from '../process/input-buffer.ts';
import { RedisError } from './reply.ts';

const MAX_ARGUMENTS = 1_048_576;
const MAX_ARGUMENT_BYTES = 536_870_912;

/** Returns the words of the next request, or undefined if it is incomplete. Throws RedisError if it is invalid. */
export function parseRequest(input: InputBuffer): readonly string[] | undefined {
  const line = input.readLine();
  if (line === undefined) return undefined;
  if (!line.startsWith('*')) return line.split(/\s+/).filter((word) => word !== '');
  const words: string[] = [];
  const count = parseLength(line, MAX_ARGUMENTS, 'invalid multibulk length');
  while (words.length < count) {
    const header = input.readLine();
    if (header === undefined) return undefined;
    if (!header.startsWith('$')) throw new RedisError(`ERR Protocol error: expected '$', got '${header.charAt(0)}'`);
    const length = parseLength(header, MAX_ARGUMENT_BYTES, 'invalid bulk length');
    const bytes = input.read(length + 2);
    if (bytes === undefined) return undefined;
    words.push(bytes.toString('latin1', 0, length));
  }
  return words;
}

function parseLength(header: string, max: number, problem: string): number {
  const length = Number(header.slice(1));
  if (!Number.isInteger(length) || length > max) throw new RedisError(`ERR Protocol error: ${problem}`);
  return length;
}
