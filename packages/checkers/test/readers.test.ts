import { describe, expect, it } from 'vitest';
import { checkFile } from '../src/index.ts';

const ETCD = 'INFO  jepsen.util - 0\t:invoke\t:write\t1\nINFO  jepsen.util - 0\t:ok\t:write\t1\n';
const EDN = '{:process 0, :type :invoke, :f :write, :value 1}\n{:process 0, :type :ok, :f :write, :value 1}\n';

function problem(text: string, options = {}): string {
  try {
    checkFile(text, options);
  } catch (error) {
    return (error as Error).message;
  }
  return 'no problem';
}

describe('a format', () => {
  it.each([
    ['porcupine-etcd', ETCD],
    ['edn', EDN],
    ['edn', `; a comment\n[${EDN}]`],
    ['edn', `(#jepsen.history.Op${EDN.trim().split('\n').join('\n#jepsen.history.Op')})`],
    ['json', '{"process":0,"type":"invoke","f":"write","value":1}\n{"process":0,"type":"ok","f":"write","value":1}\n'],
    ['json', '[{"process":0,"type":"invoke","f":"write","value":1},\n{"process":0,"type":"ok","f":"write","value":1}]'],
    [
      'porcupine-kv',
      '{:process 0, :type :invoke, :f :put, :key "0", :value "x"}\n' +
        '{:process 0, :type :ok, :f :put, :key "0", :value "x"}\n',
    ],
    ['jsonl', '{"client":1,"f":"write","value":1,"invoked":1,"returned":2}\n'],
    ['sessions', '{"sessions":[[{"committed":true,"ops":[["w","x",1]]}]]}'],
    [
      'sessions',
      '{"params":{"id":0},"info":"","data":[[{"events":[{"Write":{"variable":0,"version":1}}],"committed":true}]]}',
    ],
    ['sessions', '[[{"events":[["w",0,1]],"committed":true}]]'],
    ['hist', '// one session\n[x:=1]\n'],
  ])('is recognized: %s', (format, text) => {
    expect(checkFile(text)).toMatchObject({ format, operations: 1, verdict: 'ok' });
  });

  it('can declare the model and initial value on the first line', () => {
    const lines = [
      '{"model":"cas-register","initial":5}',
      '{"client":1,"f":"cas","expected":5,"value":6,"invoked":1,"returned":null}',
      '{"client":2,"f":"read","result":6,"invoked":2,"returned":3}',
      '{"client":3,"f":"write","value":9,"outcome":"failed","invoked":2,"returned":3}',
    ];
    const report = checkFile(lines.join('\n'));
    expect(report).toMatchObject({ model: 'cas-register', operations: 2, verdict: 'ok' });
    expect(report.notes).toEqual(['ignored 1 failed operation that had no effect']);
  });

  it('can encode transaction steps as a string', () => {
    const text =
      '{:process 0, :type :invoke, :f :txn, :value "[[:write :x 1]]"}\n' +
      '{:process 0, :type :ok, :f :txn, :value "[[:write :x 1] [:read :y 3]]"}';
    expect(checkFile(text)).toMatchObject({ model: 'multi-register', verdict: 'violation' });
  });

  // The write skew in dbcop's documentation.
  it.each([
    '[[{"events":[{"Write":{"variable":0,"version":1}},{"Write":{"variable":1,"version":2}}],"committed":true},' +
      '{"events":[{"Read":{"variable":1,"version":2}},{"Write":{"variable":0,"version":3}}],"committed":true}],' +
      '[{"events":[{"Read":{"variable":0,"version":1}},{"Write":{"variable":1,"version":4}}],"committed":true}]]',
    '[x:=1 y:=2] [y==2 x:=3]\n---\n// Session 2\n[x==1 y:=4]\n[y==9]!',
  ])('from dbcop is checked for isolation levels: %s', (text) => {
    expect(checkFile(text, { model: 'SnapshotIsolation' }).verdict).toBe('ok');
    expect(checkFile(text, { model: 'Serializable' }).verdict).toBe('violation');
  });

  it("may have keys in its values, as in Jepsen's independent tests", () => {
    const events = [
      '{:process 0, :type :invoke, :f :write, :value [7 1]}',
      '{:process 0, :type :ok, :f :write, :value [7 1]}',
      '{:process 0, :type :invoke, :f :read, :value [8 nil]}',
      '{:process 0, :type :ok, :f :read, :value [8 1]}',
    ];
    expect(checkFile(events.join('\n'))).toMatchObject({
      model: 'register',
      explanation: expect.stringMatching(/^Key 8: .*never written/),
    });
  });
});

