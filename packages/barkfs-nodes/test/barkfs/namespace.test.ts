import { beforeEach, describe, expect, it } from 'vitest';
import { createChunk } from '../../src/barkfs/metadata/chunks.ts';
import type { MasterMetadata } from '../../src/barkfs/metadata/master-metadata.ts';
import { emptyMetadata } from '../../src/barkfs/metadata/master-metadata.ts';
import { changeNamespace, expireFile, queryNamespace, resolveFile } from '../../src/barkfs/metadata/namespace.ts';
import type { NamespaceRequest } from '../../src/barkfs/metadata/operations.ts';

const DONE = { done: true };

describe('namespace (§4.1)', () => {
  let metadata: MasterMetadata;
  let removed: number[];

  function change(request: NamespaceRequest): unknown {
    return changeNamespace(metadata, request, { keepUntilWall: 500, chunkBytes: 8, replicationGoal: 3 }, removed);
  }

  beforeEach(() => {
    metadata = emptyMetadata();
    removed = [];
    change({ f: 'mkdir', path: '/d' });
    change({ f: 'create', path: '/d/f' });
    change({ f: 'create', path: '/g' });
  });

  it('keeps attributes through a snapshot, a rename and a deletion, but not through truncation', () => {
    change({ f: 'set-attributes', path: '/d/f', attributes: { a: '1', b: '2' } });
    change({ f: 'snapshot', path: '/d', to: '/e' });
    change({ f: 'rename', path: '/e/f', to: '/g', attributes: { a: '', c: '3' } });
    change({ f: 'delete', path: '/g' });
    change({ f: 'undelete', path: '/g' });
    expect(queryNamespace(metadata, 'stat', '/g')).toHaveProperty('attributes', { b: '2', c: '3' });
    expect(queryNamespace(metadata, 'stat', '/d/f')).toHaveProperty('attributes', { a: '1', b: '2' });
    change({ f: 'truncate', path: '/g' });
    expect(queryNamespace(metadata, 'stat', '/g')).not.toHaveProperty('attributes');
  });

  it('counts the entries of a snapshot on request', () => {
    expect(change({ f: 'snapshot', path: '/d', to: '/e', withCount: true })).toEqual({ done: true, count: 2 });
  });

  it.each<[NamespaceRequest, string]>([
    [{ f: 'delete', path: '/g', onlyIf: { path: '/g', fileId: 1 } }, 'ECANCELED'],
    [{ f: 'rename', path: '/g', to: '/x', onlyIf: { path: '/x', fileId: 1 } }, 'ECANCELED'],
    [{ f: 'create', path: 'x' }, 'EINVAL'],
    [{ f: 'create', path: '/x/' }, 'EINVAL'],
    [{ f: 'create', path: '/x//y' }, 'EINVAL'],
    [{ f: 'create', path: '/../x' }, 'EINVAL'],
    [{ f: 'mkdir', path: '/' }, 'EINVAL'],
    [{ f: 'create', path: '/.deleted/9' }, 'EINVAL'],
    [{ f: 'create', path: '/nowhere/x' }, 'ENOENT'],
    [{ f: 'create', path: '/g/x' }, 'ENOTDIR'],
    [{ f: 'create', path: '/d' }, 'EEXIST'],
    [{ f: 'mkdir', path: '/g' }, 'EEXIST'],
    [{ f: 'delete', path: '/' }, 'EINVAL'],
    [{ f: 'delete', path: '/.deleted' }, 'EINVAL'],
    [{ f: 'delete', path: '/x' }, 'ENOENT'],
    [{ f: 'delete', path: '/d' }, 'ENOTEMPTY'],
    [{ f: 'rename', path: '/', to: '/x' }, 'EINVAL'],
    [{ f: 'rename', path: '/d', to: '/d/e' }, 'EINVAL'],
    [{ f: 'rename', path: '/d', to: '/.deleted/9' }, 'EINVAL'],
    [{ f: 'rename', path: '/x', to: '/y' }, 'ENOENT'],
    [{ f: 'rename', path: '/g', to: '/d/f', noReplace: true }, 'EEXIST'],
    [{ f: 'rename', path: '/g', to: '/d', noReplace: true }, 'EEXIST'],
    [{ f: 'rename', path: '/g', to: '/nowhere/g' }, 'ENOENT'],
    [{ f: 'rename', path: '/d', to: '/g/d' }, 'ENOTDIR'],
    [{ f: 'rename', path: '/g', to: '/d' }, 'EISDIR'],
    [{ f: 'rename', path: '/d', to: '/g' }, 'ENOTDIR'],
    [{ f: 'snapshot', path: '/d', to: '/d/e' }, 'EINVAL'],
    [{ f: 'snapshot', path: '/d/f', to: '/g' }, 'EEXIST'],
    [{ f: 'truncate', path: '/g', length: 9 }, 'EINVAL'],
    [{ f: 'truncate', path: '/x' }, 'ENOENT'],
    [{ f: 'truncate', path: '/d' }, 'EISDIR'],
    [{ f: 'truncate', path: '/.deleted/1' }, 'EINVAL'],
    [{ f: 'undelete', path: '/g' }, 'EEXIST'],
    [{ f: 'undelete', path: '/x' }, 'ENOENT'],
  ])('rejects %j with %s and changes nothing', (request, errno) => {
    const before = structuredClone(metadata);
    expect(change(request)).toEqual({ errno });
    expect(metadata).toEqual(before);
  });

  it.each([
    ['list', '/x', 'ENOENT'],
    ['list', '/g', 'ENOTDIR'],
    ['list', 'x', 'EINVAL'],
    ['stat', '/x', 'ENOENT'],
  ] as const)('rejects %s %s with %s', (query, path, errno) => {
    expect(queryNamespace(metadata, query, path)).toEqual({ errno });
  });

  it('lists the visible entries of a directory, sorted', () => {
    change({ f: 'mkdir', path: '/a' });
    expect(queryNamespace(metadata, 'list', '/')).toEqual({ names: ['a', 'd', 'g'] });
    expect(queryNamespace(metadata, 'list', '/d')).toEqual({ names: ['f'] });
  });

  it('distinguishes files, directories and missing paths', () => {
    expect(queryNamespace(metadata, 'stat', '/d')).toEqual({ kind: 'directory' });
    expect(resolveFile(metadata, '/d')).toBe('EISDIR');
    expect(resolveFile(metadata, '/x')).toBe('ENOENT');
  });

  it('renames a directory with everything below it, and keeps the files', () => {
    const file = resolveFile(metadata, '/d/f');
    expect(change({ f: 'rename', path: '/d', to: '/e' })).toEqual(DONE);
    expect(resolveFile(metadata, '/e/f')).toBe(file);
    expect(resolveFile(metadata, '/d/f')).toBe('ENOENT');
  });

  it('renames a deleted file to a hidden name', () => {
    const file = resolveFile(metadata, '/g');
    expect(change({ f: 'delete', path: '/g' })).toEqual(DONE);
    expect(resolveFile(metadata, '/g')).toBe('ENOENT');
    expect(resolveFile(metadata, '/.deleted/2')).toBe(file);
    expect(removed).toEqual([]);
  });

  it('restores the last file that was deleted at a path', () => {
    change({ f: 'delete', path: '/g' });
    change({ f: 'create', path: '/g' });
    change({ f: 'delete', path: '/g' });
    expect(change({ f: 'undelete', path: '/g' })).toEqual(DONE);
    expect(resolveFile(metadata, '/g')).toMatchObject({ fileId: 3, keepUntilWall: null });
    expect(expireFile(metadata, 3, Infinity, removed)).toBe(false);
  });

  it('lets a rename replace a file or an empty directory', () => {
    const file = resolveFile(metadata, '/g');
    expect(change({ f: 'rename', path: '/g', to: '/d/f' })).toEqual(DONE);
    expect(resolveFile(metadata, '/d/f')).toBe(file);
    expect(resolveFile(metadata, '/.deleted/1')).toMatchObject({ deletedFrom: '/d/f' });
    change({ f: 'mkdir', path: '/e' });
    expect(change({ f: 'rename', path: '/e', to: '/d' })).toEqual({ errno: 'ENOTEMPTY' });
    expect(change({ f: 'rename', path: '/d', to: '/e' })).toEqual(DONE);
    expect(resolveFile(metadata, '/e/f')).toBe(file);
  });

  it('changes nothing if an entry is renamed to its own path', () => {
    for (const path of ['/g', '/d']) {
      const before = structuredClone(metadata);
      expect(change({ f: 'rename', path, to: path })).toEqual(DONE);
      expect(metadata).toEqual(before);
    }
  });

  it('empties a file by putting a new one in its place', () => {
    change({ f: 'truncate', path: '/g' });
    expect(resolveFile(metadata, '/g')).toMatchObject({ fileId: 3, chunks: [] });
    change({ f: 'delete', path: '/g' });
    change({ f: 'delete', path: '/.deleted/3' });
    change({ f: 'undelete', path: '/g' });
    expect(resolveFile(metadata, '/g')).toMatchObject({ fileId: 2 });
  });

  it('removes a deleted file when it expires or is deleted again', () => {
    metadata.files.get(2)!.chunks.push(createChunk(metadata, 2, 3, null));
    change({ f: 'delete', path: '/g' });
    expect(change({ f: 'delete', path: '/.deleted/2' })).toEqual(DONE);
    expect(removed).toEqual([1]);
    expect(metadata.files.has(2)).toBe(false);
    change({ f: 'delete', path: '/d/f' });
    expect(expireFile(metadata, 1, metadata.files.get(1)!.keepUntilWall! - 1, removed)).toBe(false);
    expect(expireFile(metadata, 1, Infinity, removed)).toBe(true);
    expect(metadata.files.size).toBe(0);
  });
});
