/** The lanes of `a` and `b` are at x = 50 and 150. Event 10 is at y = 0, event 11 at 20, and so on. */
import type { NodePhase, RunOverview } from '@barksim/debugger';
import { describe, expect, it } from 'vitest';
import { paintLanes, type LaneScene } from '../src/page/paint-lanes.ts';
import { arrangeRows } from '../src/page/rows.ts';
import { PALETTE, shapesOf } from './support/canvas.ts';
import { call, runWith, violationAt, type Events, type RunChanges } from './support/runs.ts';

function paint(events: Events, changes: RunChanges = {}, scene: Partial<LaneScene> = {}): string[] {
  const usual = { run: runWith(events, changes), rows: rowsWithout(), selected: 0, marked: [], transactions: [] };
  const sizes = {
    lanes: [50, 150, 250],
    laneWidths: [100, 100, 100],
    width: 300,
    height: 200,
    scrollTop: 10,
    anchor: 10,
  };
  const style = { palette: PALETTE, font: '', hidesPackets: false, isAboutCalls: false };
  return shapesOf((g) => paintLanes(g, { ...usual, ...sizes, ...style, ...scene }));
}

function rowsWithout(hidden?: number): LaneScene['rows'] {
  const isShown = runWith().events.map(({ index }) => index !== hidden);
  return arrangeRows(isShown, 20, 20);
}

const labelsIn = (shapes: string[]): string[] => shapes.filter((shape) => shape.includes(' text '));
const VOTE = { from: 'a', to: 'b', name: 'vote' };
const ARRIVAL = { 13: { arrival: VOTE, cause: 11, type: 'vote' } };

describe('a lane', () => {
  it.each<[NodePhase['kind'], string[]]>([
    ['up', ['line 1.5px line 50,40 50,184']],
    ['down', ['bad 1.5px dashes 50,40 50,184']],
    ['paused', ['soft 1.5px dashes 50,40 50,184']],
    ['leader', ['accent box 46.5,40 to 53.5,184']],
    [
      'candidate',
      ['paper box 46.5,40 to 53.5,184', 'busy 1.5px line 47.3,40 47.3,184', 'busy 1.5px line 52.8,40 52.8,184'],
    ],
  ])('has a distinct style in the %s phase', (kind, shapes) => {
    expect(paint({}, { phases: [[{ since: 12, kind }], []] })).toEqual(shapes);
  });

  it('draws each phase up to the next one, clipped to the viewport', () => {
    const phases = [
      { since: 0, kind: 'up' },
      { since: 12, kind: 'down' },
      { since: 18, kind: 'up' },
    ] as const;
    expect(paint({}, { phases: [phases, []] }, { height: 100 })).toEqual([
      'line 1.5px line 50,-20 50,40',
      'bad 1.5px dashes 50,40 50,120',
    ]);
  });

  it.each<[string, Partial<RunOverview['faults'][number]>, string[]]>([
    ['shaded during a fault', {}, ['fault box 140,40 to 160,80']],
    ['shaded to the end by a permanent fault', { untilMicros: null }, ['fault box 140,40 to 160,184']],
    ['briefly shaded by an instantaneous fault', { untilMicros: 120_000 }, ['fault box 140,40 to 160,43']],
    ['not shaded by an instantaneous call fault', { kind: 'call-fault', untilMicros: 120_000 }, []],
    ['not shaded by a partition', { isPartition: true }, []],
  ])('is %s', (_claim, changes, shapes) => {
    const fault = { kind: 'pause', position: 0, atMicros: 120_000, untilMicros: 140_000, nodes: [1] };
    expect(paint({}, { faults: [{ ...fault, isPartition: false, ...changes }] })).toEqual(shapes);
  });

  it('shows its partition color and letter, with a zigzag facing the unreachable side', () => {
    const splits = [
      { since: 12, sides: [[0], [1]], cuts: [[0, 1]] },
      { since: 13, sides: [], cuts: [] },
    ] as const;
    expect(paint({}, { splits })).toMatchInlineSnapshot(`
      [
        "side0 7% box 0,40 to 100,60",
        "side0 box 0,40 to 100,41.5",
        "side0 text 'A' left 6,44",
        "side1 7% box 100,40 to 200,60",
        "side1 box 100,40 to 200,41.5",
        "side1 text 'B' left 106,44",
        "soft 1.2px line 101.5,40 98.5,46 101.5,52 98.5,58",
      ]
    `);
  });

  it('is dashed while its transaction waits for a lock', () => {
    const steps = [1, 2, 4].map((position) => ({ position, waits: position === 2 }));
    expect(paint({}, {}, { transactions: [{ name: 'transaction 1', label: 'T1', steps }] })).toMatchInlineSnapshot(`
      [
        "soft 3px line 250,20 250,40",
        "ink box 246,16 to 254,24",
        "soft 1.5px dashes 250,40 250,80",
        "ink box 246,36 to 254,44",
        "ink box 246,76 to 254,84",
      ]
    `);
  });
});

