/** Tests from a public GFS course (ppca-gfs), under their original names. All BarkFS properties are checked too. */
import { readRecords, type MasterState, type MutationResult } from '@barksim/barkfs-nodes/barkfs';
import { makeRecord } from '../../src/barkfs/workload/records.ts';
import type { ScriptStep } from '../../src/barkfs/workload/workload.ts';
import type { OperationRecord } from '@barksim/sim-core';
import { MILLISECOND, SECOND } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { readIntactReplica } from '../../src/barkfs/properties/models/replica-view.ts';
import { clusterOptions } from '../../src/barkfs/settings.ts';
import { CHUNK_BYTES, perform, lastRead, results, runScripts, wait } from './script-runs.ts';

const LARGE_DATA = makeRecord(1, 1, 5 * CHUNK_BYTES + 100);
const readAll = perform({ f: 'read', path: '/file', offset: 0, length: 16 * CHUNK_BYTES });
const create = perform({ f: 'create', path: '/file' });
const writeLargeData = perform({ f: 'write', path: '/file', offset: 0, data: LARGE_DATA });
const start = wait(200 * MILLISECOND);

function appends(maker: number, count: number, length: number): ScriptStep[] {
  return Array.from({ length: count }, (_, number) =>
    perform({ f: 'append', path: '/file', record: makeRecord(maker, number, length) }),
  );
}

function acknowledgedAppends(operations: readonly (readonly OperationRecord[])[]): OperationRecord[] {
  return operations.flat().filter((record) => record.operation.f === 'append' && record.outcome === 'ok');
}

/** Expects every acknowledged record at the offset that its client received. */
function expectRecordsAtOffsets(operations: readonly (readonly OperationRecord[])[], data: string): void {
  for (const record of acknowledgedAppends(operations)) {
    const [piece] = (record.result as MutationResult).pieces;
    const at = (piece as { index: number }).index * CHUNK_BYTES + (piece as { offset: number }).offset;
    expect(data.slice(at, at + record.operation.record.length)).toBe(record.operation.record);
  }
}

