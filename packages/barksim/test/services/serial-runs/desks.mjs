// Each route adds a row to its own table. With SHARES_DRAFT, two of them keep their draft in the same variable.
import http from 'node:http';
import { createRequire } from 'node:module';

const { SQLITE, SHARES_DRAFT } = process.env;
const db = new (createRequire(import.meta.url)(SQLITE))('desks.db');
const drafts = {};

async function book(table) {
  const slot = SHARES_DRAFT && table !== 'chairs' ? 'shared' : table;
  drafts[slot] = `one of the ${table}`;
  await new Promise((resolve) => http.get('http://supplier/price', (reply) => reply.resume().on('end', resolve)));
  db.exec(`create table if not exists ${table} (text); insert into ${table} values ('${drafts[slot]}')`);
}

http.createServer(({ url }, response) => void book(url.slice(1)).then(() => response.end())).listen(80);
