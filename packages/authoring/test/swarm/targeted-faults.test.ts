import { SECOND, SeededStreams, type CallFault } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import type { TargetingOptions } from '../../src/random-faults/call-choices.ts';
import { CallTargeter } from '../../src/random-faults/targeted-faults.ts';
import type { ProfiledCall } from '../../src/random-faults/profile.ts';

/** Returns the first runs' faults for a service with 40 kinds of reads followed by 40 kinds of writes. */
function drawRuns(work: number, count: number): CallFault[][] {
  const calls = Array.from({ length: 80 }, (_, n): ProfiledCall => {
    const onlyReads = n < 40;
    const kind = `${onlyReads ? 'read' : 'write'} ${n}`;
    return { kind, onlyReads, medium: 'message', group: 'app', times: [SECOND], timeouts: [] };
  });
  const targeter = new CallTargeter({
    profile: { calls, timeouts: [SECOND], work, diskUsers: [] },
    groups: { app: [0] },
    servers: [0],
    ownServers: [0],
    stops: [],
    survivors: { servers: [0] },
    proxyCodes: [503, 429],
    stopsKnownNodes: false,
    endMicros: 5 * SECOND,
  });
  return Array.from({ length: count }, (_, run) =>
    targeter.drawRun(new SeededStreams('1').stream('aims'), BigInt(run)),
  );
}

it('more expensive runs get more targets, from 4 to 16', () => {
  expect([100, 12_000, 1_000_000].map((work) => drawRuns(work, 1)[0]!.length)).toEqual([4, 8, 16]);
});

it('every write fails once before any read does', () => {
  const failed = drawRuns(1_000_000, 20)
    .flat()
    .flatMap(({ action, call }) => (action === 'fail' && call !== undefined ? call.split(' ')[0] : []));
  expect(failed.indexOf('read')).toBe(40);
});

const WRITE: ProfiledCall = {
  kind: 'write',
  onlyReads: false,
  medium: 'message',
  group: 'app',
  calleeGroup: 'db',
  times: [SECOND],
  timeouts: [],
};

/** Returns the faults for each of the first 32 runs. */
function runsWith(calls: Partial<ProfiledCall>[], changes: Partial<TargetingOptions> = {}): CallFault[][] {
  const targeter = new CallTargeter({
    profile: { calls: calls.map((call) => ({ ...WRITE, ...call })), timeouts: [SECOND], work: 0, diskUsers: ['db'] },
    groups: { app: [0, 1], db: [2], cache: [3], test: [4] },
    servers: [0, 1, 2, 3],
    ownServers: [0, 1, 2, 3],
    stops: ['crash'],
    survivors: { servers: [0, 1, 2, 3] },
    proxyCodes: [503],
    stopsKnownNodes: false,
    endMicros: 5 * SECOND,
    ...changes,
  });
  return Array.from({ length: 32 }, (_, run) =>
    targeter.drawRun(new SeededStreams(`${run}`).stream('aims'), BigInt(run)),
  );
}

it.each([{ times: [0] }, { times: [5 * SECOND] }, { group: 'gone' }])('no fault targets a call with %j', (call) => {
  expect(runsWith([call]).flat()).toEqual([]);
});

it.each<[string, Partial<TargetingOptions>, string[]]>([
  ['app', {}, ['crash of 2']],
  ['app', { stops: ['pause'], stopsKnownNodes: true }, ['pause of 1']],
  ['app', { stops: [] }, []],
  ['test', {}, []],
])('callers in %s with options %j are stopped by %j', (group, options, expected) => {
  const stops = runsWith([{ group }], options)
    .flat()
    .filter(({ action }) => ['crash', 'kill', 'pause'].includes(action));
  expect([...new Set(stops.map(({ action, nodes }) => `${action} of ${nodes.length}`))]).toEqual(expected);
  expect(stops.filter(({ count }) => count !== undefined)).toEqual([]);
});

it('every eighth run crashes callees that can lose a write: after commits first, diskless nodes last', () => {
  const runs = runsWith([
    { kind: 'order', group: 'test', calleeGroup: 'app' },
    { kind: 'select', onlyReads: true },
    { kind: 'set', calleeGroup: 'cache' },
    { kind: 'insert' },
    { kind: 'commit', isCommit: true },
  ]);
  const crashes = runs.map((faults) =>
    faults.filter(({ action }) => action === 'crash-callee').map(({ call }) => call),
  );
  expect(crashes.flatMap((calls, run) => (calls.length > 0 ? run : []))).toEqual([6, 14, 22, 30]);
  expect(crashes[6]).toEqual(['commit', 'insert', 'order', 'commit']);
  expect(crashes[14]).toEqual(['insert', 'order', 'commit', 'insert']);
});

it.each([
  [[], ['metadata', 'prefix', 'subset']],
  [[0, 1], ['prefix']],
])('every third run tears file operations, where the nodes %j keep their writes in order', (ordered, outcomes) => {
  const runs = runsWith([{ medium: 'file' }], { survivors: { servers: [0, 1], ordered } });
  const faults = runs.filter((_, run) => run % 3 === 2).flat();
  expect(new Set(faults.map(({ action }) => action))).toEqual(new Set(['crash']));
  expect(new Set(faults.map(({ survives }) => survives))).toEqual(new Set(outcomes));
});

it('restarts the caller after any possible disk error if a limit on impaired nodes has to count it', () => {
  const options = { stops: ['kill'], stopsKnownNodes: true } as const;
  const errors = runsWith([{ group: 'db', medium: 'file' }, { group: 'db' }], options)
    .flat()
    .filter(({ action, call }) => action === 'cut-write' || (action === 'fail' && call === undefined));
  expect(errors.length).toBeGreaterThan(0);
  expect(errors.filter(({ restartAfterMicros }) => restartAfterMicros === undefined)).toEqual([]);
});
