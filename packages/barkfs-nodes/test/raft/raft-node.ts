/** A Raft node that tests drive by delivering messages and firing timers. */
import type { NodeId } from '@barksim/sim-core';
import { ScriptedHost, type Sent } from '@barksim/sim-core/testing';
import type {
  LogEntry,
  RaftMessage,
  RaftOptions,
  RaftRules,
  RaftService,
  RaftState,
  RaftTimer,
} from '../../src/index.ts';
import { DEFAULT_RAFT_OPTIONS, makeRaftProgram, NOBODY } from '../../src/index.ts';
import { writeSealed } from '../../src/raft/sealed-cell.ts';

type MessageOf<Type extends RaftMessage['type']> = Extract<RaftMessage, { type: Type }>;

export class RaftNode {
  readonly host = new ScriptedHost<RaftMessage, RaftTimer>(0);
  readonly options: RaftOptions;
  state: RaftState;
  readonly #program;

  /** Creates node 0 of five, with one log entry per item in `terms`. The last item is also its current term. */
  constructor(
    terms: readonly number[] = [],
    options: Partial<RaftOptions> = {},
    rules?: RaftRules,
    service?: RaftService,
  ) {
    this.#program = makeRaftProgram(rules, service);
    this.options = { ...DEFAULT_RAFT_OPTIONS, ...options };
    this.#program.format!(this.host.disk, 0, this.options);
    if (terms.length > 0) {
      writeSealed(this.host.disk, 'raft/hard-state', { currentTerm: terms.at(-1)!, votedFor: NOBODY });
      for (const term of terms) this.host.disk.log('raft/log').append(entry(term));
    }
    this.host.endSync();
    this.state = this.start();
  }

  /** Boots, and treats rewritten data as durable. */
  start(): RaftState {
    const { isClean } = this.host.disk;
    const state = this.#program.start(this.host, this.options);
    if (isClean) this.host.disk.endSync();
    return state;
  }

  /** Restarts with the same disk. */
  restart(): void {
    this.host.timers.clear();
    this.host.awaitingSync = [];
    this.state = this.start();
  }

  receive(from: NodeId, message: RaftMessage): void {
    this.#program.onMessage(this.state, message, from, this.host);
  }

  fire(type: RaftTimer['type']): void {
    this.#program.onTimer(this.state, this.host.takeTimer(type), this.host);
  }

  /** Completes a sync: sends the messages that waited for it, and delivers those that the node sent to itself. */
  endSync(): void {
    for (const timer of this.host.endSync()) this.#program.onTimer(this.state, timer, this.host);
    for (const { to, message } of this.host.sent) if (to === this.host.id) this.receive(to, message);
    this.host.sent = this.host.sent.filter(({ to }) => to !== this.host.id);
  }

  /** Wins an election with votes from nodes 1 and 2. */
  lead(): void {
    this.fire('election-timeout');
    this.endSync();
    this.host.sent = [];
    for (const voter of [1, 2])
      this.receive(voter, {
        type: 'vote',
        term: this.state.currentTerm,
        granted: true,
        requestTerm: this.state.currentTerm,
      });
  }

  /** Returns the messages of one type sent to a node since the last call. */
  sentTo<Type extends RaftMessage['type']>(to: NodeId, type: Type): MessageOf<Type>[] {
    const found = this.host.sent.filter((sent: Sent<RaftMessage>) => sent.to === to && sent.message.type === type);
    this.host.sent = this.host.sent.filter((sent) => !found.includes(sent));
    return found.map((sent) => sent.message as MessageOf<Type>);
  }

  get terms(): number[] {
    return this.state.log.map(({ term }) => term);
  }
}

/** Returns a `put` entry from client 5, whose value is its sequence number. */
export function entry(term: number, sequence = 0): LogEntry {
  if (sequence === 0) return { term, client: NOBODY, session: 0, sequence: 0, command: null, stampMicros: 0 };
  const command = { f: 'put', key: 0, value: sequence, session: 1, sequence };
  return { term, client: 5, session: 1, sequence, command, stampMicros: 0 };
}

export function appendEntries(
  term: number,
  prevLogIndex: number,
  prevLogTerm: number,
  entries: readonly LogEntry[] = [],
  leaderCommit = 0,
): MessageOf<'append-entries'> {
  return { type: 'append-entries', term, prevLogIndex, prevLogTerm, entries, leaderCommit, memberSession: 0 };
}

export function accepted(term: number, prevLogIndex: number, matchIndex: number): MessageOf<'append-reply'> {
  return {
    type: 'append-reply',
    term,
    success: true,
    prevLogIndex,
    matchIndex,
    conflictTerm: 0,
    conflictIndex: 0,
    memberSession: 0,
  };
}

export function refused(
  term: number,
  prevLogIndex: number,
  conflictTerm: number,
  conflictIndex: number,
): MessageOf<'append-reply'> {
  return {
    type: 'append-reply',
    term,
    success: false,
    prevLogIndex,
    matchIndex: 0,
    conflictTerm,
    conflictIndex,
    memberSession: 0,
  };
}
