import { EventEmitter } from 'node:events';
import { expose } from 'barksim/inside';
import Gaggle from 'gaggle/lib/gaggle.js';
import { nextCommand, receive, self, send, servers } from './udp.mjs';

const broadcast = (message) => servers.forEach((to) => send(to, message));
const channel = Object.assign(new EventEmitter(), { connect() {}, send, broadcast });
receive((from, message) => channel.emit('recieved', from, message));
const raft = new Gaggle({ id: self, clusterSize: servers.length, channel });
setInterval(() => raft.isLeader() && raft.append(nextCommand()), 200);
raft.on('committed', ({ data }, index) => console.log(`commit event ${index}: ${data}`));

expose('raft', () => ({
  term: raft._currentTerm,
  role: raft._state.toLowerCase(),
  votedFor: raft._votedFor,
  log: raft.getLog().map(({ term, data }) => ({ term, command: data })),
  firstIndex: 0,
  commitIndex: raft.getCommitIndex(),
}));
