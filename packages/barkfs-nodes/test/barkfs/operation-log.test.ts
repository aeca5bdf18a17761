import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { applyMasterOperation } from '../../src/barkfs/metadata/apply-operation.ts';
import { restoreCheckpoint, takeCheckpoint } from '../../src/barkfs/metadata/checkpoint.ts';
import type { MasterMetadata } from '../../src/barkfs/metadata/master-metadata.ts';
import { emptyMetadata } from '../../src/barkfs/metadata/master-metadata.ts';
import type { MasterOperation, NamespaceRequest, OperationResult } from '../../src/barkfs/metadata/operations.ts';

const path = fc.constantFrom('/a', '/b', '/d', '/d/a', '/d/b', '/.deleted/1', '/.deleted/2');
const change: fc.Arbitrary<NamespaceRequest> = fc.oneof(
  fc.record({ f: fc.constant('create' as const), path }),
  fc.record({ f: fc.constant('mkdir' as const), path: fc.constantFrom('/d', '/e') }),
  fc.record({ f: fc.constant('delete' as const), path }),
  fc.record({ f: fc.constantFrom('rename', 'snapshot'), path, to: path }),
  fc.record({ f: fc.constant('truncate' as const), path, length: fc.nat(20) }),
  fc.record({ f: fc.constant('undelete' as const), path }),
);
const small = fc.integer({ min: 1, max: 5 });
const operation: fc.Arbitrary<MasterOperation> = fc.oneof(
  fc.record({
    kind: fc.constant('namespace' as const),
    client: fc.integer({ min: 6, max: 8 }),
    once: fc.record({ session: small, request: fc.integer({ min: 1, max: 40 }), firstOpen: small }),
    change,
    wall: fc.nat(1000),
    terms: fc.record({ keepUntilWall: fc.nat(1000), chunkBytes: fc.constant(8), replicationGoal: small }),
  }),
  fc.record({
    kind: fc.constant('open-session' as const),
    client: fc.integer({ min: 6, max: 8 }),
    request: small,
    maxSessions: fc.constant(2),
  }),
  fc.record({ kind: fc.constant('expire' as const), fileId: small, byWall: fc.nat() }),
  fc.record({
    kind: fc.constant('add-chunk' as const),
    fileId: small,
    index: fc.nat(3),
    replicationGoal: small,
    wall: small,
  }),
  fc.record({
    kind: fc.constant('versions' as const),
    granting: fc.array(fc.record({ handle: small, version: fc.nat(6), servers: fc.constant([1, 2]) })),
    granted: fc.array(
      fc.record({ handle: small, version: fc.nat(6), isLeased: fc.boolean(), isSettled: fc.boolean() }),
    ),
  }),
);
const operations = fc.array(operation, { maxLength: 60 });

function replay(log: readonly MasterOperation[], metadata: MasterMetadata = emptyMetadata()): MasterMetadata {
  for (const each of log) applyMasterOperation(metadata, each);
  return metadata;
}

describe('operation log (§2.6.3)', () => {
  it('produces the same metadata whether replayed from the start or from a checkpoint', async () => {
    await fc.assert(
      fc.property(operations, fc.nat(60), (log, cut) => {
        const living = replay(log.slice(0, cut));
        const checkpoint = takeCheckpoint(living);
        for (const [index, each] of log.slice(cut).entries()) {
          applyMasterOperation(living, each);
          const end = cut + index + 1;
          expect(replay(log.slice(0, end))).toEqual(living);
          expect(replay(log.slice(cut, end), restoreCheckpoint(checkpoint))).toEqual(living);
        }
      }),
    );
  });

  it('does not mutate the operations that it applies', async () => {
    await fc.assert(
      fc.property(operations, (log) => {
        const before = structuredClone(log);
        replay(log);
        expect(log).toEqual(before);
      }),
    );
  });

  it('never lowers a version and never reuses a handle', async () => {
    await fc.assert(
      fc.property(operations, (log) => {
        const metadata = emptyMetadata();
        const versions = new Map<number, number>();
        const handles: number[] = [];
        for (const each of log) {
          const result = applyMasterOperation(metadata, each);
          if (result.kind === 'chunk-added') handles.push(result.handle);
          for (const chunk of metadata.chunks.values()) {
            expect(chunk.version).toBeGreaterThanOrEqual(versions.get(chunk.handle) ?? 0);
            expect(chunk.proposedVersion).toBeGreaterThanOrEqual(chunk.version);
            versions.set(chunk.handle, chunk.version);
          }
        }
        expect(handles).toEqual([...new Set(handles)]);
      }),
    );
  });
});

describe('operations', () => {
  const open: MasterOperation = { kind: 'open-session', client: 7, request: 4, maxSessions: 9 };
  const once = { session: 1, request: 5, firstOpen: 5 };
  const create: MasterOperation = {
    kind: 'namespace',
    client: 7,
    once,
    change: { f: 'create', path: '/a' },
    wall: 0,
    terms: { keepUntilWall: 0, chunkBytes: 8, replicationGoal: 3 },
  };

  it('take effect only once, even if the client retries', () => {
    const metadata = replay([open]);
    const first = applyMasterOperation(metadata, create);
    const after = structuredClone(metadata);
    expect(applyMasterOperation(metadata, create)).toEqual(first);
    expect(metadata).toEqual(after);
    const again = { ...create, once: { ...once, request: 6 } };
    expect(applyMasterOperation(metadata, again)).toMatchObject({ result: { errno: 'EEXIST' } });
  });

  it('do not take effect without a session', () => {
    expect(applyMasterOperation(emptyMetadata(), create)).toEqual({ kind: 'session-closed' });
  });

  it('do not add a chunk to a file that is gone or already has it', () => {
    const metadata = replay([open, create]);
    expect(
      applyMasterOperation(metadata, { kind: 'add-chunk', fileId: 1, index: 0, replicationGoal: 3, wall: 0 }),
    ).toEqual({
      kind: 'chunk-added',
      handle: 1,
    });
    expect(
      applyMasterOperation(metadata, { kind: 'add-chunk', fileId: 1, index: 0, replicationGoal: 3, wall: 0 }),
    ).toEqual({
      kind: 'refused',
    });
    expect(
      applyMasterOperation(metadata, { kind: 'add-chunk', fileId: 2, index: 0, replicationGoal: 3, wall: 0 }),
    ).toEqual({
      kind: 'refused',
    });
  });

  it('make only the last proposed version current', () => {
    const metadata = replay([open, create, { kind: 'add-chunk', fileId: 1, index: 0, replicationGoal: 3, wall: 0 }]);
    const propose = (version: number): OperationResult =>
      applyMasterOperation(metadata, {
        kind: 'versions',
        granting: [{ handle: 1, version, servers: [1] }],
        granted: [],
      });
    const grant = (version: number): OperationResult =>
      applyMasterOperation(metadata, {
        kind: 'versions',
        granting: [],
        granted: [{ handle: 1, version, isLeased: true, isSettled: true }],
      });
    const refused = { kind: 'versions-set', refused: [1], removedChunks: [] };
    const done = { kind: 'versions-set', refused: [], removedChunks: [] };
    expect([propose(1), propose(2), propose(2)]).toEqual([done, done, refused]);
    expect([grant(1), grant(2), grant(2)]).toEqual([refused, done, refused]);
    expect(metadata.chunks.get(1)).toMatchObject({ version: 2, proposedVersion: 2 });
  });
});
