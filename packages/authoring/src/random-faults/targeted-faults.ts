/**
 * Draws faults that target the calls that a profiling run has shown (Filibuster: Meiklejohn et al., SoCC 2021). The
 * bugs of services have windows of one round trip, which faults at random times seldom hit.
 *
 * A target is a kind of call with one thing that can happen to it. Consecutive seeds work through all targets in
 * rounds, a few in each run. Every other round adds pairs: a second fault, on a call that follows the first.
 *
 * Some runs also let callees lose power right after their replies to writes. Such a crash erases what other faults have
 * done to the callee, and the boot of a real server is costly, so these targets have a slower round of their own.
 */
import {
  canAffect,
  MILLISECOND,
  SECOND,
  SeededStreams,
  shuffled,
  stopsCaller,
  type CallAction,
  type CallFault,
  type Micros,
  type NodeId,
  type RandomStream,
} from '@barksim/sim-core';
import type { ActivityProfile, ProfiledCall } from './profile.ts';

/** A round takes about this many runs, unless that needs more targets in each run than the maximum. */
const RUNS_OF_ROUND = 16;
/** The maximum grows with the cost of a run. Targets get in each other's way, so cheap runs have few. */
const MAX_TARGETS_OF_RUN = { cheap: 4, costly: 16 };
const WORK_PER_TARGET = 1_500;
/** Of `period` targeted runs, the one at `place` has `count` crashes of callees. It has no swarm. */
const CALLEE_CRASHES = { period: 8n, place: 6n, count: 4 };

/** One thing that can happen to a call. */
interface Variant {
  /** A run picks one. */
  readonly actions: readonly CallAction[];
  /** Whether a round starts with it. These show the most common mistakes, and a large service has long rounds. */
  readonly isEarly?: true;
  /** Whether the next call of the caller fails too, as in an outage. The most common pair, so every round has it. */
  readonly failsNext?: true;
  /** Whether a hold waits for another kind of call. */
  readonly awaitsOther?: true;
  /** Whether it lasts until others have noticed a timeout, taken over and finished. */
  readonly isLong?: true;
}

const VARIANTS: readonly Variant[] = [
  { actions: ['fail'], isEarly: true },
  { actions: ['lose-reply'], isEarly: true },
  { actions: ['fail'], failsNext: true },
  { actions: ['cut-reply', 'cut-write'] },
  { actions: ['answer'] },
  { actions: ['abort'] },
  { actions: ['delay'] },
  { actions: ['delay'], isLong: true },
  { actions: ['delay-reply'] },
  { actions: ['hold'], isEarly: true },
  { actions: ['hold'], awaitsOther: true },
  { actions: ['pause'] },
  { actions: ['pause'], isLong: true },
  { actions: ['kill', 'crash'], isEarly: true },
];

/** The actions of the second fault of a pair. */
const SECOND_ACTIONS: readonly CallAction[] = ['fail', 'fail', 'fail', 'lose-reply', 'delay', 'crash'];

export interface TargetingOptions {
  readonly profile: Pick<ActivityProfile, 'calls' | 'timeouts' | 'work' | 'diskUsers'>;
  /** The nodes of each group. */
  readonly groups: Readonly<Record<string, readonly NodeId[]>>;
  /** The nodes that may be stopped, or get an answer that their server never gives. The others belong to the test. */
  readonly servers: readonly NodeId[];
  /** The ways in which the scenario lets faults stop a node. */
  readonly stops: readonly CallAction[];
  /** The codes with which a proxy answers. Not empty if a call is `proxied`. */
  readonly proxyCodes: readonly number[];
  /** Whether a limit on impaired nodes needs to know in advance which node a fault stops. */
  readonly stopsKnownNodes: boolean;
  /** All faults end by this time. */
  readonly endMicros: Micros;
}

interface CallTarget extends Variant {
  readonly call: ProfiledCall;
}

/** When a fault counts calls. */
interface Window {
  readonly at: Micros;
  readonly until: Micros;
}

export class CallTargeter {
  readonly #options: TargetingOptions;
  readonly #targets: readonly CallTarget[];
  /** The writes after whose replies the callee may lose power, most promising first. */
  readonly #acknowledged: readonly ProfiledCall[];
  readonly #maxTargets: number;

