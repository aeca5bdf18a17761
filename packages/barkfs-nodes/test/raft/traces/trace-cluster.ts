/**
 * A manually driven Raft cluster that prints every step. Nothing happens until a command fires a timer, sends a
 * request, or delivers, delays or drops a message. Disks are synced after every handler.
 */
import type { NodeId } from '@barksim/sim-core';
import { ScriptedHost } from '@barksim/sim-core/testing';
import type { ChangeStep } from '../../../src/raft/membership/change.ts';
import type { Configuration } from '../../../src/raft/membership/configuration.ts';
import { CONFIGURATION, NOBODY, type RaftMessage, type RaftTimer } from '../../../src/raft/messages.ts';
import { DEFAULT_RAFT_OPTIONS } from '../../../src/raft/options.ts';
import { makeRaftProgram } from '../../../src/raft/program.ts';
import { writeSealed } from '../../../src/raft/sealed-cell.ts';
import type { RaftState } from '../../../src/raft/state.ts';
import type { Command } from '../membership/datadriven.ts';
import { entry } from '../raft-node.ts';

interface InFlight {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: RaftMessage;
}

interface Node {
  readonly id: NodeId;
  readonly host: ScriptedHost<RaftMessage, RaftTimer>;
  state: RaftState;
  isUp: boolean;
}

const program = makeRaftProgram();
const ELECTION_TIMEOUT_MICROS = DEFAULT_RAFT_OPTIONS.electionTimeoutMaxMicros;
const CHANGE_KINDS: Record<string, ChangeStep['kind']> = {
  'add-learner': 'add-learner',
  'add-voter': 'add-voter',
  remove: 'remove',
};

export class TraceCluster {
  #nodes: Node[] = [];
  #inFlight: InFlight[] = [];
  #lines: string[] = [];
  #requests = 0;

  /** Executes one command from a trace file and returns its output. */
  run({ name, args, input }: Command): string {
    this.#lines = [];
    const node = this.#nodes[numberOf(args.get('node')?.[0])];
    if (name === 'cluster') this.#create(args, input);
    else if (name === 'deliver') this.#deliver(linkFilter(args), Number(args.get('count')?.[0] ?? Infinity));
    else if (name === 'delay') this.#delay(linkFilter(args));
    else if (name === 'drop') this.#drop(linkFilter(args));
    else if (name === 'state') this.#nodes.forEach((each) => this.#lines.push(describeNode(each)));
    else if (node === undefined) throw new Error(`'${name}' needs node=n1 to n${this.#nodes.length}`);
    else if (name === 'election-timeout' || name === 'heartbeat') this.#fire(node, name);
    else if (name === 'request') this.#request(node);
    else if (name === 'change') this.#change(node, args.has('joint'), input);
    else if (name === 'crash') this.#crash(node);
    else if (name === 'restart') this.#restart(node);
    else throw new Error(`unknown command '${name}'`);
    return this.#lines.length === 0 ? 'nothing' : this.#lines.join('\n');
  }

