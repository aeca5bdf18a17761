import { describe, expect, it } from 'vitest';
import { ActivityCollector } from '../../src/model/activity-collector.ts';
import { findErasure, isRead, isWrite, listChanges, touchSameData } from '../../src/story/facts/accesses.ts';
import { isCall } from '../../src/story/facts/facts.ts';
import { FaultEffects } from '../../src/story/facts/fault-effects.ts';
import { findLastLosses } from '../../src/story/remarks/lost-connections.ts';
import { withOwnPlaces } from '../../src/story/facts/own-places.ts';
import {
  at,
  call,
  failed,
  fault,
  fileCall,
  ok,
  place,
  runOf,
  traced,
  type CallChanges,
  type Happenings,
} from './activity.ts';

const callsOf = (happenings: Happenings) => runOf(happenings).facts.filter(isCall);
const crash = (index: number, node: string): Happenings => ({
  crashes: [{ ...at(index), node, loss: 'power', files: [] }],
});

it('collects calls, connections, output and process exits from a trace', () => {
  const collector = new ActivityCollector();
  const onCall = (index: number, type: string, data = {}) =>
    traced(index, 'call', { type, data: { id: 'c1', ...data } });
  const onConnection = (index: number, type: string, data = {}) =>
    traced(index, 'connection', { data: { id: 7, type, ...data } });
  const trace = [
    onConnection(1, 'start'),
    onConnection(2, 'open'),
    onCall(3, 'start', { target: 'db' }),
    onConnection(3, 'call', { call: 'c1' }),
    onConnection(3, 'request', { call: 'c2' }),
    onCall(4, 'arrival'),
    traced(5, 'note', { fact: { type: 'statement', session: { transaction: 9 }, batch: { id: 'b' } } }),
    traced(5, 'output', { data: { text: 'hello' } }),
    onCall(6, 'update', { firstBatch: 'b' }),
    onCall(6, 'update', { handlerPlaces: [place(1)] }),
    onCall(6, 'update', { readBodies: () => ({ request: { body: 'late' } }) }),
    onCall(6, 'end', { outcome: 'ok' }),
    onConnection(7, 'drop', { isBusy: true }),
    onConnection(8, 'process-end', { side: 'server' }),
    onConnection(9, 'end', { cause: 'EOF' }),
    onConnection(10, 'end'),
    traced(11, 'own-exit', { data: { code: 1 } }),
    traced(12, 'crash', { type: 'power', data: [] }),
  ];
  for (const line of trace) collector.trace(line);
  expect(collector.finish()).toMatchObject({
    calls: [
      {
        start: at(3),
        arrival: at(4),
        end: at(6),
        transaction: 9,
        handlerPlaces: [place(1)],
        request: { body: 'late' },
      },
    ],
    connections: [
      {
        opened: at(2),
        calls: ['c1'],
        lastRequest: 'c2',
        dropped: at(7),
        processEnds: { server: at(8) },
        end: { ...at(9), cause: 'EOF' },
      },
    ],
    output: [{ text: 'hello', position: 1 + 2 ** -14 }],
    exits: [{ code: 1 }],
    crashes: [{ loss: 'power' }],
  });
});

