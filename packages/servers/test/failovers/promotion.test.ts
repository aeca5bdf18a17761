/** Tests how barksim manages PostgreSQL standbys. The scripted servers only track their role and log position. */
import { expect, it } from 'vitest';
import { defineScenario } from '@barksim/authoring';
import { callFromEventLoop, runSeed, SECOND, type Fault, type TraceLine } from '@barksim/sim-core';
import { postgresServer } from '../../src/index.ts';
import { describeReplicatedPostgres, type ReplicatedPostgresProtocol } from '../../src/postgres/replication.ts';
import { recipeOf } from '../scripted/recipe-of.ts';
import { placeOf, recordingHost } from '../scripted/recording-host.ts';
import { postgresScript, replacePostgres } from '../scripted/scripted-postgres.ts';
import { scriptedLink } from '../scripted/scripted-server.ts';

const LOSS: Fault = { kind: 'lost-member', nodes: ['db1'], at: 1.5 * SECOND };

/** Returns the statements that change a server, and the notes about roles. */
async function failOver(positions: Record<string, number>, fault: Fault, seconds = 12) {
  const promoted = new Set<string>();
  const changes: string[] = [];
  const notes: string[] = [];
  replacePostgres((sql, node) => {
    if (sql.includes('pg_is_in_recovery')) return [{ value: promoted.has(node) ? 'f' : 't' }];
    if (sql.includes('pg_last_wal')) return [{ value: positions[node]! }];
    if (sql.includes('pg_promote')) promoted.add(node);
    changes.push(`${node}: ${sql}`);
    return undefined;
  });
  const nodes = { db: [3, postgresServer({ replication: true })] } as const;
  const scenario = defineScenario({ name: 'test/promotion', nodes, faults: [fault], duration: seconds * SECOND });
  const trace = ({ kind, node, data }: TraceLine): void => {
    if (kind === 'note' && String(data).startsWith('is now')) notes.push(`${node} ${data}`);
  };
  const { violations } = await callFromEventLoop(() => runSeed(scenario, '1', { trace }));
  expect(violations).toEqual([]);
  return { changes, notes };
}

it.each([
  [{ db2: 10, db3: 20 }, 'db3', 'db2'],
  [{ db2: 20, db3: 20 }, 'db2', 'db3'],
])('with the log positions %j, promotes %s, and lets %s follow it', async (positions, successor, other) => {
  expect(await failOver(positions, LOSS)).toEqual({
    changes: [
      `${successor}: select pg_promote(wait => false)`,
      `${other}: alter system set primary_conninfo = ` +
        `'host=${successor} port=5432 user=postgres sslmode=disable gssencmode=disable'`,
      `${other}: select pg_reload_conf()`,
    ],
    notes: [`${successor} is now a primary`, `${other} is now a standby of ${successor}`],
  });
});

it.each<[string, Fault, number]>([
  ['within five seconds of the loss', LOSS, 6],
  ['if the primary has only crashed', { kind: 'crash', nodes: ['db1'], at: SECOND }, 12],
])('does not promote a standby %s', async (_when, fault, seconds) => {
  expect(await failOver({ db2: 1, db3: 2 }, fault, seconds)).toEqual({ changes: [], notes: [] });
});

it('lets only the first node wait for standbys, and the others stream from it', () => {
  const setup = describeReplicatedPostgres({ port: 5433, settings: { synchronous_standby_names: 'db2' } }, '.');
  expect([0, 1].map((index) => setup.forNode!(placeOf(index, 2)).files)).toEqual([
    { 'replication.conf': expect.stringMatching(/\nsynchronous_standby_names 'db2'\n$/) },
    { 'replication.conf': expect.stringMatching(/\nprimary_conninfo 'host=db1 port=5433 .*\n$/), 'standby.signal': '' },
  ]);
});

it.each([
  ['primary', 0, { slackMicros: 0, isServing: false, isRead: true }],
  ['standby', 1, { slackMicros: SECOND, isServing: true, isRead: false }],
])('treats an idle %s according to its role, and does not track sessions from peers', (_role, index, expected) => {
  const { link, requests } = scriptedLink(postgresScript(), { port: 5432 });
  const { createProtocol } = recipeOf(() => postgresServer({ replication: true }));
  const protocol = createProtocol(
    link,
    recordingHost(placeOf(index, 3)).host,
    undefined,
    {},
  ) as ReplicatedPostgresProtocol;
  for (const client of ['db3', 'app']) protocol.openSession(client);
  protocol.readTables(0);
  expect({
    slackMicros: protocol.timerSlackMicros,
    isServing: protocol.isServing(),
    isRead: requests.length > 0,
  }).toEqual(expected);
  expect([...protocol.watch.sessions]).toMatchObject([{ client: 'app' }]);
});
