import { defineScenario, httpKeyValue } from 'barksim';
import { linuxServer } from 'barksim/servers';

// Each node is a separate machine, so they can all use the same ports. Make sure your program listens on 0.0.0.0.
// It runs in /data, and files it writes there survive a restart.
const member = linuxServer({
  command: './program',
  // TODO: Set your program's flags. `name` is this node's host name, such as node2, and `peers` lists all the nodes.
  // To add ports, use peers.map((peer) => `${peer}:7000`).join(',').
  args: ({ name, peers }) => ['--id', name, '--peers', peers.join(','), '--http', ':8000'],
  port: 8000,
  // Uncomment this to check the logs: all matching lines with the same key must come from the same node.
  // agree: { 'one leader for each term': /election won: term=(?<key>\d+)/ },
});

export default defineScenario({
  name: 'cluster',
  nodes: { node: [3, member] },
  // TODO: Describe your API's requests. If it allows stale reads, add rules: { disable: ['reads/fresh'] }.
  ...httpKeyValue({ write: 'PUT node:8000/keys/{key} {value}', read: 'GET node:8000/keys/{key}' }),
  recoversWithin: '1m',
});
