/**
 * Services built on Raft. A service consists of a state machine that runs on every node and, optionally, a program that
 * runs only on the leader. The leader program has no disk. It updates the state machine through the log, and each new
 * leader rebuilds the program's state from scratch.
 */
import type { Micros, NodeId } from '@barksim/authoring';
import type { Host, Typed } from '@barksim/authoring/protocols';
import { approachAims } from './membership/change-requests.ts';
import type { RaftCore } from './core.ts';
import { lastLogIndex } from './log.ts';
import type { ChangeStep } from './membership/change.ts';
import type { Configuration } from './membership/configuration.ts';
import { SERVICE } from './messages.ts';
import type { RaftOptions } from './options.ts';
import { admitRead } from './reads/read-rounds.ts';
import { appendOwn, broadcastEntries } from './replication.ts';
import { timestampForEntry } from './sessions.ts';
import type { StateMachine } from './state-machine.ts';
import type { RaftState } from './state.ts';
import type { RaftHost } from './storage.ts';

export interface RaftService {
  readonly machine: StateMachine;
  /** Receives all non-Raft messages. Without a leader program, clients submit commands through Raft's own sessions. */
  readonly leaderProgram?: LeaderProgram;
}

/** The part of a service that runs only on the leader. Its state, of type `Leader`, is lost on stepping down. */
export interface LeaderProgram<
  Machine = any,
  Command = any,
  Leader = any,
  Message extends Typed = any,
  Timer extends Typed = any,
  Options extends RaftOptions = any,
> {
  readonly messageTypes: readonly Message['type'][];
  readonly timerTypes: readonly Timer['type'][];
  /** Returns a new leader's initial state. All entries from earlier leaders have been applied to `machine`. */
  lead(machine: Machine, options: Options, host: LeaderHost<Command, Message, Timer>): Leader;
  /**
   * Whether a majority must confirm this node's leadership before it handles the message. Return true whenever it would
   * be unsafe to act on stale state.
   */
  needsConfirmation(message: Message): boolean;
  onMessage(
    node: LeadingNode<Machine, Leader, Options>,
    message: Message,
    from: NodeId,
    host: LeaderHost<Command, Message, Timer>,
  ): void;
  onTimer(node: LeadingNode<Machine, Leader, Options>, timer: Timer, host: LeaderHost<Command, Message, Timer>): void;
  /** Called after one of this leader's proposals has been applied. */
  onApplied(
    node: LeadingNode<Machine, Leader, Options>,
    command: Command,
    result: any,
    host: LeaderHost<Command, Message, Timer>,
  ): void;
  /** Handles a message received by a non-leader. `leader` is `NOBODY` if the leader is unknown. */
  redirect(message: Message, from: NodeId, leader: NodeId, host: Pick<Host<Message>, 'send'>): void;
}

/** The leader program's view of its Raft node. The program must not modify `machine`. */
export interface LeadingNode<Machine, Leader, Options> {
  readonly options: Options;
  readonly currentTerm: number;
  readonly machine: Machine;
  readonly leading: Leader;
}

/** The host API for a leader program. It has no disk, and it is valid only until the node steps down. */
export class LeaderHost<Command = unknown, Message extends Typed = Typed, Timer extends Typed = Typed> {
  readonly #core: RaftCore;
  readonly #state: RaftState;
  readonly #host: Host;

  constructor(core: RaftCore, state: RaftState, host: RaftHost) {
    this.#core = core;
    this.#state = state;
    this.#host = host as unknown as Host;
  }

  get clock(): Host['clock'] {
    return this.#host.clock;
  }

  get random(): Host['random'] {
    return this.#host.random;
  }

  get probe(): Host['probe'] {
    return this.#host.probe;
  }

  /** The active configuration, which may not be committed yet. */
  get configuration(): Configuration {
    return this.#state.configuration;
  }

  send(to: NodeId, message: Message): void {
    this.#host.send(to, message);
  }

  /** Sets a timer, which won't fire if the node steps down first. */
  after(delay: Micros, timer: Timer): void {
    this.#host.after(delay, { term: this.#state.currentTerm, ...timer } as Timer);
  }

  /**
   * Appends a command to the log, or returns false if the leader isn't accepting commands right now. `onApplied` is
   * called once the command is committed. If the node steps down before then, the command may still take effect.
   */
  propose(command: Command): boolean {
    const core = this.#core;
    const state = this.#state;
    if (!core.rules.acceptsProposals(state)) return false;
    if (lastLogIndex(state) - state.commitIndex >= state.options.maxUncommittedEntries) return false;
    const host = this.#host as unknown as RaftHost;
    const stampMicros = timestampForEntry(state, host);
    const entry = { term: state.currentTerm, client: SERVICE, session: 0, sequence: 0, command, stampMicros };
    appendOwn(core, state, entry, host);
    broadcastEntries(core, state, host);
    return true;
  }

  /** Advances a membership change by one step. Keep calling it until it returns true, meaning the change committed. */
  changeMembers(aims: readonly ChangeStep[]): boolean {
    return approachAims(this.#core, this.#state, aims, this.#host as unknown as RaftHost);
  }
}

/** Runs a leader program on a Raft node. */
export class ServiceRunner {
  readonly #core: RaftCore;
  readonly #program: LeaderProgram;

  constructor(core: RaftCore, program: LeaderProgram) {
    this.#core = core;
    this.#program = program;
  }

  /** Called once the leader has committed an entry of its own term. Its state machine is then up to date. */
  lead(state: RaftState, host: RaftHost): void {
    host.probe.sometimes('raft/service-led');
    state.leading = this.#program.lead(state.machine, state.options, this.#hostOf(state, host));
  }

  onMessage(state: RaftState, message: Typed, from: NodeId, host: RaftHost): void {
    if (state.leading === null) {
      this.#program.redirect(message, from, state.leader, host as unknown as Host);
    } else if (this.#program.needsConfirmation(message)) {
      admitRead(this.#core, state, { asker: from, client: SERVICE, session: 0, sequence: 0, command: message }, host);
    } else {
      this.onConfirmed(state, message, from, host);
    }
  }

  onConfirmed(state: RaftState, message: Typed, from: NodeId, host: RaftHost): void {
    this.#program.onMessage(state, message, from, this.#hostOf(state, host));
  }

  /** Fires a timer, unless the node has stepped down since setting it. */
  onTimer(state: RaftState, timer: Typed & { readonly term?: number }, host: RaftHost): void {
    if (state.leading === null || timer.term !== state.currentTerm) return;
    this.#program.onTimer(state, timer, this.#hostOf(state, host));
  }

  /** Reports an applied command to the leader program, which only ever sees its own proposals. */
  onApplied(state: RaftState, command: unknown, result: unknown, host: RaftHost): void {
    if (state.leading !== null) this.#program.onApplied(state, command, result, this.#hostOf(state, host));
  }

  #hostOf(state: RaftState, host: RaftHost): LeaderHost {
    return new LeaderHost(this.#core, state, host);
  }
}
