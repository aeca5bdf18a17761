import { describe, expect, it } from 'vitest';
import {
  findFaultDefinition,
  readLogRecord,
  SeededStreams,
  type Fault,
  type ReportedViolation,
  type TraceFact,
} from '@barksim/sim-core';
import { aboutQuery } from '@barksim/wire';
import { faultInWords } from '../src/model/describe-event.ts';
import type { RunCall } from '../src/model/run-activity.ts';
import { inWords } from '../src/model/run-event.ts';
import { faultSentence } from '../src/story/sentences/outage-lines.ts';
import { excerpt } from '../src/story/facts/excerpts.ts';
import type { CallFact, Fact, Moment } from '../src/story/facts/facts.ts';
import { findFirstDifference } from '../src/story/remarks/first-difference.ts';
import { composeStory, type FailedRun, type ComposedStory } from '../src/story/compose-story.ts';
import { lifeSentence } from '../src/story/sentences/outage-lines.ts';
import { withoutSteps } from './calls/activity.ts';

/** Events are 30 ms apart. */
const at = (eventIndex: number): Moment => ({ eventIndex, atMicros: eventIndex * 30_000, order: eventIndex });

/** Returns a call from `worker` to `queue`. If no reply is given, the call is still waiting. */
function call(start: number, title: string, reply?: string, end = start + 1): CallFact {
  const ended =
    reply === undefined
      ? {}
      : { end: { ...at(end), outcome: '200', statusCode: 200, isFailed: false, reply: { body: reply } } };
  const kind = title.replaceAll(/\w*\d/g, '*');
  const common = { node: 'worker', arrival: at(start) };
  const made: RunCall = {
    ...common,
    ...ended,
    id: `${start}`,
    protocol: 'http',
    target: 'queue',
    title,
    kind,
    replies: 'status',
    isRead: title.startsWith('GET '),
    request: { body: '' },
    start: at(start),
  };
  return {
    ...common,
    kind: 'call',
    call: made,
    at: at(start),
    end: made.end && at(end),
    orphaned: undefined,
    isIdle: false,
    cuts: [],
  };
}

const fault = (index: number, kind: 'pause' | 'kill', seconds = 1): Fact => ({
  kind: 'fault',
  at: at(index),
  node: '',
  fault: {
    type: 'planned',
    plan: { kind, nodes: [1], at: at(index).atMicros, until: seconds * 1_000_000 },
    definition: findFaultDefinition(kind),
  },
  targets: ['queue'],
});
const others = (first: number): Fact[] =>
  Array.from({ length: 30 }, (_, n) => call(first + 2 * n, `GET /users/${first + n}`, ''));

function render(seen: string, facts: readonly Fact[], run: Partial<FailedRun> = {}): ComposedStory {
  return composeStory(
    withoutSteps({
      facts: facts.toSorted((a, b) => a.at.order - b.at.order),
      violation: violationWith(seen),
      isShrunk: true,
      healthyCalls: undefined,
      nodeNames: ['worker', 'queue'],
      blackBoxes: [],
      tester: undefined,
      activity: { calls: [], output: [], crashes: [], exits: [] },
      ...run,
    }),
  );
}

function violationWith(seen: string, ...about: TraceFact[]): ReportedViolation {
  return { property: 'p', expected: 'e', seen, nodes: [], about, ...at(1000) };
}

function storyOf(...args: Parameters<typeof render>): string[] {
  return render(...args).lines.map((line) => `#${line.eventIndex} ${inWords(line)}`);
}

/** Returns a call from `queue` to `store` for the request that starts at `parent`. Its line number is its start. */
function inner(parent: number, start: number, title: string, reply = ''): CallFact {
  const fact = call(start, title, reply);
  const place = { file: 'queue.js', line: start };
  return { ...fact, node: 'queue', call: { ...fact.call, node: 'queue', target: 'store', parent: `${parent}`, place } };
}

/** Returns a statement in one of `queue`'s transactions. `id = N` in the SQL selects the row that it touches. */
function statement(index: number, transaction: number, sql: string): Fact {
  const [, table] = /(?:from|update) (\w+)/.exec(sql) ?? [];
  const known = [...sql.matchAll(/id = (\d)/g)].map(([, id]) => ({ column: 'id', values: [id!] }));
  const action = sql.startsWith('update') ? 'change' : 'read';
  const access = { action, known, assigned: [], given: [], isUnconditional: false } as const;
  const step = {
    type: 'statement',
    session: { client: 'queue', transaction },
    batch: { id: `${index}`, sql },
    result: '',
    accesses: table === undefined ? [] : [{ ...access, table }],
    isFailed: false,
    tookMicros: 0,
  } as const;
  return { kind: 'statement', node: 'db', at: at(index), step };
}