describe('a call', () => {
  const piece = (from: string, node: string, isSuspicious: boolean) =>
    traced(11, 'message', { from, node, data: { text: 'in two', isSuspicious } });

  it.each<[string, CallChanges, Happenings, object]>([
    ['counts as unfinished if it ends after the violation', ok(101), {}, { end: undefined, isIdle: false }],
    ['is orphaned when its caller crashes', {}, crash(20, 'app'), { orphaned: at(20) }],
    ['is not orphaned by an earlier crash', {}, crash(5, 'app'), { orphaned: undefined }],
    ['is not orphaned at the violation', {}, crash(100, 'app'), { orphaned: undefined }],
    ['may block without a timeout', { blocksMicros: 0 }, crash(5, 'db'), { isIdle: true }],
    ['may block a second beyond its timeout', { blocksMicros: 8_000_000 }, {}, { isIdle: true }],
    ['may not block longer', { blocksMicros: 7_999_999 }, {}, { isIdle: false }],
    ['may not block on a crashed server', { blocksMicros: 0 }, crash(20, 'db'), { isIdle: false }],
    ['has a split request', ok(12), { trace: [piece('app', 'db', false)] }, { cuts: ['db gets the request in two'] }],
    [
      'has a suspicious split reply',
      ok(12),
      { trace: [piece('db', 'app', true)] },
      { cuts: ['app gets the reply in two'] },
    ],
    ['ignores splits after it has ended', ok(10), { trace: [piece('app', 'db', true)] }, { cuts: [] }],
    [
      'ignores harmless splits in a run with faults',
      ok(12),
      { trace: [fault(1, 'pause', 2), piece('app', 'db', false)] },
      { cuts: [] },
    ],
  ])('%s', (_claim, changes, happenings, fact) => {
    expect(callsOf({ calls: [call(10, 'GET /', changes)], ...happenings })).toMatchObject([fact]);
  });

  it.each<[string, CallChanges, Happenings, number[]]>([
    ['that is slow is linked to a pause on its target', ok(30), { trace: [fault(5, 'pause', 30)] }, [5]],
    ['that is fast is not linked to any fault', ok(11), { trace: [fault(5, 'pause', 30)] }, []],
    [
      'is not linked to a past or future fault',
      failed(11),
      { trace: [fault(5, 'pause', 9), fault(12, 'pause', 30)] },
      [],
    ],
    ["is not linked to another node's fault", failed(11), { trace: [fault(5, 'pause', 30, { nodes: [2] })] }, []],
    ['over the network is not linked to a disk fault', failed(11), { trace: [fault(5, 'slow-disk', 30)] }, []],
    [
      'is linked to a partition between its nodes',
      failed(11),
      { trace: [fault(5, 'partition', 30, { groups: [[0], [1]] })] },
      [5],
    ],
    [
      'is not linked to an unrelated partition',
      failed(11),
      { trace: [fault(5, 'partition', 30, { groups: [[0, 1], [2]] })] },
      [],
    ],
    [
      'is linked to an outage and the restart that ends it',
      failed(11),
      { ...crash(5, 'db'), trace: [fault(5, 'kill', 30), traced(30, 'boot')] },
      [5, 30],
    ],
    [
      'is not linked to an earlier outage',
      failed(11),
      { ...crash(5, 'db'), trace: [fault(5, 'kill', 8), traced(8, 'boot')] },
      [],
    ],
    [
      'is linked to the fault that later kills its caller',
      {},
      { ...crash(11, 'app'), trace: [fault(5, 'kill', 6, { nodes: [0] })] },
      [5],
    ],
    [
      'is linked to the fault that targets it',
      { ...ok(12), fault: 'waits' },
      { trace: [traced(11, 'note', { node: 'app', fact: { type: 'call-fault', kind: 'GET /' } })] },
      [11],
    ],
    [
      'is linked to the fault that kills its connection',
      {},
      {
        connections: [
          { id: 1, node: 'app', target: 'db', start: at(1), calls: ['c10'], dropped: { ...at(7), isBusy: true } },
        ],
      },
      [7],
    ],
  ])('%s', (_claim, changes, happenings, events) => {
    const run = runOf({ calls: [call(10, 'GET /', changes)], ...happenings });
    expect(new FaultEffects(run).affecting(run.facts.find(isCall)!).map((fact) => fact.at.eventIndex)).toEqual(events);
  });

  it.each([
    [call(1, 'GET /answered', ok(2)), true, false],
    [call(1, 'GET /waiting'), false, false],
    [call(1, 'PUT /failed', failed(2)), false, true],
    [call(1, 'PUT /lost', { arrival: undefined }), false, false],
    [call(1, 'HELLO', { isHandshake: true }), false, false],
    [fileCall(1, 'read a'), true, false],
    [fileCall(1, 'write a'), false, true],
    [fileCall(1, 'fsync a'), false, false],
  ])('is a read, a write or neither: $title', (made, reads, writes) => {
    expect(callsOf({ calls: [made] }).flatMap((fact) => [isRead(fact), isWrite(fact)])).toEqual([reads, writes]);
  });

  it.each([
    ['GET /users/7?full', true],
    ['GET /users', true],
    ['GET /users/77', false],
    ['PING', false],
  ])('%s touches the same data as PUT /users/7: %s', (title, isSame) => {
    const [one, other] = callsOf({ calls: [call(1, title), call(2, 'PUT /users/7')] });
    expect(touchSameData(one!, other!)).toBe(isSame);
  });

  it("made by a shared helper is attributed to the helper's caller", () => {
    const calls = [2, 3].map((line) => call(line, `GET /${line}`, { place: place(1), callers: [place(line)] }));
    expect(withOwnPlaces(calls).map((each) => each.place)).toEqual([place(2), place(3)]);
  });
});

it('follows a file across a rename', () => {
  const titles = ['unlink tmp', 'write tmp', 'unlink other', 'rename tmp data', 'read data', 'truncate data'];
  const facts = callsOf({ calls: titles.map((title, index) => fileCall(index, title)) });
  expect(findErasure(facts, facts[1]!)).toEqual([facts[3], facts[5]]);
  expect(listChanges(facts, 'db', 'data')).toEqual([facts[0], facts[1], facts[3], facts[5]]);
});

describe('a connection', () => {
  const connection = { id: 1, node: 'app', target: 'db', start: at(1), opened: at(2), calls: ['c10'] };
  const ends = (cause: string, index = 20) => ({ end: { ...at(index), cause } });
  const RESET = ends('ECONNRESET');

  it.each<[string, object, Happenings, number]>([
    ['is lost after a reset', RESET, {}, 1],
    ['is not lost while the client may still reconnect', ends('ECONNRESET', 60), {}, 0],
    ['is not lost if the client closes it', { end: at(20) }, {}, 0],
    ['is not lost if a running server closes it', ends('EOF'), {}, 0],
    ['is lost if its server exits', { ...ends('EOF'), processEnds: { server: at(19) } }, {}, 1],
    ['is not lost if its client exits', { ...RESET, processEnds: { client: at(30) } }, {}, 0],
    ['is not lost if it is replaced', RESET, { connections: [{ ...connection, calls: [], opened: at(30) }] }, 0],
    ['is not lost if the pool uses another connection', RESET, { calls: [call(30, 'GET /')] }, 0],
    ['is not lost if a replica takes over', RESET, { calls: [call(30, 'GET /', { target: 'other' })] }, 0],
    [
      'is lost if its other end is gone',
      {},
      { holdings: { app: [{ kind: 'lost connection', text: '', connections: [1] }] } },
      1,
    ],
  ])('%s', (_claim, changes, { calls = [], connections = [], ...others }, count) => {
    const run = runOf({
      calls: [call(10, 'GET /', ok(11)), ...calls],
      connections: [{ ...connection, ...changes }, ...connections],
      ...others,
    });
    expect(findLastLosses(run)).toHaveLength(count);
  });
});
