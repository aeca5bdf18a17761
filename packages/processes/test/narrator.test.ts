import { describe, expect, it } from 'vitest';
import type { TraceLine } from '@barksim/sim-core';
import { processNarrator } from '../src/narrator.ts';

const request = (connection: number) => ({
  type: 'data',
  connection,
  to: 'server',
  sequence: 0,
  ack: 0,
  bytes: 'POST /pay/7 HTTP/1.1\r\n\r\n',
});

/** Describes events in which the customer sends segments, and the shop receives them. */
function narrate(events: readonly { readonly sends?: object; readonly receives?: object }[]): string[] {
  const memory = new Map();
  return events.flatMap(({ sends, receives }, index) => {
    const line = { i: index + 1, atMicros: index * 1_000, from: 'customer', to: 'shop' };
    const node = receives === undefined ? 'customer' : 'shop';
    const header = { ...line, kind: receives === undefined ? 'timer' : 'message', node, data: receives } as TraceLine;
    const lines = sends === undefined ? [] : [{ ...line, kind: 'send', data: sends } as TraceLine];
    const event = { header, lines, node, hasBooted: false, before: {}, after: {}, nodeNames: [], memory };
    return processNarrator.event!({ ...event, stateOf: () => ({}) }).map(({ text }) => text);
  });
}

describe('the narrator of processes', () => {
  it('shows a datagram if it is text', () => {
    const name = (bytes: string) => processNarrator.message!({ type: 'udp', port: 1, fromPort: 1, bytes });
    expect([name('{"term":2}'), name('\u0000\u00ff')]).toEqual(['{"term":2}', 'udp']);
    expect(name(`start${'.'.repeat(500)}end`)).toMatch(/^start\.{1,70}…\.{1,70}end$/);
  });

  it('tells which request is a retry, and why', () => {
    const end = { type: 'fin', connection: 1, to: 'server', sequence: 1, ack: 0, bytes: '' };
    expect(
      narrate([
        { sends: request(1) },
        { receives: request(1) },
        { sends: end },
        { sends: request(2) },
        { receives: request(2) },
      ]),
    ).toEqual([
      'shop receives POST /pay/7 from customer',
      'customer gives up POST /pay/7 to shop after 0.002000s without a response',
      'shop receives POST /pay/7 from customer again; customer has no response to #2',
    ]);
  });

  it('tells a segment that arrives twice only once', () => {
    expect(narrate([{ sends: request(1) }, { receives: request(1) }, { receives: request(1) }])).toEqual([
      'shop receives POST /pay/7 from customer',
    ]);
  });
});
