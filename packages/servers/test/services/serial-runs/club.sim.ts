import path from 'node:path';
import { defineScenario } from '@barksim/authoring';
import { redisServer, smtpServer } from '@barksim/servers';
import { nodeProcess } from '@barksim/services';

const SQLITE = path.resolve('../processes/node_modules/better-sqlite3');
const post = async (url: string, body: object) =>
  (await fetch(url, { method: 'POST', body: JSON.stringify(body) })).text();
const query = 'mutation join($name: String!) { join(name: $name) }';

function club(name: string, instances: number, options: object = {}) {
  return defineScenario({
    name,
    nodes: {
      redis: redisServer(),
      mail: smtpServer({ port: 25 }),
      club: [instances, nodeProcess('./test/services/serial-runs/club.mjs', { env: { SQLITE } })],
    },
    faults: [],
    test: { steps: 2 },
    workload: {
      graphQl: ({ id }) => post('http://club/graphql', { query, variables: { name: id } }),
      trpc: ({ id }) => post('http://club/trpc/member.join?batch=1', { 0: { name: id } }),
    },
    serialRuns: true,
    ...options,
  });
}

export const single = club('single-club', 1);
export const double = club('double-club', 2);
export const disturbed = club('disturbed-club', 1, { faults: ['call-fault'], test: { steps: 2, clients: 1 } });
