/** Classifies Redis commands, and formats commands and replies on one line. */
import { isText, shownBytes } from '../bytes.ts';
import { withoutIds } from '../calls/call-kinds.ts';
import type { ShownRequest } from '../calls/shown.ts';
import { sha1 } from './sha1.ts';
import type { RedisValue } from './values.ts';

const MILLISECOND = 1_000;
const SECOND = 1_000_000;
/** Lists nested deeper than this are elided. */
const MAX_DEPTH = 20;
/** The number of hex digits of a script's hash to show. */
const HASH_LENGTH = 7;
/** Commands whose first argument is not a key, and could be a secret. */
const WITHOUT_KEY = /^(?:AUTH|HELLO|CLIENT|SELECT|PING|ECHO|SCAN|SCRIPT|EVAL)$/;
/** Matches the start of a key, from which `nameCommand` builds a label such as `SET lock:*`. */
const KEY_START = /^[^\r]{0,480}/;
const READ = /^(?:[HM]?GET|HGETALL|EXISTS)$/;
/** Commands that clients send automatically when they connect. */
const HANDSHAKE = /^(?:CLIENT|HELLO|INFO|AUTH|SELECT)$/;
const SCRIPT_CALL = /^(?:EVAL|EVALSHA|FCALL)(?:_RO)?$/;

/** Returns the command name and key pattern, such as `SET lock:*`. */
export function nameCommand([name = '', argument]: readonly string[]): string {
  const command = /^[\w.]+$/.test(name) ? name.toUpperCase() : 'data';
  if (argument === undefined || WITHOUT_KEY.test(command)) return command;
  const [key] = KEY_START.exec(argument)!;
  return `${command} ${command === 'EVALSHA' ? key.slice(0, HASH_LENGTH) : withoutIds(key)}`;
}

function showWord(bytes: string): string {
  const text = shownBytes(bytes);
  return text === '' || /\s/.test(text) ? `'${text}'` : text;
}

/** Returns the index of the word that holds Lua source code, or -1. */
function findSource([name = '', second = '', ...rest]: readonly string[]): number {
  if (/^EVAL(?:_RO)?$/i.test(name)) return 1;
  return /^(?:SCRIPT|FUNCTION) LOAD$/i.test(`${name} ${second}`) && rest.length > 0 ? rest.length + 1 : -1;
}

/** Returns the index of the word that holds a script hash, or -1. */
function findHash([name = '']: readonly string[]): number {
  return /^EVALSHA(?:_RO)?$/i.test(name) ? 1 : -1;
}

function scriptOf(words: readonly string[]): string | undefined {
  const source = words[findSource(words)];
  return source && shownBytes(source);
}

/** Formats a command's words. Scripts are shown as a short SHA-1, so that `EVAL` and `EVALSHA` look the same. */
function showWords(words: readonly string[]): string[] {
  const sourceAt = findSource(words);
  const hashAt = findHash(words);
  return words.map((word, at) => {
    if (at !== sourceAt && at !== hashAt) return showWord(word);
    const hash = at === hashAt ? word : sha1(word);
    return `(script ${showWord(hash.slice(0, HASH_LENGTH))})`;
  });
}

/** Returns how long a command may block (0 means indefinitely), or undefined for non-blocking commands. */
function findBlockingMicros(words: readonly string[]): number | undefined {
  const [name = '', ...args] = words.map((word) => word.toUpperCase());
  const micros = (count: string | undefined, unit: number): number => Math.round(Number(count) * unit) || 0;
  if (/^B[LZ]MPOP$/.test(name)) return micros(args[0], SECOND);
  if (/^B(?:[LR]POP|RPOPLPUSH|LMOVE|ZPOPM(?:IN|AX))$/.test(name)) return micros(args.at(-1), SECOND);
  const blockAt = /^XREAD(?:GROUP)?$/.test(name) ? args.slice(0, args.indexOf('STREAMS')).lastIndexOf('BLOCK') : -1;
  return blockAt < 0 ? undefined : micros(args[blockAt + 1], MILLISECOND);
}

/** Returns how many of a command's arguments are safe to show. The rest are credentials. */
function countVisibleArguments(command: string): number {
  if (command === 'AUTH') return 0;
  return command === 'HELLO' ? 2 : Infinity;
}

/** Formats a command, such as `SET lock:7 a NX` or `EVAL (script cae3681) 1 lock:7`, with credentials masked. */
export function describeCommand(words: readonly string[]): ShownRequest {
  const [name = '', ...args] = showWords(words);
  const command = name.toUpperCase();
  const visible = countVisibleArguments(command);
  const shown = [command, ...args.map((word, at) => (at < visible ? word : '*'.repeat(word.length)))];
  const title = shown.join(' ');
  const script = scriptOf(words);
  const blocksMicros = findBlockingMicros(words);
  const starts = startsOf(shown);
  const scriptAt = Math.max(findSource(words), findHash(words));
  return {
    title,
    request: { body: title, ...(script && { head: script }) },
    isCommand: true,
    ...(READ.test(command) && { isRead: true }),
    ...(HANDSHAKE.test(command) && { isHandshake: true }),
    ...(blocksMicros !== undefined && { blocksMicros }),
    ...(scriptAt >= 0 && { dataStart: starts[scriptAt + 1] ?? title.length }),
    // The keys come after the command name, the script and the key count.
    ...(SCRIPT_CALL.test(command) && {
      scriptArguments: starts.map((start, at) => ({ start, isText: isText(words[at] ?? '') })).slice(3),
    }),
  };
}

/** Returns each word's offset in `words.join(' ')`. */
function startsOf(words: readonly string[]): number[] {
  let next = 0;
  return words.map(({ length }) => (next += length + 1) - length - 1);
}

/** Formats a reply, such as `OK`, `nil` or `[a, 1]`. */
export function describeReply({ type, text, items }: RedisValue, depth = 0): string {
  if (items !== undefined)
    return depth === MAX_DEPTH ? '[…]' : `[${items.map((item) => describeReply(item, depth + 1)).join(', ')}]`;
  if (text === undefined) return 'nil';
  return type === '$' ? showWord(text) : shownBytes(text);
}
