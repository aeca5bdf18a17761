import { describe, expect, it } from 'vitest';
import { addExactly, exactNumber } from '../src/history/exact-number.ts';
import { checkFile } from '../src/index.ts';
import { tryJson } from '../src/readers/exact-json.ts';

/** Two integers that are equal as JavaScript numbers. */
const FIRST = '9007199254740992';
const SECOND = '9007199254740993';

/** A write of FIRST and a read of SECOND, in each format. */
const HISTORIES: Readonly<Record<string, string>> = {
  jsonl:
    `{"client":1,"f":"write","value":${FIRST},"invoked":1,"returned":2}\n` +
    `{"client":1,"f":"read","result":${SECOND},"invoked":3,"returned":4}`,
  edn:
    `{:process 0, :type :invoke, :f :write, :value ${FIRST}}\n` +
    `{:process 0, :type :ok, :f :write, :value ${FIRST}}\n` +
    `{:process 0, :type :invoke, :f :read}\n` +
    `{:process 0, :type :ok, :f :read, :value ${SECOND}}`,
  json:
    `{"process":0,"type":"invoke","f":"write","value":${FIRST}}\n` +
    `{"process":0,"type":"ok","f":"write","value":${FIRST}}\n` +
    `{"process":0,"type":"invoke","f":"read"}\n` +
    `{"process":0,"type":"ok","f":"read","value":${SECOND}}`,
  'porcupine-etcd': [
    `:invoke\t:write\t${FIRST}`,
    `:ok\t:write\t${FIRST}`,
    ':invoke\t:read\tnil',
    `:ok\t:read\t${SECOND}`,
  ]
    .map((event) => `INFO  jepsen.util - 0\t${event}`)
    .join('\n'),
  sessions: `{"sessions":[[{"ops":[["w","x",${FIRST}]]},{"ops":[["r","x",${SECOND}]]}]]}`,
};

describe('integers beyond 2^53', () => {
  it.each(Object.entries(HISTORIES))('keep their last digit in %s', (format, text) => {
    const report = checkFile(text);
    expect(report).toMatchObject({ format, verdict: 'violation' });
    expect(report.explanation).toContain(SECOND);
    expect(checkFile(text.replace(SECOND!, FIRST!)).verdict).toBe('ok');
  });

  it('are distinct ids', () => {
    const text = [FIRST, SECOND]
      .map((id) => `{"client":1,"id":${id},"f":"write","value":1,"invoked":${id},"returned":${id}}`)
      .join('\n');
    expect(checkFile(text)).toMatchObject({ verdict: 'ok', operations: 2 });
  });

  it('are distinct values for unique-ids', () => {
    const generate = (id: string): string =>
      `{:process 0, :type :invoke, :f :generate}\n{:process 0, :type :ok, :f :generate, :value ${id}}\n`;
    expect(checkFile(generate(FIRST!) + generate(SECOND!)).verdict).toBe('ok');
    expect(checkFile(generate(SECOND!) + generate(SECOND!)).verdict).toBe('violation');
  });

  it('order operations exactly', () => {
    const at = (nanos: number): string => `17180000001234560${String(nanos).padStart(2, '0')}`;
    const line = (f: string, field: string, value: number, from: number): string =>
      `{"client":1,"f":"${f}","${field}":${value},"invoked":${at(from)},"returned":${at(from + 1)}}`;
    const stale = [line('write', 'value', 1, 10), line('write', 'value', 2, 12), line('read', 'result', 1, 14)].join(
      '\n',
    );
    const report = checkFile(stale);
    expect(report.verdict).toBe('violation');
    expect(report.explanation).toContain('called by client 1 at 4, returned at 5');
    expect(report.notes).toEqual([`times are relative to the earliest one, ${at(10)}`]);
  });

  it('are added without rounding', () => {
    const add =
      `{:process 0, :type :invoke, :f :add, :value ${FIRST}}\n` + `{:process 0, :type :ok, :f :add, :value ${FIRST}}\n`;
    const read = (value: string): string =>
      `{:process 0, :type :invoke, :f :read}\n{:process 0, :type :ok, :f :read, :value ${value}}\n`;
    for (const model of ['counter', 'linearizable-counter']) {
      expect(checkFile(add + add + read('18014398509481984'), { model }).verdict).toBe('ok');
      expect(checkFile(add + add + read('18014398509481985'), { model }).verdict).toBe('violation');
    }
  });
});

describe('numbers', () => {
  it.each([
    ['12', 12],
    ['-0.5', -0.5],
    ['0.30000000000000004', 0.30000000000000004],
    [SECOND, 9007199254740993n],
    ['12.5e20', 1250000000000000000000n],
    ['9007199254740991.0', 9007199254740991],
    ['1718000000.1234567890', '1718000000123456789e-9'],
    ['1e999999999', '1e999999999'],
  ])('have one exact form: %s', (literal, value) => {
    expect(exactNumber(literal!)).toBe(value);
    expect(tryJson(`{"text":"1e5 ${SECOND}","value":[${literal!}]}`)).toEqual({
      text: `1e5 ${SECOND}`,
      value: [value],
    });
  });

  it('are added without rounding', () => {
    expect(addExactly(0.1, 0.2)).toBe(0.3);
    expect(addExactly(Number.MAX_SAFE_INTEGER, 2)).toBe(9007199254740993n);
    expect(addExactly(9007199254740993n, -2)).toBe(Number.MAX_SAFE_INTEGER);
  });
});
