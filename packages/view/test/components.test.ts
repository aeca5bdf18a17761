import { signal } from '@preact/signals';
import { describe, expect, it } from 'vitest';
import { Details } from '../src/page/details.tsx';
import { Header } from '../src/page/header.tsx';
import { HoldingsGrid } from '../src/page/grids/holdings-grid.tsx';
import { LogGrid } from '../src/page/grids/log-grid.tsx';
import { RunList } from '../src/page/run-list.tsx';
import { WhatIf } from '../src/page/what-if.tsx';
import { PALETTE } from './support/canvas.ts';
import { mount, update } from './support/document.ts';
import { call, openState, runWith, violationAt } from './support/runs.ts';

const UP = [{ since: 0, kind: 'up' }] as const;
const VOTE = { from: 'b', to: 'a', name: 'vote' };
const NO_DETAILS = { index: 15, changes: [], reasons: [], disk: [], nodes: [] };

describe('the header', () => {
  const controls = { isDark: false, onTheme() {} };

  it('shows the violation and a button that jumps to it', async () => {
    const state = await openState(runWith({}, { violation: violationAt(15) }), {
      focus: { eventIndex: 12, node: 'a' },
    });
    const page = await mount(Header, { state, ...controls });
    expect(page.lines).toMatchInlineSnapshot(`
      [
        "Violated: safety",
        "Expected",
        "one leader",
        "Seen",
        "two leaders",
        "Back Next",
        "Story Causes Everything",
        "Look here #12 Violation #15 Dark Keys",
        "shop, seed 7 barksim run shop",
      ]
    `);
    await page.click('Violation');
    await page.click('Causes');
    expect([state.event.value!.index, page.texts('[aria-pressed]')]).toEqual([15, ['Causes']]);
  });

  it('shows the scenario description for a passing run', async () => {
    const page = await mount(Header, { state: await openState(runWith()), ...controls });
    expect(page.lines.slice(0, 2)).toEqual(['No violation shop', 'A shop']);
  });
});

describe('the event list', () => {
  const events = { 11: { kind: 'fault', story: [{ text: 'a crashes' }] }, 18: { story: [{ text: 'b repeats #13' }] } };

  async function open(calls = [] as ReturnType<typeof call>[]) {
    const focus = { eventIndex: 15, node: 'a', place: { file: 'a.js', line: 3 } };
    const details = [{ ...NO_DETAILS, nodes: ['leader, term 2', ''] }];
    const state = await openState(runWith(events, { violation: violationAt(18), calls }), { focus, details });
    return { state, page: await mount(RunList, { state, palette: signal(PALETTE) }) };
  }

  it('shows the story, the focus and the violation, with gaps between them', async () => {
    const { page } = await open();
    expect(page.lines).toMatchInlineSnapshot(`
      [
        "a leader",
        "b",
        "#11 0.110000s a crashes",
        "+3 3 timer",
        "#15 0.150000s Look here step 15",
        "+2 2 timer",
        "#18 0.180000s Violation b repeats #13",
        "+1 1 timer",
      ]
    `);
    expect(
      page
        .all('.event')
        .map(
          ({ values, style }) =>
            `${values['class']}; ${style.cssText.replaceAll(/[\d.]+/g, (size) => Number(size).toFixed(0))}`,
        ),
    ).toMatchInlineSnapshot(`
      [
        "event fault; top: 0px; height: 25px; padding-left: 472px",
        "event minor marked; top: 37px; height: 25px; padding-left: 472px",
        "event violation; top: 74px; height: 25px; padding-left: 472px",
      ]
    `);
  });

  it("counts the requests in a service's gaps", async () => {
    const { page } = await open([call(12), call(14), call(16)]);
    expect(page.texts('.gap')).toEqual(['+3 3 events, 2 requests', '+2 2 events, 1 request', '+1 1 event']);
  });

  it('follows a link to another event', async () => {
    const { page } = await open();
    await page.click('#13', '.link');
    expect(page.texts('[aria-selected]')).toEqual(['#13 0.130000s step 13']);
  });

  it('opens at the focus, and scrolls to the selected event', async () => {
    const { page, state } = await open();
    const list = page.childNodes[0]!;
    const tops = [list.scrollTop];
    for (const index of [18, 15]) {
      await update(() => state.goTo(index));
      tops.push(list.scrollTop);
    }
    expect(tops.map(Math.round)).toEqual([37, 43, 21]);
  });
});

