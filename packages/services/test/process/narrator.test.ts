import { describe, expect, it } from 'vitest';
import { processNarrator } from '../../src/process/narrator.ts';

describe('the process narrator', () => {
  it('points out a packet that ends inside a character', () => {
    const bytes = Buffer.from('{"text":"ありがとう').toString('latin1');
    const piece = (length: number) =>
      processNarrator.piece!({
        type: 'data',
        connection: 1,
        to: 'server',
        sequence: 0,
        ack: 0,
        bytes: bytes.slice(0, length),
      });
    expect([12, 13, 14, 15].map((length) => piece(length)?.isSuspicious)).toEqual([undefined, true, true, undefined]);
  });
});
