/**
 * Draws faults that target the calls seen in the fault-free profiling run (Filibuster: Meiklejohn et al., SoCC 2021). A
 * service is often vulnerable for just one round trip, which randomly timed faults rarely hit.
 *
 * A target combines a kind of call with one thing that can go wrong with it. Consecutive seeds work through all the
 * targets in rounds, a few per run. Every other round pairs each fault with a second one on a later call.
 *
 * Some runs also cut a callee's power right after it acknowledges a write. These targets have a separate, slower
 * rotation, because the crash wipes out the effects of other faults and real servers are expensive to boot.
 *
 * Other runs consist of power losses that tear file operations. One loss rarely leaves the exact state that a recovery
 * can't handle, so these runs have several.
 */
import {
  MILLISECOND,
  SeededStreams,
  shuffled,
  stopsCaller,
  type CallAction,
  type CallFault,
  type Micros,
  type RandomStream,
} from '@barksim/sim-core';
import { CallChoices, FILE_ACTIONS, type TargetingOptions } from './call-choices.ts';
import type { ProfiledCall } from './profile.ts';

/** The number of runs over which to spread all combinations of call and fault. Large services need more. */
const RUNS_PER_ROUND = 16;
/**
 * How many calls one run may disrupt. Fewer is better, because one fault can hide another's effect. Slow scenarios get
 * a higher limit, so that they need fewer runs to cover every call.
 */
const MAX_TARGETS_PER_RUN = { cheap: 4, costly: 16 };
const WORK_PER_TARGET = 1_500;
/** One in every `period` runs (when `run % period === place`) crashes `count` callees right after they reply. */
const CALLEE_CRASHES = { period: 8n, place: 6n, count: 4 };
/**
 * If all calls are file operations, one in every `period` runs has `count` power losses that tear them. Such runs are
 * rarer if there are other calls to test too.
 */
const TEARING = { period: 3, count: 8 };

/** One way to disrupt a call, such as losing its reply. */
interface Variant {
  /** Each run picks one of these actions. */
  readonly actions: readonly CallAction[];
  /** Whether the first seeds try this fault, because it exposes common mistakes. */
  readonly isEarly?: true;
  /** Whether the caller's next call fails too, as it would in an outage. */
  readonly failsNext?: true;
  /** Whether the `hold` action delays the call until a different kind of call is made. */
  readonly awaitsOther?: true;
  /** Whether the fault lasts long enough for other nodes to time out, take over and finish the work. */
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

/** Guesses at how many calls a recovery makes, because the profiling run has none. */
const RECOVERY_CALL_COUNTS = [4, 8, 16, 64];

/** The ways to disrupt a follow-up call, such as a retry, after a first call has been disrupted. */
const SECOND_ACTIONS: readonly CallAction[] = ['fail', 'fail', 'fail', 'lose-reply', 'delay', 'crash'];

interface CallTarget extends Variant {
  readonly call: ProfiledCall;
}

export class CallTargeter {
  readonly #options: TargetingOptions;
  readonly #choices: CallChoices;
  readonly #targets: readonly CallTarget[];
  /** The write calls whose callee can be crashed right after it replies. Commits come first. */
  readonly #acknowledged: readonly ProfiledCall[];
  /** The file operations that a power loss can interrupt. */
  readonly #tearable: readonly ProfiledCall[];
  readonly #tearingPeriod: bigint | undefined;
  readonly #maxTargets: number;

  constructor(options: TargetingOptions) {
    this.#options = options;
    this.#choices = new CallChoices(options);
    const { cheap, costly } = MAX_TARGETS_PER_RUN;
    this.#maxTargets = Math.min(Math.max(Math.floor(options.profile.work / WORK_PER_TARGET), cheap), costly);
    const calls = options.profile.calls.filter(
      (call) => this.#countAfter(0, call) > 0 && this.#choices.callersOf(call).length > 0,
    );
    this.#targets = calls.flatMap((call) =>
      VARIANTS.flatMap(({ actions, ...variant }) => {
        const possible = actions.filter((action) => this.#choices.isPossible(call, action));
        return possible.length === 0 ? [] : [{ ...variant, call, actions: possible }];
      }),
    );
    this.#acknowledged = options.stops.includes('crash') ? this.#findAcknowledged(calls) : [];
    this.#tearable = calls.filter((call) => call.medium === 'file' && this.#choices.isPossible(call, 'crash'));
    const { length } = this.#tearable;
    this.#tearingPeriod = length === 0 ? undefined : BigInt(Math.round((TEARING.period * calls.length) / length));
  }

