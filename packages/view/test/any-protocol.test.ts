/** Tests the field grid and operation bars on a protocol that has no narrator. */
import { defineScenario, linearizable, program } from '@barksim/authoring';
import { keyValue } from '@barksim/checkers';
import { buildOverview, describeNodes, detailsOf, RunModel, type RunOperation } from '@barksim/debugger';
import { failureOf, runSeed, Timeline } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { precomputeRun } from '../src/html/precompute-run.ts';
import { FieldGrid } from '../src/page/grids/field-grid.tsx';
import { arrangeEntries, contentAt } from '../src/page/grids/fields.ts';
import { chartAt, listBars } from '../src/page/operations/chart.ts';
import { OperationBars } from '../src/page/operations/operation-bars.tsx';
import { mount, update } from './support/document.ts';
import { openState, runWith } from './support/runs.ts';

/** A server that never replicates its writes, even though the client reads from a different server. */
const server = program<{ log: any[]; role: string; silence: number }, any>({
  start(node) {
    node.after('2ms', 'tick');
    return { log: [], role: 'idle', silence: 0 };
  },
  timers: {
    tick(state, node) {
      state.silence += 1;
      node.after('2ms', 'tick');
    },
  },
  on: {
    put(state, { id, key, value }, from, node) {
      Object.assign(state, { role: 'writer', silence: 0 });
      state.log.push({ key, value });
      node.send(from, { type: 'answer', id });
    },
    get(state, { id, key }, from, node) {
      node.send(from, { type: 'answer', id, result: state.log.findLast((entry) => entry.key === key)?.value });
    },
  },
});
/** Writes x five times and y once, and then reads y. */
const client = program<{ id: number; operation: number }, any>({
  records: keyValue(),
  start(node) {
    node.after('20ms', 'next');
    return { id: 0, operation: 0 };
  },
  timers: {
    next(state, node) {
      state.id += 1;
      const f = state.id > 6 ? 'get' : 'put';
      const details = { key: state.id < 6 ? 'x' : 'y', ...(f === 'put' && { value: `v${state.id}` }) };
      state.operation = node.history.invoke({ f, ...details });
      node.send(node.group('server')[f === 'put' ? 0 : 1]!, { type: f, id: state.id, ...details });
      if (f === 'put') node.after('20ms', 'next');
    },
  },
  on: { answer: (state, { result = null }, _from, node) => node.history.ok(state.operation, result) },
});
const storeOf = (servers: number) =>
  defineScenario({
    name: 'store',
    duration: '300ms',
    nodes: { server: [servers, server], client },
    faults: [],
    checks: [linearizable()],
  });

const SEED = 'no-faults';
const scenario = storeOf(2);
const failure = failureOf(scenario, runSeed(scenario, SEED))!;
const precomputed = precomputeRun(scenario, failure, () => {}).precomputed!;

describe('the grid', () => {
  it("shows the servers' fields and logs, but not the tick counter", async () => {
    const state = await openState(precomputed.run, precomputed);
    const page = await mount(FieldGrid, { state });
    await update(() => state.goToViolation());
    expect(page.lines).toEqual([
      `After #${state.event.value!.index} | role | log [0–3] | [4] | [5]`,
      'server1 | writer | | x v5 | y v6',
      'server2 | idle | | |',
    ]);
    await update(() => state.goTo(0));
    expect(page.lines).toEqual(['After #0 | role | log', 'server1 | idle |', 'server2 | idle |']);
  });

  it('is the same whether computed on demand or precomputed', () => {
    const timeline = new Timeline(scenario, SEED);
    const { run, fields } = buildOverview(new RunModel(timeline), () => undefined);
    const write = run.events.find(({ type }) => type === 'put')!;
    for (const index of [0, write.index, write.index + 1]) {
      const [single, whole] = [fields!.tablesAt(timeline.worldAt(index)), precomputed.fields!.tables].map(([table]) =>
        table!.rows.map(({ changes }) => changes.map((ofField) => contentAt(ofField!, index))),
      );
      expect(single).toEqual(whole);
    }
  });

  it.each([
    [['lock', 'start', 'commit'], 'lock null, start 1, commit 2'],
    [['', '', ''], '[null, 1, 2]'],
  ])('says what the values in a cell are, if their names are %j', (names, label) => {
    const parts = ['null', '1', '2'].map((text, at) => ({ name: names[at]!, text, isString: false }));
    const content = contentAt([{ since: 0, key: 'x', value: { text: '[null, 1, 2]', parts } }], 1);
    expect(arrangeEntries([content])).toMatchObject([{ cells: [{ label }] }]);
  });

  it('folds long logs, and labels their first conflict with the part that differs', () => {
    const logOf = (lastBallot: string) =>
      Array.from({ length: 500 }, (_, key) => {
        const text = key < 300 ? '1' : lastBallot;
        const words = ['put', 'x', 'a'].map((word) => ({ name: word, text: word, isString: true }));
        return { since: 0, key, value: { text, parts: [{ name: 'ballot', text, isString: false }, ...words] } };
      });
    expect(arrangeEntries(['1', '2'].map((ballot) => contentAt(logOf(ballot), 1)))).toMatchObject([
      { first: 0, last: 299, cells: [{ variant: 0 }, { variant: 0 }] },
      { first: 300, last: 300, cells: [{ label: 'ballot 1: put x a' }, { label: 'ballot 2: put x a' }] },
      { first: 301, last: 499, cells: [{ variant: 0 }, { variant: 1 }] },
    ]);
  });
});

