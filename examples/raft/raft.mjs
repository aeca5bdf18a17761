// Raft from figure 2 of the paper, using JSON over UDP and a single state file. It contains one deliberate bug.
import { createSocket } from 'node:dgram';
import fs from 'node:fs';

const PORT = 7000;
const FILE = 'raft.json';
const HEARTBEAT_MILLIS = 50;

export class Raft {
  role = 'follower';
  term = 0;
  votedFor = null;
  /** Entry 1 is `log[0]`. */
  log = [];
  commitIndex = 0;
  matchIndex = {};
  #nextIndex = {};
  #votes = new Set();
  #electionTimer;
  #socket = createSocket('udp4').bind(PORT);

  /** `self` and `peers` are host names. */
  constructor(self, peers) {
    this.self = self;
    this.peers = peers;
    if (fs.existsSync(FILE)) Object.assign(this, JSON.parse(fs.readFileSync(FILE, 'utf8')));
    this.#socket.on('message', (data) => this.#receive(JSON.parse(data)));
    this.#socket.on('error', (error) => console.error(error.message));
    setInterval(() => this.role === 'leader' && this.#replicate(), HEARTBEAT_MILLIS);
    this.#restartElectionTimer();
  }

  /** Adds a command to the log. Returns false if this node is not the leader. */
  propose(command) {
    if (this.role !== 'leader') return false;
    this.log.push({ term: this.term, command });
    this.#save();
    this.#replicate();
    return true;
  }

  #receive(message) {
    if (message.term > this.term) {
      Object.assign(this, { role: 'follower', term: message.term, votedFor: null });
      this.#save();
    }
    if (message.type === 'request-vote') this.#onRequestVote(message);
    else if (message.type === 'append') this.#onAppend(message);
    else if (message.term < this.term) return;
    else if (message.type === 'vote') this.#onVote(message);
    else this.#onAppendReply(message);
  }

  #restartElectionTimer() {
    clearTimeout(this.#electionTimer);
    this.#electionTimer = setTimeout(() => this.#startElection(), 150 + Math.random() * 150);
  }

  #startElection() {
    this.#restartElectionTimer();
    if (this.role === 'leader') return;
    Object.assign(this, { role: 'candidate', term: this.term + 1, votedFor: this.self });
    this.#save();
    this.#votes = new Set([this.self]);
    const request = { type: 'request-vote', lastIndex: this.log.length, lastTerm: this.#termAt(this.log.length) };
    for (const peer of this.peers) this.#send(peer, request);
  }

  #onRequestVote({ from, term, lastIndex, lastTerm }) {
    const ownTerm = this.#termAt(this.log.length);
    const isUpToDate = lastTerm > ownTerm || lastIndex >= this.log.length;
    const granted = term === this.term && (this.votedFor ?? from) === from && isUpToDate;
    if (granted) {
      this.votedFor = from;
      this.#save();
      this.#restartElectionTimer();
    }
    this.#send(from, { type: 'vote', granted });
  }

  #onVote({ from, granted }) {
    if (this.role !== 'candidate' || !granted || !this.#isMajority(this.#votes.add(from).size)) return;
    this.role = 'leader';
    this.matchIndex = Object.fromEntries(this.peers.map((peer) => [peer, 0]));
    this.#nextIndex = Object.fromEntries(this.peers.map((peer) => [peer, this.log.length + 1]));
    this.propose(null);
  }

  #replicate() {
    for (const peer of this.peers) {
      const previous = this.#nextIndex[peer] - 1;
      const entries = this.log.slice(previous, previous + 20);
      const { commitIndex } = this;
      this.#send(peer, { type: 'append', previous, previousTerm: this.#termAt(previous), entries, commitIndex });
    }
  }

  #onAppend({ from, term, previous, previousTerm, entries, commitIndex }) {
    if (term === this.term) {
      this.role = 'follower';
      this.#restartElectionTimer();
    }
    if (term < this.term || this.#termAt(previous) !== previousTerm)
      return this.#send(from, { type: 'append-reply', success: false, index: this.commitIndex });
    const firstNew = entries.findIndex((entry, at) => entry.term !== this.#termAt(previous + at + 1));
    if (firstNew >= 0) {
      this.log = [...this.log.slice(0, previous + firstNew), ...entries.slice(firstNew)];
      this.#save();
    }
    const index = previous + entries.length;
    this.commitIndex = Math.max(this.commitIndex, Math.min(commitIndex, index));
    this.#send(from, { type: 'append-reply', success: true, index });
  }

  /** The follower's log matches up to `index`. After a rejection, the leader resumes from there. */
  #onAppendReply({ from, success, index }) {
    if (this.role !== 'leader') return;
    if (success) this.matchIndex[from] = Math.max(this.matchIndex[from], index);
    this.#nextIndex[from] = Math.max(this.matchIndex[from], index) + 1;
    const holders = 1 + this.peers.filter((peer) => this.matchIndex[peer] >= index).length;
    if (index > this.commitIndex && this.#termAt(index) === this.term && this.#isMajority(holders))
      this.commitIndex = index;
  }

  #isMajority(count) {
    return 2 * count > this.peers.length + 1;
  }

  #termAt(index) {
    return index === 0 ? 0 : this.log[index - 1]?.term;
  }

  #send(to, message) {
    this.#socket.send(JSON.stringify({ ...message, from: this.self, term: this.term }), PORT, to);
  }

  #save() {
    const { term, votedFor, log } = this;
    fs.writeFileSync(`${FILE}.new`, JSON.stringify({ term, votedFor, log }), { flush: true });
    fs.renameSync(`${FILE}.new`, FILE);
    const directory = fs.openSync('.', 'r');
    fs.fsyncSync(directory);
    fs.closeSync(directory);
  }
}
