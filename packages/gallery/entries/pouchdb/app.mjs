// Replicates a remote database, with retries enabled and an error listener attached.
import httpAdapter from 'pouchdb-adapter-http';
import memoryAdapter from 'pouchdb-adapter-memory';
import PouchDB from 'pouchdb-core';
import replication from 'pouchdb-replication';

PouchDB.plugin(httpAdapter).plugin(memoryAdapter).plugin(replication);

const remote = new PouchDB('http://couchdb:5984/db', { skip_setup: true });
new PouchDB('local', { adapter: 'memory' }).replicate
  .from(remote, { live: true, retry: true, checkpoint: 'target' })
  .on('change', () => console.log('replicates a document'))
  .on('error', (error) => console.log(`handles the error ${error.message}`));
