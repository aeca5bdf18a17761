import { describe, expect, it } from 'vitest';
import { checkFile } from '../src/index.ts';

/** Checks events written like `0 invoke add 1`: process, type, f, and the value as EDN. */
function check(model: string, ...lines: string[]): ReturnType<typeof checkFile> {
  const events = lines.map((line) => {
    const [, process, type, f, value = 'nil'] = /^(\d+) (\w+) (\w+) ?(.*)$/.exec(line)!;
    return `{:process ${process}, :type :${type}, :f :${f}, :value ${value === '' ? 'nil' : value}}`;
  });
  return checkFile(events.join('\n'), { model });
}

const ADDED = ['0 invoke add 1', '0 ok add 1', '1 invoke add 2', '1 info add 2', '2 invoke add 3', '2 fail add 3'];
const read = (value: string): string[] => ['0 invoke read', `0 ok read ${value}`];

describe('set', () => {
  it('may contain elements whose add has an unknown outcome', () => {
    expect(check('set', ...ADDED, ...read('[1]')).verdict).toBe('ok');
    expect(check('set', ...ADDED, ...read('#{1 2}'))).toMatchObject({ verdict: 'ok', details: { recovered: 1 } });
  });

  it('must contain acknowledged elements, and none that were never added', () => {
    expect(check('set', ...ADDED, ...read('[2]')).explanation).toMatch(/^Acknowledged elements are missing .*: 1\.$/);
    expect(check('set', ...ADDED, ...read('[1 9]')).explanation).toMatch(/never added: 9\.$/);
  });

  it('has no verdict without a read', () => {
    expect(check('set', ...ADDED).verdict).toBe('unknown');
  });
});

describe('set-full', () => {
  it('reports an element as lost if the latest read does not return it', () => {
    expect(check('set-full', ...ADDED, ...read('[1]'), ...read('[]')).explanation).toMatch(
      /^Elements that were in the set are missing/,
    );
    expect(check('set-full', ...ADDED, ...read('[]'), ...read('[1]')).verdict).toBe('ok');
  });

  it('must not return an element twice', () => {
    expect(check('set-full', ...ADDED, ...read('[1 1]')).explanation).toMatch(/more than once: 1/);
  });
});

describe('the keys of independent tests', () => {
  const added = ['0 invoke add [7 1]', '0 ok add [7 1]', '0 invoke add [8 2]', '0 ok add [8 2]'];
  const readKey = (key: number, value: string): string[] => [
    `0 invoke read [${key} nil]`,
    `0 ok read [${key} ${value}]`,
  ];

  it('are checked separately', () => {
    expect(check('set', ...added, ...readKey(7, '[1]'), ...readKey(8, '[2]')).verdict).toBe('ok');
    expect(check('set', ...added, ...readKey(7, '[1]'), ...readKey(8, '[]')).explanation).toMatch(
      /^Key 8: Acknowledged elements are missing/,
    );
  });
});

describe('counter', () => {
  const added = ['0 invoke add 2', '0 ok add 2', '1 invoke add 5', '1 info add 5'];

  it('must be between the completed adds and the attempted adds', () => {
    for (const value of ['2', '7', '3']) expect(check('counter', ...added, ...read(value)).verdict).toBe('ok');
    for (const value of ['1', '8'])
      expect(check('counter', ...added, ...read(value)).explanation).toMatch(/between 2 and 7/);
  });

  it('may or may not include a decrement that overlaps the read', () => {
    const during = ['0 invoke read', '1 invoke decrement 1', '1 ok decrement 1'];
    const verdicts = [-2, -1, 0, 1].map((value) => check('counter', ...during, `0 ok read ${value}`).verdict);
    expect(verdicts).toEqual(['violation', 'ok', 'ok', 'violation']);
    expect(check('counter', ...during.slice(1), ...read('0')).verdict).toBe('violation');
  });

  it('does not include failed adds', () => {
    expect(check('counter', '0 invoke add 1', '0 fail add 1', ...read('1')).verdict).toBe('violation');
  });
});

describe('bank', () => {
  const first = read('{0 10, 1 0}');

  it.each([
    ['{0 4, 1 6}', ''],
    ['{0 4, 1 7}', 'a total of 11 instead of 10'],
    ['{0 11, 1 -1}', 'negative balances: account 1 has -1'],
    ['{0 10, 2 0}', 'unknown accounts: 2'],
    ['{0 10, 1 nil}', 'no balance for accounts 1'],
  ])('reports problems with the balances %s: %j', (balances, problem) => {
    const report = check('bank', ...first, ...read(balances));
    expect(report.verdict).toBe(problem === '' ? 'ok' : 'violation');
    expect(report.explanation).toContain(problem);
  });

  it('allows negative balances if the option is set', () => {
    const text = '{:process 0, :type :invoke, :f :read}\n{:process 0, :type :ok, :f :read, :value {0 11, 1 -1}}';
    expect(checkFile(text, { allowsNegativeBalances: true })).toMatchObject({ model: 'bank', verdict: 'ok' });
  });
});

describe('unique-ids', () => {
  it('rejects an id that was returned twice', () => {
    expect(
      check('unique-ids', '0 invoke generate', '0 ok generate 1', '1 invoke generate', '1 ok generate 2').verdict,
    ).toBe('ok');
    expect(
      check('unique-ids', '0 invoke generate', '0 ok generate 1', '1 invoke generate', '1 ok generate 1').explanation,
    ).toBe('2 operations returned the id 1: 0, 1.');
  });
});

describe('long-fork and comments', () => {
  it('reject two reads that each miss a write that the other saw', () => {
    const left = ['0 invoke read [[:r 1 nil] [:r 2 nil]]', '0 ok read [[:r 1 1] [:r 2 nil]]'];
    const right = ['1 invoke read [[:r 2 nil] [:r 1 nil]]', '1 ok read [[:r 2 1] [:r 1 nil]]'];
    const both = ['1 invoke read [[:r 2 nil] [:r 1 nil]]', '1 ok read [[:r 2 1] [:r 1 1]]'];
    expect(check('long-fork', ...left, ...right).verdict).toBe('violation');
    expect(check('long-fork', ...left, ...both).verdict).toBe('ok');
  });

  it('reject a read that misses an earlier write', () => {
    const writes = ['0 invoke write 1', '0 ok write 1', '0 invoke write 2', '0 ok write 2'];
    expect(check('comments', ...writes, ...read('[1]')).verdict).toBe('ok');
    expect(check('comments', ...writes, ...read('[2]')).explanation).toMatch(/saw 2 but not 1/);
  });
});