describe('the chain of causes', () => {
  it('leads from a reply to its read, the last write to that key, and the request behind that write', () => {
    const facts = [
      call(1, 'POST /rename', '', 5),
      inner(1, 2, 'PUT /names/ann'),
      call(11, 'POST /other', '', 15),
      inner(11, 12, 'PUT /names/bob'),
      ...others(100),
      call(990, 'GET /greeting', 'hello', 1000),
      inner(990, 992, 'GET /names/ann', 'nobody'),
    ];
    const story = storyOf('wrong greeting', facts).join('\n');
    expect(story).toMatch(/POST \/rename.*PUT \/names\/ann.*GET \/greeting.*GET \/names\/ann/s);
    expect(story).not.toMatch(/bob|other|users/);
  });

  it('keeps the nearest causes in a long chain', () => {
    const writes = Array.from({ length: 100 }, (_, n) => call(2 * n + 1, `PUT /jobs/job1/step${n}`, ''));
    const story = storyOf('job1 is wrong', writes);
    expect(story.length).toBeLessThan(25);
    expect(story.at(-1)).toContain('step99');
  });

  it('includes output from the nodes that the violation mentions', () => {
    const elected = (index: number, node: string): Fact => ({ kind: 'output', at: at(index), node, text: 'elected' });
    const nodeNames = ['app1', 'app2', 'app3'];
    const facts = [...nodeNames.map((node, n) => elected(n + 1, node)), call(999, 'PUT /ping', '')];
    const story = storyOf('the leaders are [app2,app3]', facts, { nodeNames });
    expect(story.filter((line) => line.includes('elected'))).toEqual(['#2 app2: elected', '#3 app3: elected']);
  });

  it('falls back to the last writes to a checked table', () => {
    const facts = [statement(1, 1, 'update account where id = 1'), statement(2, 2, 'update job where id = 1')];
    const violation = violationWith('a row', aboutQuery('select * from account'));
    expect(storyOf('', facts, { violation })).toEqual(['#1 db: transaction 1 from queue: update account where id = 1']);
  });

  it('reduces a long transaction to its start, its end, and distinct statements on checked tables', () => {
    const reads = [1, 1, 2].map((id) => `select * from account where id = ${id}`);
    const sqls = ['begin', ...Array<string>(12).fill('select * from cart'), ...reads, 'update account', 'commit'];
    const violation = violationWith('a row', aboutQuery('select * from account'));
    const facts = sqls.map((sql, n) => statement(n, 1, sql));
    const story = storyOf('', facts, { violation });
    expect(story.map((line) => line.split(' ')[0])).toEqual(['#0', '#14', '#15', '#16', '#17']);
    expect(story[0]).toContain('13 statements omitted');
  });
});

