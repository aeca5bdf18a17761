import { describe, expect, it } from 'vitest';
import { joinPayloads, payloadBytes, payloadText, type Payload } from '../../src/index.ts';

const text = '\0a\u00ff';
const buffer = Buffer.from([0, 97, 255]);

describe.each<[string, Payload, Payload]>([
  ['text', text, text],
  ['a buffer', buffer, buffer],
  ['text and a buffer', text, buffer],
])('a payload of %s', (_, left, right) => {
  it('converts to bytes and text, and can be joined', () => {
    expect([...payloadBytes(left)]).toEqual([0, 97, 255]);
    expect(payloadText(left)).toBe(text);
    expect([...payloadBytes(joinPayloads([left, right.slice(1, 2)]))]).toEqual([0, 97, 255, 97]);
    expect(joinPayloads([])).toHaveLength(0);
  });
});