describe('GFS course suite', () => {
  it('FileDir: creates, lists, renames and deletes files and directories', () => {
    const { report, operations } = runScripts({
      scripts: [
        [
          start,
          perform({ f: 'mkdir', path: '/d' }),
          perform({ f: 'create', path: '/d/one' }),
          perform({ f: 'create', path: '/d/two' }),
          perform({ f: 'create', path: '/d/one' }),
          perform({ f: 'list', path: '/d' }),
          perform({ f: 'delete', path: '/d' }),
          perform({ f: 'delete', path: '/d/one' }),
          perform({ f: 'rename', path: '/d', to: '/e' }),
          perform({ f: 'list', path: '/e' }),
          perform({ f: 'stat', path: '/e/two' }),
          perform({ f: 'stat', path: '/d/two' }),
        ],
      ],
    });
    expect(report.verdict).toBe('pass');
    const done = { done: true };
    expect(results(operations[0])).toEqual([
      done,
      done,
      done,
      'EEXIST',
      { names: ['one', 'two'] },
      'ENOTEMPTY',
      done,
      done,
      { names: ['two'] },
      { kind: 'file', size: 0, fileId: 2, changedAtWall: expect.any(Number), pieces: [] },
      'ENOENT',
    ]);
  });

  it('WriteReadChunk: all readers see the same data after concurrent writes', () => {
    const write = (number: number): ScriptStep[] => [
      wait(400 * MILLISECOND),
      perform({ f: 'write', path: '/file', offset: 100, data: makeRecord(number, number, 300) }),
      wait(SECOND),
      ...Array.from({ length: 6 }, () => readAll),
    ];
    const { report, operations } = runScripts({ scripts: [[start, create, ...write(1)], write(2), write(3)] });
    expect(report.verdict).toBe('pass');
    const read = operations.flat().filter((record) => record.operation.f === 'read');
    expect(read).toHaveLength(18);
    const contents = new Set(read.map((record) => record.result.data as string));
    expect(contents.size).toBe(1);
    expect(readRecords([...contents].join()).length).toBe(1);
  });

  it('AppendChunk: concurrent appends store each record at the returned offset', () => {
    const script = (maker: number): ScriptStep[] => [
      wait(400 * MILLISECOND),
      ...appends(maker, 20, 90),
      wait(SECOND),
      readAll,
    ];
    const { report, operations } = runScripts({ scripts: [[start, create, ...script(1)], script(2), script(3)] });
    expect(report.verdict).toBe('pass');
    expect(acknowledgedAppends(operations)).toHaveLength(60);
    expectRecordsAtOffsets(operations, lastRead(operations[0]) as string);
  });

  it('PadOver: a record that does not fit goes to the next chunk', () => {
    const { report, operations } = runScripts({ scripts: [[start, create, ...appends(1, 5, 250), readAll]] });
    expect(report.verdict).toBe('pass');
    const places = acknowledgedAppends(operations).map((record) => {
      const [piece] = (record.result as MutationResult).pieces;
      return [piece?.index, piece?.offset];
    });
    expect(places).toEqual([
      [0, 0],
      [0, 250],
      [0, 500],
      [0, 750],
      [1, 0],
    ]);
    expect(lastRead(operations[0])?.slice(1000, CHUNK_BYTES)).toBe('\0'.repeat(24));
    expect(report.coverage['barkfs/pad-over']).toBe(1);
  });

  it('WriteReadBigData: data spanning many chunks reads back unchanged', () => {
    const { report, operations } = runScripts({ scripts: [[start, create, writeLargeData, readAll]] });
    expect(report.verdict).toBe('pass');
    expect(lastRead(operations[0])).toBe(LARGE_DATA);
    expect((results(operations[0])[1] as MutationResult).pieces).toHaveLength(6);
  });

  it('ShutdownInAppend: no acknowledged record is lost if servers crash during appends', () => {
    const script = (maker: number): ScriptStep[] => [...appends(maker, 40, 100), wait(3 * SECOND), readAll];
    const { report, operations } = runScripts({
      scripts: [
        [start, create, ...script(1)],
        [wait(400 * MILLISECOND), ...script(2)],
      ],
      faults: [
        { kind: 'crash', at: 450 * MILLISECOND, nodes: ['primary'] },
        { kind: 'crash', at: 470 * MILLISECOND, nodes: [4] },
      ],
      durationMicros: 20 * SECOND,
    });
    expect(report.verdict).toBe('pass');
    expect(acknowledgedAppends(operations).length).toBeGreaterThan(60);
    expectRecordsAtOffsets(operations, lastRead(operations[0]) as string);
  });

  it('ReReplication: no data is lost if servers crash one after another', () => {
    const { report, operations } = runScripts({
      scripts: [[start, create, writeLargeData, wait(9 * SECOND), readAll]],
      settings: {
        chunkServerCount: 6,
        quietFromMicros: 7 * SECOND,
        registrationBoundMicros: SECOND,
        replicationBoundMicros: 3 * SECOND,
      },
      faults: [1, 2, 3].map((server) => ({ kind: 'crash', at: (2 * server + 1) * SECOND, nodes: [server] })),
      durationMicros: 12 * SECOND,
    });
    expect(report.verdict).toBe('pass');
    expect(lastRead(operations[0])).toBe(LARGE_DATA);
    expect(report.coverage['barkfs/re-replicated']).toBeGreaterThanOrEqual(6);
  });

  it('PersistentChunkServer: no data is lost if all chunk servers lose power', () => {
    const { report, operations } = runScripts({
      scripts: [[start, create, writeLargeData, ...appends(1, 3, 200), wait(4 * SECOND), readAll]],
      faults: [{ kind: 'crash', at: SECOND, until: 2 * SECOND, nodes: [1, 2, 3, 4, 5] }],
    });
    expect(report.verdict).toBe('pass');
    expect(lastRead(operations[0])?.startsWith(LARGE_DATA)).toBe(true);
    expectRecordsAtOffsets(operations, lastRead(operations[0]) as string);
  });

  it('PersistentMaster: the master recovers its metadata after a power loss', () => {
    const { report, operations } = runScripts({
      scripts: [
        [
          start,
          create,
          writeLargeData,
          wait(3 * SECOND),
          readAll,
          ...appends(1, 2, 200),
          perform({ f: 'list', path: '/' }),
        ],
      ],
      faults: [{ kind: 'crash', at: SECOND, until: 2 * SECOND, nodes: [0] }],
    });
    expect(report.verdict).toBe('pass');
    expect(lastRead(operations[0])).toBe(LARGE_DATA);
    expect(acknowledgedAppends(operations)).toHaveLength(2);
    expect(results(operations[0]).at(-1)).toEqual({ names: ['file'] });
  });

  it('PersistentMaster: a restarted master waits for earlier leases to expire before granting one', () => {
    const { operations } = runScripts({
      scripts: [[start, create, ...appends(1, 1, 200), wait(1_300 * MILLISECOND), ...appends(2, 1, 200)]],
      faults: [
        { kind: 'crash', at: SECOND, until: 1_100 * MILLISECOND, nodes: [0] },
        // The primary cannot adopt a new version, so its lease has to expire.
        { kind: 'crash', at: SECOND, until: 1_200 * MILLISECOND, nodes: ['primary'] },
      ],
    });
    const [, second] = acknowledgedAppends(operations);
    expect(second?.invokedAtMicros).toBeLessThan(2 * SECOND);
    expect(second?.returnedAtMicros).toBeGreaterThan(1_100 * MILLISECOND + 2 * SECOND);
  });

  it('DiskError: corrupt replicas are detected and replaced', () => {
    const settings = {
      quietFromMicros: 3 * SECOND,
      registrationBoundMicros: SECOND,
      replicationBoundMicros: 8 * SECOND,
    };
    let intact = 0;
    const { report, operations } = runScripts({
      scripts: [
        [start, create, writeLargeData, ...Array.from({ length: 10 }, () => [wait(900 * MILLISECOND), readAll]).flat()],
      ],
      settings,
      faults: [1, 2, 3, 4, 5, 6].map((time) => ({
        kind: 'bit-rot',
        at: SECOND + time * 200 * MILLISECOND,
        node: 1,
        filePrefix: 'chunk/',
      })),
      durationMicros: 14 * SECOND,
      atTheEnd(view) {
        const options = clusterOptions({ masterCount: 1, chunkServerCount: 5, options: {} } as never);
        const master: MasterState = view.stateOf(0);
        for (const handle of master.machine.chunks.keys()) {
          for (const server of options.chunkServers) {
            intact += readIntactReplica(view, server, handle, options) === undefined ? 0 : 1;
          }
        }
      },
    });
    expect(report.verdict).toBe('pass');
    const reads = operations.flat().filter((record) => record.operation.f === 'read');
    expect(reads.map((record) => record.result.data === LARGE_DATA)).toEqual(reads.map(() => true));
    expect(report.coverage['barkfs/checksum-failure-caught']).toBeGreaterThan(0);
    expect(intact).toBe(6 * 3);
  });

  it('a deleted file disappears immediately, and its replicas are removed later', () => {
    let replicas = -1;
    const { report, operations } = runScripts({
      scripts: [
        [
          start,
          create,
          writeLargeData,
          perform({ f: 'delete', path: '/file' }),
          readAll,
          perform({ f: 'stat', path: '/.deleted/1' }),
        ],
      ],
      atTheEnd(view) {
        replicas = [1, 2, 3, 4, 5].reduce((sum, server) => sum + view.stateOf(server).replicas.size, 0);
      },
    });
    expect(report.verdict).toBe('pass');
    expect(operations[0]?.at(-2)).toMatchObject({ outcome: 'failed' });
    expect(results(operations[0]).at(-1)).toMatchObject({ kind: 'file', size: LARGE_DATA.length });
    expect(replicas).toBe(0);
  });
});
