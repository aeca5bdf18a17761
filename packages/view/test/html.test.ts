/** Tests the data that `barksim view` embeds in a page. */
import { describe, expect, it } from 'vitest';
import { withShortBodies } from '../src/html/cut-bodies.ts';
import { withCallNames } from '../src/html/name-calls.ts';
import { filesOfFocus, listPlaces } from '../src/html/read-sources.ts';
import { renderPage } from '../src/html/render-page.ts';
import { textOf } from '../src/page/rows.ts';
import { unpack } from '../src/page/unpack.ts';
import { inspect } from '../src/simulator/node-util.ts';
import { at, call, runWith, shownRun, violationAt } from './support/runs.ts';

describe('call labels', () => {
  const packet = (name = 'tcp', type = 'tcp') => ({ type, arrival: { from: 'a', to: 'b', name } });
  const replica = [{ since: 0, replica: { role: 'follower', term: 1 } }];
  const replicas = [replica, replica];

  it('replace the descriptions of minor events', () => {
    const calls = [call(10, 12), call(13, 13, { isLocal: true, title: 'write log' }), call(14)];
    const { events } = withCallNames(runWith({ 14: { isMinor: false } }, { calls }));
    expect(events.slice(0, 5).map((event) => textOf(event))).toEqual([
      'a sends to b: GET /10',
      'b receives from a: GET /10',
      'a: GET /10 -> 200 OK',
      'a: write log',
      'step 14',
    ]);
  });

  it.each([
    ['come from calls', packet(), {}, ['GET /10', '200 OK']],
    ['include the request for replies between replicas', packet(), { replicas }, ['GET /10', '200 OK for GET /10']],
    ["never replace the narrator's labels", packet('vote'), { replicas }, ['vote', 'vote']],
    ['are never raw bytes', packet(), { replicas, calls: [call(10, 12, { replies: 'unknown' })] }, ['tcp', 'tcp']],
    ["come from a datagram's JSON", packet('{"from":"a","is":"ping"}', 'udp'), { replicas }, ['ping', 'ping']],
  ])('on arrows %s', (_claim, event, changes, names) => {
    const { events } = withCallNames(runWith({ 11: event, 12: event }, { calls: [call(10, 12)], ...changes }));
    expect(events.flatMap(({ arrival }) => arrival?.name ?? [])).toEqual(names);
  });
});

it('truncates long bodies, unless the call is in the story or was hit by a fault', () => {
  const request = { body: 'é'.repeat(9_000) };
  const calls = [call(10, 12, { request }), call(13, 15, { request }), call(16, 18, { request, fault: 'waits' })];
  const cut = withShortBodies(runWith({ 15: { story: [] } }, { calls })).activity.calls;
  expect(cut).toEqual([
    { ...calls[0], request: { body: `${'é'.repeat(8_000)}…`, wholeBytes: 18_000 } },
    calls[1],
    calls[2],
  ]);
});

it('collects source locations from calls, stack traces, the story and the violation, in event order', () => {
  const story = [
    {
      text: '',
      mentions: [
        { file: 'told.js', line: 3 },
        { file: '../outside.js', line: 1 },
      ],
    },
  ];
  const run = runWith(
    { 13: { story } },
    {
      calls: [call(12, 14, { place: { file: 'call.js', line: 2 } })],
      output: [{ ...at(11), node: 'a', text: 'at pay (src/pay.ts:1:5) at /etc/other.js:9' }],
      violation: violationAt(15, { seen: 'throws at check.mjs:4' }),
    },
  );
  expect(listPlaces(run).map(({ file, line }) => `${file}:${line}`)).toEqual([
    'src/pay.ts:1',
    'call.js:2',
    'told.js:3',
    'check.mjs:4',
  ]);
});

it.each([
  ['src/a.ts', ['src/a.ts']],
  ['/etc/a.js', []],
  ['src/../../a.js', []],
])('a saved focus in %s adds the files %j', (file, files) => {
  expect(filesOfFocus({ lines: [], nodes: [], focus: { eventIndex: 1, node: 'a', place: { file, line: 1 } } })).toEqual(
    files,
  );
});

it('embeds the violation as escaped HTML, and the content and simulator as compressed data', async () => {
  const content = { summary: '', runs: [shownRun(runWith({}, { violation: violationAt(15, { seen: '<b>' }) }))] };
  const html = renderPage(content, { styles: '', program: '', simulator: 'serve()', notices: '' });
  expect(html).toContain('<dd class="bad">&lt;b&gt;</dd>');
  const data = Array.from(html.matchAll(/"text\/plain" id="\w+">([^<]*)/g), ([, packed]) => unpack(packed!));
  expect(await Promise.all(data)).toEqual([JSON.stringify(content), 'serve()']);
});

it('the page quotes integer keys as Node.js does', () => {
  expect(inspect({ 1: '{ 2: x', b: 3 })).toBe("{ '1': '{ 2: x', b: 3 }");
});
