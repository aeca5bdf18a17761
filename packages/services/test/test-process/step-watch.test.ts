/** Tests `StepWatch` by feeding it requests and changing the database tables directly. */
import type { ProcessState } from '@barksim/processes';
import { addCounts } from '@barksim/sim-core';
import { outcomeOfReply } from '@barksim/wire';
import { beforeAll, describe, expect, it } from 'vitest';
import { StepWatch } from '../../src/test-process/step-watch.ts';
import { createState, placeProcess } from '../support/scripted-machine.ts';
import { ScriptedProcess, subjectsOf } from '../support/scripted-process.ts';

/** A route, its status (0 for no response), and the tables that it adds a row to. */
type Request = readonly [route: string, status: number, ...tables: string[]];

let state: ProcessState;

beforeAll(async () => void (state = await createState()));

/** Runs each step once. */
function play(steps: Readonly<Record<string, readonly Request[]>>, options: object = {}) {
  const tables: Record<string, object[]> = { notes: [], sessions: [], log: [] };
  const database = Object.assign(new ScriptedProcess().guest, { nodeId: 1, device: { readTables: () => tables } });
  placeProcess(state, database);
  const { guest, watched, findings } = new ScriptedProcess();
  let counts: any = {};
  guest.use = (work: () => unknown) => work();
  guest.probe.stateOf = (node: number) => (node === 1 ? state : undefined);
  guest.probe.count = (added: object) => (counts = addCounts(counts, added));
  const names = Object.keys(steps);
  const watch = new StepWatch(guest, {
    steps: [],
    mustSucceed: names,
    mustWrite: names,
    canRecover: true,
    ...options,
  } as never);
  for (const [step, requests] of Object.entries(steps)) {
    watch.begin(step);
    for (const [kind, status, ...changed] of requests) {
      const http = { gist: ' no\n way' };
      watched.onRequest!({ kind, http, describe: () => ({ request: { body: 'text=notes' } }) } as never);
      if (status > 0) Object.assign(http, { status, outcome: outcomeOfReply({ status }) });
      for (const table of changed) tables[table]!.push({ text: table });
    }
  }
  function finish() {
    watch.finish();
    return { ...counts, warnings: subjectsOf(findings) };
  }
  return { watch, finish };
}

describe('a step', () => {
  it.each<[string, Request[], boolean]>([
    ['sends nothing', [], false],
    ['is redirected without a change', [['POST bank/form', 302]], false],
    ['is redirected after a change', [['POST bank/form', 302, 'notes']], true],
    [
      'also sends a request that stores nothing',
      [
        ['POST bank/form', 302, 'notes'],
        ['GET bank/notes', 200],
      ],
      true,
    ],
    [
      'changes only what a read changes too',
      [
        ['GET bank/notes', 200, 'log'],
        ['POST bank/form', 302, 'log'],
      ],
      false,
    ],
    [
      'changes only what a refusal changes too',
      [
        ['PUT bank/a', 401, 'log'],
        ['POST bank/form', 302, 'log'],
      ],
      false,
    ],
    [
      'changes what another write changes too',
      [
        ['PUT bank/a', 200, 'notes'],
        ['POST bank/form', 302, 'notes'],
      ],
      true,
    ],
  ])('counts as storing data only if its redirect has a distinct effect: it %s', (_what, submit, hasStored) => {
    expect(play({ submit }).watch.hasStored()).toBe(hasStored);
  });

  it('is unproven if its route never works or stops responding', () => {
    const steps = {
      write: [['PUT bank/a', 200]],
      intrude: [['PUT bank/a', 401]],
      mistype: [['PUT bank/b', 404]],
      flood: [['PUT bank/a', 429]],
    } as const;
    expect(play(steps).watch.listUnproven()).toEqual(['mistype', 'flood']);
    expect(play(steps, { canRecover: false }).watch.listUnproven()).toEqual(['mistype']);
    expect(play(steps, { steps: [{ name: 'mistype', request: 1 }] }).watch.listUnproven()).toEqual(['flood']);
  });

  it('is counted with its statuses, its effects and its failing routes', () => {
    const { steps, databases } = play({
      use: [
        ['PUT bank/a', 201, 'notes'],
        ['POST bank/b', 302],
        ['GET bank/c', 0],
      ],
    }).finish();
    expect(databases).toEqual({ bank: 1 });
    expect(steps.use).toEqual({
      responses: {
        'PUT bank/a': { 201: 1 },
        'POST bank/b': { '302 without changing data': 1 },
        'GET bank/c': { 'no reply': 1 },
      },
      effects: { sends: 0, changes: 1 },
      succeeded: { 'PUT bank/a': 1 },
      failing: { 'POST bank/b': { 'no way': 1 }, 'GET bank/c': { 'no way': 1 } },
      stalled: {},
    });
  });
});

it.each<[Record<string, Request[]>, string[]]>([
  [
    { write: [['PUT bank/a', 200, 'notes']], search: [['POST bank/b', 200]] },
    ['warning: the step search changes no data'],
  ],
  [{ write: [['PUT bank/a', 200, 'notes']], read: [['GET bank/b', 200]] }, []],
  [{ write: [['PUT bank/a', 200, 'notes']], logIn: [['POST bank/b', 200, 'sessions']] }, []],
  [{ search: [['POST bank/b', 200]] }, []],
  [{ submit: [['POST bank/form', 302, 'sessions']] }, ['warning: each write is redirected']],
  [{ submit: [['POST bank/form', 302, 'notes']] }, []],
])('the writes of %j get the warnings %j', (steps, warnings) => {
  expect(play(steps).finish().warnings).toEqual(warnings);
});
