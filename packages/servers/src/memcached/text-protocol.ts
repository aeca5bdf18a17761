/** The text protocol: https://github.com/memcached/memcached/blob/master/doc/protocol.txt, without meta commands. */
import type { InputBuffer } from '../input-buffer.ts';
import { parseExpiry, type Cache, type Item, type StoreMode, type StoreResult } from './cache.ts';

export const VERSION = '1.6.18';
const MAX_KEY_BYTES = 250;

const RESULTS: Readonly<Record<StoreResult, string>> = {
  stored: 'STORED',
  'not-stored': 'NOT_STORED',
  exists: 'EXISTS',
  'not-found': 'NOT_FOUND',
  'too-large': 'SERVER_ERROR object too large for cache',
};

const BAD_FORMAT = 'CLIENT_ERROR bad command line format';

/** Bytes to send. The text of a reply is without the end of its line. Null closes the connection. */
type Reply = string | Buffer | null;

/** Reads one request. Returns undefined if it is incomplete, and otherwise the bytes to send. */
export function handleText(input: InputBuffer, cache: Cache): Buffer | null | undefined {
  const line = input.readLine();
  if (line === undefined) return undefined;
  const words = line.split(' ').filter((word) => word !== '');
  const reply = handleWords(words, input, cache);
  if (reply === undefined || reply === null) return reply;
  if (typeof reply !== 'string') return reply;
  return words.at(-1) === 'noreply' ? Buffer.alloc(0) : Buffer.from(`${reply}\r\n`, 'latin1');
}

function handleWords([command, ...args]: readonly string[], input: InputBuffer, cache: Cache): Reply | undefined {
  switch (command) {
    case 'set':
    case 'add':
    case 'replace':
    case 'append':
    case 'prepend':
    case 'cas':
      return store(command, args, input, cache);
    case 'get':
    case 'gets':
      return args.length === 0 ? 'ERROR' : encodeItems(args, (key) => cache.get(key), command === 'gets');
    case 'gat':
    case 'gats': {
      const [seconds, ...keys] = args;
      if (keys.length === 0) return 'ERROR';
      if (!isInteger(seconds!)) return 'CLIENT_ERROR invalid exptime argument';
      return encodeItems(keys, (key) => cache.touch(key, parseExpiry(Number(seconds))), command === 'gats');
    }
    case 'delete':
      if (args.length === 0) return 'ERROR';
      if (args.length > 1 && args[1] !== '0' && args[1] !== 'noreply')
        return `${BAD_FORMAT}.  Usage: delete <key> [noreply]`;
      return cache.delete(args[0]!) ? 'DELETED' : 'NOT_FOUND';
    case 'incr':
    case 'decr':
      return count(command, args, cache);
    case 'touch':
      if (args.length < 2) return 'ERROR';
      if (!isInteger(args[1]!)) return 'CLIENT_ERROR invalid exptime argument';
      return cache.touch(args[0]!, parseExpiry(Number(args[1]))) === undefined ? 'NOT_FOUND' : 'TOUCHED';
    case 'flush_all':
      cache.clear(isInteger(args[0] ?? '') ? Number(args[0]) : 0);
      return 'OK';
    case 'version':
      return `VERSION ${VERSION}`;
    case 'verbosity':
      return 'OK';
    case 'stats':
      return `STAT version ${VERSION}\r\nEND`;
    // The meta command that does nothing. Clients use it to find the end of other replies.
    case 'mn':
      return 'MN';
    case 'quit':
      return null;
    default:
      return 'ERROR';
  }
}

const isInteger = (text: string): boolean => /^-?\d+$/.test(text);

function store(
  command: StoreMode | 'cas',
  args: readonly string[],
  input: InputBuffer,
  cache: Cache,
): Reply | undefined {
  const [key, flags, seconds, length, version] = args as [string, string, string, string, string];
  const count = command === 'cas' ? 5 : 4;
  if (args.length < count || args.length > count + 1) return 'ERROR';
  const numbers = [flags, seconds, length, ...(command === 'cas' ? [version] : [])];
  if (key.length > MAX_KEY_BYTES || !numbers.every(isInteger) || Number(length) < 0) return BAD_FORMAT;
  const block = input.read(Number(length) + 2);
  if (block === undefined) return undefined;
  if (block.toString('latin1', Number(length)) !== '\r\n') return 'CLIENT_ERROR bad data chunk';
  const value = block.subarray(0, Number(length));
  const item = { value, flags: Number(flags), expiresAt: parseExpiry(Number(seconds)) };
  return RESULTS[command === 'cas' ? cache.store('set', key, item, BigInt(version)) : cache.store(command, key, item)];
}

function count(command: string, args: readonly string[], cache: Cache): string {
  if (args.length < 2) return 'ERROR';
  if (!/^\d+$/.test(args[1]!)) return 'CLIENT_ERROR invalid numeric delta argument';
  const value = cache.count(args[0]!, command === 'incr' ? BigInt(args[1]!) : -BigInt(args[1]!));
  if (value === null) return 'CLIENT_ERROR cannot increment or decrement non-numeric value';
  return value === undefined ? 'NOT_FOUND' : String(value);
}

function encodeItems(keys: readonly string[], find: (key: string) => Item | undefined, hasVersion: boolean): Reply {
  if (keys.some(({ length }) => length > MAX_KEY_BYTES)) return BAD_FORMAT;
  const blocks = keys.flatMap((key) => {
    const item = find(key);
    if (item === undefined) return [];
    const version = hasVersion ? ` ${item.version}` : '';
    const header = `VALUE ${key} ${item.flags} ${item.value.length}${version}\r\n`;
    return [Buffer.from(header, 'latin1'), item.value, Buffer.from('\r\n')];
  });
  return Buffer.concat([...blocks, Buffer.from('END\r\n')]);
}