describe('the format determines', () => {
  const failedCas = (log: string): string =>
    log + 'INFO  jepsen.util - 1\t:invoke\t:cas\t[1 2]\nINFO  jepsen.util - 1\t:fail\t:cas\t[1 2]\n';

  it('whether a failed compare-and-set returned a result', () => {
    expect(checkFile(failedCas(ETCD)).verdict).toBe('violation');
    const edn = '{:process 1, :type :invoke, :f :cas, :value [1 2]}\n{:process 1, :type :fail, :f :cas, :value [1 2]}';
    expect(checkFile(EDN + edn).verdict).toBe('ok');
  });

  it('whether nil is a value or an unknown result', () => {
    expect(
      checkFile(`${EDN}{:process 1, :type :invoke, :f :read}\n{:process 1, :type :ok, :f :read, :value nil}`).verdict,
    ).toBe('ok');
    expect(
      checkFile(`${ETCD}INFO  jepsen.util - 1\t:invoke\t:read\tnil\nINFO  jepsen.util - 1\t:ok\t:read\tnil\n`).verdict,
    ).toBe('violation');
  });

  it('which events are ignored', () => {
    const report = checkFile(`{:process :nemesis, :type :info, :f :start, :value "cut"}\n${EDN}`);
    expect(report.operations).toBe(1);
    expect(report.notes).toEqual(['ignored 1 nemesis event']);
  });

  it('when an operation without a recorded call started', () => {
    const events = [EDN, '{:process 1, :type :ok, :f :read, :value 0}'];
    expect(checkFile(events.join('\n'))).toMatchObject({ verdict: 'ok', operations: 2 });
  });
});

describe('a consistency model or isolation level', () => {
  const skew =
    '{"sessions":[[{"ops":[["w","x",1],["w","y",1]]}],' +
    '[{"ops":[["r","x",1],["w","y",2]]}],' +
    '[{"ops":[["r","y",1],["w","x",2]]}]]}';

  it.each([
    ['snapshot-isolation', 'ok'],
    ['SnapshotIsolation', 'ok'],
    ['CommittedRead', 'ok'],
    ['causal', 'ok'],
    ['serializable', 'violation'],
    ['Serializable', 'violation'],
    ['strong-session-serializable', 'violation'],
  ])('can be selected by name: %s is %s', (model, verdict) => {
    expect(checkFile(skew, { model }).verdict).toBe(verdict);
  });

  it('is an error for a register, unless it is equivalent to linearizability', () => {
    const staleRead = `${EDN}{:process 1, :type :invoke, :f :read}\n{:process 1, :type :ok, :f :read, :value 0}`;
    expect(problem(staleRead, { model: 'serializable' })).toMatch(
      /register histories cannot be checked for serializable/,
    );
    expect(checkFile(staleRead, { model: 'strict-serializable' }).verdict).toBe('violation');
  });

  it.each(['serializable', 'strict-serializable'])("%s is an error for Jepsen's checks", (model) => {
    expect(problem(EDN.replaceAll('write', 'add'), { model })).toContain(
      `set histories cannot be checked for ${model}`,
    );
  });

  it('keeps the data type that the file declares', () => {
    const text = '{"model":"cas-register"}\n{"client":1,"f":"write","value":1,"invoked":1,"returned":2}';
    expect(checkFile(text, { model: 'strict-serializable' }).model).toBe('cas-register (strict-serializable)');
  });

  it('lets a register start with a value from before the history', () => {
    const text = '{:process 0, :type :invoke, :value [[:r :x nil]]}\n{:process 0, :type :ok, :value [[:r :x 3]]}';
    expect(checkFile(text, { model: 'causal' }).verdict).toBe('ok');
  });

  it.each(['register', 'long-fork'])('cannot be replaced by the model %s, which would check nothing', (model) => {
    expect(problem(skew, { model })).toContain(`the model ${model} cannot check transactions`);
  });

  it('is an error if the history cannot be checked for it', () => {
    expect(problem(skew, { model: 'strict-serializable' })).toMatch(
      /cannot be checked for strict serializable; expected one of read-committed, /,
    );
    const lists =
      '{:process 0, :type :invoke, :value [[:append :x 1]]}\n{:process 0, :type :ok, :value [[:append :x 1]]}';
    expect(problem(lists, { model: 'prefix' })).toMatch(
      /cannot be checked for prefix; expected one of read-uncommitted/,
    );
    expect(checkFile(lists, { model: 'snapshot-isolation' })).toMatchObject({
      verdict: 'ok',
      model: 'list-append (snapshot-isolation)',
    });
  });
});

