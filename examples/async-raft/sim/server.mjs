import { hostname } from 'node:os';
import { expose } from 'barksim/inside';
import { Raft } from '../src/raft.mjs';

const { SERVERS, TRANSPORT, ELECTION_MILLIS } = process.env;
const hosts = SERVERS.split(',');
const transport = await import(`../src/${TRANSPORT}.mjs`);
const raft = new Raft(hosts.indexOf(hostname()), hosts, transport, Number(ELECTION_MILLIS));

expose('raft', () => {
  const { isLoaded, term, role, votedFor, log, commitIndex } = raft;
  return isLoaded ? { term, role, votedFor, log, commitIndex } : undefined;
});

await raft.start();
setInterval(() => raft.propose(`café ${hostname()} at ${Date.now()}`), 100);
