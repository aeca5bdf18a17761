import type { TraceLine } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import type { ReplayedEvent } from '../src/model/replayed-events.ts';
import { RunNodes } from '../src/model/run-nodes.ts';
import { StateFields } from '../src/model/state-fields.ts';
import { StateTexts, type Handling } from '../src/model/state-texts.ts';
import { cutAtBorders, describeText, describeValue } from '../src/rendering/short-values.ts';

const NAMES = ['boss', 'n1', 'n2', 'n3', 'n4', 'n5'];
const NODES = {
  nameMessage: (line: TraceLine, otherwise?: (line: TraceLine) => string) => otherwise?.(line) ?? line.type,
  listMessages: RunNodes.prototype.listMessages,
  inspectorOf: () => ({}),
  isStateMachine: () => true,
} as unknown as RunNodes;

/** A step without a sender is a timer. */
type Step = readonly [fields: object, from?: string];

/** Returns what `boss` does in the last step. */
function render(first: object, steps: readonly Step[], more: Partial<Handling> = {}): string {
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
  return texts.describeHandling({ header, change: changes[0]!, ...more }).text.replace(/^.*?: /, '');
}

it('rare changes come first, and a tick field is hidden unless the story follows it', () => {
  const first = { silence: 0, term: 0, role: 'a' };
  const steps = [1, 2, 3, 4, 5].map((count): Step => [{ silence: count, term: count }]);
  steps.push([{ silence: 0, term: 6, role: 'b' }]);
  expect(render(first, steps)).toBe('role "a" → "b", term 5 → 6');
  expect(render(first, steps, { followed: [['silence']] })).toContain('silence 5 → 0');
});

it('shows node names for keys that always match the sender, and for membership lists', () => {
  expect(render({ offsets: {} }, [[{ offsets: { 2: 1 } }, 'n2']])).toBe('offsets[n2] is 1');
  expect(render({ isr: [1, 2, 3, 4, 5] }, [[{ isr: [2, 3] }]])).toBe('isr [n1, n2, n3, n4, n5] → [n2, n3]');
});

it('leaves unrelated ids, and terms that happen to match the sender, as numbers', () => {
  const steps = [1, 2, 3].map((term): Step => [{ term }, `n${term}`]);
  expect(render({ term: 0 }, steps)).toBe('term 2 → 3');
  expect(render({}, steps.toReversed())).toBe('term 2 → 1');
  expect(render({ leader: null }, [[{ leader: 1 }, 'n2']])).toBe('leader null → 1');
});

it('shows node names in a Set of voters if each new member is the sender', () => {
  const steps = [[2], [2, 1]].map((ids): Step => [{ voters: new Set(ids) }, `n${ids.at(-1)}`]);
  expect(render({ voters: new Set() }, steps)).toBe('voters gains n1');
});

it('shows node names in any list that only ever gains senders', () => {
  const first: Step = [{ heard: [1] }, 'n1'];
  expect(render({ heard: [] }, [first, [{ heard: [1, 2] }, 'n2']])).toBe('heard gains n2 at index 1');
  expect(render({ heard: [] }, [first, [{ heard: [1, 2] }, 'n3']])).toBe('heard gains 2 at index 1');
});

it('shifting a long array counts as one change', () => {
  const queue = Array.from({ length: 500 }, (_, id) => ({ id }));
  expect(render({ queue }, [[{ queue: structuredClone(queue.slice(1)) }]])).toBe('queue drops {id: 0} at index 0');
});

it("omits a record's unchanged fields and the middle of a long path", () => {
  expect(render({ at: { x: 0, y: 0, z: 0 } }, [[{ at: { x: 1, y: 1, z: 0 } }]])).toBe('at.x 0 → 1, at.y 0 → 1');
  const nest = (end: number): object => Array.from({ length: 60 }).reduce<object>((a) => ({ a }), { end });
  expect(render(nest(0), [[nest(1)]])).toBe('a.a.a.a…a.a.a.end 0 → 1');
});

it("a Map's key may be an object", () => {
  expect(describeValue(new Map([[{ id: 1 }, 2]]))).toBe('{{id: 1}: 2}');
});

