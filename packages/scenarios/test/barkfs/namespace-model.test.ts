/** Compares the namespace model with the master's metadata. */
import {
  applyMasterOperation,
  emptyMetadata,
  MAX_ATTRIBUTES_LENGTH,
  queryNamespace,
  type FileOperation,
  type NamespaceResult,
} from '@barksim/barkfs-nodes/barkfs';
import { IMPOSSIBLE } from '@barksim/checkers';
import type { Operation } from '@barksim/checkers';
import { SeededStreams } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import type { VisibleEntries } from '../../src/barkfs/properties/models/namespace-model.ts';
import {
  answerText,
  describeEntries,
  namespaceModel,
  visibleEntries,
} from '../../src/barkfs/properties/models/namespace-model.ts';

const PATHS = [
  '/a',
  '/b',
  '/a/c',
  '/a/c/d',
  '/',
  '/.deleted',
  '/.deleted/1',
  '/.hidden',
  'a',
  '/a/',
  '/a//c',
  '/a/..',
  '/a/...',
];
const FUNCTIONS = [
  'create',
  'mkdir',
  'mkdir',
  'delete',
  'rename',
  'rename',
  'set-attributes',
  'snapshot',
  'truncate',
  'undelete',
  'list',
  'stat',
] as const;

function answered(value: FileOperation, result: string): Operation {
  return { id: 1, client: 1, f: value.f, value, result, invokedOrder: 1, returnedOrder: 2 };
}

describe('the namespace model', () => {
  it('accepts every result from the master and ends up with the same entries', () => {
    const random = new SeededStreams('namespace').stream('operations');
    const metadata = emptyMetadata();
    applyMasterOperation(metadata, { kind: 'open-session', client: 1, request: 1, maxSessions: 1 });
    let entries: VisibleEntries = {};
    const answers = new Set<string>();
    for (let request = 1; request <= 8_000; request += 1) {
      const value = {
        f: random.pick(FUNCTIONS),
        path: random.pick(PATHS),
        to: random.pick(PATHS),
        withCount: random.chance(500_000),
        attributes: { [random.pick(['a', 'b'])]: random.pick(['', 'x', 'x'.repeat(MAX_ATTRIBUTES_LENGTH - 1)]) },
      } as FileOperation;
      let result: NamespaceResult;
      if (value.f === 'list' || value.f === 'stat') {
        result = queryNamespace(metadata, value.f, value.path);
      } else {
        const applied = applyMasterOperation(metadata, {
          kind: 'namespace',
          client: 1,
          once: { session: 1, request, firstOpen: request },
          change: value as never,
          wall: 0,
          terms: { keepUntilWall: 0, chunkBytes: 8, replicationGoal: 3 },
        });
        result = (applied as { result: NamespaceResult }).result;
      }
      const after = namespaceModel.apply(entries, answered(value, answerText(result)));
      if (after === IMPOSSIBLE)
        expect.unreachable(`from ${describeEntries(entries)}: ${JSON.stringify({ value, result })}`);
      entries = visibleEntries(metadata);
      const compare = { ...answered(value, ''), f: 'compare', value: entries };
      expect(namespaceModel.apply(after as VisibleEntries, compare)).toBe(after);
      answers.add(`${value.f} ${'errno' in result ? result.errno : 'ok'}`);
    }
    // Every operation succeeded at least once and hit each of its errors.
    expect(answers.size).toBe(46);
  });

  it('rejects incorrect results', () => {
    const entries: VisibleEntries = { '/a': { kind: 'directory' }, '/a/c': { kind: 'file', attributes: { a: '1' } } };
    const wrong: readonly (readonly [FileOperation, string])[] = [
      [{ f: 'create', path: '/a' }, 'done'],
      [{ f: 'create', path: '/b' }, 'EEXIST'],
      [{ f: 'delete', path: '/a' }, 'done'],
      [{ f: 'rename', path: '/b', to: '/d' }, 'done'],
      [{ f: 'list', path: '/a' }, ''],
      [{ f: 'stat', path: '/a/c' }, 'ENOENT'],
      [{ f: 'stat', path: '/a/c' }, 'file'],
      [{ f: 'snapshot', path: '/a', to: '/b', withCount: true }, 'done 1'],
    ];
    for (const [value, result] of wrong)
      expect(namespaceModel.apply(entries, answered(value, result))).toBe(IMPOSSIBLE);
  });
});
