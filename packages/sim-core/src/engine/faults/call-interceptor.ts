/**
 * Matches calls against the active `call-fault`s. Applies pauses, crashes and faults on messages itself, and leaves
 * other effects to the caller's runtime (see `Interference`).
 */
import {
  canAffect,
  stopsCaller,
  type AffectedCall,
  type Call,
  type CallAction,
  type Interference,
} from '../../values/calls.ts';
import type { AnyFault, FaultWindow, Target } from '../../values/fault-data.ts';
import type { NodeId, Typed } from '../../values/ids.ts';
import { formatMicros, MILLISECOND, type Micros } from '../../values/time.ts';
import type { CallFaultFact } from '../../trace/facts.ts';
import { describeSurvivors } from '../../values/survivors.ts';
import { standsFor } from '../../trace/masked-names.ts';
import { StopSignal } from '../handlers/exit-signal.ts';
import {
  beginOutage,
  endOutage,
  pauseNode,
  restartAfterError,
  resumeNode,
  type WithLoss,
  type WithSurvivors,
} from '../node/node-life.ts';
import type { SimNode } from '../node/sim-node.ts';
import type { World } from '../world.ts';

/** Extra delay for a call held back by a `hold` fault, so that the other call it was waiting for arrives first. */
const OVERTAKING_MICROS: Micros = 20 * MILLISECOND;

/** Extra sync latency during a `crash-callee` fault. If a server replies before syncing, the crash loses the write. */
const HELD_SYNC_MICROS: Micros = 100 * MILLISECOND;

/** The counters for one active call fault. */
export interface CallTarget {
  /** The fault's index in the plan. */
  readonly position: number;
  /** Number of calls that the fault's nodes have made since it started, by kind. */
  readonly made: Map<string, number>;
  /** `matched` counts the calls that fit the fault's filters, and `affected` those that it hit. */
  matched: number;
  affected: number;
  /** The times of the last two matching calls. */
  matchedMicros?: Micros;
  previousMicros?: Micros | undefined;
}

/** An effect that ends later: a pause, an outage, slowed syncs, a delayed call or the wait for a restart. */
export interface Effect {
  readonly id: number;
  readonly position: number;
  readonly node: NodeId;
  /** Set while a `crash-callee` fault is slowing the syncs of `node`, before cutting its power. */
  readonly holdsSyncs?: true;
  /** For a fault with `restartAfterMicros`, the node's `bootCount` when its call was hit. */
  readonly failedBoot?: number;
  /** For a `hold` fault, the kind of call that must start before the delayed call can continue. */
  readonly awaits?: string;
  readonly message?: { readonly to: NodeId; readonly code: number; readonly payload: Typed };
  /** Releases a process's held call. Storing a closure is safe because processes can't be checkpointed. */
  readonly release?: (delay: Micros) => void;
}

export class CallInterceptor {
  /** Whether any call fault is active. `World.transmit` reads this for every message. */
  isActive = false;
  affectedCalls: AffectedCall[] = [];
  readonly #world: World;
  #targets: CallTarget[] = [];
  #effects: Effect[] = [];
  #lastId = 0;
  /** Set from when a fault stops a state machine until its handler has ended. The handler may catch the signal. */
  #stop: StopSignal | undefined = undefined;

  constructor(world: World) {
    this.#world = world;
  }

  begin(position: number): void {
    this.#targets.push({ position, made: new Map(), matched: 0, affected: 0 });
    this.#refreshActive();
  }

