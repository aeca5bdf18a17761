/** Tests how a Linux program's output is parsed, without running one. */
import { describe, expect, it } from 'vitest';
import { SECOND } from '@barksim/sim-core';
import { linuxClient, linuxServer, type LinuxServerOptions } from '../../src/index.ts';
import { formatJson, parseObject } from '../../src/linux/json-lines.ts';
import { recipeOf } from '../scripted/recipe-of.ts';
import { placeOf, recordingHost } from '../scripted/recording-host.ts';
import { scriptedLink } from '../scripted/scripted-server.ts';

/** Returns a function that starts nodes, all in the same run. */
function groupOf(options: Partial<LinuxServerOptions> = {}) {
  const { createProtocol } = recipeOf(() => linuxServer({ command: 'sh', port: 80, ...options }));
  const run = {};
  return (index: number, ...lines: string[]) => {
    const { host, node } = recordingHost(placeOf(index, 5));
    const protocol = createProtocol(scriptedLink().link, host, undefined, run);
    for (const line of lines) protocol.onLine!(line);
    return { ...node, protocol };
  };
}

describe("a server's Raft state", () => {
  it('comes from its last barksim-raft line, which stays out of its log', () => {
    const { protocol, exposed } = groupOf()(0);
    const lines = ['barksim-raft {"term":1}', '12:00 barksim-raft {"term":2,"votedFor":"","log":null}', 'ready'];
    expect(lines.map((line) => protocol.takesLine!(line))).toEqual([true, true, false]);
    expect(exposed['raft']!()).toEqual({ term: 2, votedFor: null, log: [] });
  });

  it('can come from its own lines, which stay in its log', () => {
    const { protocol, exposed } = groupOf({
      raftView: (line, previous) =>
        line === 'timeout' ? { term: (previous?.term ?? 0) + 1, role: 'candidate' } : null,
    })(0);
    expect(['timeout', 'ready', 'timeout'].filter((line) => protocol.takesLine!(line))).toEqual([]);
    expect(exposed['raft']!()).toEqual({ term: 2, role: 'candidate' });
  });

  it('must be JSON', () => {
    expect(() => groupOf()(0).protocol.takesLine!('barksim-raft {term: 1}')).toThrow('expected one JSON object');
  });
});

describe('a server', () => {
  const agree = { leader: /leads (?<key>\d+)/g, log: /applies (?<key>\d+) (?<value>\w+)/ };

  it.each([
    ['leads 1', 'leads 2', undefined],
    ['leads 1', 'leads 1', 'come from the same node'],
    ['leads 1', 'applies 1 a', undefined],
    ['applies 1 a', 'applies 1 a', undefined],
    ['applies 1 a', 'applies 1 b', 'have the same value'],
  ])('compares "%s" with "%s" from another node', (first, second, broken) => {
    const start = groupOf({ agree });
    expect(start(0, first, first).violations).toEqual([]);
    const violation = {
      expected: `all lines with the same key ${broken}`,
      seen: `db2 prints "${second}", but db1 printed "${first}"`,
    };
    expect(start(1, second).violations).toMatchObject(broken === undefined ? [] : [violation]);
  });

  it.each<[object, object]>([
    [{ condition: true }, { checks: { it: 1 } }],
    [{ hit: false }, { checks: { it: 0 } }],
    [{ hit: false, must_hit: false }, {}],
    [{ details: null }, { checks: { it: 1 }, seen: 'db1 fails it' }],
    [
      { location: { file: '/a/log.go', begin_line: 7 }, details: [1] },
      { checks: { it: 1 }, seen: 'db1 fails it at log.go:7, with [1]' },
    ],
    [
      { assert_type: 'reachability', must_hit: false, condition: true },
      { checks: { it: 1 }, seen: 'db1 reaches it' },
    ],
    [{ assert_type: 'reachability', condition: true }, { coverage: ['it'] }],
    [{ assert_type: 'sometimes' }, {}],
  ])('reports the assertion %j as %j', (fields, expected) => {
    const assertion = { message: 'it', assert_type: 'always', hit: true, must_hit: true, condition: false, ...fields };
    const { checks, coverage, violations } = groupOf()(0, JSON.stringify({ antithesis_assert: assertion }));
    expect({ checks, coverage, seen: violations[0]?.seen }).toEqual({ checks: {}, coverage: [], ...expected });
  });

  it('causes a warning if a background thread fails', () => {
    const { findings } = groupOf()(0, "thread 'main' panicked at a.rs", 'Exception in thread "worker"');
    expect(findings).toMatchObject([{ seen: 'db1 prints Exception in thread "worker"', isWarning: true }]);
  });

  it('starts at most nine seconds late', () => {
    const start = groupOf({ stagger: '3s' });
    expect(start(3).protocol.startDelayMicros).toBe(9 * SECOND);
    expect(() => start(4)).toThrow('`stagger` starts db5 too late');
  });

  it('receives node-specific arguments, variables and files', () => {
    const { describe: describeSetup } = recipeOf(() =>
      linuxServer({
        command: 'sh',
        port: 80,
        args: ({ peers }) => peers,
        env: ({ name }) => ({ name }),
        files: { a: 'b' },
      }),
    );
    expect(describeSetup().forNode!(placeOf(1, 2))).toMatchObject({
      args: ['db1', 'db2'],
      env: { name: 'db2' },
      files: { a: 'b' },
    });
  });
});

