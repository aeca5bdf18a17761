// npm install pouchdb-adapter-http@9.0.0 pouchdb-adapter-memory@9.0.0 pouchdb-core@9.0.0 pouchdb-replication@9.0.0
// node reproduce.mjs
// A fake CouchDB server serves one document, then drops the next request for database info.
import { once } from 'node:events';
import http from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import httpAdapter from 'pouchdb-adapter-http';
import memoryAdapter from 'pouchdb-adapter-memory';
import PouchDB from 'pouchdb-core';
import replication from 'pouchdb-replication';

const REPLIES = {
  '/': { uuid: 'couchdb' },
  '/db/': { db_name: 'db', update_seq: 1 },
  '/db/_changes': { results: [{ seq: 1, id: 'note', changes: [{ rev: '1-a' }] }], last_seq: 1 },
  '/db/_bulk_get': { results: [{ id: 'note', docs: [{ ok: { _id: 'note', _rev: '1-a' } }] }] },
};

let dropsNext = false;
const server = http.createServer((request, response) => {
  const { pathname, searchParams } = new URL(request.url, 'http://couchdb');
  const reply = (body) => response.end(JSON.stringify(body));
  if (searchParams.get('since') === '1') return setTimeout(reply, 1000, { results: [], last_seq: 1 });
  if (dropsNext && pathname === '/db/') response.destroy();
  else reply(REPLIES[pathname]);
  dropsNext = pathname === '/db/_bulk_get';
});
await once(server.listen(0, '127.0.0.1'), 'listening');

process.on('uncaughtExceptionMonitor', (error, origin) => console.log(`the process ends: ${origin}, ${error.code}`));

PouchDB.plugin(httpAdapter).plugin(memoryAdapter).plugin(replication);
const remote = new PouchDB(`http://127.0.0.1:${server.address().port}/db`, { skip_setup: true });
new PouchDB('local', { adapter: 'memory' }).replicate
  .from(remote, { live: true, retry: true, checkpoint: 'target' })
  .on('error', (error) => console.log(`the listener gets ${error.message}`));

await sleep(3000);
console.log('the process is still running');
process.exit(0);