  /** Ends the fault and its effects on these nodes. */
  end(position: number, nodes: readonly SimNode[]): void {
    this.#targets = this.#targets.filter((target) => target.position !== position);
    this.#refreshActive();
    for (const effect of this.#effects)
      if (effect.position === position && nodes.some(({ id }) => id === effect.node)) this.#endEffect(effect);
  }

  #refreshActive(): void {
    this.isActive = this.#targets.length > 0;
    for (const { disk } of this.#world.nodes) disk.gate.watchesCalls = this.isActive;
  }

  /** Throws again if a fault has stopped the running handler, so that nothing it does afterward takes effect. */
  throwIfStopped(): void {
    if (this.#stop !== undefined) throw this.#stop;
  }

  /** Call this when a handler throws. Returns the signal if a fault has stopped that handler. */
  takeStop(): StopSignal | undefined {
    const stop = this.#stop;
    this.#stop = undefined;
    return stop;
  }

  /** Counts a process's call or a state machine's disk call. Returns what a fault does to it, if anything. */
  interceptCall(node: SimNode, call: Call): Interference | undefined {
    const position = this.#count(node, call);
    if (position === undefined) return undefined;
    const { action, code, awaits = call.kind } = this.#faultAt(position);
    if (!stopsCaller(action)) this.#recordHit(position, node, call);
    if (!stopsCaller(action) && call.medium === 'file') {
      node.diskErrorBoot = node.bootCount;
      this.#world.results.tally.sometimes('call-fault/file-error');
    }
    const held = action === 'crash-callee' ? this.#holdSyncs(position, call.callee!) : undefined;
    return {
      action,
      code,
      durationMicros: this.#durationOf(position),
      describe: () => describeCallFault(this.#factOf(position, call)),
      onCompetitor: (release) => this.#addEffect({ position, node: node.id, awaits, release }),
      stopCaller: () => this.#stopCaller(position, node, call),
      stopCallee: () => this.#world.faults.scheduleStep(this.#faultAt(position), this.#world.nowMicros, held!),
    };
  }

  /** Counts a state machine's message as a call, and sends it unless a fault drops or delays it. */
  interceptMessage(node: SimNode, to: NodeId, code: number, payload: Typed): void {
    const { network, nowMicros } = this.#world;
    const call: Call = { kind: payload.type, medium: 'message', isOrdered: network.link(node.id, to).fifo };
    const position = this.#count(node, call);
    if (position === undefined) return network.transmit(nowMicros, node.id, to, code, payload);
    const { action, awaits = call.kind } = this.#faultAt(position);
    if (stopsCaller(action)) {
      network.transmit(nowMicros, node.id, to, code, payload);
      return this.#stopCaller(position, node, call);
    }
    this.#recordHit(position, node, call);
    if (action === 'fail') return network.trace?.onDrop(node.id, to, payload, 'lost');
    this.#addEffect({ position, node: node.id, message: { to, code, payload }, ...(action === 'hold' && { awaits }) });
  }

  /** Counts a call and returns the plan index of the fault to apply. Other matching faults wait for later calls. */
  #count(node: SimNode, call: Call): number | undefined {
    this.throwIfStopped();
    // No fault starts in the liveness phase.
    if (this.#world.faults.core !== null) return undefined;
    const isCompetitor = this.#releaseCompeting(node, call);
    let chosen: CallTarget | undefined;
    for (const target of this.#targets) {
      const { nodes, callees, action, occurrence = 1, count = 1 } = this.#faultAt(target.position);
      if (!nodes.includes(node.id) || !canAffect(action, call) || callees?.includes(call.callee!) === false) continue;
      target.made.set(call.kind, (target.made.get(call.kind) ?? 0) + 1);
      if (!this.#matches(target, call)) continue;
      target.matched += 1;
      target.previousMicros = target.matchedMicros;
      target.matchedMicros = this.#world.nowMicros;
      if (target.matched >= occurrence && target.affected < count && !isCompetitor) chosen ??= target;
    }
    if (chosen === undefined) return undefined;
    chosen.affected += 1;
    this.#resolve(chosen, call);
    const { position, previousMicros } = chosen;
    this.affectedCalls.push({ position, node: node.id, atMicros: this.#world.nowMicros, previousMicros });
    const { action, restartAfterMicros } = this.#faultAt(position);
    const targets = action === 'crash-callee' ? [node.id, call.callee!] : [node.id];
    this.#world.exchanges.noteFault(`call-fault (${action})`, targets, this.#durationOf(position));
    if (restartAfterMicros !== undefined)
      this.#addEffect({ position, node: node.id, failedBoot: node.bootCount }, restartAfterMicros);
    return position;
  }

  #matches({ position, made }: CallTarget, call: Call): boolean {
    const { call: kind = call.kind, follows, knownFileCalls } = this.#faultAt(position);
    if (!standsFor(kind, call.kind)) return false;
    const isNew = made.get(call.kind) === 1;
    const isKnown = (known: string): boolean => standsFor(known, call.kind);
    if (knownFileCalls !== undefined && (!isNew || call.medium !== 'file' || knownFileCalls.some(isKnown)))
      return false;
    if (follows === undefined) return true;
    const isAfter = this.#targets.some((target) => target.position === position - 1 && target.affected > 0);
    return isAfter && (follows === 'any-call' || isNew);
  }

  /**
   * Rewrites the fault to name the exact call that it hit. It then no longer depends on the previous fault through
   * `follows`, so the shrinker can remove that one.
   */
  #resolve(target: CallTarget, { kind }: Call): void {
    const { follows, knownFileCalls: _known, ...fault } = this.#faultAt(target.position);
    if (fault.call !== undefined && follows === undefined) return;
    target.matched = target.made.get(kind)!;
    const resolved: CallFault = { ...fault, call: kind, occurrence: target.matched };
    this.#world.faults.faults[target.position] = resolved;
  }

  /**
   * Releases the calls that `hold` faults were delaying until a call of this kind started, so that they race with it.
   * Returns whether there were any.
   */
  #releaseCompeting(caller: SimNode, call: Call): boolean {
    const waiting = this.#effects.filter(
      // A state machine that sends the same message to its next peer does not compete with itself.
      ({ awaits, message, node }) =>
        standsFor(awaits, call.kind) && (message?.payload.type !== call.kind || node !== caller.id),
    );
    for (const { id, position, awaits: _awaits, ...effect } of waiting) {
      const fault = this.#faultAt(position);
      const delay = standsFor(fault.call, call.kind) ? 0 : OVERTAKING_MICROS;
      this.#effects = this.#effects.map((each) => (each.id === id ? { id, position, ...effect } : each));
      if (effect.release === undefined) this.#world.faults.scheduleStep(fault, this.#world.nowMicros + delay, id);
      else effect.release(delay);
    }
    return waiting.length > 0;
  }

  #stopCaller(position: number, node: SimNode, call: Call): void {
    // The reply may arrive after the end of the fault.
    if (this.#world.faults.core !== null || !this.#targets.some((target) => target.position === position)) return;
    const fault = this.#faultAt(position);
    this.#recordHit(position, node, call);
    const bootsAgainAtOnce =
      fault.action !== 'pause' && this.#world.bootingNode === node.id && node.state === undefined;
    if (!bootsAgainAtOnce) this.#addEffect({ position, node: node.id });
    this.#world.results.tally.sometimes(`call-fault/${fault.action}`);
    if (fault.action === 'pause') return pauseNode(node);
    const stop = new StopSignal(lossOf(fault));
    // A process's runtime keeps the signal from its program.
    if (node.nodeKind.reportsCalls !== true) this.#stop = stop;
    throw stop;
  }

  /** Slows the node's syncs until it replies or the fault ends. Returns the effect's id. */
  #holdSyncs(position: number, node: NodeId): number {
    this.#world.nodes[node]!.disk.heldSyncMicros += HELD_SYNC_MICROS;
    this.#lastId += 1;
    this.#effects.push({ id: this.#lastId, position, node, holdsSyncs: true });
    return this.#lastId;
  }

  #addEffect(effect: Omit<Effect, 'id'>, durationMicros = this.#durationOf(effect.position)): void {
    const { faults, nowMicros } = this.#world;
    const { position } = effect;
    this.#lastId += 1;
    this.#effects.push({ ...effect, id: this.#lastId });
    faults.scheduleStep(this.#faultAt(position), nowMicros + durationMicros, this.#lastId);
  }

  /** Ends a delay, pause or outage. If the effect was waiting to take its node down, does that now. */
  step(id: number): void {
    const effect = this.#effects.find((each) => each.id === id);
    if (effect === undefined) return;
    this.#endEffect(effect);
    if (effect.holdsSyncs !== true) return;
    this.#world.results.tally.sometimes('call-fault/crash');
    beginOutage(this.#world.nodes[effect.node]!, lossOf(this.#faultAt(effect.position)), this.#world);
    this.#addEffect({ position: effect.position, node: effect.node });
  }

  #endEffect(effect: Effect): void {
    this.#effects = this.#effects.filter((each) => each !== effect);
    const world = this.#world;
    const { node, message } = effect;
    const { action } = this.#faultAt(effect.position);
    if (message !== undefined) world.network.transmit(world.nowMicros, node, message.to, message.code, message.payload);
    else if (effect.holdsSyncs === true) world.nodes[node]!.disk.heldSyncMicros -= HELD_SYNC_MICROS;
    else if (effect.failedBoot !== undefined) restartAfterError(world.nodes[node]!, effect.failedBoot, world);
    else if (action === 'pause') resumeNode(world.nodes[node]!, world);
    else if (stopsCaller(action) || action === 'crash-callee') endOutage(world.nodes[node]!, world);
  }

  /** Whether a fault with `restartAfterMicros` is going to restart the node's current process. */
  willRestart({ id, bootCount }: SimNode): boolean {
    return this.#effects.some(({ node, failedBoot }) => node === id && failedBoot === bootCount);
  }

  #faultAt(position: number): CallFault {
    return this.#world.faults.faults[position] as CallFault;
  }