it('a change inside an item shows the part that differs', () => {
  const open = { phase: 'commit', waits: [] };
  const closed = { phase: 'abort', waits: [], isDone: true };
  expect(render({ jobs: {} }, [[{ jobs: { 1: open } }], [{ jobs: { 1: closed } }]])).toContain(
    'jobs[1].phase "commit" → "abort"',
  );
});

it('strings that only move up in a list do not count as changed', () => {
  expect(render({ members: ['a', 'b', 'c'] }, [[{ members: ['a', 'c'] }]])).toBe('members drops "b" at index 1');
});

it('an insertion at the front of a list does not read like an edit', () => {
  const [first, second] = [1, 2].map((stamp) => ({ stamp, key: 'x' }));
  expect(render({ log: [first] }, [[{ log: [second, first] }]])).toBe('log gains {stamp: 2, key: "x"} at index 0');
});

it('a JSON datagram reads like a message, with short UUIDs', () => {
  const data = '{"type":"store","id":"12345678-0000-4000-8000-00000000abcd"}';
  expect(describeText(data)).toBe('store {id: "12345678…abcd"}');
});

it('a truncation and an append count as one change, even in exposed values', () => {
  expect(render({ exposed: { log: 'abcdefg'.split('') } }, [[{ exposed: { log: 'abcdex'.split('') } }]])).toBe(
    'log drops ["f", "g"] from index 5 and gains "x" at index 5',
  );
});

it.each([
  [0, 'before'],
  [1, 'after'],
])('a message that leaves %i events after a write is sent %s a sync', (i, word) => {
  const sent = [{ i, atMicros: 0, kind: 'send', to: 'n1', type: 'ack', data: { type: 'ack' } }];
  expect(render({}, [[{}]], { sent, diskWrites: new Set(['boss cell vote']) })).toBe(
    `writes vote to disk; ${word} a sync, sends ack to n1`,
  );
});

it('shortens a long value by dropping whole items and fields, but keeps its key and value', () => {
  const entry = { epoch: 1, request: { type: 'put', key: 'x', value: 7 } };
  expect(describeValue([entry, entry, entry], { width: 5 })).toBe('[2 more, {request: put {key: "x", value: 7}, …}]');
});

it('shows a broadcast once, with the values that differ', () => {
  const sent = [1, 2].map((id) => {
    const data = { type: 'append', id, body: { term: 3 } };
    return { i: 0, atMicros: 0, kind: 'send', to: `n${id}`, type: 'append', data };
  });
  expect(render({}, [[{}]], { sent })).toBe('sends append {id: 1 | 2, body: {term: 3}} to n1, n2');
});

it("abbreviates a message's nested fields instead of omitting them", () => {
  const message = { type: 'append', id: 5, body: { term: 3, leader: 'n1', entries: ['first', 'second'] } };
  expect(describeValue(message, { width: 20 })).toBe('append {id: 5, body: {term: 3, …}}');
});

it("keeps a transaction step's action and key", () => {
  const step = ['r', 'x', Array.from({ length: 12 }, (_, at) => at)];
  expect(describeValue([step], { width: 1 })).toBe('[["r", "x", [11 more, 11]]]');
});

it('handles cyclic values', () => {
  const list: unknown[] = [];
  list.push(list);
  expect(describeValue(list)).toBe('[[[[[[…]]]]]]');
});

it('truncation never splits a number or short string', () => {
  expect(cutAtBorders('{"total":12345,"name":"a b c","more":1}', 11, 25)).toBe('…12345,"name":"a b c"…');
});

it('shortens large exposed values by dropping whole items, but keeps the wanted item', () => {
  const jobs = Array.from({ length: 100 }, (_, id) => ({ id: `job${id}` }));
  const texts = new StateTexts(NODES, new StateFields(NAMES, { events: [], firstStates: new Map() }));
  expect(texts.describeState('boss', { exposed: { done: jobs.slice(60), jobs } }, ['job50'])).toMatch(
    /^jobs is \[39 more, \{id: "job39"\}, .*\{id: "job50"\}, 49 more\], …$/,
  );
});
