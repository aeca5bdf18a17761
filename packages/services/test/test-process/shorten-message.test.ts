import { expect, it } from 'vitest';
import { shortenMessage } from '../../src/test-process/shorten-message.ts';

it('joins the lines of a message that has no diff', () => {
  expect(shortenMessage('wrong total\n\n1 !== 2\n')).toBe('wrong total 1 !== 2');
});

it('keeps the lines of a diff, and shows where long ones differ', () => {
  const line = (sign: string, middle: string): string => `${sign} ${'a'.repeat(200)}${middle}${'b'.repeat(200)}`;
  const lines = shortenMessage(`not equal\n\n${line('+', 'X')}\n${line('-', 'Y')}\n`).split('\n');
  expect(lines).toEqual([
    'not equal',
    expect.stringMatching(/^\+ …a{24}Xb{23}…$/),
    expect.stringMatching(/^- …a{24}Yb{23}…$/),
  ]);
});
