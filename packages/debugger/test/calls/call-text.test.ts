/** How the terminal, the screen and editors show calls. */
import { describe, expect, it } from 'vitest';
import { describeStep } from '../../src/calls/call-text.ts';
import { describeCall } from '../../src/model/call-sentences.ts';
import { findSteps, searchCalls } from '../../src/model/find-calls.ts';
import { PLAIN } from '../../src/rendering/palette.ts';
import { CallList } from '../../src/screen/call-list.ts';
import type { CommandContext } from '../../src/session/command.ts';
import { CALLS } from '../../src/session/commands/calls.ts';
import { at, call, failed, fileCall, ok, place, runOf } from './activity.ts';

const style = { palette: PLAIN, width: 80 };
const request = { head: 'accept: json', body: '{"item":"pen"}', wholeBytes: 900 };
const run = runOf({
  calls: [
    call(1, 'POST /orders', {
      ...ok(6, '{"id":7}'),
      arrival: at(2),
      request,
      place: place(2, 'package.json'),
      callers: [place(9)],
    }),
    fileCall(3, 'write orders', { parent: 'c1', transaction: 4 }),
    call(4, `GET /${'x'.repeat(60)}`, { ...failed(5), arrival: undefined, fault: 'loses the request' }),
    call(8, 'gets news', { isPushed: true }),
    call(101, 'GET /again'),
  ],
});
const { activity } = run;

function type(line: string, position: number, model = run): string[] {
  const [name, ...words] = line.split(' ');
  const context = { cursor: { model, position }, style } as unknown as CommandContext;
  return CALLS.find(({ usage }) => usage.startsWith(`${name} `))!.run(context, words, line) as string[];
}

describe('the terminal', () => {
  it('lists the calls up to the violation, within its width', () => {
    expect(type('calls', 3)).toMatchInlineSnapshot(`
      [
        "  id   start  nodes      call                               outcome     took",
        "  c1   #1     app -> db  POST /orders                       200         500.0 ms",
        "> c3   #3     db         write orders                       ok",
        "  c4!  #4     app -> db  GET /xxxxxxxxxxxxxxxxxxxxxxxxxxx…  ECONNRESET  100.0 ms",
        "  c8   #8     app <- db  gets news                          no reply",
        "  and 1 after the violation: type \`goto end\` to see them",
      ]
    `);
  });

  it('lists 30 calls around the current one', () => {
    const rows = type('calls', 20, runOf({ calls: Array.from({ length: 50 }, (_, index) => call(index, 'GET /')) }));
    expect([rows[16]!.slice(0, 5), rows[31]]).toEqual(['> c20', '  and 5 earlier and 15 later calls']);
  });

  it('shows a call in full', () => {
    expect([...type('call', 6), ...type('call c3', 0), ...type('call', 7)]).toMatchInlineSnapshot(`
      [
        "c1  app -> db  POST /orders",
        "  start    #1  0.100000s",
        "  arrival  #2  0.200000s",
        "  end      #6  0.600000s  200, after 500.0 ms",
        "  source   package.json:2  "name": "@barksim/debugger",",
        "request",
        "  {"item": "pen"}",
        "  Truncated. The full body is 900 bytes.",
        "  accept: json",
        "reply",
        "  {"id": 7}",
        "callers",
        "  app.js:9  ",
        "c3  db  write orders",
        "  start     #3  0.300000s",
        "  end       #3  0.300000s  ok",
        "  part of   transaction 4",
        "  handling  c1  POST /orders from app",
        "c4  app -> db  GET /xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx",
        "  start    #4  0.400000s",
        "  arrival  none",
        "  end      #5  0.500000s  ECONNRESET, after 100.0 ms",
        "  fault    app loses the request",
      ]
    `);
  });

  it('explains why there is no call to show', () => {
    expect([...type('call', 0), ...type('calls nothing', 0)]).toEqual([
      'No call has started yet.',
      'No call matches: nothing.',
    ]);
    expect(() => type('call c2', 0)).toThrow("unknown call 'c2': expected c1 to c101");
  });

  it.each([
    [1, 'c1  app calls db: POST /orders (package.json:2)'],
    [2, 'c1  db receives POST /orders'],
    [3, 'c3  db: write orders -> ok'],
    [6, 'c1  app: POST /orders -> 200'],
    [8, 'c8  app gets news'],
  ])('shows in event %i: %s', (event, text) => {
    expect(findSteps(activity, event).map((step) => describeStep(step, style))).toEqual([text]);
  });
});

it.each([
  [[], 'c1 c4 c8 c101'],
  [['ORDERS'], 'c1 c3'],
  [['orders', 'pen'], 'c1'],
  [['failed'], 'c4'],
  [['fault'], 'c4'],
  [['no reply'], 'c8 c101'],
])('a search for %j finds %s', (words, ids) => {
  expect(
    searchCalls(activity, words)
      .map(({ id }) => id)
      .join(' '),
  ).toBe(ids);
});

it('describes both the arrival and the completion of a request', () => {
  const calls = [
    call(1, 'GET /a', ok(2)),
    call(3, 'GET /b', { ...failed(4), arrival: undefined }),
    call(5, 'raw', { replies: 'unknown' }),
  ];
  expect(calls.flatMap(describeCall).map(({ text }) => text)).toEqual([
    'db receives GET /a from app',
    'app receives 200 from db for GET /a',
    'app gets no response to GET /b from db: ECONNRESET',
  ]);
});

describe('the call list on the screen', () => {
  it.each<[string, (list: CallList) => void, string]>([
    ['moves down', (list) => list.moveBy(1), 'c4'],
    ['stops at the last call', (list) => list.moveBy(99), 'c101'],
    ['stops at the first call', (list) => list.moveBy(-99), 'c1'],
    ['goes to the request that is being handled', (list) => list.follow('parent'), 'c1'],
    ['stays on a call that has no child calls', (list) => list.follow('child'), 'c3'],
    ['selects the last call before an event', (list) => list.selectAt(7), 'c4'],
  ])('%s', (_claim, act, id) => {
    const list = new CallList(activity, 3);
    act(list);
    expect(list.selected.id).toBe(id);
  });

  it('centers the selected call', () => {
    expect(new CallList(activity, 4).draw(3, 80, PLAIN).map((row) => row.slice(0, 3))).toEqual([
      ' id',
      ' c3',
      '›c4',
      ' c8',
    ]);
  });
});
