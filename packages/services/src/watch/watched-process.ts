/** Records a process's or thread's activity and open resources. The built-in rules read it and report through it. */
import { LONG_GRACE_PERIOD_MICROS } from '@barksim/authoring/internal';
import { findMachine, type Guest, type TcpConnection, type WriteQueue } from '@barksim/processes';
import { MINUTE, type Micros, type NodeId, type Rule, type RuleFinding, type WorldView } from '@barksim/sim-core';
import type { Call, Reading } from '@barksim/wire';
import { CallHistory } from './call-history.ts';
import { IncomingRequests, type IncomingRequest } from './incoming-requests.ts';
import { LastOutput } from './last-output.ts';
import type { OpenCall } from './outgoing-calls.ts';
import { Resources, type Resource } from './resources.ts';

/**
 * Which process exits count as violations. `report-exits`: uncaught errors and nonzero exit codes. `report`: only
 * uncaught errors. `restart`: neither. The process is restarted unless it exits with code 0.
 */
export type ErrorPolicy = 'report-exits' | 'report' | 'restart';

/** How the rules treat a program, including its child processes and threads. */
export interface RuleOptions {
  readonly isOn: (rule: Rule) => boolean;
  readonly onError: ErrorPolicy;
  /** Patterns for requests that are allowed to stay open, such as `GET /events?since=7`. */
  readonly longLived: readonly RegExp[];
  /** Nodes whose protocol retries failed requests, such as the other members of a Raft cluster. */
  readonly retryingPeers?: readonly NodeId[] | undefined;
  /** Installed packages whose source lines appear in failure reports. This never affects whether a run passes. */
  readonly ownPackages?: readonly string[] | undefined;
  /** Whether the program is a server from `barksim/servers`, whose internals are left out of reports. */
  readonly isReadyMade?: boolean;
  /** Whether the program fakes an external service. `serialRuns` compares the requests that it receives. */
  readonly isStub?: boolean;
  /** Set if the run can't continue once the process restarts. */
  readonly isEssential?: boolean;
  /** If set, this is called when the process fails, instead of reporting a violation. */
  readonly onFailure?: (guest: Guest) => void;
}

/** The rules that check a process while it's running. Each method is called after its event has been recorded. */
export interface LiveRules {
  onTimerFired(delayMicros: Micros): void;
  /** Called when the process opens a connection or sends a call. */
  onAttempt(socket: Resource): void;
  /** Called when an outgoing call or connection attempt finishes. `failure` describes the error, if any. */
  onOutcome(socket: Resource, failure: string | undefined): void;
  onReply(call: OpenCall): void;
  /** Called when the connection closes before the reply is complete. */
  onCallBroken(call: OpenCall): void;
  /** Called when TCP times out a connection that the process still holds. */
  onGivenUp(socket: Resource): void;
  onSocketWrite(socket: Resource, queue: WriteQueue): void;
  onResponseHead(request: IncomingRequest): void;
  onResponseEnd(request: IncomingRequest): void;
}

const watchedByGuest = new WeakMap<Guest, WatchedProcess>();

export function watchedOf(guest: Guest): WatchedProcess {
  return watchedByGuest.get(guest)!;
}

/** Returns the processes and threads that are running on all nodes. */
export function listWatched(view: WorldView): WatchedProcess[] {
  const guests = Array.from({ length: view.nodeCount }, (_, id) => guestsOf(view, id)).flat();
  return guests.map(watchedOf);
}

export function guestsOf(view: WorldView, id: NodeId): readonly Guest[] {
  return view.isUp(id) ? (findMachine(view.stateOf(id))?.guests ?? []) : [];
}

export class WatchedProcess {
  readonly guest: Guest;
  readonly clock: Guest['clock'];
  readonly options: RuleOptions;
  readonly requests = new IncomingRequests(this);
  readonly resources = new Resources(this);
  readonly callHistory = new CallHistory(this);
  readonly rules: LiveRules;
  /** Shared by all of a process's threads, because a logger may print from a worker. */
  readonly lastOutput: LastOutput;
  /** The addresses that have refused a connection from the process, such as `db:5432`. */
  readonly refusedAddresses = new Set<string>();
  isStoppedByRule = false;
  /** Set if the next exit is part of a server's normal startup, and shouldn't be reported as a crash. */
  isExitExpected = false;
  /** The longest timer delay so far, ignoring any that exceed the default time allowed for recovery from faults. */
  longestTimerMicros = 0;
  /** A hook that runs before each write to an outgoing connection. Returns the call that it withheld, if any. */
  onWrite: ((connection: TcpConnection, bytes: string, readings: readonly Reading[]) => Call | undefined) | undefined =
    undefined;
  /** Called for each HTTP request on connections opened after this is set. Bodies are kept in memory for it to read. */
  onRequest: ((request: Call) => void) | undefined = undefined;

  constructor(guest: Guest, options: RuleOptions, createRules: (watched: WatchedProcess) => LiveRules) {
    this.guest = guest;
    this.clock = guest.clock;
    this.options = options;
    this.lastOutput = watchedByGuest.get(guest.mainThread)?.lastOutput ?? new LastOutput();
    this.rules = createRules(this);
    watchedByGuest.set(guest, this);
  }

  get hostName(): string {
    return this.guest.hostName;
  }

  /** Whether exiting now would mean that the program can't even start, which would make every check fail. */
  get failsAtStart(): boolean {
    const { probe, machine, clock } = this.guest;
    return probe.isUndisturbed() && !machine.hasListened && clock.eventMicros - clock.bootMicros < MINUTE;
  }

  /** Returns sentences about what may keep the program from starting: refused connections and hidden settings. */
  listObstacles(): string[] {
    const refused = [...this.refusedAddresses].join(', ');
    return [refused && `Its connections to ${refused} were refused`, this.guest.settingsHint ?? ''].filter(Boolean);
  }

  noteTimer(delayMicros: number): void {
    if (delayMicros <= LONG_GRACE_PERIOD_MICROS)
      this.longestTimerMicros = Math.max(this.longestTimerMicros, delayMicros);
  }

  /** Returns a node's group, falling back to its name. */
  groupOf(node: number): string {
    const { groups = {}, hostNames } = this.guest.options;
    return Object.keys(groups).find((name) => groups[name]!.includes(node)) ?? hostNames[node]!;
  }

  /** Reports a finding if its rule is on. The group name is prepended to `subject`. */
  report(finding: RuleFinding): void {
    if (!this.options.isOn(finding.rule)) return;
    this.guest.probe.report({ ...finding, subject: `${this.groupOf(this.guest.nodeId)} ${finding.subject}` });
  }

  /**
   * Reports a finding and restarts the process, as after a crash. Used for processes that would otherwise stall the run
   * or exhaust memory. Each occurrence costs CPU time, so the second one ends the run.
   */
  reportAndRestart(finding: RuleFinding): void {
    if (this.guest.isDead || !this.options.isOn(finding.rule)) return;
    this.report({
      ...finding,
      endsRun: this.options.isEssential === true || this.failsAtStart ? 'immediately' : 'if-repeated',
    });
    this.isStoppedByRule = true;
    this.guest.exitCode = 1;
  }
}