  constructor(options: TargetingOptions) {
    this.#options = options;
    const { cheap, costly } = MAX_TARGETS_OF_RUN;
    this.#maxTargets = Math.min(Math.max(Math.floor(options.profile.work / WORK_PER_TARGET), cheap), costly);
    const whole = { at: 0, until: options.endMicros };
    const calls = options.profile.calls.filter((call) => countIn(whole, call) > 0 && this.#callersOf(call).length > 0);
    this.#targets = calls.flatMap((call) =>
      VARIANTS.flatMap(({ actions, ...variant }) => {
        const possible = actions.filter((action) => this.#isPossible(call, action));
        return possible.length === 0 ? [] : [{ ...variant, call, actions: possible }];
      }),
    );
    this.#acknowledged = options.stops.includes('crash') ? this.#findAcknowledged(calls) : [];
  }

  /**
   * A callee can lose a write if it has a disk, or passes writes on. A commit says most clearly that data is durable.
   */
  #findAcknowledged(calls: readonly ProfiledCall[]): ProfiledCall[] {
    const { diskUsers } = this.#options.profile;
    const writes = calls.filter(({ onlyReads }) => !onlyReads);
    const hasDisk = ({ calleeGroup }: ProfiledCall): boolean => diskUsers.includes(calleeGroup!);
    const rank = (call: ProfiledCall): number => (call.isCommit === true ? 0 : hasDisk(call) ? 1 : 2);
    return writes
      .filter((call) => this.#calleesOf(call).length > 0)
      .filter((call) => hasDisk(call) || writes.some(({ group }) => group === call.calleeGroup))
      .sort((left, right) => rank(left) - rank(right));
  }

  /**
   * Returns the targeted faults of a run, or none if there are no calls. `targetedRun` counts the targeted runs, from
   * 0.
   */
  drawRun(random: RandomStream, targetedRun: bigint): CallFault[] {
    if (this.#targets.length === 0) return [];
    return [...this.#drawTurn(random, targetedRun), ...this.#drawCalleeCrashes(random, targetedRun)];
  }

  /** With few kinds of writes, a kind gets several crashes. The other faults of the run may spoil one. */
  #drawCalleeCrashes(random: RandomStream, targetedRun: bigint): CallFault[] {
    const { period, place, count } = CALLEE_CRASHES;
    const calls = this.#acknowledged;
    if (calls.length === 0 || targetedRun % period !== place) return [];
    const first = Number(((targetedRun / period) * BigInt(count)) % BigInt(calls.length));
    const whole = { at: 0, until: this.#options.endMicros };
    return Array.from({ length: count }, (_, position) => {
      const call = calls[(first + position) % calls.length]!;
      const callees = this.#calleesOf(call);
      return {
        ...this.#draw(random, { call, actions: ['crash-callee'] }, whole),
        callees: this.#options.stopsKnownNodes ? [random.pick(callees)] : callees,
      };
    });
  }

  #drawTurn(random: RandomStream, targetedRun: bigint): CallFault[] {
    const runs = BigInt(splitIntoRuns(this.#targets, this.#maxTargets).length);
    const [round, place] = [targetedRun / runs, Number(targetedRun % runs)];
    const order = shuffled(new SeededStreams(`round ${round}`).stream('aims'), this.#targets);
    const whole = { at: 0, until: this.#options.endMicros };
    order.sort(
      (left, right) => rankOf(left) - rankOf(right) || Number(left.call.onlyReads) - Number(right.call.onlyReads),
    );
    return splitIntoRuns(order, this.#maxTargets)[place]!.flatMap((target): CallFault[] => {
      const first = this.#draw(random, target, whole);
      if (target.failsNext)
        return [first, { kind: 'call-fault', nodes: first.nodes, action: 'fail', follows: 'any-call', ...whole }];
      if (round % 2n === 0n) return [first.action === 'answer' ? repeated(random, first) : first];
      return [repeated(random, first), ...this.#drawSecond(random, target.call, first)];
    });
  }

  /** Returns one fault for the random swarm, or none if there are no calls. */
  drawOne(random: RandomStream, at: Micros): CallFault[] {
    if (this.#targets.length === 0) return [];
    const target = random.pick(this.#targets);
    return [repeated(random, { ...this.#draw(random, target, { at, until: this.#options.endMicros }), occurrence: 1 })];
  }

  #callersOf({ group }: ProfiledCall): readonly NodeId[] {
    return this.#options.groups[group] ?? [];
  }

  /** Returns those that may be stopped. */
  #calleesOf({ calleeGroup }: ProfiledCall): readonly NodeId[] {
    const { groups, servers } = this.#options;
    return calleeGroup === undefined ? [] : (groups[calleeGroup] ?? []).filter((node) => servers.includes(node));
  }

  #isPossible(call: ProfiledCall, action: CallAction): boolean {
    const { servers, stops } = this.#options;
    const isServer = servers.includes(this.#callersOf(call)[0]!);
    if (!canAffect(action, call)) return false;
    if (stopsCaller(action)) return isServer && stops.includes(action);
    // An abort tests the receiver. To the caller, it is a lost reply.
    if (action === 'abort') return !isServer;
    return isServer || !(call.medium === 'file' || action === 'answer');
  }

  #draw(random: RandomStream, { call, actions, awaitsOther, isLong }: CallTarget, window: Window): CallFault {
    const effects = actions.flatMap((action): Pick<CallFault, 'action' | 'code'>[] =>
      action === 'answer' ? this.#options.proxyCodes.map((code) => ({ action, code })) : [{ action }],
    );
    const effect = random.pick(effects);
    const { action } = effect;
    const others = this.#options.profile.calls.filter((other) => other !== call && other.medium === call.medium);
    const nodes = this.#drawCallers(random, call, action);
    const callCount = Math.ceil((countIn(window, call) * nodes.length) / this.#callersOf(call).length);
    // An effect needs time before the faults end, and the run may have fewer calls than the profiling run.
    const occurrence = Math.min(random.int(1, callCount || 1), random.int(1, callCount || 1));
    return {
      kind: 'call-fault',
      nodes,
      call: call.kind,
      ...effect,
      ...(awaitsOther && others.length > 0 && { awaits: random.pick(others).kind }),
      occurrence,
      ...(isLong ? this.#drawLongDuration(random) : this.#drawDuration(random, call, action)),
      ...window,
    };
  }

  /** Retries, compensations and recoveries do not occur in the profiling run. The engine finds them during the run. */
  #drawSecond(random: RandomStream, call: ProfiledCall, { at, until }: CallFault): CallFault[] {
    const action = random.pick(SECOND_ACTIONS);
    if (!this.#isPossible(call, action)) return [];
    const nodes = this.#drawCallers(random, call, action);
    const follows = random.pick(['any-call', 'new-call'] as const);
    const second = { nodes, action, follows, occurrence: random.pick([1, 1, 1, 2, 3]) };
    return [{ kind: 'call-fault', ...second, ...this.#drawDuration(random, call, action), at, until: until! }];
  }

  #drawCallers(random: RandomStream, call: ProfiledCall, action: CallAction): readonly NodeId[] {
    const callers = this.#callersOf(call);
    return stopsCaller(action) && this.#options.stopsKnownNodes ? [random.pick(callers)] : callers;
  }

  #drawLongDuration(random: RandomStream): Pick<CallFault, 'durationMicros'> {
    const { endMicros } = this.#options;
    return { durationMicros: random.int(Math.floor(endMicros / 3), endMicros) };
  }

  #drawDuration(random: RandomStream, call: ProfiledCall, action: CallAction): Pick<CallFault, 'durationMicros'> {
    const { profile, endMicros } = this.#options;
    // A lease or a lock may expire without a timer.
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
        // The server is then often waiting for its own first call.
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
        return {};
    }
  }
}

/**
 * May let the fault affect several calls in a row, so that retries give up. That holds up the clients, which then may
 * not reach the other targets of the run before the faults end.
 */
function repeated(random: RandomStream, fault: CallFault): CallFault {
  const count = stopsCaller(fault.action) ? 1 : random.pick([1, 1, 1, 2, 5, 50]);
  return count === 1 ? fault : { ...fault, count };
}

/**
 * Returns the targets of each run of a round. A kill erases the retries and the state that other faults have caused, so
 * kills get runs of their own.
 */
function splitIntoRuns(targets: readonly CallTarget[], maxTargets: number): CallTarget[][] {
  const size = Math.min(Math.ceil(targets.length / RUNS_OF_ROUND), maxTargets);
  const kills = ({ actions }: CallTarget): boolean => actions.includes('kill') || actions.includes('crash');
  const runs: CallTarget[][] = [];
  for (const target of targets) {
    const last = runs.findLast(([first]) => kills(first!) === kills(target));
    if (last !== undefined && last.length < size) last.push(target);
    else runs.push([target]);
  }
  return runs;
}

/** A round has the targets with a lower rank first. Within a rank, writes come before reads. */
function rankOf({ call, actions, isEarly, failsNext }: CallTarget): number {
  // The caller cannot know whether its transaction has committed.
  if (call.isCommit === true && actions.includes('lose-reply')) return -1;
  return isEarly ? 0 : failsNext ? 1 : 2;
}

/** Faults start after the boot. */
function countIn({ at, until }: Window, { times }: ProfiledCall): number {
  return times.filter((time) => time > at && time < until).length;
}
