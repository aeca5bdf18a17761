/** Maelstrom's message format: https://github.com/jepsen-io/maelstrom/blob/main/doc/protocol.md */
import type { Narrator } from '@barksim/sim-core';
import { formatJson } from '../linux/json-lines.ts';

export type Body = Readonly<Record<string, any>>;

/** Wraps a Maelstrom message. The engine needs to know all message types up front, so the real type is in `body`. */
export interface Envelope {
  readonly type: 'message';
  /** The sender. A node that forwards a request may keep the original client's name. */
  readonly src: string;
  readonly body: Body;
}

export const ERROR_CODES = { notSupported: 10, keyDoesNotExist: 20, preconditionFailed: 22 } as const;

/** Error codes that mean the operation definitely had no effect. */
export const DEFINITE_CODES: readonly number[] = [1, 10, 11, 12, 14, 20, 21, 22, 30];

export const PROTOCOL_CHECK = 'maelstrom/protocol';

const SHOWN_LENGTH = 120;

/** Truncates a string, dropping the last word or number because it may have been cut in half. */
export function shorten(text: string): string {
  return text.length > SHOWN_LENGTH ? `${text.slice(0, SHOWN_LENGTH).replace(/\b\w{1,20}$/, '')}…` : text;
}

/** Formats a message body, for example as `write {"key":1,"value":7}`. */
export function describeBody({ type = 'message', msg_id: _id, in_reply_to: _request, ...fields }: Body): string {
  return shorten(Object.keys(fields).length === 0 ? String(type) : `${type} ${formatJson(fields)}`);
}

export const narrator: Narrator<unknown, Envelope> = {
  event: () => [],
  message: ({ body }) => describeBody(body),
  node: () => '',
};

/** Describes only what a program receives and sends, because its memory is opaque. */
export const programNarrator: Narrator<unknown, Envelope> = {
  ...narrator,
  event({ node, header, lines }) {
    const receivers = new Map<string, string[]>();
    for (const { to: receiver, data } of lines.filter(({ kind, from }) => kind === 'send' && from === node)) {
      const message = describeBody((data as Envelope).body);
      receivers.getOrInsert(message, []).push(receiver!);
    }
    const sent = Array.from(receivers, ([message, names]) => `${message} to ${names.join(', ')}`).join('; ');
    const parts = [
      header.kind === 'message' && `handles ${describeBody((header.data as Envelope).body)} from ${header.from}`,
      sent && `sends ${sent}`,
    ].filter(Boolean);
    return parts.length === 0 ? [] : [{ text: `${node} ${parts.join(': ')}`, importance: 1 }];
  },
};