it('masks a disk cell with a sensitive name', () => {
  const keeper = program({
    start(node) {
      node.after('1ms', 'save');
      return {};
    },
    timers: { save: (_state, node) => node.disk.cell('apiKey').write('k7Qz') },
  });
  const model = new RunModel(new Timeline(defineScenario({ name: 'keeper', nodes: { keeper }, faults: [] }), SEED));
  expect(describeNodes(model, model.timeline.worldAt(1), 'keeper').disk).toContain("  cell apiKey  '****'");
});

it('masks a changed field with a sensitive name', () => {
  const keeper = program({
    start(node) {
      node.after('1ms', 'rotate');
      return { password: 'old-k7Qz' };
    },
    timers: { rotate: (state) => void (state.password = 'new-k7Qz') },
  });
  const model = new RunModel(new Timeline(defineScenario({ name: 'keeper', nodes: { keeper }, faults: [] }), SEED));
  const world = model.timeline.worldAt(1);
  const { changes } = detailsOf(model, describeNodes(model, world, 'keeper'), world.results.secrets.mask);
  expect(changes).toEqual([{ path: 'password', before: "'********'", after: "'********'" }]);
});

it('lists the marked node first in a large cluster', () => {
  const model = new RunModel(new Timeline(storeOf(20), SEED, { untilMicros: 60_000 }));
  const { index, atMicros } = buildOverview(model, () => undefined).run.events.find(({ node }) => node === 'server17')!;
  const { fields } = buildOverview(model, () => [{ eventIndex: index, atMicros, text: 'ticks', isMarked: true }]);
  expect(fields!.tablesBetween(1, 1)[0]!.rows[0]!.node).toBe(16);
});

it("limits a large cluster to 12 rows, including the event's node", () => {
  const model = new RunModel(new Timeline(storeOf(20), SEED, { untilMicros: 60_000 }));
  const { run, fields } = buildOverview(model, () => undefined);
  const { index } = run.events.find(({ node }) => node === 'server20')!;
  const { rows } = fields!.tablesBetween(index, index)[0]!;
  expect([rows.length, rows.at(-1)!.node]).toEqual([12, 19]);
});

describe('the bars', () => {
  it('highlight the operations in the violation, and link to their end and start', async () => {
    const state = await openState(precomputed.run, precomputed);
    const page = await mount(OperationBars, { state });
    expect(page.texts('.conflicting')).toMatchInlineSnapshot(`
      [
        "op6: put key "y" "v6" → ok",
        "op7: get key "y" → nil",
      ]
    `);
    expect(failure.violation.about).toHaveLength(page.all('.conflicting').length);
    const { call, start, end } = precomputed.run.operations.find(({ isConflicting }) => isConflicting)!;
    await page.click(call, '.conflicting');
    expect(state.event.value!.index).toBe(end);
    await page.click(call, '.conflicting');
    expect(state.event.value!.index).toBe(start);
  });

  const read: RunOperation = { client: 'a', call: 'read', start: 11, outcome: 'open', isConflicting: false };

  it('are limited to conflicting and nearby operations in a long run', () => {
    const operations = Array.from({ length: 1_000 }, (_, at) => ({
      ...read,
      start: 10 * at,
      end: 10 * at + 10,
      isConflicting: at === 1,
    }));
    const { rows } = chartAt(listBars(runWith({}, { operations })), 5_005, 500, () => 100);
    expect(rows.map((row) => row.map(({ start }) => start))).toEqual([[10, 4_990, 5_000, 5_010]]);
  });

  it('end when their client crashes', () => {
    const run = runWith(
      {},
      { operations: [read, { ...read, client: 'b' }], phases: [[{ since: 14, kind: 'down' }], []] },
    );
    expect(listBars(run).map(({ to }) => to)).toEqual([14, Infinity]);
  });
});
