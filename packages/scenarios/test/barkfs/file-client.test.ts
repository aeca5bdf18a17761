/** Results of client operations while files change, disks are full, or replicas are slow. */
import type { FileOperation } from '@barksim/barkfs-nodes/barkfs';
import type { ScriptStep } from '../../src/barkfs/workload/workload.ts';
import type { Fault, OperationRecord } from '@barksim/sim-core';
import { MILLISECOND, SECOND } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import type { ScriptOutcome } from './script-runs.ts';
import { CHUNK_BYTES, perform, lastRead, runScripts, wait } from './script-runs.ts';

const CHUNK_SERVERS = [1, 2, 3, 4];
const create: FileOperation = { f: 'create', path: '/a' };
const readAll: FileOperation = { f: 'read', path: '/a', offset: 0, length: 4 * CHUNK_BYTES };

function write(data: string, offset = 0): FileOperation {
  return { f: 'write', path: '/a', offset, data };
}

function startingAt(millis: number, ...operations: readonly FileOperation[]): ScriptStep[] {
  return [wait(millis * MILLISECOND), ...operations.map(perform)];
}

function run(scripts: readonly (readonly ScriptStep[])[], faults: readonly Fault[] = []): ScriptOutcome {
  const options = { operationTimeoutMicros: 3 * SECOND };
  const outcome = runScripts({ scripts, faults, settings: { chunkServerCount: CHUNK_SERVERS.length, options } });
  expect(outcome.report.violations).toEqual([]);
  return outcome;
}

/** Returns the outcome of each operation, with its error. */
function answers(records: readonly OperationRecord[] | undefined): unknown[] {
  return (records ?? []).map(({ outcome, result }) => (outcome === 'ok' ? 'ok' : `${outcome}: ${result}`));
}

function dataOfReads(records: readonly OperationRecord[] = []): unknown[] {
  return records.filter(({ operation }) => operation.f === 'read').map(({ result }) => result.data);
}