describe('the event details', () => {
  it('show the changes, causes, message and node state', async () => {
    const details = {
      index: 15,
      changes: [{ path: 'term', before: '1', after: '2' }],
      reasons: [{ index: 12, relation: 'b sent it' }],
      nodes: ['leader', ''],
      payload: 'yes',
      state: { vote: null, peers: [1], log: ['the first long entry', 'the second long entry'] },
      disk: ['cells', 'term: 1'],
    };
    const run = runWith(
      { 15: { kind: 'message', node: 'a', arrival: VOTE, output: 'elected' } },
      { violation: violationAt(15) },
    );
    const page = await mount(Details, { state: await openState(run, { details: [details] }) });
    expect(page.lines).toMatchInlineSnapshot(`
      [
        "step 15",
        "Event 15 of 15 at 0.150000s: vote from b",
        "Output",
        "elected",
        "Changes in a",
        "term | 1 2",
        "Depends on",
        "#12 step 12 b sent it",
        "Nodes",
        "a leader",
        "Message",
        ""yes"",
        "a state",
        "vote null",
        "peers [1]",
        "log 2 entries",
        "0 "the first long entry"",
        "1 "the second long entry"",
        "a disk",
        "cells",
        "term: 1",
      ]
    `);
  });

  it('omit empty sections', async () => {
    const page = await mount(Details, { state: await openState(runWith({ 10: { type: 'tick' } })) });
    expect(page.lines).toEqual(['step 10', 'Event 10 of 19 at 0.100000s: timer tick']);
  });

  it.each([
    [{ kind: 'fault', type: 'pause' }, ['this fault had not occurred']],
    [{ kind: 'fault', type: 'crash' }, []],
    [{ kind: 'start' }, []],
    [{ kind: 'sync', node: 'a' }, ['a had crashed here']],
    [{ node: 'a' }, ['this timer had not fired', 'it had fired 0.2 s later', 'a had crashed here']],
    [{ node: 'a', arrival: VOTE }, ['this message had been lost', 'it had arrived 0.2 s later', 'a had crashed here']],
  ])('for %j offer the what-if changes %j', async (event, questions) => {
    const faults = [
      { kind: 'pause', position: 0, atMicros: 100_000, untilMicros: null, nodes: [], isPartition: false },
    ];
    const state = await openState(runWith({ 10: event }, { faults }));
    const page = await mount(WhatIf, { state, event: state.event.value! });
    expect(page.texts('button')).toEqual(questions.map((question) => `… ${question}?`));
  });
});

describe('the page for a Raft run that overwrites a committed entry', () => {
  const log = { firstIndex: 2, snapshotIndex: 1, spans: [[1, 3]], commitIndex: 3 } as const;
  const before = { role: 'leader', term: 1, vote: 'a', stored: { term: 1, vote: 'a' }, log };
  const overwritten = {
    ...log,
    spans: [
      [1, 2],
      [2, 3],
    ],
    commitIndex: 2,
    storedIndex: 2,
  } as const;
  const after = { ...before, role: 'follower', term: 2, vote: null, log: overwritten };
  const entry = { type: 'entry', index: 3, node: 'a' };
  const RUN = runWith(
    { 13: { story: [{ text: 'b loses entry 3', isLostWrite: true }] } },
    {
      replicas: [
        [
          { since: 0, replica: before },
          { since: 15, replica: after },
        ],
        [{ since: 0, replica: { ...before, role: 'follower' } }],
      ],
      phases: [UP, [...UP, { since: 13, kind: 'down' }]],
      splits: [{ since: 14, sides: [[0], [1]], cuts: [[0, 1]] }],
      violation: violationAt(15, { about: [entry], evidence: 12 }),
    },
  );

  it('shows the log before and after, and marks state that is not on disk', async () => {
    const page = await mount(LogGrid, { state: await openState(RUN) });
    expect(page.lines).toMatchInlineSnapshot(`
      [
        "After #15 term vote commit | 1 | 2 | 3",
        "a before 1 a 3 | S | 1 | 1",
        "a A follower 2 disk: 1 none disk: a 2 | S | 1 | 2",
        "b B down follower 1 a 3 | S | 1 | 1",
        "Partition A a B b A cannot reach B",
        "Each cell shows the entry's term. committed not committed not on disk S in the snapshot",
      ]
    `);
    expect(page.texts('ins')).toEqual(['2', 'none', '2']);
    expect(page.texts('.marked')).toEqual(['3', '1', '2']);
    expect(page.texts('.commit-index')).toEqual(['1', '1', '1']);
    expect(page.texts('.folded')).toEqual([]);
    expect(page.all('tr').map(({ values }) => values['class'])).toEqual([undefined, 'earlier', 'up involved', 'down']);
  });

  it('shows an unmarked grid at an earlier event', async () => {
    const state = await openState(RUN);
    state.goTo(11);
    expect((await mount(LogGrid, { state })).lines).toMatchInlineSnapshot(`
      [
        "After #11 term vote commit | 1 | 2 | 3",
        "a leader 1 a 3 | S | 1 | 1",
        "b follower 1 a 3 | S | 1 | 1",
        "Each cell shows the entry's term. committed not committed S in the snapshot",
      ]
    `);
  });

  it('links to the conflicting event and to lost writes', async () => {
    const state = await openState(RUN, { details: [{ ...NO_DETAILS, nodes: ['follower', ''] }] });
    expect((await mount(Details, { state })).all('section')[0]!.lines).toMatchInlineSnapshot(`
      [
        "Nodes involved",
        "a follower",
        "Conflicts with",
        "#12 step 12",
        "Lost in a crash",
        "#13 b loses entry 3",
      ]
    `);
  });
});

it('the chunk grid shows versions, leases and corruption', async () => {
  const first = { item: 'chunk 1', version: 2, leaseHolder: 'a' };
  const held = [
    [first],
    [
      { ...first, version: 1 },
      { item: 'chunk 2', version: 1, isCorrupt: true },
    ],
  ];
  const holdings = held.map((items) => [{ since: 0, holdings: items }]);
  const run = runWith(
    {},
    {
      holdings,
      phases: [UP, [{ since: 0, kind: 'paused' }]],
      violation: violationAt(15),
    },
  );
  const page = await mount(HoldingsGrid, { state: await openState(run) });
  expect(page.lines).toMatchInlineSnapshot(`
    [
      "After #15 | chunk 1 | chunk 2",
      "a | v2 lease |",
      "b paused | v1 → a | v1 corrupt",
      "claims the lease older version corrupt",
    ]
  `);
  expect(page.all('.involved')[0]!.texts('.leased')).toEqual(['v2 lease']);
});
