// A minimal CouchDB server that serves a single document.
import { createServer } from 'node:http';

const REPLIES = {
  '/': { uuid: 'couchdb' },
  '/db/': { db_name: 'db', update_seq: 1 },
  '/db/_changes': { results: [{ seq: 1, id: 'note', changes: [{ rev: '1-a' }] }], last_seq: 1 },
  '/db/_bulk_get': { results: [{ id: 'note', docs: [{ ok: { _id: 'note', _rev: '1-a' } }] }] },
};

createServer((request, response) => {
  const { pathname, searchParams } = new URL(request.url, 'http://couchdb');
  const reply = (body) => response.end(JSON.stringify(body));
  if (searchParams.get('since') === '1') setTimeout(reply, 1000, { results: [], last_seq: 1 });
  else reply(REPLIES[pathname]);
}).listen(5984);