describe('a file client', () => {
  it('reads each byte at its offset if the file has grown since the location was cached', () => {
    const { operations } = run([
      [...startingAt(1000, create, write('HEAD')), ...startingAt(600, write('TAIL', CHUNK_BYTES))],
      [...startingAt(1500, readAll), ...startingAt(500, readAll)],
    ]);
    expect(lastRead(operations[1])).toBe(`HEAD${'\0'.repeat(CHUNK_BYTES - 4)}TAIL`);
  });

  it('may end a read at the cached end of the file, even if a later chunk was copied on write', () => {
    const snapshot: FileOperation = { f: 'snapshot', path: '/a', to: '/b' };
    const readStart: FileOperation = { f: 'read', path: '/a', offset: 0, length: 10 };
    const { operations } = run([
      [
        ...startingAt(1000, create, write('HEAD')),
        ...startingAt(600, write('TAIL', CHUNK_BYTES), snapshot, write('COPY', CHUNK_BYTES)),
      ],
      [...startingAt(1500, readStart), ...startingAt(700, readStart), ...startingAt(1000, readStart)],
    ]);
    expect(dataOfReads(operations[1])).toEqual(['HEAD', 'HEAD', 'HEAD'.padEnd(10, '\0')]);
  });

  it('never mixes data from two files when reading during a rename', () => {
    const rename: FileOperation = { f: 'rename', path: '/a', to: '/b' };
    const old = 'o'.repeat(CHUNK_BYTES);
    const young = 'y'.repeat(2 * CHUNK_BYTES);
    const { operations } = run([
      [...startingAt(1000, create, write(old)), ...startingAt(600, rename, create, write(young))],
      [...startingAt(1500, { f: 'read', path: '/a', offset: 0, length: 1 }), ...startingAt(500, readAll)],
    ]);
    expect(lastRead(operations[1])).toBe(young);
  });

  it('does not confuse the ends of two files if the path is renamed', () => {
    const rename: FileOperation = { f: 'rename', path: '/a', to: '/b' };
    const { operations } = run([
      [
        ...startingAt(1000, create, write('o'.repeat(2 * CHUNK_BYTES))),
        ...startingAt(600, rename, create, write('young')),
      ],
      [...startingAt(1500, { f: 'read', path: '/a', offset: 0, length: 1 }), ...startingAt(500, readAll)],
    ]);
    expect(lastRead(operations[1])).toBe('young');
  });

  it('never splits a write across two files during a rename', () => {
    const rename: FileOperation = { f: 'rename', path: '/a', to: '/b' };
    const whole = 'w'.repeat(2 * CHUNK_BYTES);
    const { operations } = run([
      [...startingAt(1000, create, write('old')), ...startingAt(900, rename, create, write('y'.repeat(CHUNK_BYTES)))],
      [...startingAt(1500, write('cached')), ...startingAt(600, write(whole), readAll)],
    ]);
    expect(answers(operations[1])).toEqual(['ok', 'ok', 'ok']);
    expect(lastRead(operations[1])).toBe(whole);
  });

  it('reads the file that it has just renamed, not the previous one with that path', () => {
    const createOther: readonly FileOperation[] = [
      { f: 'create', path: '/b' },
      { f: 'write', path: '/b', offset: 0, data: 'new' },
    ];
    const { operations } = run([
      [
        ...startingAt(1000, create, write('old'), ...createOther, readAll),
        ...startingAt(500, { f: 'rename', path: '/b', to: '/a' }, readAll),
      ],
      startingAt(1300, { f: 'delete', path: '/a' }),
    ]);
    expect(lastRead(operations[0])).toBe('new');
  });

  it('replaces a file atomically, and restores replaced, truncated and deleted files', () => {
    const readStart: FileOperation = { f: 'read', path: '/a', offset: 0, length: 9 };
    const { operations } = run([
      [
        ...startingAt(1000, create, write('old')),
        ...startingAt(0, { f: 'create', path: '/b' }, { f: 'write', path: '/b', offset: 0, data: 'new' }),
        ...startingAt(0, { f: 'rename', path: '/b', to: '/a' }, readStart),
        ...startingAt(0, { f: 'truncate', path: '/a' }, readStart),
        ...startingAt(0, { f: 'delete', path: '/a' }, { f: 'undelete', path: '/a' }, readStart),
        ...startingAt(0, { f: 'rename', path: '/a', to: '/c' }, { f: 'undelete', path: '/a' }, readStart),
      ],
    ]);
    expect(new Set(answers(operations[0]))).toEqual(new Set(['ok']));
    expect(dataOfReads(operations[0])).toEqual(['new', '', '', 'new']);
  });

  it.each([
    [1_900, 'ok'],
    [2_300, 'failed: ENOENT'],
  ])('can restore a deleted file for two seconds: after %i ms, %s', (millis, answer) => {
    const deletion = startingAt(1000, create, { f: 'delete', path: '/a' });
    const { operations } = run([[...deletion, ...startingAt(millis, { f: 'undelete', path: '/a' })]]);
    expect(answers(operations[0])).toEqual(['ok', 'ok', answer]);
  });

  it('keeps a snapshot and its source independent when either is written', () => {
    const read = (path: string): FileOperation => ({ ...readAll, path });
    const { operations } = run([
      [
        ...startingAt(1000, create, write('first'), { f: 'snapshot', path: '/a', to: '/b' }),
        ...startingAt(0, write('A'), read('/a'), read('/b')),
        ...startingAt(0, { f: 'append', path: '/b', record: '!' }, read('/a'), read('/b')),
      ],
    ]);
    expect(dataOfReads(operations[0])).toEqual(['Airst', 'first', 'Airst', 'first!']);
  });

  it('reads a directory snapshot after the source has expired', () => {
    const { operations } = run([
      [
        ...startingAt(1000, create, write('kept'), { f: 'mkdir', path: '/d' }, { f: 'rename', path: '/a', to: '/d/a' }),
        ...startingAt(0, { f: 'snapshot', path: '/d', to: '/e' }, { f: 'delete', path: '/d/a' }),
        ...startingAt(5000, { ...readAll, path: '/e/a' }),
      ],
    ]);
    expect(lastRead(operations[0])).toBe('kept');
  });

  it('truncates a file, then extends it with zeros instead of its old bytes', () => {
    const truncate = (length: number): FileOperation => ({ f: 'truncate', path: '/a', length });
    const { operations } = run([
      startingAt(
        1000,
        create,
        write('x'.repeat(2 * CHUNK_BYTES)),
        truncate(CHUNK_BYTES + 1),
        readAll,
        truncate(2),
        truncate(4),
        readAll,
        truncate(-1),
      ),
    ]);
    expect(dataOfReads(operations[0])).toEqual(['x'.repeat(CHUNK_BYTES + 1), 'xx\0\0']);
    expect(answers(operations[0]).at(-1)).toBe('failed: EINVAL');
  });

  it.each([
    ['paper', 'old'],
    ['strict', 'new'],
  ] as const)('with %s consistency, reads the %s data from a file that was just replaced', (consistency, data) => {
    const read: FileOperation = { ...readAll, length: 3 };
    const scripts = [
      [...startingAt(1000, create, write('old')), ...startingAt(600, { f: 'truncate', path: '/a' }, write('new'))],
      [...startingAt(1500, read), ...startingAt(500, read)],
    ];
    expect(lastRead(runScripts({ scripts, settings: { options: { consistency } } }).operations[1])).toBe(data);
  });

  it("gets a file's size and change time", () => {
    const stat: FileOperation = { f: 'stat', path: '/a' };
    const { operations } = run([
      startingAt(1000, create, stat, write('x'.repeat(CHUNK_BYTES + 7)), stat, { f: 'stat', path: '/' }),
    ]);
    const [empty, written, root] = operations[0]!.filter(({ operation }) => operation.f === 'stat');
    expect(empty?.result).toMatchObject({ kind: 'file', size: 0 });
    expect(written?.result).toMatchObject({ kind: 'file', size: CHUNK_BYTES + 7 });
    expect(written?.result.changedAtWall).toBeGreaterThan(empty?.result.changedAtWall);
    expect(root?.result).toEqual({ kind: 'directory' });
  });

  it('reports a directory that replaces the file during a stat', () => {
    const down: Fault = { kind: 'kill', at: 1300 * MILLISECOND, until: 2 * SECOND, nodes: CHUNK_SERVERS };
    const { operations } = run(
      [
        [...startingAt(1000, create, write('woof')), ...startingAt(400, { f: 'stat', path: '/a' })],
        startingAt(1600, { f: 'delete', path: '/a' }, { f: 'mkdir', path: '/a' }),
      ],
      [down],
    );
    expect(operations[0]!.at(-1)!.result).toEqual({ kind: 'directory' });
  });

  it('gets ENOSPC if the chunk servers are full, and can still read', () => {
    const full: Fault = { kind: 'disk-full', at: 1500 * MILLISECOND, until: 9 * SECOND, nodes: CHUNK_SERVERS };
    const { operations, report } = run(
      [
        [
          ...startingAt(1000, create, write('kept')),
          ...startingAt(1000, write('longer'), write('next chunk', CHUNK_BYTES), write('KEPT'), readAll),
        ],
      ],
      [full],
    );
    expect(answers(operations[0])).toEqual(['ok', 'ok', 'failed: ENOSPC', 'failed: ENOSPC', 'failed: ENOSPC', 'ok']);
    expect(lastRead(operations[0])).toBe('kept');
    expect(report.coverage['node/stopped-by-disk-error']).toBeUndefined();
  });

  it.each(CHUNK_SERVERS)('copies a shared chunk elsewhere while server %d is full', (server) => {
    const snapshot: FileOperation = { f: 'snapshot', path: '/a', to: '/copy' };
    const { operations, report } = runScripts({
      scripts: [[...startingAt(1000, create, write('old'), snapshot), ...startingAt(600, write('new'))]],
      faults: [{ kind: 'disk-full', at: 1500 * MILLISECOND, nodes: [server] }],
      settings: { chunkServerCount: CHUNK_SERVERS.length, options: { replicationGoal: 2 } },
      durationMicros: 6 * SECOND,
    });
    expect([answers(operations[0]), report.violations]).toEqual([['ok', 'ok', 'ok', 'ok'], []]);
  });

  it('gets ENOSPC if the only server with a shared chunk is full', () => {
    const snapshot: FileOperation = { f: 'snapshot', path: '/a', to: '/copy' };
    const lastAnswers = CHUNK_SERVERS.map((server) => {
      const { operations } = runScripts({
        scripts: [[...startingAt(1000, create, write('old'), snapshot), ...startingAt(600, write('new'))]],
        faults: [{ kind: 'disk-full', at: 1500 * MILLISECOND, nodes: [server] }],
        settings: { chunkServerCount: CHUNK_SERVERS.length, options: { replicationGoal: 1 } },
        durationMicros: 3 * SECOND,
      });
      return answers(operations[0]).at(-1);
    });
    expect(lastAnswers.toSorted()).toEqual(['failed: ENOSPC', 'ok', 'ok', 'ok']);
  });

  it.each([2, 3])('writes elsewhere while any one server is full, with %d replicas', (replicationGoal) => {
    for (const server of CHUNK_SERVERS) {
      const { operations, report } = runScripts({
        scripts: [
          [...startingAt(1000, create, write('old')), ...startingAt(600, write('longer'), write('next', CHUNK_BYTES))],
        ],
        faults: [{ kind: 'disk-full', at: 1500 * MILLISECOND, nodes: [server] }],
        settings: { chunkServerCount: CHUNK_SERVERS.length, options: { replicationGoal } },
        durationMicros: 6 * SECOND,
      });
      expect([answers(operations[0]), report.violations]).toEqual([['ok', 'ok', 'ok', 'ok'], []]);
    }
  });

  it('does not report success for a write that reached only one replica', () => {
    const silent: Fault = { kind: 'pause', at: 1300 * MILLISECOND, until: 6 * SECOND, nodes: [1, 2, 4] };
    const { operations } = run(
      [startingAt(1000, create, write('one')).concat(startingAt(500, write('two')))],
      [silent],
    );
    expect(answers(operations[0])).toEqual(['ok', 'ok', 'unknown: EAGAIN']);
  });
});

it('a file survives if the only server that adopted a fence loses its disk', () => {
  const { operations, report } = runScripts({
    scripts: [
      [
        ...startingAt(1000, create, write('precious')),
        ...startingAt(2500, write('unacknowledged')),
        ...startingAt(6000, readAll),
      ],
    ],
    faults: [
      { kind: 'pause', nodes: [2, 3], at: 3 * SECOND, until: 7 * SECOND },
      { kind: 'wipe-disk', nodes: [1], at: 6_900 * MILLISECOND, until: 8 * SECOND },
    ],
    settings: {
      chunkServerCount: 3,
      options: { consistency: 'strict', leaseMicros: SECOND, operationTimeoutMicros: 3 * SECOND },
    },
    durationMicros: 16 * SECOND,
  });
  expect(report.violations).toEqual([]);
  expect(Object.keys(report.coverage)).toEqual(
    expect.arrayContaining(['barkfs/unsettled-fence', 'barkfs/reserve-used']),
  );
  expect(lastRead(operations[0])).toBe('precious');
});
