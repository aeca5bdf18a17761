/** Makes every login succeed. Redis's `default` user accepts any password, but only when named explicitly. */
import { Framer, type FindEnd } from '../framer.ts';
import { findPartEnd } from './values.ts';

const AUTH = '$4\r\nAUTH\r\n';
const HELLO = '$5\r\nHELLO\r\n';
const DEFAULT_USER = '$7\r\ndefault\r\n';

/** Returns a filter for client traffic that rewrites logins to use `default`. It buffers incomplete commands. */
export function loggingInAsDefault(): (bytes: string) => string {
  const parts: string[] = [];
  let wordCount = 0;
  const framer = new Framer((bytes, offset) => (parts.length === 0 ? findLineEnd(bytes) : findPartEnd(bytes, offset)));
  return (bytes) => {
    let output = '';
    framer.add(bytes);
    for (let part; (part = framer.next()) !== undefined;) {
      if (parts.length === 0) wordCount = Number(/^\*(\d+)\r\n/.exec(part)?.[1] ?? 0);
      parts.push(part);
      if (parts.length > wordCount) output += withDefaultUser(parts.splice(0)).join('');
    }
    return output;
  };
}

/** Finds the end of a line by its LF, because inline commands and replica heartbeats may omit the CR. */
function findLineEnd(bytes: string): ReturnType<FindEnd> {
  return bytes.indexOf('\n') + 1 || { searchedBytes: bytes.length };
}

/** Replaces the user in a login command. `parts` is the command's array header, followed by its encoded words. */
function withDefaultUser(parts: string[]): string[] {
  const name = parts[1]?.toUpperCase();
  if (name === AUTH && [3, 4].includes(parts.length)) return ['*3\r\n', AUTH, DEFAULT_USER, parts.at(-1)!];
  const hasLogin = name === HELLO && parts.length >= 6 && parts[3]!.toUpperCase() === AUTH;
  return hasLogin ? parts.with(4, DEFAULT_USER) : parts;
}
