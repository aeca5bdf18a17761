import { expect, it } from 'vitest';
import type { ReplayedEvent } from '../src/model/replayed-events.ts';
import type { RunNodes } from '../src/model/run-nodes.ts';
import { StateFields } from '../src/model/state-fields.ts';
import { StateTexts, type Handling } from '../src/model/state-texts.ts';
import { cutAtBorders, describeText, describeValue } from '../src/rendering/short-values.ts';

const NAMES = ['boss', 'n1', 'n2', 'n3', 'n4', 'n5'];
const NODES = {
  nameMessage: (line: unknown, otherwise: (line: unknown) => string) => otherwise(line),
  inspectorOf: () => ({}),
  isStateMachine: () => true,
} as unknown as RunNodes;

/** A step without a sender is a timer. */
type Step = readonly [fields: object, from?: string];

/** Returns what `boss` does in the last step. */
function tell(first: object, steps: readonly Step[], more: Partial<Handling> = {}): string {
  let state = first;
  const events = steps.map(([fields, from], i): ReplayedEvent => {
    const before = state;
    state = { ...state, ...fields };
    const kind = from === undefined ? 'timer' : 'message';
    const header = { i, atMicros: 0, kind, node: 'boss', type: 'go', data: { type: 'go' }, ...(from && { from }) };
    const changes = [{ node: 'boss', hasBooted: false, before, after: state }];
    return { index: i, atMicros: 0, header, lines: [], change: undefined, changes, clocksMicros: [] };
  });
  const texts = new StateTexts(NODES, new StateFields(NAMES, { events, firstStates: new Map([['boss', first]]) }));
  const { header, changes } = events.at(-1)!;
  return texts.describeHandling({ header, change: changes[0]!, ...more }).replace(/^.*?: /, '');
}

it('rare changes come first, and a tick field is hidden unless the story follows it', () => {
  const first = { silence: 0, term: 0, role: 'a' };
  const steps = [1, 2, 3, 4, 5].map((count): Step => [{ silence: count, term: count }]);
  steps.push([{ silence: 0, term: 6, role: 'b' }]);
  expect(tell(first, steps)).toBe('role "a" → "b", term 5 → 6');
  expect(tell(first, steps, { followed: [['silence']] })).toContain('silence 5 → 0');
});

it('keys that are always the sender, and lists of members, get names', () => {
  expect(tell({ offsets: {} }, [[{ offsets: { 2: 1 } }, 'n2']])).toBe('offsets[n2] is 1');
  expect(tell({ isr: [1, 2, 3, 4, 5] }, [[{ isr: [2, 3] }]])).toBe('isr [n1, n2, n3, n4, n5] → [n2, n3]');
});

it('a term that equals the sender by chance stays a number, and so does an id of another numbering', () => {
  const steps = [1, 2, 3].map((term): Step => [{ term }, `n${term}`]);
  expect(tell({ term: 0 }, steps)).toBe('term 2 → 3');
  expect(tell({}, steps.toReversed())).toBe('term 2 → 1');
  expect(tell({ leader: null }, [[{ leader: 1 }, 'n2']])).toBe('leader null → 1');
});

it('a field of any name gets names if it has equaled the sender too often for chance, unless it counts', () => {
  const stepsFrom = (...ids: number[]): Step[] => ids.map((last) => [{ last }, `n${last}`]);
  expect(tell({}, stepsFrom(3, 1, 5, 2, 4))).toBe('last n2 → n4');
  expect(tell({}, stepsFrom(5, 2, 4))).toBe('last 2 → 4');
  expect(tell({}, stepsFrom(5, 4, 3, 2, 1))).toBe('last 2 → 1');
  expect(tell({}, [[{ last: 2 }], ...stepsFrom(3, 1, 5, 2, 4)])).toBe('last 2 → 4');
});

it('a Set of voters gets names if each new one is the sender', () => {
  const steps = [[2], [2, 1]].map((ids): Step => [{ voters: new Set(ids) }, `n${ids.at(-1)}`]);
  expect(tell({ voters: new Set() }, steps)).toBe('voters [n2] → [n2, n1]');
});

