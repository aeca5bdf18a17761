/** Names the kinds of calls. Calls that differ only in their ids and data have the same kind. */

/** Numbers, and names with a digit or of great length. Not versions such as `v1`, or words such as `recalculate-inventory`. */
const ID = /^(?!v\d$).*\d|^(?![a-z]+(?:[-_][a-z]+|[A-Z][a-z]{2,})+$).{20}/;
/** The start of a Redis command: its name, and its first argument. */
const REDIS_COMMAND = /^\*\d+\r\n\$\d+\r\n(\w+)\r\n(?:\$\d+\r\n([^\r]*))?/;
/** Their first argument is not a key. It may be a secret. */
const WITHOUT_KEY = /^(?:AUTH|HELLO|CLIENT|SELECT|PING|ECHO|SCAN|SCRIPT|EVAL)$/;
/** The field of a JSON message that says what it is. */
const JSON_TYPE = /^[^{]{0,8}\{.*?"(?:type|method|op|cmd|command|action)":"([\w./-]{1,40})"/;
/** The first word of a line, as in NATS, Memcached or SMTP. */
const FIRST_WORD = /^([A-Za-z]{2,12})[ \r\n]/;
/** Only the start of a request is read. */
const MAX_BYTES = 512;

/** Returns such as `POST shop/orders/*` for `POST /orders/7?express=1`. */
export function httpKind(server: string, start: string): string {
  const [method, target = ''] = start.split(' ');
  const path = target.replace(/^\w+:\/\/[^/]*/, '').replace(/[?#].*/s, '');
  return `${method} ${server}${path.startsWith('/') ? withoutIds(path) : ''}`;
}

/** Names a request of any other protocol, such as `SET lock:* to redis`, or `data to db` if it is binary. */
export function streamKind(server: string, bytes: string): string {
  const start = bytes.slice(0, MAX_BYTES);
  const [, type] = JSON_TYPE.exec(start) ?? FIRST_WORD.exec(start) ?? [];
  return `${redisKind(start) ?? type ?? 'data'} to ${server}`;
}

export function isRedisCommand(bytes: string): boolean {
  return REDIS_COMMAND.test(bytes.slice(0, MAX_BYTES));
}

function redisKind(bytes: string): string | undefined {
  const [, name, argument] = REDIS_COMMAND.exec(bytes) ?? [];
  const command = name?.toUpperCase();
  if (command === undefined || argument === undefined || WITHOUT_KEY.test(command)) return command;
  return `${command} ${command === 'EVALSHA' ? argument.slice(0, 7) : withoutIds(argument)}`;
}

/** Returns such as `rename data/*.tmp`. */
export function fileKind(syscall: string, path: string): string {
  return `${syscall} ${withoutIds(path)}`;
}

function withoutIds(name: string): string {
  return name.replace(/[^/:.]+/g, (part) => (ID.test(part) ? '*' : part));
}
