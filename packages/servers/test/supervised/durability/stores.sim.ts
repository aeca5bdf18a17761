/** Scenarios in which a single real server must keep every acknowledged write. They all use the default faults. */
import assert from 'node:assert/strict';
import { defineScenario } from '@barksim/authoring';
import { etcdServer, mongoServer, mysqlServer, natsServer, postgresServer, redisServer } from '@barksim/servers';
import type { NodeProcess } from '@barksim/services';

interface Store {
  add(id: string): Promise<unknown>;
  list(): Promise<string[]>;
}

const TIMEOUT_MILLIS = 1_000;

async function connectToPostgres(): Promise<Store> {
  const { Pool } = await import('pg');
  const timeouts = { query_timeout: TIMEOUT_MILLIS, connectionTimeoutMillis: TIMEOUT_MILLIS };
  const pool = new Pool({ host: 'db', user: 'postgres', ...timeouts }).on('error', () => {});
  await pool.query('create table item (id text primary key)');
  return {
    add: (id) => pool.query('insert into item values ($1)', [id]),
    list: async () => (await pool.query('select id from item')).rows.map(({ id }) => id),
  };
}

async function connectToMysql(): Promise<Store> {
  const { createConnection } = await import('mysql2/promise');
  const query = async (sql: string): Promise<unknown> => {
    const connection = await createConnection({ uri: 'mysql://root@db/test', connectTimeout: TIMEOUT_MILLIS });
    connection.on('error', () => {});
    return (await connection.query({ sql, timeout: TIMEOUT_MILLIS }).finally(() => connection.destroy()))[0];
  };
  await query('create table item (id varchar(40) primary key)');
  return {
    add: (id) => query(`insert into item values ('${id}')`),
    list: async () => ((await query('select id from item')) as { id: string }[]).map(({ id }) => id),
  };
}

async function connectToMongo(): Promise<Store> {
  const { MongoClient } = await import('mongodb');
  const timeouts = { socketTimeoutMS: TIMEOUT_MILLIS, connectTimeoutMS: TIMEOUT_MILLIS };
  const client = await MongoClient.connect('mongodb://db/test', timeouts);
  const items = client.db().collection('items');
  return { add: (id) => items.insertOne({ id }), list: () => items.distinct('id') };
}

async function connectToRedis(): Promise<Store> {
  const { Redis } = await import('ioredis');
  const client = new Redis({ host: 'db', commandTimeout: TIMEOUT_MILLIS }).on('error', () => {});
  return { add: (id) => client.sadd('items', id), list: () => client.smembers('items') };
}

async function connectToEtcd(): Promise<Store> {
  const call = async (method: string, fields: object): Promise<{ kvs?: { key: string }[] }> => {
    const request = { method: 'POST', body: JSON.stringify(fields), signal: AbortSignal.timeout(TIMEOUT_MILLIS) };
    const response = await fetch(`http://db:2379/v3/kv/${method}`, request);
    if (!response.ok) throw new Error(await response.text());
    return (await response.json()) as object;
  };
  const allKeys = { key: btoa('\0'), range_end: btoa('\0') };
  return {
    add: (id) => call('put', { key: btoa(id) }),
    list: async () => (await call('range', allKeys)).kvs?.map(({ key }) => atob(key)) ?? [],
  };
}

async function connectToJetStream(): Promise<Store> {
  const { connect } = await import('@nats-io/transport-node');
  const client = await connect({ servers: 'db', maxReconnectAttempts: -1 });
  const ask = async (subject: string, fields = {}): Promise<{ error?: object; state?: { subjects?: object } }> =>
    (await client.request(subject, JSON.stringify(fields))).json();
  await ask('$JS.API.STREAM.CREATE.items', { name: 'items', subjects: ['items.*'] });
  return {
    async add(id) {
      const { error } = await ask(`items.${id}`);
      if (error !== undefined) throw new Error(JSON.stringify(error));
    },
    async list() {
      const { state } = await ask('$JS.API.STREAM.INFO.items', { subjects_filter: '>' });
      return Object.keys(state?.subjects ?? {}).map((subject) => subject.slice('items.'.length));
    },
  };
}

function scenarioOf(name: string, db: NodeProcess, connect: () => Promise<Store>) {
  const acknowledged: string[] = [];
  let store: Store;
  return defineScenario({
    name,
    nodes: { db },
    setup: async () => (store = await connect()),
    workload: {
      async add({ id, attempt }) {
        await attempt(() => store.add(id));
        acknowledged.push(id);
      },
    },
    async finalCheck() {
      const stored = await store.list();
      const lost = acknowledged.filter((id) => !stored.includes(id));
      assert.ok(lost.length === 0, `${lost.length} acknowledged writes are lost, such as ${lost[0]}`);
    },
    recoversWithin: '30s',
  });
}

export const postgres = scenarioOf('postgres', postgresServer(), connectToPostgres);
export const mysql = scenarioOf('mysql', mysqlServer(), connectToMysql);
export const mongo = scenarioOf('mongo', mongoServer(), connectToMongo);
export const etcd = scenarioOf('etcd', etcdServer(), connectToEtcd);
export const redis = scenarioOf('redis', redisServer(), connectToRedis);
export const lazyRedis = scenarioOf('lazy-redis', redisServer({ persistence: 'everysec' }), connectToRedis);
export const jetStream = scenarioOf('jetstream', natsServer(), connectToJetStream);

const syncingNats = natsServer({ settings: { jetstream: { sync_interval: 'always' } } });
export const syncedJetStream = scenarioOf('synced-jetstream', syncingNats, connectToJetStream);
