/** The scenario of a case. The runner copies this file to the folder of the case, and writes `case.json` beside it. */
import fs from 'node:fs';
import { defineScenario, nodeProcess, stub } from 'barksim';
import { postgresServer, redisServer } from 'barksim/servers';

const { name, hosts, postgres, redis, port } = JSON.parse(
  fs.readFileSync(new URL('case.json', import.meta.url), 'utf8'),
);

/** The recorded results are for these kinds. A case with a database has the default faults. */
const FAULTS = ['crash', 'pause', 'partition', 'connection-reset', 'slow-link'];

function toProcess([{ file, ...options }, ...sidecars]) {
  // As in the control, which runs without barksim.
  const env = { NODE_ENV: 'production', ...options.env };
  return nodeProcess(file, { ...options, env, sidecars: sidecars.map((sidecar) => toProcess([sidecar])) });
}

export const nodes = Object.fromEntries(Object.entries(hosts).map(([host, programs]) => [host, toProcess(programs)]));
nodes.client = stub(nodes.client);

if (postgres) nodes.db = postgresServer({ ...postgres, port });
if (redis) nodes.db = redisServer({ ...redis, real: true, port });

export default defineScenario({ name, nodes, ...(nodes.db === undefined && { faults: FAULTS }) });
