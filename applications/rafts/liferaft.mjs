import Raft from '@markwylde/liferaft';
import Log from '@markwylde/liferaft/log.js';
import { expose } from 'barksim/inside';
import memdown from 'memdown';
import { nextCommand, receive, self, send, servers } from './udp.mjs';

const raft = new Raft(self, { Log, adapter: memdown });
for (const server of servers) raft.join(server, (packet) => send(server, packet));
receive((from, packet) => raft.emit('data', packet, async (reply) => reply && send(from, await reply)));
setInterval(() => raft.state === Raft.LEADER && raft.command(nextCommand()), 200);
raft.on('commit', (command) => console.log(`commit event: ${command}`));

// The log can only be read asynchronously, so the view has a copy.
const copy = [];
raft.log.db.on('put', (index, { term, command }) => (copy[index - 1] = { term, command }));
raft.log.db.on('del', (index) => (copy[index - 1] = undefined));
expose('raft', () => {
  const role = Raft.states[raft.state].toLowerCase();
  const log = copy.slice(0, copy.findLastIndex(Boolean) + 1);
  return { term: raft.term, role, votedFor: raft.votes.for, log, commitIndex: raft.log.committedIndex };
});
