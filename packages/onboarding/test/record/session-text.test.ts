import { expect, it } from 'vitest';
import { describeGaps, describeMail, describeEmptyRecording } from '../../src/record/session-text.ts';
import type { Session } from '../../src/record/session.ts';
import { exchangeOf } from '../support/exchanges.ts';
import { packageWith } from '../support/project-folder.ts';

const SESSION: Session = {
  end: 0,
  exchanges: [],
  others: [],
  unanswered: [],
  mails: [],
  fixtures: undefined,
  changing: undefined,
  actions: new Map(),
  refusedPorts: [],
};

it('shows the codes and links in an HTML-only email', () => {
  const html = '<style>p {}</style><p>Code 1234</p>\n<a href="http://shop/?a&#x3D;1&amp;b=2">Confirm</a>';
  expect(describeMail({ from: '', to: ['ann@example.com'], subject: 'Welcome', text: '', html })).toBe(
    'Mail to ann@example.com: Welcome\n  Code 1234\n  Confirm\n  http://shop/?a=1&b=2',
  );
});

it('does not print control characters from an email', () => {
  expect(describeMail({ from: '', to: [], subject: '', text: '', html: '&#27;[2J' })).toContain('\\u001b[2J');
});

const CONFLICT = { table: 'users', omission: 'conflict' } as const;

it.each<[string, Partial<Session>, string[]]>([
  ['a success', {}, []],
  ['Ctrl-C', { end: undefined }, []],
  ['a failure', { end: 1 }, ['failed with status 1.']],
  ['a signal', { end: 'SIGKILL' }, ['failed with SIGKILL.']],
  ['a refused web API', { refusedPorts: [443] }, ['add a stub for it to the scenario']],
  ['a refused server', { refusedPorts: [443, 5433] }, ['add the port to `localhost`']],
  ['requests to a mock', { others: [exchangeOf(), exchangeOf()] }, ['2 requests to servers other than']],
  [
    'a missing response',
    { unanswered: [exchangeOf({ url: 'http://shop/a?key=1' })] },
    ['1 request without a complete response, such as POST /a.'],
  ],
  [
    'omitted rows',
    { fixtures: { option: 'sql', text: '', rowCount: 0, omitted: [CONFLICT, CONFLICT] } },
    ['2 writes to users: an earlier row'],
  ],
])('says what a recording is missing after %s', (_cause, fields, lines) => {
  expect(describeGaps({ ...SESSION, ...fields })).toEqual(lines.map((line) => expect.stringContaining(line)));
});

it.each([
  [1, { hono: '4' }, '`npx barksim record -- node app.ts serve`'],
  [1, { tsx: '4' }, '`npx barksim record -- npx tsx app.ts serve`'],
  [0, {}, 'The command has to start the service itself'],
  [undefined, { hono: '4' }, "Hono's app.request()"],
])('for an empty recording with status %s and dependencies %j, says "%s"', (end, dependencies, advice) => {
  const lines = describeEmptyRecording({ ...SESSION, end }, packageWith({ dependencies }), ['app.ts', 'serve']);
  expect(lines.at(-1)).toContain(advice);
});

it('does not suggest the plain command that just failed', () => {
  expect(describeEmptyRecording({ ...SESSION, end: 1 }, packageWith({}))).toHaveLength(1);
});