  /** Returns the duration of an effect that starts now, capped at the end of its fault. */
  #durationOf(position: number): Micros {
    const { durationMicros, until = Infinity } = this.#faultAt(position);
    return Math.min(durationMicros ?? 0, until - this.#world.nowMicros);
  }

  #recordHit(position: number, { name }: SimNode, call: Call): void {
    this.#world.results.tally.countEffect('call-fault');
    const { tracer } = this.#world;
    if (tracer === null) return;
    const fact = this.#factOf(position, call);
    tracer.within('note', { node: name, data: describeCallFault(fact), fact });
  }

  #factOf(position: number, { kind, medium, receiver, callee, isAtomic }: Call): CallFaultFact {
    const { action, code, survives, awaits = kind } = this.#faultAt(position);
    return {
      type: 'call-fault',
      action,
      kind,
      medium,
      durationMicros: this.#durationOf(position),
      awaits,
      ...(receiver && { receiver }),
      ...(isAtomic && { isAtomic }),
      ...(code !== undefined && { code }),
      ...(survives && { survives }),
      ...(action === 'crash-callee' && { callee: this.#world.nodes[callee!]!.name }),
    };
  }

  save() {
    return { targets: this.#targets, effects: this.#effects, lastId: this.#lastId, affectedCalls: this.affectedCalls };
  }

  load({ targets, effects, lastId, affectedCalls }: ReturnType<CallInterceptor['save']>): void {
    this.affectedCalls = affectedCalls;
    this.#targets = targets;
    this.#effects = effects;
    this.#lastId = lastId;
    this.#refreshActive();
  }
}

/** Whether the first boot of the fault's nodes waits for it to start. */
export function precedesBoot(fault: AnyFault): fault is CallFault & { readonly fromBoot: true } {
  return fault.at === 0 && (fault as CallFault).fromBoot === true;
}

function lossOf(fault: CallFault): WithLoss {
  return fault.action === 'kill' ? { loss: 'process' } : fault;
}

/** Describes a call fault as a phrase that follows the caller's name, such as `is killed right after COMMIT`. */
export function describeCallFault(fact: CallFaultFact): string {
  const { kind: call, action, medium, durationMicros, awaits, receiver } = fact;
  const kind = receiver === undefined ? call : `${call} (node ${receiver})`;
  const duration = formatMicros(durationMicros);
  const reply = medium === 'proxied' || medium === 'stream' ? 'the reply to ' : '';
  // A sync takes time, and has only begun when the fault stops its caller.
  const after = medium === 'file' && /^f?sync /.test(call) ? `during ${kind}` : `right after ${reply}${kind}`;
  switch (action) {
    case 'fail':
      if (medium === 'file') return `gets EIO from ${kind}`;
      return medium === 'message'
        ? `sends ${kind}, which is lost`
        : `gets a connection reset before it can send ${kind}`;
    case 'abort':
      return `sends ${kind}, and its connection is reset ${duration} later`;
    case 'lose-reply':
      return `sends ${kind}, but the connection is reset before the reply arrives`;
    case 'cut-reply':
      return `sends ${kind} but receives only part of the reply`;
    case 'cut-write':
      if (fact.isAtomic) return `gets ENOSPC from ${kind}`;
      return `runs out of disk space in the middle of ${kind}`;
    case 'answer':
      return `sends ${kind}, which is rejected with ${fact.code} before it reaches the server`;
    case 'delay':
      return `sends ${kind}, which arrives ${duration} late`;
    case 'delay-reply':
      return `sends ${kind} and gets the reply ${duration} late`;
    case 'hold': {
      const competitor = awaits === call ? 'another such call' : awaits;
      return `sends ${kind}, which is held back until ${competitor} is sent (for at most ${duration})`;
    }
    case 'pause':
      return `pauses for ${duration} ${after}`;
    case 'kill':
      return `is killed ${after}`;
    case 'crash':
      return `loses power ${after}${describeSurvivors(fact)}`;
    case 'crash-callee':
      return (
        `sends ${call}, and ${fact.callee} loses power right after its reply (disk syncs are slow until then)` +
        describeSurvivors(fact)
      );
  }
}

/**
 * A fault that targets individual calls, such as HTTP requests, SQL statements or file operations. Calls are counted
 * across all of `nodes`. Once the fault hits a call, `call` and `occurrence` are updated to identify that call.
 */
export interface CallFault extends FaultWindow, WithSurvivors {
  readonly kind: 'call-fault';
  readonly nodes: readonly Target[];
  readonly action: CallAction;
  /** The kind of call to target. Default: any. */
  readonly call?: string;
  /** Which matching call to hit first, counting from 1. Default: 1. */
  readonly occurrence?: number;
  /** Number of calls to hit. Default: 1. */
  readonly count?: number;
  /** How long the delay, pause or outage lasts. Default: 0. */
  readonly durationMicros?: Micros;
  /**
   * Restarts the caller this long after the call, or when the fault ends. Many storage engines refuse all writes after
   * a disk error until they are restarted. Default: no restart.
   */
  readonly restartAfterMicros?: Micros;
  /** For the `answer` action, the error status that the caller gets instead of a real reply. */
  readonly code?: number;
  /** For the `hold` action, the kind of call to wait for before continuing. Default: another call of the same kind. */
  readonly awaits?: string;
  /** Restricts the fault to calls to these nodes. Required for `crash-callee`. */
  readonly callees?: readonly Target[];
  /**
   * Keeps this fault inactive until the previous fault in the plan has hit a call. After that, `any-call` matches calls
   * as usual, and `new-call` only matches a kind of call that the nodes haven't made since this fault's start time.
   */
  readonly follows?: 'any-call' | 'new-call';
  /**
   * Counts only the first file operation of each kind that isn't listed here. That's how random faults reach the
   * operations that a fault-free run doesn't make.
   */
  readonly knownFileCalls?: readonly string[];
  /**
   * With `at: 0`, makes the nodes' first boot wait for the fault, so that it can hit the calls that they make there.
   * A node that it stops in its first `start` boots again at once. Needs `until`, and only one fault can have it.
   * Default: false.
   */
  readonly fromBoot?: boolean;
}
