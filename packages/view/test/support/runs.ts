/** Small handwritten runs, and pages that show them. Events are 10 ms apart. */
import type { EventMoment, OverviewEvent, RunCall, RunOverview } from '@barksim/debugger';
import type { ReportedViolation } from '@barksim/sim-core';
import type { PrecomputedRun, ShownRun } from '../../src/page/page-content.ts';
import { showPrecomputed } from '../../src/page/simulator-client.ts';
import { PageState } from '../../src/page/state.ts';
import type { SavedRun } from '../../src/simulator/simulator.ts';

export const at = (eventIndex: number): EventMoment => ({ eventIndex, atMicros: eventIndex * 10_000 });

export type Events = Readonly<Record<number, Partial<OverviewEvent>>>;
export type RunChanges = Partial<RunOverview & Omit<RunOverview['activity'], 'holdings'>>;

/** Builds a run with events 10 to 19 on nodes `a` and `b`. As in a long run, indexes differ from array positions. */
export function runWith(events: Events = {}, changes: RunChanges = {}): RunOverview {
  const { calls = [], output = [], crashes = [] } = changes;
  return {
    nodeNames: ['a', 'b'],
    events: Array.from({ length: 10 }, (_, position) => {
      const index = 10 + position;
      const sentences = [{ text: `step ${index}` }];
      const { atMicros } = at(index);
      return {
        index,
        atMicros,
        kind: 'timer',
        sentences,
        isMinor: true,
        losses: [],
        routineLosses: [],
        ...events[index],
      };
    }),
    phases: [[], []],
    replicas: [],
    holdings: [],
    operations: [],
    faults: [],
    splits: [],
    storyNodes: [],
    lastSent: [],
    activity: { calls, output, crashes, exits: [] },
    violation: null,
    endMicros: 200_000,
    ...changes,
  };
}

export function violationAt(index: number, changes: Partial<ReportedViolation> = {}): ReportedViolation {
  return { property: 'safety', expected: 'one leader', seen: 'two leaders', nodes: ['a'], ...at(index), ...changes };
}

/** Returns a request from `a` to `b`, which arrives in the next event. */
export function call(start: number, end?: number, changes: Partial<RunCall> = {}): RunCall {
  return {
    id: `c${start}`,
    node: 'a',
    target: 'b',
    protocol: 'http',
    title: `GET /${start}`,
    kind: 'GET b/*',
    replies: 'status',
    request: { body: '' },
    start: at(start),
    arrival: at(start + 1),
    ...(end !== undefined && { end: { ...at(end), outcome: '200 OK', isFailed: false, reply: { body: 'done' } } }),
    ...changes,
  };
}

export function shownRun(run: RunOverview, changes: Partial<PrecomputedRun> = {}): ShownRun {
  return {
    title: 'Smallest run',
    name: 'shop, seed 7',
    saved: { scenario: 'shop', events: 19, ...(run.violation && { violation: run.violation }) } as SavedRun,
    command: 'barksim run shop',
    sources: [{ file: 'a.js', text: 'one\n  two\n    three\n  four\n\n  six\nseven\n' }],
    precomputed: { run, details: [], places: [], exposed: [], ...changes },
  };
}

export async function openState(run: RunOverview, changes: Partial<PrecomputedRun> = {}): Promise<PageState> {
  const runs = [shownRun(run, changes)];
  const state = new PageState({ summary: 'A shop', runs }, showPrecomputed(runs));
  await state.openTab(0);
  return state;
}
