/** The Redis-specific parts of running a real server: accepting any login, reading all keys, and debugger queries. */
import type { Tables } from '@barksim/services/internal';
import { MILLISECOND } from '@barksim/sim-core';
import { loggingInAsDefault, ValueSplitter, type RedisValue } from '@barksim/wire';
import type { Protocol } from '../relay/protocol.ts';
import type { ServerLink } from '../supervised/server-link.ts';
import { tablesOfKeys } from './tables.ts';

/** Returns a Lua script that lists `{ database, key, type, contents }` for either expiring or persistent keys. */
const scriptForKeys = (isExpiring: boolean): string =>
  `
  local reads = { string = { 'MGET' }, list = { 'LRANGE', 0, -1 }, set = { 'SMEMBERS' }, hash = { 'HGETALL' },
    zset = { 'ZRANGE', 0, -1, 'WITHSCORES' }, stream = { 'XRANGE', '-', '+' } }
  local found = {}
  for database = 0, 15 do
    redis.call('SELECT', database)
    for _, key in ipairs(redis.call('KEYS', '*')) do
      local kind = redis.call('TYPE', key).ok
      if redis.call('PTTL', key) ${isExpiring ? '>' : '=='} -1 then
        table.insert(found, { database, key, kind, redis.call(reads[kind][1], key, unpack(reads[kind], 2)) })
      end
    end
  end
  return found`.replaceAll('\n', ' ');
const NO_REPLY = 'no reply: the server is busy, or the command would block';

export function createProtocol(link: ServerLink): Protocol {
  return {
    // Keep syncs short, because Redis blocks while they run.
    maxSyncMicros: MILLISECOND,
    refusal: '-ERR max number of clients reached\r\n',
    waitsForClient: true,
    openSession: () => ({ adaptInput: loggingInAsDefault() }),
    query,
    readTables: () => readTables(link, false),
    readExpiring: () => readTables(link, true),
  };
}

/** Reads either the expiring or the persistent keys as tables. On failure, returns the reason as a string. */
function readTables(link: ServerLink, isExpiring: boolean): Tables | string {
  const [reply] = ask(link, `EVAL "${scriptForKeys(isExpiring)}" 0\r\nQUIT`);
  if (reply?.items === undefined) return reply?.text ?? NO_REPLY;
  const keys = reply.items.map(({ items }) => {
    const [database, key, type, value] = items as [RedisValue, RedisValue, RedisValue, RedisValue];
    // A stream entry is a pair of its id and its fields. Only the fields count.
    const contents = type.text === 'stream' ? value.items!.flatMap((entry) => entry.items![1]!.items!) : value.items!;
    const words = contents.map(({ text }) => text!);
    return { database: Number(database.text), key: key.text!, type: type.text!, words };
  });
  return tablesOfKeys(keys);
}

export function query(link: ServerLink, text: string): string[] {
  const replies = ask(link, text);
  return replies.length === 0 ? [NO_REPLY] : replies.flatMap(formatValue);
}

/** Sends inline commands on a new connection, and returns the replies that come without any virtual time passing. */
export function ask(link: ServerLink, text: string): RedisValue[] {
  let reply = '';
  const connection = link.connect({ onData: (bytes) => void (reply += bytes) });
  link.send(connection, Buffer.from(`${text}\r\n`).toString('latin1'));
  return new ValueSplitter().add(reply);
}

function formatValue({ type, text, items }: RedisValue): string[] {
  if (items !== undefined) return items.length === 0 ? ['(empty)'] : items.flatMap(formatValue);
  if (text === undefined) return ['(nil)'];
  return [type === '$' ? JSON.stringify(Buffer.from(text, 'latin1').toString()) : text];
}
