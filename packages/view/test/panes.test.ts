/** Tests the panes and event details on a service's page. */
import { describe, expect, it } from 'vitest';
import { Details } from '../src/page/details.tsx';
import { Panes } from '../src/page/service/panes.tsx';
import { mount, update } from './support/document.ts';
import { at, call, openState, runWith, violationAt, type RunChanges } from './support/runs.ts';

const place = { file: 'a.js', line: 4 };
const ACTIVITY: RunChanges = {
  calls: [
    call(10, 16, { end: { ...at(16), outcome: 'ECONNRESET', isFailed: true } }),
    call(11, undefined, { node: 'b', target: 'a' }),
    call(12),
    call(14, 16, {
      parent: 'c11',
      transaction: 3,
      fault: 'gets the reply late',
      request: { head: 'accept: json', body: '{"id":7}', wholeBytes: 9_000 },
      place,
      callers: [{ file: 'a.js', line: 1 }],
    }),
  ],
  output: [
    { ...at(11), node: 'b', text: 'listening' },
    { ...at(14), node: 'a', text: 'asking' },
  ],
  crashes: [
    {
      ...at(17),
      node: 'a',
      loss: 'power',
      files: [
        { path: 'count', before: '{"n":12}', after: '{"n":3}' },
        { path: 'new', before: 'x', after: null },
        { path: 'old', before: null, after: 'x' },
        { path: 'cut', before: 'x', after: '' },
        { path: 'safe', before: 'x', after: 'x' },
      ],
    },
  ],
  violation: violationAt(14),
};

function open(changes: RunChanges = {}) {
  const exposed = [{ node: 'a', name: 'stock', value: { pens: 2 } }];
  return openState(runWith({}, { ...ACTIVITY, ...changes }), { exposed, places: [{ ...at(14), ...place }] });
}

async function openPane(title: string, changes: RunChanges = {}) {
  const page = await mount(Panes, { state: await open(changes) });
  await page.click(title);
  expect(page.texts('[aria-selected]')[0]).toContain(title);
  return page.all('div').find(({ values }) => values['role'] === 'tabpanel')!;
}

describe('the panes', () => {
  it('start collapsed, and count search matches', async () => {
    const state = await open();
    const page = await mount(Panes, { state });
    expect(page.lines).toEqual(['Requests 4 Console 2 Source Files 1 Values 1', 'Show']);
    await update(() => state.search('pens'));
    expect(page.texts('[disabled]')).toEqual(['Requests 0', 'Console 0', 'Source 0', 'Files 0']);
    expect(page.texts('mark')).toEqual(['pens']);
  });

  it('list each request with its outcome', async () => {
    const pane = await openPane('Requests');
    expect(pane.lines).toMatchInlineSnapshot(`
      [
        "Event | Nodes | Transaction | Request | Status | Duration",
        "#10 0.100000s | a → b | | GET /10 | ECONNRESET | 60.0 ms",
        "#11 0.110000s | b → a | | GET /11 | still waiting | > 90.0 ms",
        "#12 0.120000s | a → b | | GET /12 | caller exited |",
        "#14 0.140000s | a → b | 3 | GET /14 Fault: a gets the reply late | 200 OK | 20.0 ms",
      ]
    `);
    expect(pane.texts('.bad')).toEqual(['ECONNRESET']);
    await pane.click('GET /11', 'tr');
    expect(pane.texts('.current')).toEqual([expect.stringContaining('GET /11')]);
  });

  it('show output from all processes or just one', async () => {
    const pane = await openPane('Console');
    expect(pane.texts('.text')).toEqual(['listening', 'asking']);
    expect(pane.texts('[aria-selected]')).toEqual(['#14 0.140000s | a | asking']);
    await pane.click('b');
    expect([pane.texts('[aria-pressed]'), pane.texts('.text')]).toEqual([['b'], ['listening']]);
  });

  it('show 150 rows on each side of the selected event', async () => {
    const output = Array.from({ length: 310 }, (_, row) => ({ ...at(row < 153 ? 11 : 18), node: 'a', text: '' }));
    expect((await openPane('Console', { output })).texts('button')).toEqual(['2 earlier', '7 later']);
  });

  it('mark the line of the selected event in the source', async () => {
    const pane = await openPane('Source');
    expect([pane.lines[0], pane.texts('[aria-pressed]'), pane.texts('.current')]).toEqual([
      'a.js',
      ['a.js'],
      ['4 four'],
    ]);
  });

  it('show each file before and after a crash', async () => {
    const pane = await openPane('Files');
    expect(pane.texts('button')).toEqual(['#17 0.170000s a loses power']);
    expect(pane.texts('details')).toMatchInlineSnapshot(`
      [
        "count changed Before {"n": 12 } After {"n": 3 }",
        "new lost Before x After does not exist",
        "old reappeared Before does not exist After x",
        "cut emptied Before x After empty",
        "safe unchanged Before and after x",
      ]
    `);
    expect([pane.texts('del'), pane.texts('ins')]).toEqual([
      ['12', 'x', 'x'],
      ['3', 'x'],
    ]);
    expect(pane.all('[open]')).toHaveLength(4);
  });

  it('fold the unchanged start of a long file', async () => {
    const files = [{ path: 'log', before: `${'x'.repeat(500)}y`, after: 'x'.repeat(500) }];
    const pane = await openPane('Files', { crashes: [{ ...at(17), node: 'a', loss: 'power', files }] });
    expect(pane.texts('pre')[0]).toBe(`300 unchanged characters …${'x'.repeat(200)} y`);
  });

  it('show the exposed values', async () => {
    expect((await openPane('Values')).lines).toEqual(['Exposed values at the violation', 'a stock', '{"pens": 2}']);
  });
});

describe('the details', () => {
  it("show a request's source, timeline and reply, plus the other calls in progress", async () => {
    expect((await mount(Details, { state: await open() })).lines).toMatchInlineSnapshot(`
      [
        "step 14",
        "Event 14 of 14 at 0.140000s",
        "Source",
        "a.js:4",
        "2 two",
        "3 three",
        "4 four",
        "5",
        "6 six",
        "a.js:4 ← a.js:1",
        "Request",
        "a → b · transaction 3 · sent #14 · arrived #15 · ended #16 · for GET /11",
        "GET /14",
        "{"id": 7}",
        "Truncated. The full body is 9,000 bytes.",
        "Headers",
        "accept: json",
        "Fault: a gets the reply late",
        "Reply",
        "200 OK 20.0 ms",
        "done",
        "Output",
        "asking",
        "In progress",
        "#10 GET /10 a → b, later ECONNRESET",
        "#11 GET /11 b → a still waiting",
        "#12 GET /12 a → b caller exited",
        "Packets, connections and timers",
      ]
    `);
  });

  it('list the files damaged by a crash', async () => {
    const state = await open({ calls: [], violation: violationAt(17) });
    expect((await mount(Details, { state })).texts('li')).toEqual([
      'count changed',
      'new lost',
      'old reappeared',
      'cut emptied',
    ]);
  });
});
