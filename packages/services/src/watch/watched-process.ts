/** One life of a process or a thread: what it has done and what it holds. The built-in rules read this, and report to it. */
import { LONG_PATIENCE_MICROS } from '@barksim/authoring/internal';
import type { Guest, TcpConnection, WriteQueue } from '@barksim/processes';
import { MINUTE, type Micros, type NodeId, type Rule, type RuleFinding } from '@barksim/sim-core';
import type { Call, Reading } from '@barksim/wire';
import { CallHistory } from './call-history.ts';
import { IncomingRequests, type IncomingRequest } from './incoming-requests.ts';
import { LastOutput } from './last-output.ts';
import type { OpenCall } from './outgoing-calls.ts';
import { Resources, type Resource } from './resources.ts';

/**
 * Which ends of a process are violations. `report-exits`: an error that nothing catches, and an exit code other than 0.
 * `report`: only the error. `restart`: none. The process starts again after other ends than exit code 0.
 */
export type ErrorPolicy = 'report-exits' | 'report' | 'restart';

/** How the rules treat a program, with its children and threads. */
export interface RuleOptions {
  readonly isOn: (rule: Rule) => boolean;
  readonly onError: ErrorPolicy;
  /** Match the requests that may stay open, such as `GET /events?since=7`. */
  readonly longLived: readonly RegExp[];
  /** The nodes that retry their requests as a part of their protocol, such as the other members of a Raft. */
  readonly retryingPeers?: readonly NodeId[] | undefined;
  /** The installed packages whose lines stories name. No rule reads it. */
  readonly ownPackages?: readonly string[] | undefined;
  /** Whether the program is a server of barksim. Reports do not tell how it works inside. */
  readonly isReadyMade?: boolean;
  /** Whether the requests that the program gets count as data in a snapshot. */
  readonly isStub?: boolean;
  /** Whether the run cannot go on if the process starts again. */
  readonly isEssential?: boolean;
  /** Runs in place of the rules when the process has failed. */
  readonly onFailure?: (guest: Guest) => void;
}

/** The rules that judge a process while it runs. Each method runs when the records have noted its event. */
export interface LiveRules {
  onTimerFired(delayMicros: Micros): void;
  /** The process opens a connection, or writes a call to it. */
  onAttempt(socket: Resource): void;
  /** An attempt has ended. `failure` says what has gone wrong, if anything. */
  onOutcome(socket: Resource, failure: string | undefined): void;
  onReply(call: OpenCall): void;
  /** The connection has ended before the reply was complete. */
  onCallBroken(call: OpenCall): void;
  /** TCP has given up a connection that the process still holds. */
  onGivenUp(socket: Resource): void;
  onSocketWrite(socket: Resource, queue: WriteQueue): void;
  onResponseHead(request: IncomingRequest): void;
  onResponseEnd(request: IncomingRequest): void;
}

const watchedByGuest = new WeakMap<Guest, WatchedProcess>();

export function watchedOf(guest: Guest): WatchedProcess {
  return watchedByGuest.get(guest)!;
}

export class WatchedProcess {
  readonly guest: Guest;
  readonly clock: Guest['clock'];
  readonly options: RuleOptions;
  readonly requests = new IncomingRequests(this);
  readonly resources = new Resources(this);
  readonly callHistory = new CallHistory(this);
  readonly rules: LiveRules;
  /** The threads of a process share it, because a logger may print in a worker. */
  readonly lastOutput: LastOutput;
  /** Whether a rule has ended the process. */
  isStoppedByRule = false;
  /** See `DeviceHost.expectExit`. */
  isExitExpected = false;
  /** The longest delay of its timers so far, up to the default time to recover. */
  longestTimerMicros = 0;
  /** Gets each write to a connection that the process has opened, before it is sent. Returns a call that it keeps. */
  onWrite: ((connection: TcpConnection, bytes: string, readings: readonly Reading[]) => Call | undefined) | undefined =
    undefined;
  /** Gets each request of HTTP on the connections that the process opens from now on. They keep their bodies. */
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

  /** Whether an end of the process now means that the program cannot even start. Every check would then fail. */
  get failsAtStart(): boolean {
    const { probe, machine, clock } = this.guest;
    return probe.isUndisturbed() && !machine.hasListened && clock.eventMicros - clock.bootMicros < MINUTE;
  }

  noteTimer(delayMicros: number): void {
    if (delayMicros <= LONG_PATIENCE_MICROS) this.longestTimerMicros = Math.max(this.longestTimerMicros, delayMicros);
  }

  /** Returns the group of a node, or else its name. */
  groupOf(node: number): string {
    const { groups = {}, hostNames } = this.guest.options;
    return Object.keys(groups).find((name) => groups[name]!.includes(node)) ?? hostNames[node]!;
  }

  /** Reports a finding, if its rule is on. `subject` follows the name of the group. */
  report(finding: RuleFinding): void {
    if (!this.options.isOn(finding.rule)) return;
    this.guest.probe.report({ ...finding, subject: `${this.groupOf(this.guest.nodeId)} ${finding.subject}` });
  }

  /**
   * The same for a process that would make the run very slow, or fill the memory. It starts again, as after a crash. Each
   * occurrence takes processor time, so the second one ends the run.
   */
  reportAndRestart(finding: RuleFinding): void {
    if (this.guest.isDead || !this.options.isOn(finding.rule)) return;
    this.report({
      ...finding,
      endsRun: this.options.isEssential === true || this.failsAtStart ? 'at once' : 'if repeated',
    });
    this.isStoppedByRule = true;
    this.guest.exitCode = 1;
  }
}
