import { describe, expect, it } from 'vitest';
import { checkFile } from '../src/index.ts';

const WRITE = '{"client":1,"f":"write","key":"x","value":3,"invoked":1,"returned":2}';

/** The verdict on a write of 3 and a read with these fields, or the error message. */
function verdictWith(fields: string, lines = [WRITE]): string {
  try {
    return checkFile([...lines, `{"client":1,"f":"read","key":"x",${fields},"invoked":3,"returned":4}`].join('\n'))
      .verdict;
  } catch (error) {
    return (error as Error).message;
  }
}

describe('the result of a read', () => {
  it.each([
    ['"result":3', 'ok'],
    ['"value":3', 'ok'],
    ['"value":null,"result":3', 'ok'],
    ['"value":3,"result":3', 'ok'],
    ['"result":4', 'violation'],
    ['"value":4', 'violation'],
    ['"result":null', 'violation'],
  ])('can be in the result or value field: %s is %s', (fields, verdict) => {
    expect(verdictWith(fields)).toBe(verdict);
  });

  it('must be present and unambiguous', () => {
    expect(verdictWith('"output":3')).toBe('line 2: the read has no "result" field; expected a value or null');
    expect(verdictWith('"value":3,"result":"ok"')).toMatch(
      /^line 2: the read has the value 3 and the result "ok"; expected/,
    );
  });
});

describe('other fields', () => {
  it.each([
    [
      '{"client":1,"f":"write","val":3,"invoked":1,"returned":2}',
      /^line 1: the write has no "value" field; expected a value or null/,
    ],
    [
      '{"client":1,"f":"cas","value":3,"result":true,"invoked":1,"returned":2}',
      /^line 1: the cas has no "expected" field; expected a value or null/,
    ],
    [
      '{"client":1,"f":"write","value":3,"outcome":"fail","invoked":1,"returned":2}',
      /^line 1: invalid outcome "fail"; expected "ok", "unknown" or "failed"/,
    ],
    [
      '{"client":1,"f":"write","value":3,"invoked":1718000000.123456789,"returned":null}',
      /^line 1: invalid invoked .*; expected an integer/,
    ],
    [
      '{"model":"register","inital":5}',
      /^line 1: unknown field "inital" on the first line; expected an operation .*, or a header with model and initial/,
    ],
    ['{"model":["register"]}', /^line 1: invalid model \["register"\]; expected a model name/],
    ['{"client":1,"op":"write","value":3}', /^line 1: missing field f; expected the name/],
  ])('must be valid: %s', (line, message) => {
    expect(verdictWith('"result":3', [line])).toMatch(message);
  });

  it('may say that the outcome is unknown', () => {
    const unknown = '{"client":2,"f":"write","key":"x","value":4,"outcome":"unknown","invoked":1,"returned":2}';
    expect(verdictWith('"result":4', [WRITE, unknown])).toBe('ok');
    expect(verdictWith('"result":3', [WRITE, unknown])).toBe('ok');
  });
});

describe('a file of transactions', () => {
  const transaction = (steps: unknown[][], at: number): string =>
    JSON.stringify({ client: at, f: 'txn', value: steps, result: steps, invoked: 2 * at, returned: 2 * at + 1 });

  it('is explained by its first anomaly, and still lists the later ones', () => {
    const history = [[['append', 'x', 1]], [['r', 'x', []]], [['r', 'x', [1]]], [['r', 'y', ['invented']]]];
    const { witness, anomalies } = checkFile(history.map(transaction).join('\n'));
    expect(witness.map(({ text }) => text).sort()).toEqual([
      expect.stringContaining('append "x" = 1'),
      expect.stringContaining('read "x" = []'),
    ]);
    expect(anomalies!.length).toBeGreaterThan(1);
  });

  it('fails if a reply and its request have different steps', () => {
    const line = {
      client: 1,
      f: 'txn',
      value: [['append', 'x', 1]],
      result: [['append', 'y', 1]],
      invoked: 1,
      returned: 2,
    };
    expect(checkFile(JSON.stringify(line))).toMatchObject({ verdict: 'violation', anomalies: ['malformed-reply'] });
  });

  it('can be checked for the levels that serializable() has', () => {
    const text = [[['append', 'x', 1]], [['r', 'x', []]]].map(transaction).join('\n');
    const verdicts = ['strong-snapshot-isolation', 'snapshot-isolation'].map(
      (model) => checkFile(text, { model }).verdict,
    );
    expect(verdicts).toEqual(['violation', 'ok']);
  });

  it("isn't explained by a read that the level allows, only because its write comes later", () => {
    const history = [[['r', 'x', [1]]], [['append', 'x', 1]], [['r', 'y', ['invented']]]];
    const { explanation } = checkFile(history.map(transaction).join('\n'), { model: 'serializable' });
    expect(explanation).toContain('invented');
  });
});