  /**
   * Creates the cluster. Each input line lists the terms of one node's log entries, followed by its current term if
   * that is later, as in `n1: 1 1 2, term 4`. `spare` marks a node that isn't a member yet.
   */
  #create(args: Command['args'], input: string): void {
    const lines = input.split('\n').map((line) => line.replace(/^.*?:/, '').trim());
    const options = {
      ...DEFAULT_RAFT_OPTIONS,
      clusterSize: lines.length,
      spareCount: lines.filter((line) => line === 'spare').length,
      maxEntriesPerMessage: Number(args.get('batch')?.[0] ?? DEFAULT_RAFT_OPTIONS.maxEntriesPerMessage),
    };
    this.#nodes = lines.map((line, id) => {
      const host = new ScriptedHost<RaftMessage, RaftTimer>(id);
      program.format!(host.disk, id, options);
      const [log = '', term] = line.split(', term ');
      const terms = log === '' || log === 'spare' ? [] : log.split(' ').map(Number);
      const currentTerm = Number(term ?? terms.at(-1) ?? 0);
      if (currentTerm > 0) writeSealed(host.disk, 'raft/hard-state', { currentTerm, votedFor: NOBODY });
      for (const each of terms) host.disk.log('raft/log').append(entry(each));
      host.endSync();
      return { id, host, state: program.start(host, options), isUp: true };
    });
    for (const node of this.#nodes) {
      this.#settle(node);
      this.#lines.push(describeNode(node));
    }
  }

  #fire(node: Node, type: 'election-timeout' | 'heartbeat'): void {
    const timer = node.host.takeTimer(type);
    // Long enough that a node no longer expects to hear from an earlier leader.
    if (type === 'election-timeout') node.host.monotonicMicros += ELECTION_TIMEOUT_MICROS;
    this.#handle(node, `${nameOf(node.id)}  ${type}`, () => program.onTimer(node.state, timer, node.host));
  }

  #request(node: Node): void {
    this.#requests += 1;
    const sequence = this.#requests;
    const command = { f: 'put', key: 0, value: sequence, session: 1, sequence };
    this.#receive(node, this.#nodes.length, { type: 'client-request', session: 1, sequence, command });
  }

  /** Requests a configuration change: `add-voter n4, remove n1`. */
  #change(node: Node, joint: boolean, input: string): void {
    const steps = input.split(', ').map((step): ChangeStep => {
      const [kind, name] = step.split(' ') as [string, string];
      return { kind: CHANGE_KINDS[kind]!, node: numberOf(name) };
    });
    this.#requests += 1;
    const basis = node.state.configurationIndex;
    const request = {
      type: 'change-request',
      sequence: this.#requests,
      basis,
      steps,
      joint,
      autoLeave: joint,
    } as const;
    this.#receive(node, this.#nodes.length, request);
  }

  #crash(node: Node): void {
    node.isUp = false;
    node.host.timers.clear();
    this.#lines.push(`${nameOf(node.id)}  crashes`);
  }

  #restart(node: Node): void {
    node.isUp = true;
    node.state = program.start(node.host, node.state.options);
    this.#settle(node);
    this.#lines.push(describeNode(node));
  }

  /** Delivers matching messages in the order in which they were sent, including replies, until none is in flight. */
  #deliver(matches: (message: InFlight) => boolean, count: number): void {
    for (let delivered = 0; delivered < count; delivered += 1) {
      const at = this.#inFlight.findIndex(matches);
      if (at < 0) return;
      const [{ from, to, message }] = this.#inFlight.splice(at, 1) as [InFlight];
      const node = this.#nodes[to];
      if (node?.isUp === true) this.#receive(node, from, message);
      else if (node !== undefined)
        this.#lines.push(`${nameOf(to)} <- ${nameOf(from)}  ${describe(message)}  lost: ${nameOf(to)} is down`);
    }
  }

  /** Moves the first matching message behind all others in flight. */
  #delay(matches: (message: InFlight) => boolean): void {
    const first = this.#inFlight.find(matches);
    if (first === undefined) return;
    this.#inFlight = [...this.#inFlight.filter((each) => each !== first), first];
    this.#lines.push(`${nameOf(first.from)} -> ${nameOf(first.to)}  ${describe(first.message)}  delayed`);
  }

  #drop(matches: (message: InFlight) => boolean): void {
    for (const { from, to, message } of this.#inFlight.filter(matches)) {
      this.#lines.push(`${nameOf(from)} -> ${nameOf(to)}  ${describe(message)}  dropped`);
    }
    this.#inFlight = this.#inFlight.filter((message) => !matches(message));
  }

  #receive(node: Node, from: NodeId, message: RaftMessage): void {
    const sender = from < this.#nodes.length ? nameOf(from) : 'client';
    const header = `${nameOf(node.id)} <- ${sender}  ${describe(message)}`;
    this.#handle(node, header, () => program.onMessage(node.state, message, from, node.host));
  }

  /** Runs a handler and prints what it changed and sent. */
  #handle(node: Node, header: string, handler: () => void): void {
    const before = summaryOf(node.state);
    handler();
    this.#lines.push(header);
    const sent = this.#settle(node);
    const after = summaryOf(node.state);
    for (const part of Object.keys(after) as (keyof typeof after)[]) {
      if (after[part] !== before[part]) this.#lines.push(`    ${part}: ${before[part]} => ${after[part]}`);
    }
    for (const { to, message } of sent) {
      const receiver = to < this.#nodes.length ? nameOf(to) : 'client';
      this.#lines.push(`    -> ${receiver}  ${describe(message)}`);
      if (to < this.#nodes.length) this.#inFlight.push({ from: node.id, to, message });
    }
  }

  /** Completes syncs until none is pending. Returns the messages sent to other nodes. */
  #settle({ id, host, state }: Node): { readonly to: NodeId; readonly message: RaftMessage }[] {
    const sent = [];
    do {
      for (const timer of host.endSync()) program.onTimer(state, timer, host);
      for (const each of host.sent.splice(0)) {
        if (each.to === id) program.onMessage(state, each.message, id, host);
        else sent.push(each);
      }
    } while (host.awaitingSync.length > 0 || host.sent.length > 0);
    return sent;
  }
}