  /**
   * Finds write requests to nodes that use a disk or send write requests of their own. Commits come first, because they
   * promise durability.
   */
  #findAcknowledged(calls: readonly ProfiledCall[]): ProfiledCall[] {
    const { diskUsers } = this.#options.profile;
    const writes = calls.filter(({ onlyReads }) => !onlyReads);
    const hasDisk = ({ calleeGroup }: ProfiledCall): boolean => diskUsers.includes(calleeGroup!);
    const rank = (call: ProfiledCall): number => {
      if (call.isCommit === true) return 0;
      return hasDisk(call) ? 1 : 2;
    };
    return writes
      .filter((call) => this.#choices.calleesOf(call).length > 0)
      .filter((call) => hasDisk(call) || writes.some(({ group }) => group === call.calleeGroup))
      .sort((left, right) => rank(left) - rank(right));
  }

  /** Picks the calls to disrupt in a run. `targetedRun` is its index among the runs that target specific calls. */
  drawRun(random: RandomStream, targetedRun: bigint): CallFault[] {
    if (this.#targets.length === 0) return [];
    const period = this.#tearingPeriod;
    if (period !== undefined && (targetedRun + 1n) % period === 0n)
      return Array.from({ length: TEARING.count }, () => this.#drawTearing(random));
    const turn = period === undefined ? targetedRun : targetedRun - targetedRun / period;
    const faults = this.#drawTurn(random, turn).filter((fault) => !this.#mayExceedLimit(fault));
    return [...faults, ...this.#drawCalleeCrashes(random, turn)];
  }

  /** Whether a fault on any call could stop a node with a disk error, unseen by the limit on impaired nodes. */
  #mayExceedLimit({ call, action, nodes, restartAfterMicros }: CallFault): boolean {
    const { stopsKnownNodes, profile, groups } = this.#options;
    if (!stopsKnownNodes || call !== undefined || action !== 'fail' || restartAfterMicros !== undefined) return false;
    return profile.diskUsers.some((group) => groups[group]?.some((node) => nodes.includes(node)));
  }

  /**
   * Cuts the power at a file operation, so that only a part of the unsynced writes survives. The outage is short, or
   * else most of the workload would be over before the next one.
   */
  #drawTearing(random: RandomStream): CallFault {
    const fault = this.#draw(random, { call: random.pick(this.#tearable), actions: ['crash'] });
    const durationMicros = random.int(MILLISECOND, 10 * MILLISECOND);
    return this.#choices.withPartialLoss(random, { ...fault, durationMicros });
  }

  /** Crashes callees right after they acknowledge a write. Returns no faults for most runs (see `CALLEE_CRASHES`). */
  #drawCalleeCrashes(random: RandomStream, targetedRun: bigint): CallFault[] {
    const { period, place, count } = CALLEE_CRASHES;
    const calls = this.#acknowledged;
    if (calls.length === 0 || targetedRun % period !== place) return [];
    const first = Number(((targetedRun / period) * BigInt(count)) % BigInt(calls.length));
    return Array.from({ length: count }, (_, position) => {
      const call = calls[(first + position) % calls.length]!;
      const callees = this.#choices.calleesOf(call);
      return {
        ...this.#draw(random, { call, actions: ['crash-callee'] }),
        callees: this.#options.stopsKnownNodes ? [random.pick(callees)] : callees,
      };
    });
  }

