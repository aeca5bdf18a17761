import { describe, expect, it } from 'vitest';
import type { PageState } from '../src/page/state.ts';
import { at, call, openState, runWith, violationAt } from './support/runs.ts';

const shownIn = (state: PageState): number[] =>
  state.run.value.events.filter((_, position) => state.isShown.value[position]).map(({ index }) => index);

describe('the page', () => {
  const EVENTS = { 12: { story: [{ text: 'a votes' }] }, 14: { cause: 11 }, 16: { cause: 14 } };
  const RUN = runWith(EVENTS, { violation: violationAt(18) });
  const focus = { eventIndex: 14, node: 'a' };

  it('opens at the focus, falling back to the violation and then the first row', async () => {
    const states = [await openState(RUN, { focus }), await openState(RUN), await openState(runWith(EVENTS))];
    expect(states.map(({ event }) => event.value!.index)).toEqual([14, 18, 12]);
  });

  it.each<[string, (state: PageState) => void, number, number[]]>([
    ['steps to the next row', (state) => state.step(1, true), 18, [12, 14, 18]],
    ['steps to the previous row', (state) => state.step(-1, true), 12, [12, 14, 18]],
    ['steps into a gap', (state) => state.step(1, false), 15, [12, 14, 15, 18]],
    ['goes to the cause', (state) => state.goToCause(), 11, [11, 12, 14, 18]],
    ['goes to the effect', (state) => state.goToEffect(), 16, [12, 14, 16, 18]],
    ['goes to the violation', (state) => state.goToViolation(), 18, [12, 14, 18]],
    ['ignores a jump to before the first event', (state) => state.goTo(3), 14, [12, 14, 18]],
    ['stops at the last event', (state) => state.goTo(99), 19, [12, 14, 18, 19]],
    ['opens a gap', (state) => state.openGap(5, 7), 14, [12, 14, 15, 16, 17, 18]],
    ['shows causes', (state) => state.setLevel('causes'), 14, [11, 12, 14, 18]],
    ['searches case-insensitively', (state) => state.search('VOTES'), 14, [12]],
  ])('%s', async (_claim, act, selected, shown) => {
    const state = await openState(RUN, { focus });
    act(state);
    expect([state.event.value!.index, shownIn(state)]).toEqual([selected, shown]);
  });

  it.each([
    ['step', 15],
    ['votes', 12],
    ['nothing', 14],
  ])('finds the next match for "%s" at event %i', async (query, index) => {
    const state = await openState(RUN, { focus });
    state.search(query);
    state.selectMatch();
    expect(state.event.value!.index).toBe(index);
  });

  it('reports that a precomputed run cannot be branched', async () => {
    const state = await openState(RUN);
    await state.branch({ action: 'drop', event: 12 });
    expect(state.problem.value).toBe('Simulator error: this page does not include the simulator');
    expect([state.isBusy.value, state.isAboutCalls.value]).toEqual([false, false]);
  });
});

describe("a service's page", () => {
  const line = (number: number) => ({ file: 'a.js', line: number });
  const calls = [
    call(11, 13, { place: line(1) }),
    call(13, 17, { place: line(2), callers: [line(3)], fault: 'waits' }),
    call(18),
  ];
  const output = [{ ...at(18), node: 'a', text: 'ready', place: line(4) }];
  const places = [
    { ...at(10), ...line(3) },
    { ...at(13), ...line(3) },
    { ...at(16), ...line(6) },
  ];
  const open = () =>
    openState(runWith({ 15: { node: 'a', faultedCalls: ['GET b/*'] } }, { calls, output }), { places });

  it.each([
    [11, 'c11', 1],
    [12, 'c11', 1],
    [13, 'c13', 2],
    [15, 'c13', 2],
    [16, undefined, 6],
    [18, 'c18', 4],
    [19, 'c18', undefined],
  ])('at event %i selects call %s and line %s', async (index, id, number) => {
    const { service } = await open();
    service.select(index);
    expect([service.call.value?.id, service.place.value?.line]).toEqual([id, number]);
  });

  it.each([
    [11, 1, 'c13'],
    [13, -1, 'c11'],
    [16, 1, 'c18'],
    [16, -1, 'c13'],
    [18, 1, 'c18'],
  ] as const)('steps from event %i by %i to the call %s', async (index, direction, id) => {
    const { service } = await open();
    service.select(index);
    service.stepCall(direction);
    expect(service.call.value!.id).toBe(id);
  });

  it("keeps the user's choice when an event has several calls", async () => {
    const { service } = await open();
    service.select(13, { call: calls[0]! });
    expect(service.call.value!.id).toBe('c11');
  });

  it('cycles through the events at a source line', async () => {
    const { service, event } = await open();
    service.selectPlace(line(3));
    expect([event.value!.index, service.place.value]).toEqual([13, line(3)]);
    service.selectPlace(line(3));
    expect(event.value!.index).toBe(10);
  });

  it("prefers the focus's source line, then the story's, then the call's", async () => {
    const story = [
      { text: '', call: 'c11', place: line(5) },
      { text: '', call: 'c13', place: line(3) },
    ];
    const { service } = await openState(runWith({ 17: { story } }, { calls }), {
      focus: { eventIndex: 13, node: 'a', place: line(7) },
    });
    expect(service.place.value).toEqual(line(7));
    service.select(14);
    expect(service.place.value).toEqual(line(3));
  });

  it.each([
    ['ready', 'output', [18]],
    ['seven', 'source', []],
    ['get done', 'calls', [11, 13]],
    ['transaction', 'calls', []],
  ])('responds to a search for "%s" by showing the %s pane', async (query, pane, shown) => {
    const state = await open();
    state.search(query);
    expect([state.service.pane.value, shownIn(state)]).toEqual([pane, shown]);
  });
});