function linkFilter(args: Command['args']): (message: InFlight) => boolean {
  const from = args.get('from')?.map(numberOf);
  const to = args.get('to')?.map(numberOf);
  return (message) => (from?.includes(message.from) ?? true) && (to?.includes(message.to) ?? true);
}

function numberOf(name: string | undefined): NodeId {
  return name === undefined ? NOBODY : Number(name.slice(1)) - 1;
}

function nameOf(id: NodeId): string {
  return id === NOBODY ? 'nobody' : `n${id + 1}`;
}

function summaryOf(state: RaftState) {
  return {
    role: state.role,
    term: state.currentTerm,
    vote: nameOf(state.votedFor),
    log: termsOf(state),
    commit: state.commitIndex,
    configuration: describeConfiguration(state.configuration),
  };
}

/** The terms of all entries. `c` marks a configuration. */
function termsOf({ log }: RaftState): string {
  return log.length === 0
    ? 'empty'
    : log.map(({ term, client }) => `${term}${client === CONFIGURATION ? 'c' : ''}`).join(' ');
}

function describeConfiguration({ voters, outgoing }: Configuration): string {
  const names = (nodes: readonly NodeId[]) => nodes.map(nameOf).join(' ');
  return outgoing.length === 0 ? `(${names(voters)})` : `(${names(voters)}) and (${names(outgoing)})`;
}

function describeNode({ id, state, isUp }: Node): string {
  if (!isUp) return `${nameOf(id)}  down`;
  return `${nameOf(id)}  ${state.role}, term ${state.currentTerm}, log ${termsOf(state)}, commit ${state.commitIndex}`;
}

/** Formats a message, showing entries as `index/term`. */
function describe(message: RaftMessage): string {
  const { type } = message;
  switch (type) {
    case 'request-vote':
      return `${type}  term ${message.term}, last entry ${message.lastLogIndex}/${message.lastLogTerm}`;
    case 'vote':
      return `${type}  term ${message.term}, ${message.granted ? 'granted' : 'refused'}`;
    case 'append-entries': {
      const { term, entries, prevLogIndex, prevLogTerm, leaderCommit } = message;
      const names = entries.map((each, at) => `${prevLogIndex + 1 + at}/${each.term}`);
      return (
        `${type}  term ${term}, after ${prevLogIndex}/${prevLogTerm}: ` +
        `${names.join(' ') || 'nothing'}, commit ${leaderCommit}`
      );
    }
    case 'append-reply':
      if (message.success) return `${type}  term ${message.term}, match ${message.matchIndex}`;
      return (
        `${type}  term ${message.term}, refused after ${message.prevLogIndex}, ` +
        `try ${message.conflictIndex}/${message.conflictTerm}`
      );
    case 'change-reply':
      return `${type}  ${message.outcome}${message.reason === '' ? '' : `: ${message.reason}`}`;
    default:
      return type;
  }
}
