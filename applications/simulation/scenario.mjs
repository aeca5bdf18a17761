/** The scenario for every case. The runner copies it into the case's folder, next to a generated `case.json`. */
import fs from 'node:fs';
import { defineScenario, nodeProcess, stub } from 'barksim';
import { mongoServer, mysqlServer, postgresServer, redisServer } from 'barksim/servers';

const { name, hosts, database, port } = JSON.parse(fs.readFileSync(new URL('case.json', import.meta.url), 'utf8'));

/** A case with a database has the default faults instead. */
const FAULTS = ['crash', 'pause', 'partition', 'connection-reset', 'slow-link'];
const SERVERS = {
  postgres: postgresServer,
  mysql: mysqlServer,
  mongo: mongoServer,
  redis: redisServer,
};

function toProcess([{ file, ...options }, ...sidecars]) {
  // As in the control, which runs without barksim.
  const env = { NODE_ENV: 'production', ...options.env };
  return nodeProcess(file, { ...options, env, sidecars: sidecars.map((sidecar) => toProcess([sidecar])) });
}

export const nodes = Object.fromEntries(Object.entries(hosts).map(([host, programs]) => [host, toProcess(programs)]));
nodes.client = stub(nodes.client);

if (database) nodes.db = SERVERS[database.kind]({ ...database.options, port });

export default defineScenario({ name, nodes, ...(nodes.db === undefined && { faults: FAULTS }) });
