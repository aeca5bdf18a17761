// Each route adds a row to its own table. With SHARES_DRAFT, two of them keep their draft in the same variable.
// With OPENS_ACCOUNT, the first request also opens an account. Only that for lamps waits between its check and its insert.
import http from 'node:http';
import { createRequire } from 'node:module';

const { SQLITE, SHARES_DRAFT, OPENS_ACCOUNT } = process.env;
const db = new (createRequire(import.meta.url)(SQLITE))('desks.db');
const drafts = {};

const callSupplier = (method) =>
  new Promise((resolve) =>
    http.request('http://supplier/price', { method }, (reply) => reply.resume().on('end', resolve)).end(),
  );

async function openAccount(table) {
  db.exec('create table if not exists accounts (name)');
  // Without this, two requests that start at once would collide by chance.
  if (table === 'lamps') await new Promise((resolve) => setTimeout(resolve, 20));
  if (db.prepare('select * from accounts').get()) return;
  if (table === 'lamps') await callSupplier('HEAD');
  db.exec("insert into accounts values ('ann')");
}

async function book(table) {
  const slot = SHARES_DRAFT && table !== 'chairs' ? 'shared' : table;
  drafts[slot] = `one of the ${table}`;
  await callSupplier('GET');
  if (OPENS_ACCOUNT) await openAccount(table);
  db.exec(`create table if not exists ${table} (text); insert into ${table} values ('${drafts[slot]}')`);
}

http.createServer(({ url }, response) => void book(url.slice(1)).then(() => response.end())).listen(80);
