/** PostgreSQL with a standby. Each scenario has a default variant, and one with settings that prevent the problem. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';
import { defineScenario } from '@barksim/authoring';
import { postgresServer, type PostgresOptions } from '@barksim/servers';

const SYNCHRONOUS = { settings: { synchronous_standby_names: 'db2', synchronous_commit: 'remote_apply' } };
const pools: Record<string, pg.Pool> = {};
const committed: string[] = [];

async function query(host: string, text: string, values: string[] = []) {
  const options = { host, user: 'postgres', query_timeout: 1_000, connectionTimeoutMillis: 1_000 };
  pools[host] ??= new pg.Pool(options).on('error', () => {});
  return (await pools[host].query(text, values)).rows;
}

function nodesOf(options: PostgresOptions) {
  return { db: [2, postgresServer({ sql: 'test/failovers/items.sql', replication: true, ...options })] } as const;
}

function readingFromStandby(name: string, options: PostgresOptions) {
  return defineScenario({
    name,
    nodes: nodesOf(options),
    workload: {
      async addAndRead({ id, attempt }) {
        await attempt(() => query('db1', 'insert into item values ($1)', [id]));
        // Without faults, the standby has caught up by then.
        await sleep(100);
        const rows = await attempt(() => query('db2', 'select id from item where id = $1', [id]));
        assert.ok(rows.length === 1, `the standby lacks ${id}`);
      },
    },
  });
}

async function queryPrimary(text: string, values: string[] = []) {
  const isStandby = async (host: string) => (await query(host, 'select pg_is_in_recovery() as value'))[0].value;
  return query((await isStandby('db2')) ? 'db1' : 'db2', text, values);
}

/** Promotes the standby once the primary has missed two health checks in a row, even if the primary will return. */
async function watchPrimary(): Promise<void> {
  const succeeds = (host: string, text: string) => query(host, text).then(Boolean, () => false);
  for (let misses = 0; misses < 2; await sleep(500)) misses = (await succeeds('db1', 'select 1')) ? 0 : misses + 1;
  while (!(await succeeds('db2', 'select pg_promote() where pg_is_in_recovery()'))) await sleep(500);
}

function promoting(name: string, options: PostgresOptions, setup?: () => void) {
  return defineScenario({
    name,
    nodes: nodesOf(options),
    ...(setup && { setup }),
    workload: {
      async add({ id, attempt }) {
        await attempt(() => queryPrimary('insert into item values ($1)', [id]));
        committed.push(id);
      },
    },
    async finalCheck() {
      const stored = (await queryPrimary('select id from item')).map(({ id }) => id);
      for (const id of committed) assert.ok(stored.includes(id), `the commit of ${id} is lost`);
    },
    recoversWithin: '90s',
  });
}

export const staleRead = readingFromStandby('stale-read', {});
export const synchronousRead = readingFromStandby('synchronous-read', SYNCHRONOUS);
export const promotion = promoting('promotion', {});
export const synchronousPromotion = promoting('synchronous-promotion', SYNCHRONOUS);
export const ownPromotion = promoting('own-promotion', SYNCHRONOUS, () => void watchPrimary());
