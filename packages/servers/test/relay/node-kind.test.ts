import { expect, it } from 'vitest';
import { etcdServer, linuxServer, mongoServer, natsServer, postgresServer, redisServer } from '../../src/index.ts';
import { MomentLog, watchMoments } from '../../src/relay/server-moments.ts';

it.each([
  ['server/syncs', '', ''],
  ['server/answers', '', '4'],
  ['server/sends', '', '8\n12'],
  ['server/sends-during-sync', '', '4\n8'],
  ['prints:TEXT', 'is leader', 'is leader now'],
  ['prints:TEXT', 'follower', undefined],
])('reports the moment %s %s once', (name, text, details) => {
  const log = new MomentLog();
  log.noteRequest(100, 50);
  log.noteOutput(true, 'ab');
  log.noteRequest(149, undefined);
  log.noteOutput(false, 'abcd');
  log.noteRequest(150, undefined);
  log.noteOutput(false, 'abcdefgh');
  log.noteLine('is \x1b[1mleader now');
  const watch = watchMoments(() => log)[name]!(text) as (state: object) => unknown;
  expect([watch({}), watch({})]).toEqual([details, undefined]);
});

it("derives each server's node kind from its traits", () => {
  const kinds = [postgresServer(), etcdServer(), linuxServer({ command: 'sh', port: 1 })].map(
    ({ nodeKind }) => nodeKind,
  );
  expect(kinds.map(({ features }) => features.filter((each) => /database|threads/.test(each)))).toEqual([
    ['database'],
    [],
    ['threads'],
  ]);
  expect(natsServer().nodeKind).toBe(kinds[1]);
});

it.each([
  ['select 1', [true, false, false]],
  ['db.jobs.find()', [false, true, false]],
  ['dbsize', [false, false, true]],
])('picks the only database that understands %s', (text, expected) => {
  const servers = [postgresServer(), mongoServer(), redisServer()];
  expect(servers.map(({ nodeKind }) => nodeKind.inspector.isQuery!(text))).toEqual(expected);
});