it('a list of any name gets names if it only ever gains senders', () => {
  const first: Step = [{ heard: [1] }, 'n1'];
  expect(tell({ heard: [] }, [first, [{ heard: [1, 2] }, 'n2']])).toBe('heard [n1] → [n1, n2]');
  expect(tell({ heard: [] }, [first, [{ heard: [1, 2] }, 'n3']])).toBe('heard [1] → [1, 2]');
});

it('a shift of a long array is one change', () => {
  const queue = Array.from({ length: 500 }, (_, id) => ({ id }));
  expect(tell({ queue }, [[{ queue: structuredClone(queue.slice(1)) }]])).toBe('queue loses {id: 0} at index 0');
});

it('the unchanged fields of a record, and the middle of a long path, are left out', () => {
  expect(tell({ at: { x: 0, y: 0, z: 0 } }, [[{ at: { x: 1, y: 1, z: 0 } }]])).toBe('at.x 0 → 1, at.y 0 → 1');
  const nest = (end: number): object => Array.from({ length: 60 }).reduce<object>((a) => ({ a }), { end });
  expect(tell(nest(0), [[nest(1)]])).toBe('a.a.a.a…a.a.a.end 0 → 1');
});

it("a Map's key may be an object", () => {
  expect(describeValue(new Map([[{ id: 1 }, 2]]))).toBe('{{id: 1}: 2}');
});

it('a change inside an item shows the part that differs', () => {
  const open = { phase: 'commit', waits: [] };
  const closed = { phase: 'abort', waits: [], isDone: true };
  expect(tell({ jobs: {} }, [[{ jobs: { 1: open } }], [{ jobs: { 1: closed } }]])).toContain(
    'jobs[1].phase "commit" → "abort"',
  );
});

it('strings that only move up in a list are no change', () => {
  expect(tell({ members: ['a', 'b', 'c'] }, [[{ members: ['a', 'c'] }]])).toBe('members loses "b"');
});

it('a JSON datagram reads like a message, with short UUIDs', () => {
  const data = '{"type":"store","id":"12345678-0000-4000-8000-00000000abcd"}';
  expect(describeText(data)).toBe('store {id: "12345678…abcd"}');
});

it('a truncation and an append are one change, also among exposed values', () => {
  expect(tell({ exposed: { log: 'abcdefg'.split('') } }, [[{ exposed: { log: 'abcdex'.split('') } }]])).toBe(
    'log loses ["f", "g"] from index 5 and gains "x" at index 5',
  );
});

it.each([
  [0, 'before'],
  [1, 'after'],
])('a message that leaves %i events after a write is sent %s a sync', (i, word) => {
  const sent = [{ i, atMicros: 0, kind: 'send', to: 'n1', data: { type: 'ack' } }];
  expect(tell({}, [[{}]], { sent, diskWrites: new Set(['boss cell vote']) })).toBe(
    `writes vote to disk; ${word} a sync, sends ack to n1`,
  );
});

it('a long value loses whole items and fields, but not its key and value', () => {
  const entry = { epoch: 1, request: { type: 'put', key: 'x', value: 7 } };
  expect(describeValue([entry, entry, entry], { width: 5 })).toBe('[2 more, {request: put {key: "x", value: 7}, …}]');
});

it('a cyclic value has an end', () => {
  const list: unknown[] = [];
  list.push(list);
  expect(describeValue(list)).toBe('[[[[[[…]]]]]]');
});

it('a cut splits no number and no short string', () => {
  expect(cutAtBorders('{"total":12345,"name":"a b c","more":1}', 11, 25)).toBe('…12345,"name":"a b c"…');
});

it('large exposed values leave out whole items, and keep the wanted one', () => {
  const jobs = Array.from({ length: 100 }, (_, id) => ({ id: `job${id}` }));
  const texts = new StateTexts(NODES, new StateFields(NAMES, { events: [], firstStates: new Map() }));
  expect(texts.describeState('boss', { exposed: { done: jobs.slice(60), jobs } }, ['job50'])).toMatch(
    /^jobs is \[39 more, \{id: "job39"\}, .*\{id: "job50"\}, 49 more\], …$/,
  );
});
