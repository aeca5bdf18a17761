/** What a scenario allows a fault to do to a profiled call: which actions, on which nodes, and for how long. */
import {
  canAffect,
  MILLISECOND,
  SECOND,
  stopsCaller,
  type CallAction,
  type CallFault,
  type Micros,
  type NodeId,
  type RandomStream,
} from '@barksim/sim-core';
import { listSurvivors, type SurvivorOptions } from './draw-survivors.ts';
import type { FaultTargets } from './fault-targets.ts';
import type { ActivityProfile, ProfiledCall } from './profile.ts';

/** The ways to disrupt a call that is outside the rotation, such as one that a node makes while it recovers. */
export const FILE_ACTIONS: readonly CallAction[] = ['kill', 'crash', 'crash', 'fail', 'cut-write'];

/** Options for faults on calls. Only the `servers` may be stopped or sent a made-up response. */
export interface TargetingOptions extends Pick<
  FaultTargets,
  'groups' | 'servers' | 'ownServers' | 'endMicros' | 'nodeKinds'
> {
  readonly profile: Pick<ActivityProfile, 'calls' | 'bootEndMicros' | 'timeouts' | 'work' | 'diskUsers'>;
  /** The actions that the scenario allows for stopping a node. */
  readonly stops: readonly CallAction[];
  readonly survivors: SurvivorOptions;
  /** The status codes that a proxy can respond with. Must not be empty if any call is `proxied`. */
  readonly proxyCodes: readonly number[];
  /** Whether a fault must say in advance which node it stops, so that a limit on impaired nodes can be enforced. */
  readonly stopsKnownNodes: boolean;
  /** Whether messages must stay in order. Default: false. */
  readonly isFifo?: boolean;
  /** Whether the scenario rules out message loss on working links. Default: false. */
  readonly keepsMessages?: boolean;
}

export class CallChoices {
  readonly #options: TargetingOptions;

  constructor(options: TargetingOptions) {
    this.#options = options;
  }

  callersOf({ group }: ProfiledCall): readonly NodeId[] {
    return this.#options.groups[group] ?? [];
  }

  /** Returns the callees that faults are allowed to stop. */
  calleesOf({ calleeGroup }: ProfiledCall): readonly NodeId[] {
    const { groups, servers } = this.#options;
    return calleeGroup === undefined ? [] : (groups[calleeGroup] ?? []).filter((node) => servers.includes(node));
  }

  isPossible(call: ProfiledCall, action: CallAction): boolean {
    const { servers, stops, stopsKnownNodes, isFifo = false, keepsMessages = false } = this.#options;
    const isServer = servers.includes(this.callersOf(call)[0]!);
    const isMessage = call.medium === 'message';
    if (!canAffect(action, { ...call, isOrdered: isMessage && isFifo })) return false;
    if (isMessage && action === 'fail' && keepsMessages) return false;
    if (stopsCaller(action)) return isServer && stops.includes(action);
    // Most state machines stop on a disk error.
    if (call.isAtomic === true && !stops.includes('kill')) return false;
    // Any other program may stop too, and a limit on impaired nodes only counts a fault that restarts it.
    if (call.medium === 'file' && stopsKnownNodes && !stops.includes('kill')) return false;
    // An abort tests the receiver. To the caller, it looks like a lost reply.
    if (action === 'abort') return !isServer;
    return isServer || !(call.medium === 'file' || action === 'answer');
  }

  withPartialLoss(random: RandomStream, fault: CallFault): CallFault {
    const choices = listSurvivors(fault.nodes, this.#options.survivors);
    const partial = choices.filter((survives) => survives !== 'nothing' && survives !== 'everything');
    return partial.length > 0 ? { ...fault, survives: random.pick(partial) } : fault;
  }

  #mayRestart(call: ProfiledCall, action: CallAction): boolean {
    return call.medium === 'file' && !stopsCaller(action) && this.#options.stops.includes('kill');
  }

  /**
   * Decides whether the fault restarts the caller after a disk error. A Linux program may stop serving. A state machine
   * usually stops, and must be back by the time that the faults end. A Node.js process must carry on or exit by itself,
   * but only a restart shows what the error has done to its files.
   */
  #drawRestart(random: RandomStream, call: ProfiledCall): boolean {
    const { nodeKinds, stopsKnownNodes } = this.#options;
    const isBlackBox = nodeKinds?.[this.callersOf(call)[0]!]!.isBlackBox === true;
    return call.isAtomic === true || isBlackBox || stopsKnownNodes || random.chance(500_000);
  }

  drawCallers(random: RandomStream, call: ProfiledCall, action: CallAction): readonly NodeId[] {
    const callers = this.callersOf(call);
    return (stopsCaller(action) || this.#mayRestart(call, action)) && this.#options.stopsKnownNodes
      ? [random.pick(callers)]
      : callers;
  }

  drawDuration(
    random: RandomStream,
    call: ProfiledCall,
    action: CallAction,
  ): Pick<CallFault, 'durationMicros' | 'restartAfterMicros'> {
    const { profile, endMicros } = this.#options;
    // Sometimes ignore the profiled timeouts, because a lease or lock can expire without a timer.
    const anyTimeout = random.chance(750_000) ? random.pick(profile.timeouts) : random.int(SECOND, 4 * SECOND);
    const ownTimeout = call.timeouts.length > 0 ? random.pick(call.timeouts) : anyTimeout;
    const lasting = (timeout: Micros, leastPercent: number, mostPercent: number) => ({
      durationMicros: Math.min(Math.ceil((timeout * random.int(leastPercent, mostPercent)) / 100), endMicros),
    });
    switch (action) {
      case 'delay':
      case 'delay-reply':
        if (random.chance(200_000)) return lasting(ownTimeout, 30, 99);
        return lasting(random.chance(600_000) ? ownTimeout : anyTimeout, 105, 200);
      case 'abort':
        // Use a short delay, so that the server is often still waiting for its own first call.
        return { durationMicros: random.int(100, random.pick([500, 500, 20 * MILLISECOND])) };
      case 'hold':
        return lasting(Math.max(ownTimeout, ...call.timeouts), 90, 95);
      case 'pause':
        return lasting(anyTimeout, 105, 200);
      case 'kill':
      case 'crash':
      case 'crash-callee':
        return lasting(random.chance(700_000) ? 200 * MILLISECOND : anyTimeout, 5, 150);
      default:
        return this.#mayRestart(call, action) && this.#drawRestart(random, call)
          ? { restartAfterMicros: lasting(anyTimeout, 10, 150).durationMicros }
          : {};
    }
  }
}
