// Runs a store as a Node.js process or a Linux program, with a workload that asks it to save versions.
import assert from 'node:assert/strict';
import net from 'node:net';
import { nodeProcess } from 'barksim';
import { linuxServer } from 'barksim/servers';
import { CORRUPT } from './stores/file-steps.mjs';
import { PORT } from './stores/serve.mjs';
import { findProblem } from './versions.mjs';

const REPLY_MILLIS = 2_000;

/** A version is saved in three rows, each on its own page. It starts at 1000, so that the rows never change in size. */
const SQL = {
  SQL_SETUP: `PRAGMA synchronous = EXTRA; BEGIN; CREATE TABLE IF NOT EXISTS t (id INTEGER PRIMARY KEY, n, pad);
    INSERT OR IGNORE INTO t VALUES (1, 1000, zeroblob(3000)), (2, 1000, zeroblob(3000)), (3, 1000, zeroblob(3000));
    COMMIT`,
  SQL_SAVE: 'UPDATE t SET n = n + 1',
  SQL_READ: `SELECT iif(min(n) = max(n), min(n) - 1000, ${CORRUPT}) AS version FROM t`,
};

function programOf(store, kind, binaries) {
  const name = store.pragmas === undefined ? 'files' : 'sqlite';
  const fields = Object.fromEntries(Object.entries(store).map(([field, value]) => [field, String(value)]));
  const options = { env: name === 'sqlite' ? { ...SQL, ...fields } : fields, onError: 'restart' };
  if (kind === 'linux') return linuxServer({ command: `${binaries}/${name}`, port: PORT, ...options });
  return nodeProcess(`./stores/${name}.mjs`, { ...options, args: [kind] });
}

/** Sends a request to a node, and returns the number in its reply. */
export function ask(host, request) {
  return new Promise((resolve, reject) => {
    let reply = '';
    const socket = net.connect(PORT, host).setTimeout(REPLY_MILLIS, () => socket.destroy());
    socket.on('error', () => {}).on('data', (bytes) => (reply += bytes));
    socket.on('close', () => {
      if (reply.endsWith('\n')) resolve(Number(reply.split(' ')[1]));
      else reject(new Error('no reply'));
    });
    socket.write(`${request}\n`);
  });
}

/** Returns the scenario's options. `env` lets the workload's process define the same scenario again. */
export function withProcess(store, { kind, faults, binaries, env }) {
  let confirmed = 0;

  async function check(request, minVersion, attempt) {
    const version = await attempt(() => ask('store', request));
    const problem = findProblem(version, minVersion);
    assert.ok(problem === undefined, problem);
    confirmed = Math.max(confirmed, version);
  }

  return {
    nodes: { store: programOf(store, kind, binaries) },
    faults,
    test: { env, steps: 12 },
    recoversWithin: '30s',
    workload: { put: ({ attempt }) => check('put', confirmed + 1, attempt) },
    finalCheck: ({ attempt }) => check('get', confirmed, attempt),
  };
}
