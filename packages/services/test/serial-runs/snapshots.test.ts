/** Tests snapshots that contain secrets, calls to a stub, and changes that aren't compared. */
import { describe, expect, it } from 'vitest';
import { NO_NOISE } from '../../src/serial-runs/snapshots/compare.ts';
import { effectOf } from '../../src/serial-runs/snapshots/effect.ts';
import { findSecretCells, maskCells, restoreCells } from '../../src/serial-runs/snapshots/secret-cells.ts';
import type { Row, Snapshot } from '../../src/serial-runs/snapshots/snapshot.ts';
import { StubCalls } from '../../src/serial-runs/snapshots/stub-calls.ts';

const snapshotOf = (row: Row): Snapshot => ({ nodes: { db: { users: [row] } }, unreadable: {} });

it('a secret cell is masked, and only a run with the same value restores it', () => {
  const snapshot = snapshotOf({ name: 'annabel', password: 'hunter2', age: 7, old: { password: 'x' } });
  const secrets = findSecretCells(snapshot, (texts) => texts);
  expect(secrets).toEqual([['hunter2', '*******']]);
  const masked = maskCells(snapshot, new Map(secrets));
  expect(restoreCells(masked, [snapshot])).toEqual(snapshot);
  expect(JSON.stringify([masked, restoreCells(masked, [])])).not.toContain('hunter2');
});

describe('the effect of a request', () => {
  const row = { name: 'a', salt: 'a' };
  const noise = { ...NO_NOISE, generated: ['db.users.salt'] };

  it.each([
    ['name', ['db.users'], []],
    ['salt', ['db.users'], ['db.users.salt']],
  ])('that changes %s has the tables %j, and leaves out %j', (column, tables, leftOut) => {
    expect(effectOf(snapshotOf(row), snapshotOf({ ...row, [column]: 'b' }), noise)).toEqual({ tables, leftOut });
  });

  it('leaves out a new key that expires, and ignores its expiry', () => {
    const cached = { ...snapshotOf(row), expiring: { redis: { offer: [row] } } };
    expect(effectOf(snapshotOf(row), cached, noise).leftOut).toEqual(['redis.offer']);
    expect(effectOf(cached, snapshotOf(row), noise).leftOut).toEqual([]);
  });
});

describe('a stub', () => {
  function rowsAfterTwo(method: string, status: number | undefined, headers = {}, body = '') {
    const calls = new StubCalls();
    for (let count = 0; count < 2; count += 1) {
      const message = { headers, complete: true, push(_chunk: unknown) {} };
      calls.add({ name: `${method} /pay?to=ann`, route: 'pay', status, served: { message } } as never);
      for (const chunk of [body, null]) message.push(chunk);
    }
    return calls.readTables()['pay'] ?? [];
  }

  it.each([
    ['POST', 200, {}, 2],
    ['POST', undefined, {}, 2],
    ['POST', 200, { 'idempotency-key': 'a' }, 1],
    ['PUT', 200, {}, 1],
    ['DELETE', 200, {}, 1],
    ['POST', 400, {}, 0],
    ['GET', 200, {}, 0],
  ])('records two identical %s requests with status %s and %j as %i rows', (method, status, headers, count) => {
    expect(rowsAfterTwo(method, status, headers)).toHaveLength(count);
  });

  it.each([
    ['application/json', '{"sum":"5"}'],
    ['application/x-www-form-urlencoded', 'sum=5'],
  ])('reads the fields of %s', (type, body) => {
    expect(rowsAfterTwo('PUT', 200, { 'content-type': type }, body)).toEqual([
      { path: '/pay', query: { to: 'ann' }, body: { sum: '5' } },
    ]);
  });
});