describe('an event', () => {
  it.each<[string, RunChanges, Partial<LaneScene>, string]>([
    ['ordinary', {}, {}, 'ink circle 150,40 radius 4'],
    ['selected', {}, { selected: 2 }, 'accent circle 150,40 radius 6'],
    ['the violation', { violation: violationAt(12) }, {}, 'bad circle 150,40 radius 4'],
  ])('has a distinct dot when it is %s', (_kind, changes, scene, dot) => {
    expect(paint({ 12: { node: 'b' } }, changes, scene)).toEqual([dot, expect.stringMatching(/^paper/)]);
  });

  it('has a ring if it is marked or a fault', () => {
    expect(paint({ 12: { node: 'b' } }, {}, { marked: [12] })[2]).toBe('accent 2px line circle 150,40 radius 9');
    expect(paint({ 12: { node: 'b', kind: 'fault' } })[2]).toBe('busy 2px line circle 150,40 radius 9');
  });
});

describe('a message', () => {
  it('is a labeled arrow from its cause to its arrival', () => {
    expect(paint(ARRIVAL)).toMatchInlineSnapshot(`
      [
        "soft 1.1px line 50,20 145.4,58.1",
        "soft 145.4,58.1 138.4,58.4 140.5,53.1",
        "paper box 114,28.8 to 140,41.8",
        "soft text 'vote' left 117,35.8",
      ]
    `);
  });

  it.each<[string, RunChanges, Partial<LaneScene>, string]>([
    ['is selected', {}, { selected: 3 }, 'accent 2px'],
    ['causes the violation', { violation: violationAt(13) }, {}, 'bad 2px'],
    ['was hit by a fault', { calls: [call(12, 15, { fault: 'is late' })] }, {}, 'busy 2px'],
    ['was not hit by a fault', { calls: [call(12, 15)] }, {}, 'soft 1.1px'],
  ])('shows that it %s', (_claim, changes, scene, look) => {
    expect(paint(ARRIVAL, changes, scene)[0]).toContain(look);
  });

  it('has no arrow if a node sent it to itself, or sent it before the first event on the page', () => {
    expect(paint({ 13: { arrival: { ...VOTE, to: 'a' }, cause: 11 }, 14: { arrival: VOTE, cause: 9 } })).toEqual([]);
  });

  it.each([
    ['sync', 20],
    ['timer', 40],
  ])('that is sent in a hidden %s starts at y = %i', (kind, y) => {
    const events = { 12: { kind, node: 'a', cause: 11 }, 13: { arrival: VOTE, cause: 12 } };
    expect(paint(events, {}, { rows: rowsWithout(12) })[0]).toContain(`line 50,${y} `);
  });

  it('ends in a cross if it is lost', () => {
    expect(paint({ 12: { losses: [VOTE] } })).toMatchInlineSnapshot(`
      [
        "bad 1.2px dashes 50,40 105,50",
        "bad 1.8px line 101,46 109,54",
        "bad 1.8px line 101,54 109,46",
        "paper box 69,27.1 to 95,40.1",
        "bad text 'vote' left 72,34.1",
      ]
    `);
  });

  it('is dashed if it is sent by the violating event', () => {
    expect(paint({}, { violation: violationAt(12), lastSent: [VOTE] })).toMatchInlineSnapshot(`
      [
        "bad 1.5px dashes 50,40 145,52.4",
        "bad 145,52.4 138.3,54.4 139.1,48.7",
        "paper box 114,32.1 to 140,45.1",
        "bad text 'vote' left 117,39.1",
      ]
    `);
  });

  it.each([
    [false, 2],
    [true, 0],
  ])('that is only a packet (hidesPackets: %s) has %i labels', (hidesPackets, count) => {
    expect(labelsIn(paint({ ...ARRIVAL, 17: { routineLosses: [VOTE] } }, {}, { hidesPackets }))).toHaveLength(count);
  });
});

describe('a label', () => {
  const named = (length: number): Events => ({ 13: { arrival: { ...VOTE, name: 'x'.repeat(length) }, cause: 11 } });

  it.each([
    ['leader', true],
    ['candidate', true],
    ['up', false],
    ['paused', false],
    ['down', false],
  ] as const)('avoids a lane in the %s phase: %s', (kind, moves) => {
    const labelsWith = (phases: NodePhase[]): string[] =>
      labelsIn(
        paint(ARRIVAL, { nodeNames: ['a', 'between', 'b'], phases: [[], phases, []] }, { lanes: [50, 225, 250] }),
      );
    const labels = labelsWith([{ since: 0, kind }]);
    expect(labels).toHaveLength(1);
    expect(labels[0] !== labelsWith([])[0]).toBe(moves);
  });

  it('is truncated at 220 pixels', () => {
    expect(labelsIn(paint(named(60), {}, { lanes: [50, 650], width: 700 }))[0]).toMatch(/'x{43}…'/);
  });

  it('for a call is omitted unless it fits between the lanes', () => {
    expect([14, 15].map((length) => labelsIn(paint(named(length), {}, { isAboutCalls: true })).length)).toEqual([1, 0]);
  });
});
