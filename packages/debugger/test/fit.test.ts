import { describe, expect, it } from 'vitest';
import { cut, wrap } from '../src/screen/fit.ts';

const red = (text: string): string => `\u001B[31m${text}\u001B[39m`;

describe('text on the screen', () => {
  it('is truncated by its visible width', () => {
    expect(cut('12345678', 8)).toBe('12345678');
    expect(cut('123456789', 8)).toBe('1234567…');
    expect(cut(red('12345678'), 8)).toBe(red('12345678'));
    expect(cut('日本語テキスト', 8)).toBe('日本語…');
  });

  it('keeps its color on each line', () => {
    expect(wrap(red('first second'), 6)).toEqual([red('first '), red('second')]);
  });

  it('cannot move the cursor', () => {
    expect(cut('a\u001B[2Jb\r\tc\nd', 20)).toBe('a[2Jb  c d');
  });
});