  #drawTurn(random: RandomStream, targetedRun: bigint): CallFault[] {
    const runs = BigInt(splitIntoRuns(this.#targets, this.#maxTargets).length);
    const round = targetedRun / runs;
    const place = Number(targetedRun % runs);
    const order = shuffled(new SeededStreams(`round ${round}`).stream('aims'), this.#targets);
    order.sort(
      (left, right) => rankOf(left) - rankOf(right) || Number(left.call.onlyReads) - Number(right.call.onlyReads),
    );
    return splitIntoRuns(withRareFileCallsFirst(order), this.#maxTargets)[place]!.flatMap((target): CallFault[] => {
      const first = this.#draw(random, target);
      const { nodes, at, until, restartAfterMicros } = first;
      const restart = restartAfterMicros !== undefined && { restartAfterMicros };
      if (target.failsNext)
        return [
          first,
          { kind: 'call-fault', nodes, action: 'fail', follows: 'any-call', ...restart, at, until: until! },
        ];
      if (round % 2n === 0n) return [first.action === 'answer' ? repeated(random, first) : first];
      if (target.call.medium === 'file' && stopsCaller(first.action))
        return this.#drawDuringRecovery(random, target.call, first);
      return [repeated(random, first), ...this.#drawSecond(random, target.call, first)];
    });
  }

  /** Returns a fault on one randomly chosen call, or an empty list if the nodes make no calls. */
  drawOne(random: RandomStream, at: Micros): CallFault[] {
    if (this.#targets.length === 0) return [];
    const target = random.pick(this.#targets);
    return [repeated(random, { ...this.#draw(random, target, at), occurrence: 1 })];
  }

  /** Counts the calls from just after `at` until the faults end. That leaves out the first boot and the setup. */
  #countAfter(at: Micros, { times }: ProfiledCall): number {
    return times.filter((time) => time > at && time < this.#options.endMicros).length;
  }

  #draw(random: RandomStream, { call, actions, awaitsOther, isLong }: CallTarget, at: Micros = 0): CallFault {
    const effects = actions.flatMap((action): Pick<CallFault, 'action' | 'code'>[] =>
      action === 'answer' ? this.#options.proxyCodes.map((code) => ({ action, code })) : [{ action }],
    );
    const effect = random.pick(effects);
    const { action } = effect;
    const others = this.#options.profile.calls.filter((other) => other !== call && other.medium === call.medium);
    const nodes = this.#choices.drawCallers(random, call, action);
    const callCount = Math.ceil((this.#countAfter(at, call) * nodes.length) / this.#choices.callersOf(call).length);
    // Favor early calls: the fault needs time to take effect, and this run may make fewer calls than the profile shows.
    const occurrence = Math.min(random.int(1, callCount || 1), random.int(1, callCount || 1));
    return {
      kind: 'call-fault',
      nodes,
      call: call.kind,
      ...effect,
      ...(awaitsOther && others.length > 0 && { awaits: random.pick(others).kind }),
      occurrence,
      ...(isLong ? this.#drawLongDuration(random) : this.#choices.drawDuration(random, call, action)),
      at,
      until: this.#options.endMicros,
    };
  }

  /** Adds a fault on a follow-up call, such as a retry. The engine finds that call at run time. */
  #drawSecond(random: RandomStream, call: ProfiledCall, { at, until }: CallFault): CallFault[] {
    const action = random.pick(SECOND_ACTIONS);
    if (!this.#choices.isPossible(call, action)) return [];
    const nodes = this.#choices.drawCallers(random, call, action);
    const follows = random.pick(['any-call', 'new-call'] as const);
    const second = { nodes, action, follows, occurrence: random.pick([1, 1, 1, 2, 3]) };
    return [{ kind: 'call-fault', ...second, ...this.#choices.drawDuration(random, call, action), at, until: until! }];
  }

  /** Narrows `stop` to one node, and adds a fault on one of that node's first calls after its restart. */
  #drawDuringRecovery(random: RandomStream, call: ProfiledCall, stop: CallFault): CallFault[] {
    const { at, until, occurrence = 1 } = stop;
    const nodes = [random.pick(stop.nodes)];
    const action = random.pick(FILE_ACTIONS.filter((each) => this.#choices.isPossible(call, each)));
    const second = { nodes, action, occurrence: random.int(1, random.pick(RECOVERY_CALL_COUNTS)), at, until: until! };
    return [
      { ...stop, nodes, occurrence: Math.ceil(occurrence / stop.nodes.length) },
      { kind: 'call-fault', follows: 'any-call', ...second, ...this.#choices.drawDuration(random, call, action) },
    ];
  }

  #drawLongDuration(random: RandomStream): Pick<CallFault, 'durationMicros'> {
    const { endMicros } = this.#options;
    return { durationMicros: random.int(Math.floor(endMicros / 3), endMicros) };
  }
}

/**
 * Sometimes extends the fault to several consecutive calls, to exhaust retries. This delays the clients, so they might
 * not reach the run's other targets before the faults end.
 */
function repeated(random: RandomStream, fault: CallFault): CallFault {
  const count = stopsCaller(fault.action) ? 1 : random.pick([1, 1, 1, 2, 5, 50]);
  return count === 1 ? fault : { ...fault, count };
}

/**
 * Distributes the calls to disrupt across runs. Kills get separate runs, because they wipe out the retries and state
 * that other faults have caused.
 */
function splitIntoRuns(targets: readonly CallTarget[], maxTargets: number): CallTarget[][] {
  const size = Math.min(Math.ceil(targets.length / RUNS_PER_ROUND), maxTargets);
  const kills = ({ actions }: CallTarget): boolean => actions.includes('kill') || actions.includes('crash');
  const runs: CallTarget[][] = [];
  for (const target of targets) {
    const last = runs.findLast(([first]) => kills(first!) === kills(target));
    if (last !== undefined && last.length < size) last.push(target);
    else runs.push([target]);
  }
  return runs;
}

/** Reorders the file operations among themselves. Rare ones run the least tested code, such as a compaction. */
function withRareFileCallsFirst(ranked: readonly CallTarget[]): CallTarget[] {
  const isOnFile = ({ call }: CallTarget): boolean => call.medium === 'file';
  const onFiles = ranked.filter(isOnFile);
  onFiles.sort((left, right) => rankOf(left) - rankOf(right) || left.call.times.length - right.call.times.length);
  return ranked.map((target) => (isOnFile(target) ? onFiles.shift()! : target));
}

/** Returns the priority of a fault on a call. Lower numbers are tried first. */
function rankOf({ call, actions, isEarly, failsNext }: CallTarget): number {
  // The caller cannot know whether its transaction has committed.
  if (call.isCommit === true && actions.includes('lose-reply')) return -1;
  if (isEarly) return 0;
  return failsNext ? 1 : 2;
}