describe('the focus', () => {
  const redeem = (start: number, read: number, write: number): Fact[] => [
    call(start, 'POST /redeem/gift7', '', write + 3),
    inner(start, read - 2, 'GET /domains/shop'),
    inner(start, read, 'GET /coupons/gift7', 'unused'),
    inner(start, write, 'PUT /coupons/gift7'),
  ];

  it('is absent in a race, whose story says what each read has missed', () => {
    const facts = [...redeem(1, 10, 30), ...redeem(2, 20, 40)];
    expect(render('gift7 is used twice', facts).focus).toBeUndefined();
    expect(storyOf('gift7 is used twice', facts).filter((line) => line.includes('race: '))).toEqual([
      expect.stringMatching(/^#10 .*GET \/coupons.*reads before the write at #40/),
      expect.stringMatching(/^#20 .*GET \/coupons.*reads before the write at #30/),
    ]);
    expect(storyOf('gift7 is used twice', [...redeem(1, 10, 15), ...redeem(2, 20, 40)]).join()).not.toContain('race: ');
  });

  it('is absent if a call merely failed', () => {
    const sent = inner(1, 2, 'PUT /events/job1');
    const failed = { ...sent, call: { ...sent.call, end: { ...at(3), outcome: 'ECONNRESET', isFailed: true } } };
    const facts = [call(1, 'POST /jobs/job1', '', 9), failed, inner(1, 5, 'PUT /jobs/job1')];
    expect(render('job1 has no event', facts).focus).toBeUndefined();
  });

  it('is never on the node that runs the checks', () => {
    expect(render('job1', [inner(0, 2, 'PUT /jobs/job1')], { tester: 'queue' }).focus).toBeUndefined();
  });

  it('has overlap lines that omit reads of data that nothing writes', () => {
    const withLateRead = (start: number, read: number): Fact[] => [
      ...redeem(start, read, read + 20),
      inner(start, read + 2, 'GET /domains/shop'),
    ];
    const violation = violationWith('differs', { type: 'race', startMicros: 0 } as TraceFact);
    const { overlap } = render('', [...withLateRead(1, 10), ...withLateRead(2, 20)], { violation, tester: 'worker' });
    expect(overlap!.slice(0, 2)).toEqual([
      'the first request issues GET /coupons/* (queue.js:10)',
      'the second request issues GET /coupons/* (queue.js:20)',
    ]);
  });
});

it('never truncates a reply in the middle of its error', () => {
  const error = '"error":{"code":500,"err_code":10012,"description":"consumer requires a deliver policy"}';
  const reply = `MSG _INBOX.${'X'.repeat(80)} 1 180\r\n{"type":"consumer_create_response",${error},"more":1}`;
  expect(excerpt(reply, 100)).toMatch(/^MSG _INBOX\.X+…/);
  expect(excerpt(reply, 100)).toContain(`${error}…`);
});

it('follows an identifier in the violation, and any identifiers that it leads to', () => {
  const facts = [
    call(1, 'POST /leases', '{"id":"job1","token":"t77"}'),
    call(3, 'PUT /renewals/t77', 'late'),
    ...others(100),
  ];
  expect(storyOf('job1 is not done', facts).slice(0, 2)).toEqual([
    '#1 worker calls queue: POST /leases -> 200 {"id":"job1","token":"t77"}',
    '#3 worker calls queue: PUT /renewals/t77 -> 200 late',
  ]);
});

it('shows the read that a write was based on, even if it contains no identifier', () => {
  const sql = (start: number, title: string, isRead = false): Fact[] => {
    const fact = call(start, title, '');
    const sentAs = { ...fact.call, isSql: true, isRead, node: 'queue', target: 'db', parent: '1' } as const;
    const step = {
      type: 'statement',
      session: { client: 'queue' },
      batch: { id: '', sql: title },
      result: '',
      accesses: [],
      isFailed: false,
      tookMicros: 0,
    } as const;
    return [
      { ...fact, node: 'queue', call: sentAs },
      { kind: 'statement', at: at(start + 1), node: 'db', step, sentAs },
    ];
  };
  const request = call(1, 'POST /leases/job1', 'ok', 9);
  const facts = [request, ...sql(2, 'select holder from lease', true), ...sql(5, 'update lease'), ...others(100)];
  expect(storyOf('job1 is leased twice', facts)).toContain('#3 db: queue: select holder from lease');
});

it('shows a statement as a call if the database does not report statements', () => {
  const fact = call(1, "delete from jobs where id = 'job1'", '');
  expect(storyOf('job1 is lost', [{ ...fact, call: { ...fact.call, isSql: true } }, ...others(100)])[0]).toMatch(
    /^#1 worker calls queue: delete from jobs/,
  );
});

it('shows only the message of a JSON log line', () => {
  expect(readLogRecord('{"level":30,"time":1,"pid":2,"id":7,"msg":"done"}')).toEqual({
    text: 'done {"id":7}',
    isRoutine: true,
  });
  expect(readLogRecord('{"level":"error","message":"lost"}')).toMatchObject({ text: 'lost', isRoutine: false });
  expect(readLogRecord('{"id":7}')).toBeUndefined();
});

it('points out an identifier that is missing from a reply, unless the reply is empty', () => {
  const lastLine = (reply: string): string | undefined =>
    storyOf('job1', [call(1, 'PUT /jobs/job1', ''), call(999, 'GET /jobs', reply)]).at(-1);
  expect(lastLine('["job2"]')).toMatch(/\[the reply does not contain job1\]$/);
  expect(lastLine('{}')).toMatch(/200 \{\}$/);
});

it('does not report a missing identifier if calls only contain it in encoded form', () => {
  const step = { kind: 'output', at: at(1), node: 'worker', text: 'puts job1' } as Fact;
  expect(storyOf('job1', [step, call(999, 'GET /jobs', `["${btoa('job1')}"]`)]).at(-1)).toMatch(/"\]$/);
});

it('treats a missing number as a lost item only in a list', () => {
  const lastLine = (reply: string): string | undefined =>
    storyOf('expected 100', [call(1, 'PUT /points/100', ''), call(999, 'GET /points', reply)]).at(-1);
  expect(lastLine('[200]')).toMatch(/does not contain 100\]$/);
  expect(lastLine('{"points":200}')).toMatch(/\{"points":200\}$/);
});

it('describes a deploy as beginning, because the signal is sent later', () => {
  const deploy = { kind: 'deploy', nodes: [0], at: 0, graceMicros: 2_651_006 } as const;
  expect(faultInWords(deploy, ['shop'], findFaultDefinition('deploy'))).toContain(
    'a deploy of shop begins: SIGTERM, then SIGKILL 2.651s later',
  );
});

it('never truncates a line number', () => {
  const place = { file: 'parser.js', line: 306 };
  const output: Fact = { kind: 'output', at: at(1), node: 'queue', text: 'long '.repeat(60), place };
  expect(storyOf('wrong', [output])[0]).toMatch(/… \(parser.js:306\)$/);
  expect(excerpt('at parser.js:306 and more', 14)).toBe('at parser.js:306…');
});

it('collapses polling into one line', () => {
  const polls = Array.from({ length: 40 }, (_, n) => call(2 * n + 1, 'GET /jobs/job1', 'leased'));
  expect(storyOf('job1 is not done', polls)).toEqual([
    '#79 worker calls queue: GET /jobs/job1 -> 200 leased [also 39 times earlier, starting at 0.030000s]',
  ]);
});

it('shows a request and its reply separately if a fault happens between them', () => {
  expect(storyOf('job1', [call(1, 'GET /jobs/job1', 'done', 11), fault(5, 'pause')])).toEqual([
    '#1 worker calls queue: GET /jobs/job1',
    '#5 Fault: queue pauses until 1.000000s',
    '#11 worker: GET /jobs/job1 (#1) -> 200 done [after 0.3s]',
  ]);
});

it('shows a call that is still waiting', () => {
  expect(storyOf('nothing happens', [call(1, 'GET /rates'), ...others(100)])[0]).toBe(
    '#1 worker calls queue: GET /rates -> no reply: still waiting after 29.97s',
  );
});

it('collapses faults of similar length in a shrunk run, and only counts unrelated faults in other runs', () => {
  const faults = [4, 5, 6, 7, 8, 100].map((seconds, at) => fault(at + 1, 'pause', seconds));
  const facts = [...faults, ...others(100)];
  expect(storyOf('wrong', facts).filter((line) => line.includes('Fault'))).toEqual([
    '#1 Fault: queue pauses until 4.000000s [4 more times, last at 0.150000s]',
    '#6 Fault: queue pauses until 100.000000s',
  ]);
  const story = storyOf('wrong', facts, { isShrunk: false });
  expect(story.filter((line) => /fault/i.test(line))).toEqual([
    expect.stringContaining('6 more faults are not shown (pause)'),
  ]);
});

it('shows an outage that began before the call that it blocks', () => {
  const sent = call(20, 'PUT /jobs/job1', '');
  const end = { ...at(21), outcome: 'ECONNREFUSED', isFailed: true };
  const refused = { ...sent, arrival: undefined, call: { ...sent.call, end } };
  const facts = [fault(1, 'kill'), refused, ...[2, 3, 4, 5].map((n) => fault(40 + n, 'pause', n))];
  expect(storyOf('job1 is lost', facts, { isShrunk: false }).filter((line) => line.includes('Fault'))).toEqual([
    '#1 Fault: queue is killed and stays down until 1.000000s',
  ]);
});

it('reports the first call that only the fault-free run makes', () => {
  const count = call(1, 'INCR hits', '1');
  const expire = call(4, 'EXPIRE hits', '1');
  expect(storyOf('wrong', [count, fault(3, 'kill')], { healthyCalls: [count.call, expire.call] }).at(-1)).toMatch(
    /^#3 First difference: .*worker calls queue: EXPIRE hits$/,
  );
});

const uuid = (last: number): string => `018bcfe5-6800-7abc-8def-00000000000${last}`;

it('keeps UUIDs from the same minute distinct when shortening them', () => {
  expect(excerpt(`${uuid(1)} ${uuid(2)}`, 80)).toBe('018bcfe5…0001 018bcfe5…0002');
});

it.each([
  ['2023-11-14T22:13:20.203Z', '2023-11-14T22:13:22.7Z', false],
  ['1700000000203', '1700000002700', false],
  [uuid(3), uuid(4), false],
  [uuid(1), uuid(2), true],
  ['100', '200', true],
])('treats %s versus %s as the first difference: %s', (usual, other, isDifference) => {
  const list = call(1, 'GET /jobs', `${uuid(1)} ${uuid(2)}`);
  const callsWith = (value: string): CallFact[] => [call(5, 'POST /leases', value), call(7, `PUT /log/${value}`, '')];
  const healthy = [list, ...callsWith(usual)].map((fact) => fact.call);
  const difference = findFirstDifference([list, fault(3, 'pause'), ...callsWith(other)], healthy);
  expect(difference?.atMicros).toBe(isDifference ? at(6).atMicros : undefined);
});

it('shows where a file differs after a crash', () => {
  const before = `${'old\n'.repeat(50)}{"id":"job1"}\n`;
  const files = [{ path: 'log', before, after: before.slice(0, -6) }];
  expect(lifeSentence({ node: 'queue', change: { type: 'lost-write', files } }).text).toMatch(
    /log had `….*\{"id":"job1"\}\\n` and now has `….*\{"id":"j`$/,
  );
});

it('never shows a slow reply before a call that started earlier', () => {
  for (let seed = 0; seed < 100; seed += 1) {
    const random = new SeededStreams(String(seed)).stream('calls');
    const calls = Array.from({ length: 8 }, (_, n) =>
      call(10 * n, `GET /job1/step${n}`, `reply${n}`, 10 * n + random.int(1, 4) * 11),
    );
    const story = storyOf('job1', calls).join('\n');
    const told = calls.flatMap(({ at: start, end }, n) => [
      { order: start.order, place: story.indexOf(`queue: GET /job1/step${n}`) },
      { order: end!.order, place: story.indexOf(`reply${n}`) },
    ]);
    const shown = (parity: number) => told.filter(({ place }, n) => n % 2 === parity && place >= 0);
    const early = shown(1).filter((reply) =>
      shown(0).some((request) => request.order < reply.order && request.place > reply.place),
    );
    expect(shown(1)).not.toEqual([]);
    expect(early, `seed ${seed}`).toEqual([]);
  }
});

it.each<[Fault, string]>([
  [
    { kind: 'slow-link', extraMicros: 125_673, microsPerKilobyte: 0, to: [0, 1], at: 0, until: 2_000_000 },
    'Fault (slow-link) to worker, queue until 2.000000s: messages take longer [extra delay per message: 126ms]',
  ],
  [
    { kind: 'disk-errors', operation: 'write', nodes: [1], ppm: 25_000, at: 0 },
    'Fault (disk-errors) on queue: some reads or writes fail with EIO and change nothing ' +
      '[failing operation: write; probability per operation: 2.5%]',
  ],
])('describes a fault with units, omitting default values', (told, text) => {
  const fault = { type: 'planned', plan: told, definition: findFaultDefinition(told.kind) };
  expect(inWords(faultSentence({ fault, targets: [] } as never, ['worker', 'queue']))).toBe(text);
});

it('shows the last output of a node that refused the final call, regardless of the fault count', () => {
  const last = call(999, 'GET /jobs', '');
  const refused = { ...last, call: { ...last.call, end: { ...at(1000), outcome: 'ECONNREFUSED', isFailed: true } } };
  const faults = Array.from({ length: 12 }, (_, n) => fault(n + 1, 'pause', n + 1));
  const output: Fact = { kind: 'output', at: at(50), node: 'queue', text: 'waiting for the store' };
  expect(storyOf('no reply', [...faults, output, ...others(100), refused])).toContain(
    '#50 queue: waiting for the store',
  );
});