describe('a client', () => {
  const READ = { type: 'invoke', f: 'read' };
  const CAS = { type: 'invoke', f: 'cas', key: 'k', value: [3, 5] };

  function historyOf(events: readonly (object | string)[], pauseMicros = 1): unknown[][] {
    const { host, node } = recordingHost();
    const protocol = recipeOf(() => linuxClient({ command: 'sh' })).createProtocol(
      scriptedLink().link,
      host,
      undefined,
      {},
    );
    for (const event of events) {
      node.nowMicros += pauseMicros;
      protocol.onLine!(typeof event === 'string' ? event : JSON.stringify({ process: 1, ...event }));
    }
    return node.history;
  }

  it('records its invocations, and ignores other lines', () => {
    expect(historyOf(['{"type":"log"}', CAS, { ...READ, process: 2 }])).toStrictEqual([
      ['invoke', { f: 'cas', key: 'k', expected: 3, value: 5, session: 1 }],
      ['invoke', { f: 'read', session: 2 }],
    ]);
  });

  it.each([
    [READ, { type: 'ok', value: 7 }, ['ok', 1, 7]],
    [CAS, { type: 'ok' }, ['ok', 1, true]],
    [CAS, { type: 'ok', value: false }, ['ok', 1, false]],
    [READ, { type: 'fail', error: 'refused' }, ['fail', 1, 'refused']],
    [READ, { type: 'info' }, ['unknown', 1, 'info']],
  ])('completes %j with %j', (invocation, completion, recorded) => {
    expect(historyOf([invocation, completion, READ])[1]).toEqual(recorded);
  });

  it.each([
    [['log: {"process":1,"type":"ok"}'], 'a line containing only JSON'],
    [[{ type: 'invoke' }], 'the name of the operation'],
    [[READ, READ], 'its previous operation to complete first'],
    [[{ ...CAS, value: 3 }], 'the old and the new value'],
    [[READ, { type: 'done' }], '"type" to be "invoke", "ok", "fail" or "info"'],
    [[{ type: 'ok' }], 'an "invoke" from this process first'],
    [[READ, { type: 'ok' }], 'the "invoke" line earlier'],
  ])('must not print %j all at once', (events, expected) => {
    expect(() => historyOf(events, 0)).toThrow(`expected ${expected}`);
  });
});

it.each([
  ['9007199254740991', 9_007_199_254_740_991],
  ['-9007199254740993', { $integer: '-9007199254740993' }],
  ['"9007199254740993"', '9007199254740993'],
  ['0.1234567890123456', 0.1234567890123456],
])('keeps all digits of %s', (text, id) => {
  expect(parseObject(`{"id":${text}}`)).toEqual({ id });
  expect(formatJson(id)).toBe(text);
});
