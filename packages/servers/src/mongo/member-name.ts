/**
 * Rewrites the replica set member's address in MongoDB's `hello` replies, because drivers connect to that address. The
 * stored one is loopback, so that the same data directory works for any node name.
 */
import { Framer } from '@barksim/wire';
import { findMessageEnd, readMessage, replaceReply } from '@barksim/wire/mongo';

export const MEMBER_HOST = '127.0.0.1';

/** Returns a function that buffers one connection's replies and replaces the member's address in them with `name`. */
export function renamingMember(name: string): (bytes: string) => string {
  const framer = new Framer(findMessageEnd);
  return (bytes) => framer.split(bytes).reduce((output, message) => output + rename(message, name), '');
}

function rename(message: string, name: string): string {
  const body = message.includes(MEMBER_HOST) ? readMessage(message).body : {};
  if (typeof body['me'] !== 'string') return message;
  const me = body['me'].replace(MEMBER_HOST, name);
  return replaceReply(message, { ...body, me, hosts: [me], primary: body['primary'] && me });
}
