import { defineScenario, httpKeyValue } from 'barksim';
import { linuxServer } from 'barksim/servers';
import { PROGRAMS } from './programs.mjs';

const MEMBERS = ['node1', 'node2', 'node3'];

const member = linuxServer({
  command: `${PROGRAMS}/go-raft/go-raft`,
  args: ({ name, peers }) => ['--id', name, '--peers', peers.join()],
  port: 8000,
  agree: {
    'one leader for each term': /election won: term=(?<key>\d+)/,
    'one command for each index': /applied index=(?<key>\d+) command=(?<value>\S+)/,
  },
});

const client = httpKeyValue({ write: 'PUT node:8000/keys/{key} {value}', read: 'GET node:8000/keys/{key}' });

/** Tries each member in turn, starting with a random one, until the request is accepted. */
async function post(random, path) {
  const first = random.int(0, MEMBERS.length - 1);
  for (const host of [...MEMBERS.slice(first), ...MEMBERS.slice(0, first)]) {
    const request = { method: 'POST', signal: AbortSignal.timeout(2000) };
    const response = await fetch(`http://${host}:8000${path}`, request).catch(() => undefined);
    if (response?.ok) return;
  }
}

export default defineScenario({
  name: 'go-raft',
  nodes: { node: [MEMBERS.length, member] },
  ...client,
  workload: {
    ...client.workload,
    transfer: ({ random }) => post(random, `/transfer?to=${random.pick(MEMBERS)}`),
    snapshot: ({ random }) => post(random, '/snapshot'),
  },
  test: { ...client.test, steps: 100 },
  recoversWithin: '1m',
});
