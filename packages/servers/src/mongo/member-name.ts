/**
 * A driver connects to the members that `hello` lists, whatever its URL says. An image serves nodes of any name, so its
 * member has a local address. The relay puts the name of the node in its place.
 */
import { Framer } from '@barksim/wire';
import { findMessageEnd, readMessage, replaceReply } from '@barksim/wire/mongo';

export const MEMBER_HOST = '127.0.0.1';

/** Returns a function that changes the output of one connection. It passes on whole messages. */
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