describe('an invalid file', () => {
  it.each([
    [
      '{:process 0, :type :invoke, :f :write, :value 1}\nhello\n',
      /^line 2: invalid event .*hello.*; expected a map such as/,
    ],
    [
      '{:process 0, :type :began, :f :write}',
      /^line 1: invalid :type began; expected one of :invoke, :ok, :fail, :info/,
    ],
    ['{:process 0, :type :invoke, :f :write, :value}', /^line 1: a map has a key without a value/],
    ['[{:process 0, :type :invoke, :f :write, :value 1}', /unclosed bracket; expected "\]"/],
    ['{:process 0, :type :invoke, :f :write, :value "1}', /^line 1: unterminated string/],
    [`${EDN}{:process 0, :type :invoke, :f :read]}`, /^line 3: unmatched "\]"/],
    [
      `${EDN}{:process 0, :type :invoke, :f :read}\n{:process 0, :type :invoke, :f :read}`,
      /^line 4: process 0 calls read before its read on line 3 has completed/,
    ],
    [
      `${EDN}{:process 0, :type :invoke, :f :read}\n{:process 0, :type :ok, :f :write}`,
      /^line 4: process 0 completes write, but it called read on line 3/,
    ],
    [
      `${ETCD}INFO  jepsen.util - 0\t:invoke\t:write\tmany\n`,
      /^line 3: invalid value many for :write; expected an integer or nil/,
    ],
    [
      `${ETCD}INFO jepsen.core - started\n`,
      /^line 3: invalid event INFO jepsen.core - started; expected "INFO  jepsen.util/,
    ],
    [
      '{"client":1,"f":"write","value":1,"invoked":1,"returned":2}\n{"client":1,"f":"write",',
      /^line 2: .* is not JSON on its own; expected a history with /,
    ],
    [
      '{"client":1,"f":"write","value":1,"invoked":5,"returned":2}',
      /^line 1: invalid returned 2; expected null or a number >= 5/,
    ],
    ['', /the file is empty; expected a history/],
    ['hello', /^line 1: unknown format: the file begins with "hello"; expected EDN or JSON/],
    [
      EDN.replace(':value 1', `:value ${'['.repeat(20_000)}${']'.repeat(20_000)}`),
      /^line 1: a value is nested too deeply/,
    ],
    [
      `{"client":1,"f":"write","invoked":1,"value":${'['.repeat(20_000)}${']'.repeat(20_000)}}`,
      /^line 1: a value is nested too deeply/,
    ],
    [`${EDN}${'#tag '.repeat(20_000)}`, /^line 3: a value is nested too deeply/],
    [
      '{"model":"constructor"}\n{"client":1,"f":"read","result":1,"invoked":1,"returned":2}',
      /unknown model "constructor"; expected one of register/,
    ],
    [
      '{:type :invoke, :value [[:append :x 1]]}\n{:type :ok, :value [[:append :x 1] [:r :x 7]]}',
      /^line 1: transaction 0 has the invalid step \[r :x 7\]; expected appends, and reads that return a list/,
    ],
    [
      '{:type :invoke, :value [[:append :x 1]]}\n{:type :ok, :value [[:append :x 1] [:constructor :x 7]]}',
      /^line 1: invalid step \[:constructor :x 7\]/,
    ],
    [
      '{:type :invoke, :f :add, :value 1}\n' +
        '{:type :ok, :f :add, :value 1}\n' +
        '{:type :invoke, :f :read}\n' +
        '{:type :ok, :f :read, :value "x"}',
      /^line 3: op1 \(read\) returned "x"; expected a list/,
    ],
    [
      '{:type :invoke, :f :append, :key 1, :value #{2}}',
      /^line 1: op0 \(append\) has the argument #\{2\}; expected a string to append/,
    ],
    ['[x:=1 y==1]\n[x=1]', /^line 2: invalid step x=1; expected x:=1, x==1 or x==\?/],
    [
      EDN.replaceAll('write', 'polish'),
      /cannot infer the model from the operations polish; expected an explicit model, one of register/,
    ],
  ])('produces an error with the line number and what was expected: %#', (text, message) => {
    expect(problem(text)).toMatch(message);
  });

  it('is not confused with an invalid option', () => {
    expect(problem(EDN, { format: 'xml' })).toMatch(/unknown format "xml"; expected one of jsonl, edn/);
    expect(problem(EDN, { model: 'tree' })).toMatch(/unknown model "tree"; expected one of register/);
    expect(problem(EDN, { model: 'queue' })).toMatch(
      /^line 1: op0 \(write\) is not part of the model queue; expected one of enqueue, dequeue/,
    );
  });
});
