import { SECOND } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { findLeaks } from '../../src/rules/leaks.ts';
import { describeLeftover, findLeftover, judgeLeftover } from '../../src/rules/left-by-failures.ts';
import type { ResourceKind } from '../../src/watch/resources.ts';
import { REDIS_COMMAND, ScriptedProcess, subjectsOf } from '../support/scripted-process.ts';

/** A request arrives at 10 s, opens a resource, and ends at 11 s. */
function leave(kind: ResourceKind, { status = 500, file = 'shop.js', shop = new ScriptedProcess() } = {}) {
  const { answer } = shop.at(10).receive();
  const resource = shop.open(kind, 'log', file);
  shop.at(11);
  answer(status);
  const judge = () => judgeLeftover(shop.at(200).watched, findLeftover(shop.watched, resource)!);
  return { shop, resource, judge };
}

/** Serves a request that opens a resource. */
function serve(shop: ScriptedProcess, kind: ResourceKind, { status = 200, closes = true, file = 'shop.js' } = {}) {
  const { answer } = shop.receive();
  const resource = shop.open(kind, 'log', file);
  if (closes) shop.close(resource);
  answer(status);
}

describe('a request that fails between 10 s and 11 s', () => {
  it.each<[ResourceKind, number, number, boolean]>([
    // A pooled connection can be older than the request.
    ['socket', 1, 10, true],
    ['socket', 1, 9, false],
    ['file', 1, 10, false],
    ['interval', 1, 10, false],
    ['file', 10, 10, true],
    ['file', 10, 11.9, true],
    ['file', 10, 12, false],
  ])('leaves behind the %s opened at %s s and last used at %s s: %s', (kind, opened, used, isLeft) => {
    const { shop, resource } = leave(kind);
    Object.assign(resource, { openedMicros: opened * SECOND, usedMicros: used * SECOND });
    expect(findLeftover(shop.watched, resource)?.endMicros).toBe(isLeft ? 11 * SECOND : undefined);
  });

  it.each([
    ['awaits a reply', { awaitsReply: true }],
    ['was last used by a successful request', { answeredMicros: 10 * SECOND }],
    ['is not open yet', { connection: { isOpen: false, hasEnded: false } }],
    ['has been ended', { connection: { isOpen: true, hasEnded: true } }],
  ])('does not leave behind a connection that %s', (_what, state) => {
    const { shop, resource } = leave('socket');
    expect(findLeftover(shop.watched, Object.assign(resource, state))).toBeUndefined();
  });

  it.each([
    [399, false],
    [400, true],
  ])('counts as failed with status %i: %s', (status, isFailed) => {
    const { shop, resource } = leave('file', { status });
    expect(findLeftover(shop.watched, resource) !== undefined).toBe(isFailed);
  });
});

describe('a leftover', () => {
  it.each<[ResourceKind, string, string, { status?: number; closes?: boolean; file?: string }]>([
    ['file', 'lost', 'closes its own', {}],
    ['socket', 'lost', 'closes its own', {}],
    ['interval', 'lost', 'closes its own', {}],
    ['file', 'lost', 'is refused, and closes its own', { status: 404 }],
    ['interval', 'suspect', 'closes its own in a package', { file: 'node_modules/pool/index.js' }],
    ['file', 'suspect', 'fails, and closes its own', { status: 500 }],
    ['file', 'kept', 'fails, and leaves another one', { status: 500, closes: false }],
    ['socket', 'suspect', 'keeps another one', { closes: false }],
    ['file', 'kept', 'keeps another one', { closes: false }],
  ])('%s is %s if a later request %s', (kind, verdict, _what, later) => {
    const { shop, judge } = leave(kind, { ...later, status: 500 });
    serve(shop.at(20), kind, later);
    expect(judge()).toBe(verdict);
  });

  it.each<[ResourceKind, string]>([
    ['file', 'lost'],
    ['socket', 'kept'],
  ])('%s is %s if only an earlier request closed its own', (kind, verdict) => {
    const shop = new ScriptedProcess();
    serve(shop.at(1), kind);
    expect(leave(kind, { shop }).judge()).toBe(verdict);
  });

  it.each([
    ['kept', 12],
    ['suspect', 90],
    ['lost', 91],
  ])('connection is %s if its pool closes an idle one opened at %i s', (verdict, seconds) => {
    const { shop, judge } = leave('socket');
    shop.close(shop.at(seconds).open('socket'));
    expect(judge()).toBe(verdict);
  });

  it('is not lost if successful requests also keep resources open', () => {
    const { shop, judge } = leave('file');
    serve(shop.at(20), 'file');
    serve(shop.at(30), 'file', { closes: false });
    expect(judge()).toBe('suspect');
  });

  it('is reported with its line, its request and the evidence', () => {
    const { shop } = leave('file');
    serve(shop.at(20), 'file');
    const found = findLeaks(shop.at(30).watched, shop.surroundings());
    expect(subjectsOf(found)).toEqual(['leaks files in shop.js']);
    expect(found[0]!.seen).toMatch(/^still holds the file log \(shop.js:7\) from the request POST \/orders, which/);
    expect(found[0]!.seen).toMatch(/which got status 500\. .* other requests .* Close it in/);
  });

  it('from a pool is reported with its server and the failed call', () => {
    const shop = new ScriptedProcess();
    const db = shop.connect('db1');
    const { loseClient } = shop.at(10).receive();
    db.send(REDIS_COMMAND);
    db.receive('-ERR no\r\n');
    loseClient();
    const found = describeLeftover(shop.watched, findLeftover(shop.watched, db.record)!);
    expect(subjectsOf([found])).toEqual(['leaks connections to db']);
    expect(found.seen).toMatch(
      /to db1 from .* lost its connection\. Its call GET.* failed with ERR no\..* other .* it must release or close/,
    );
  });

  it('that seems intentional extends the run only while the test is probing it', () => {
    const { shop } = leave('file');
    expect(findLeaks(shop.at(30).watched, shop.surroundings())).toEqual([]);
    expect(findLeaks(shop.watched, shop.surroundings({ isProbing: true }))).toMatchObject([{ isUndecided: true }]);
  });

  it.each([
    [{ delayMicros: 80 * SECOND }, 0],
    [{ delayMicros: 79 * SECOND }, 1],
    [{ isInterval: true }, 1],
    [{ setAtMicros: 9 * SECOND }, 1],
    [{ setAtMicros: 11 * SECOND }, 1],
  ])('is only excused by a long timeout set while it was in use: %o gives %i findings', (timer, count) => {
    const { shop } = leave('file');
    serve(shop.at(20), 'file');
    shop.timers.push({ isInterval: false, delayMicros: 100 * SECOND, setAtMicros: 10 * SECOND, ...timer });
    expect(findLeaks(shop.at(30).watched, shop.surroundings())).toHaveLength(count);
  });
});
