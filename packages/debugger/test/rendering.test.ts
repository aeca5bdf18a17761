import { lookUp } from '@barksim/sim-core/internal';
import { describe, expect, it } from 'vitest';
import { describeChange } from '../src/rendering/changes.ts';
import { formatPath, parsePath } from '../src/rendering/paths.ts';
import { inOneLine, payloadInOneLine } from '../src/rendering/values.ts';
import { splitWords } from '../src/session/debug-session.ts';

describe('paths', () => {
  it('are parsed in the format in which they are printed', () => {
    for (const path of [['log', 3, 'term'], ['replies', 'c1/7'], [0], ['a', 'b', 2, 1]]) {
      expect(parsePath(formatPath(path))).toEqual(path);
    }
  });

  it('can have dots instead of brackets', () => {
    expect(parsePath('log.3.term')).toEqual(['log', 3, 'term']);
  });

  it('resolve Map keys, but not inherited properties', () => {
    const state = {
      byClient: new Map<unknown, unknown>([
        [1, 'one'],
        ['two', { x: 2 }],
      ]),
    };
    expect(lookUp(state, ['byClient', 1])).toEqual({ found: true, value: 'one' });
    expect(lookUp(state, ['byClient', 'two', 'x'])).toEqual({ found: true, value: 2 });
    expect(lookUp(state, ['byClient', 'three'])).toEqual({ found: false, at: 1 });
    expect(lookUp(state, ['toString'])).toEqual({ found: false, at: 0 });
  });
});

describe('changes', () => {
  const describeOne = (
    before: unknown,
    patch: { op: 'add' | 'remove' | 'replace'; path: (string | number)[]; value?: unknown },
  ) => describeChange({ before, after: undefined, patches: [patch] }, (value) => value);

  it('show node names in place of ids', () => {
    const name = (_path: unknown, id: unknown) => (typeof id === 'number' ? `n${id + 1}` : undefined);
    const patches = [{ op: 'replace' as const, path: ['votes', '0'], value: 1 }];
    const change = { before: { votes: { 0: 2 } }, after: undefined, patches };
    expect(describeChange(change, (value) => value, { nameOfKey: name, nameOfValue: name })).toEqual([
      { path: 'votes[n1]', before: 'n3', after: 'n2' },
    ]);
  });

  it('under a secret key hide the key and show the value', () => {
    const mask = <Value>(value: Value): Value => JSON.parse(JSON.stringify(value).replace('k7Qz', '****'));
    const change = { before: {}, after: undefined, patches: [{ op: 'add' as const, path: ['k7Qz'], value: 1 }] };
    expect(describeChange(change, mask)).toEqual([{ path: '****', before: undefined, after: '1' }]);
  });

  it('to a value show the old and new values', () => {
    expect(describeOne({ term: 2 }, { op: 'replace', path: ['term'], value: 3 })).toEqual([
      { path: 'term', before: '2', after: '3' },
    ]);
  });

  it('to a Map show the removed value', () => {
    const before = { seen: new Map([['c1', 4]]) };
    expect(describeOne(before, { op: 'remove', path: ['seen', 'c1'] })).toEqual([
      { path: 'seen.c1', before: '4', after: undefined },
    ]);
  });

  it('that truncate an array show each removed entry', () => {
    const before = { log: ['a', 'b', 'c'] };
    expect([1, 2].flatMap((index) => describeOne(before, { op: 'remove', path: ['log', index] }))).toEqual([
      { path: 'log[1]', before: "'b'", after: undefined },
      { path: 'log[2]', before: "'c'", after: undefined },
    ]);
  });

  it('that insert into an array have no old value', () => {
    expect(describeOne({ log: ['a', 'b'] }, { op: 'add', path: ['log', 0], value: 'z' })).toEqual([
      { path: 'log[0]', before: undefined, after: "'z'" },
    ]);
  });
});

describe('values on one line', () => {
  it('are truncated if they are too long', () => {
    const text = inOneLine(
      Array.from({ length: 50 }, (_, index) => index),
      30,
    );
    expect(text).toHaveLength(30);
    expect(text.endsWith('…')).toBe(true);
  });

  it("omit a message's type", () => {
    expect(payloadInOneLine({ type: 'vote', term: 3 }, 80)).toBe('{ term: 3 }');
    expect(payloadInOneLine({ type: 'tick' }, 80)).toBe('');
  });
});

describe('splitWords', () => {
  it('splits at spaces, except in quotes, and stops at a comment', () => {
    expect(splitWords('state n2 replies["c1 7"]  # why')).toEqual(['state', 'n2', 'replies["c1 7"]']);
    expect(splitWords('next "a b"')).toEqual(['next', 'a b']);
  });
});
