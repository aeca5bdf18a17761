/**
 * Starts and ends a run's faults. Faults are never undone individually. Instead, the controller resets whatever the
 * fault affected to its healthy state and reapplies the faults that are still active.
 */
import { FAULT, HEAL, STEP } from '../../events/event-kind.ts';
import { targetsIn, type AnyFault, type FaultWindow, type Target } from '../../values/fault-data.ts';
import type { NodeId } from '../../values/ids.ts';
import type { Link } from '../../network/link.ts';
import type { LivenessCore } from '../../properties/liveness.ts';
import type { WorldView } from '../../properties/observer.ts';
import { PLAYED_ROLE, UNPLAYED_ROLE } from '../../properties/rules.ts';
import type { Micros } from '../../values/time.ts';
import { ContractError } from '../../validation/contract-error.ts';
import { settleClock } from '../node/node-clock.ts';
import { endOutage } from '../node/node-life.ts';
import type { SimNode } from '../node/sim-node.ts';
import type { World } from '../world.ts';
import { CallInterceptor, precedesBoot } from './call-interceptor.ts';
import { checkFaults, checkNode } from './check-fault.ts';
import { isWithinBudget, type FaultBudget } from './fault-budget.ts';
import type { FaultEffect, FaultEffects } from './fault-effect.ts';
import type { StartedFault } from './impairment-limit.ts';
import { resolveRoles } from './resolve-roles.ts';
import type { Rounds } from './rounds.ts';
import type { AnyTrigger } from './trigger.ts';

type Roles = Readonly<Record<string, (view: WorldView) => NodeId | undefined>>;

/** A plan's faults, along with the available fault kinds. */
export interface PlannedFaults {
  readonly faults: readonly AnyFault[];
  readonly triggers?: readonly AnyTrigger[] | undefined;
  readonly rounds?: Rounds | undefined;
  readonly kinds: FaultEffects;
}

/**
 * A fault's outcome. `unfired` means that it never started, because its target role was vacant, too many nodes were
 * already faulty or the run ended first. `idle` means that it started but changed nothing.
 */
export type FaultOutcome = 'unfired' | 'idle' | 'effective';

export class FaultController {
  /** The plan's faults, then any added during the run. Roles are replaced with node ids when a fault starts. */
  faults: AnyFault[];
  /** Indexes into `faults` of the faults that have started, in start order. */
  fired: number[] = [];
  /** Indexes into `faults` of the faults that are currently active, in start order. */
  active: number[] = [];
  /** When link faults were last applied. This determines the progress of a partition that heals in steps. */
  linksAppliedAtMicros: Micros = 0;
  /** The nodes that were healed for the final liveness check, or null until then. Once set, no fault starts or ends. */
  core: LivenessCore | null = null;
  readonly calls: CallInterceptor;
  readonly #world: World;
  readonly #kinds: FaultEffects;
  readonly #roles: Roles;
  readonly #plannedCount: number;
  readonly #derived = new Map<FaultWindow, unknown>();
  readonly #budget: FaultBudget | undefined;
  /**
   * For each fault, the random number that orders its end among simultaneous events. Only `endEarly` reads these, and
   * replays don't call it, so checkpoints omit them.
   */
  readonly #endTies: number[] = [];
  /** The value of the `effect/<kind>` coverage counter when each fault started. */
  readonly #effectsAtStart: number[] = [];

  constructor(world: World, { faults, kinds }: PlannedFaults, roles: Roles, budget?: FaultBudget) {
    this.#kinds = kinds;
    this.#world = world;
    this.calls = new CallInterceptor(world);
    this.#roles = roles;
    this.#budget = budget;
    this.faults = [...faults];
    this.#plannedCount = faults.length;
    checkFaults(faults, 'plan.faults', kinds, { nodeCount: world.nodes.length, roles: Object.keys(roles) });
    if (faults.filter(precedesBoot).length > 1)
      throw new ContractError('several faults in the plan have `fromBoot`: expected at most one');
    for (const [position, fault] of faults.entries()) {
      const problem = this.#effectOf(fault).problem?.(fault, world);
      if (problem !== undefined) throw new ContractError(`plan.faults[${position}].${problem}`);
    }
  }

  #effectOf({ kind }: AnyFault): FaultEffect {
    return this.#kinds.get(kind)!;
  }

  targetsOf(fault: AnyFault): readonly Target[] {
    return targetsIn(fault, this.#effectOf(fault).fields);
  }

  /** Memoizes a value that depends only on the fault and the seed. Checkpoints omit these values. */
  derive<Value>(fault: FaultWindow, compute: () => Value): Value {
    return this.#derived.getOrInsertComputed(fault, compute) as Value;
  }

  scheduleAll(): void {
    // No other event may see a node that has never booted.
    for (const [position, fault] of this.faults.entries())
      this.#schedule(fault.at, FAULT, position, fault, precedesBoot(fault) ? 0 : undefined);
  }

  /**
   * Queues a fault event and returns the random number that orders it among simultaneous events. Each fault kind and
   * start time has its own random stream, so that removing one fault does not reorder the others.
   */
  #schedule(at: Micros, kind: number, position: number, fault: AnyFault, drawnTie?: number): number {
    const { queue, streams } = this.#world;
    const tie = drawnTie ?? streams.stream(`schedule/${fault.kind}/${fault.at}`).next() >>> 12;
    queue.push(at, tie, kind, -1, position, 0, 0, undefined);
    return tie;
  }

  /** Schedules a new fault as if it had been in the plan. Returns its position. */
  add(fault: AnyFault): number {
    const position = this.faults.push(fault) - 1;
    this.#schedule(fault.at, FAULT, position, fault);
    return position;
  }

  /** Ends a fault earlier, as if the plan had specified `until`. The fault may still be about to start. */
  endEarly(position: number, until: Micros): void {
    const fault = this.faults[position]!;
    if (this.#effectOf(fault).isMomentary === true || until >= (fault.until ?? Infinity)) return;
    const isActive = this.active.includes(position);
    const isAboutToStart = fault.at >= this.#world.nowMicros && !this.fired.includes(position);
    if (isActive || isAboutToStart) this.faults[position] = { ...fault, until };
    if (isActive) this.#schedule(until, HEAL, position, fault, this.#endTies[position]);
  }

  /** Whether a queued fault event should still run. None do after `healPermanently`. */
  isAlive(kind: number, position: number): boolean {
    return this.core === null && (kind !== HEAL || this.active.includes(position));
  }

  #exceedsBudget(fault: AnyFault): boolean {
    if (this.#budget === undefined) return false;
    const effect = this.#effectOf(fault);
    try {
      return !isWithinBudget(this.#budget, this.#startedFaults(), { fault, effect }, this.#world.view);
    } catch (error) {
      if (!precedesBoot(fault)) throw error;
      throw new ContractError(
        `\`faults.budget\` threw ${String(error)} for a fault in a first boot, when nodes may have no state yet: ` +
          'check `fault.fromBoot` first, or declare `faults: { atomicFirstBoot: true }`',
        { cause: error },
      );
    }
  }

  /** Whether the node's first boot waits for a fault with `fromBoot`. */
  delaysBoot({ id, name }: SimNode): boolean {
    return this.faults.find(precedesBoot)?.nodes.some((target) => target === id || target === name) ?? false;
  }

  fire(position: number): void {
    this.#start(position);
    if (!precedesBoot(this.faults[position]!)) return;
    for (const node of this.#world.nodes) if (this.delaysBoot(node)) endOutage(node, this.#world);
  }

  #start(position: number): void {
    const planned = this.faults[position]!;
    const fault = resolveRoles(planned, this.#effectOf(planned).fields, (role) => this.#resolveRole(role));
    const isVetoed = fault !== undefined && this.#exceedsBudget(fault);
    this.#world.tracer?.within('fault', {
      type: isVetoed ? 'vetoed-by-budget' : (fault?.kind ?? 'nobody-plays-the-role'),
      data: this.#traced(fault ?? planned, position),
    });
    if (fault === undefined) {
      this.#world.results.tally.sometimes('fault/role-not-played');
      return;
    }
    if (isVetoed) {
      this.#world.results.tally.sometimes('fault/vetoed-by-budget');
      if (precedesBoot(fault)) this.#world.results.tally.sometimes('fault/vetoed-at-boot');
      return;
    }
    const effect = this.#effectOf(fault);
    this.faults[position] = fault;
    this.fired.push(position);
    if (fault.kind !== 'call-fault') this.#world.exchanges.noteFault(fault.kind, this.targetsOf(fault));
    this.#effectsAtStart[position] = this.#world.results.tally.effectsOf(fault.kind);
    this.#world.results.tally.sometimes(`fault/${fault.kind}`);
    const nodes = this.#nodesOf(fault);
    if (effect.takesEffectImmediately === true && nodes.some(({ isUp }) => isUp))
      this.#world.results.tally.sometimes(`effect/${fault.kind}`);
    if (effect.isMomentary !== true) {
      this.active.push(position);
      if (effect.applyToLink !== undefined) this.#addLinkFault(fault, effect);
      this.#reapply(effect, nodes);
    }
    effect.begin?.(fault, nodes, this.#world);
    for (const instant of this.#healingInstants(fault))
      this.#endTies[position] = this.#schedule(instant, HEAL, position, fault);
  }

  /**
   * Returns whether a fault fired and had an effect, such as dropping a message.
   *
   * This is only exact for call faults. For the others, there is one effect counter per fault kind. A fault counts as
   * effective if that counter grew between its start and the first fault of the same kind that starts after it ends.
   */
  outcomeOf(position: number): FaultOutcome {
    if (!this.fired.includes(position)) return 'unfired';
    const fault = this.faults[position]!;
    const { kind } = fault;
    if (kind === 'call-fault')
      return this.calls.affectedCalls.some((call) => call.position === position) ? 'effective' : 'idle';
    const endMicros = this.#effectOf(fault).isMomentary === true ? fault.at : (fault.until ?? Infinity);
    const next = this.fired.find((other) => this.faults[other]!.kind === kind && this.faults[other]!.at > endMicros);
    const effects = next === undefined ? this.#world.results.tally.effectsOf(kind) : this.#effectsAtStart[next]!;
    return effects > this.#effectsAtStart[position]! ? 'effective' : 'idle';
  }

  /** Returns the fault as shown in the trace. Faults added during the run omit `until`, which may still change. */
  #traced(fault: AnyFault, position: number): AnyFault {
    if (position < this.#plannedCount) return fault;
    const { until: _until, ...started } = fault;
    return started;
  }

  /** Schedules a call to the fault's `step`. Skipped if the fault has ended by then. */
  scheduleStep(fault: AnyFault, at: Micros, step: number): void {
    const { queue, streams } = this.#world;
    const tie = streams.stream(`schedule/${fault.kind}/${fault.at}/steps`).next() >>> 12;
    queue.push(at, tie, STEP, -1, this.faults.indexOf(fault), step, 0, undefined);
  }

  /** Returns a label that is unique within the plan, used to tag outages and damage that end with the fault. */
  labelOf(fault: AnyFault): string {
    const { kind, at } = fault;
    const earlier = this.faults
      .slice(0, this.faults.indexOf(fault))
      .filter((other) => other.kind === kind && other.at === at);
    return earlier.length === 0 ? `${kind}@${at}` : `${kind}@${at}#${earlier.length + 1}`;
  }

  step(position: number, step: number): void {
    const fault = this.faults[position] as AnyFault;
    const isOver = !this.active.includes(position);
    this.#world.tracer?.within('fault-step', { type: fault.kind, data: { step, isOver } });
    if (!isOver) this.#effectOf(fault).step?.(fault, step, this.#nodesOf(fault), this.#world);
  }

  heal(position: number): void {
    const fault = this.faults[position] as AnyFault;
    this.#world.tracer?.within('heal', { type: fault.kind, data: fault });
    const effect = this.#effectOf(fault);
    if (this.#world.nowMicros < this.#healingInstants(fault).at(-1)!) return this.#healInPart();
    const nodes = this.#nodesOf(fault);
    this.active = this.active.filter((other) => other !== position);
    if (effect.applyToLink !== undefined) this.#applyLinkFaults();
    this.#reapply(effect, nodes);
    effect.end?.(fault, nodes, this.#world);
  }

  /** Returns the fault's end time, or the time of each step if it heals gradually. */
  #healingInstants(fault: AnyFault): readonly Micros[] {
    const effect = this.#effectOf(fault);
    if (effect.healingInstants !== undefined) return effect.healingInstants(fault, this.#world);
    return fault.until !== undefined ? [fault.until] : [];
  }

  /** Removes all faults from the nodes in `core`, which must then make progress. Other nodes stay faulty forever. */
  healPermanently(core: LivenessCore): void {
    this.core = core;
    this.#applyLinkFaults();
    for (const id of core.members) this.#applyAll(this.#world.nodes[id]!);
    for (const position of this.active) {
      const fault = this.faults[position] as AnyFault;
      const healed = this.#nodesOf(fault).filter(({ id }) => core.members.includes(id));
      const effect = this.#effectOf(fault);
      if (healed.length > 0) (effect.heal ?? effect.end)?.(fault, healed, this.#world);
    }
  }

  /** Returns the node that currently has the role, or undefined if none does. */
  #resolveRole(role: string): NodeId | undefined {
    const node = this.#roles[role]?.(this.#world.view);
    if (node !== undefined) checkNode(node, this.#world.nodes.length);
    if (!this.#world.nodes.some(({ name }) => name === role))
      this.#world.results.tally.sometimes((node === undefined ? UNPLAYED_ROLE : PLAYED_ROLE) + role);
    return node;
  }

  /** Returns the nodes that a fault targets. Its roles must already have been replaced with node ids. */
  #nodesOf(fault: AnyFault): SimNode[] {
    return this.targetsOf(fault).map((target) => this.#world.nodes[target as NodeId] as SimNode);
  }

  /** Resets the node components that this fault kind affects, then reapplies the active faults. */
  #reapply(effect: FaultEffect, nodes: readonly SimNode[]): void {
    if (effect.applyToDisk !== undefined) for (const node of nodes) this.#applyToDisk(node);
    if (effect.applyToClock !== undefined) for (const node of nodes) this.#applyToClock(node);
    if (effect.applyToNode !== undefined) for (const node of nodes) this.#applyToNode(node);
  }

  /** Applies a new link fault on top of the active ones. It's the latest, so they don't have to be reapplied. */
  #addLinkFault(fault: AnyFault, effect: FaultEffect): void {
    const world = this.#world;
    for (const link of world.network.usedLinks()) effect.applyToLink!(fault, link, world);
    world.network.settle(world.nowMicros);
  }

  /** Runs one step of a gradual heal. There can be hundreds of steps, so it only resets the links that heal now. */
  #healInPart(): void {
    const world = this.#world;
    this.#applyLinkFaults(
      this.#activeFaults().flatMap((fault) => this.#effectOf(fault).healingLinks?.(fault, world) ?? []),
    );
  }

  #applyLinkFaults(links?: readonly Link[]): void {
    this.linksAppliedAtMicros = this.#world.nowMicros;
    this.#reapplyLinkFaults(links);
  }

  /** Applies link faults as of `linksAppliedAtMicros`. */
  #reapplyLinkFaults(links: readonly Link[] = this.#world.network.usedLinks()): void {
    const linkFaults = this.#activeLinkFaults();
    for (const link of links) {
      link.restore();
      this.#applyToLink(link, linkFaults);
    }
    this.#world.network.settle(this.#world.nowMicros);
  }

  /** Applies the active faults to a link that is used for the first time. */
  applyToNewLink(link: Link): void {
    if (this.active.length > 0) this.#applyToLink(link, this.#activeLinkFaults());
  }

  #applyToLink(link: Link, faults: readonly AnyFault[]): void {
    if (this.#isHealedLink(link)) return;
    for (const fault of faults) this.#effectOf(fault).applyToLink?.(fault, link, this.#world);
  }

  #activeLinkFaults(): AnyFault[] {
    return this.#activeFaults().filter((fault) => this.#effectOf(fault).applyToLink !== undefined);
  }

  #applyAll(node: SimNode): void {
    this.#applyToDisk(node);
    this.#applyToClock(node);
    this.#applyToNode(node);
  }

  #applyToDisk(node: SimNode): void {
    node.disk.restore();
    for (const fault of this.#activeOn(node)) this.#effectOf(fault).applyToDisk?.(fault, node.disk, node, this.#world);
  }

  #applyToClock(node: SimNode): void {
    node.clock.restore();
    for (const fault of this.#activeOn(node))
      this.#effectOf(fault).applyToClock?.(fault, node.clock, node, this.#world);
    settleClock(node, this.#world);
  }

  #applyToNode(node: SimNode): void {
    const { servicePercent } = node.work;
    node.restore();
    for (const fault of this.#activeOn(node)) this.#effectOf(fault).applyToNode?.(fault, node, this.#world);
    if (node.work.servicePercent < servicePercent) node.work.restartJobs();
    this.#world.admission.settle(node);
  }

  /** Whether `healPermanently` has removed all faults from this node. */
  isHealed(node: NodeId): boolean {
    return this.core !== null && this.core.members.includes(node);
  }

  #isHealedLink({ from, to }: Link): boolean {
    if (this.core === null) return false;
    const { members, clients } = this.core;
    return (members.includes(from) && members.includes(to)) || clients.includes(from) || clients.includes(to);
  }

  /** The active faults that target the node, in the order in which they started. */
  #activeOn(node: SimNode): AnyFault[] {
    if (this.isHealed(node.id)) return [];
    return this.#activeFaults().filter((fault) => this.targetsOf(fault).includes(node.id));
  }

  #startedFaults(): StartedFault[] {
    return this.fired.map((position) => {
      const fault = this.faults[position] as AnyFault;
      const effect = this.#effectOf(fault);
      return {
        fault,
        effect,
        endMicros: effect.isMomentary === true ? fault.at : (this.#healingInstants(fault).at(-1) ?? Infinity),
      };
    });
  }

  #activeFaults(): AnyFault[] {
    return this.active.map((position) => this.faults[position] as AnyFault);
  }

  save() {
    const { faults, fired, active, linksAppliedAtMicros, core } = this;
    return { faults, fired, active, linksAppliedAtMicros, core, calls: this.calls.save() };
  }

  /** Restores saved faults and applies them. Call this after the nodes are loaded. */
  load({ calls, ...fields }: ReturnType<FaultController['save']>): void {
    Object.assign(this, fields);
    this.calls.load(calls);
    this.#reapplyLinkFaults();
    for (const node of this.#world.nodes) this.#applyAll(node);
  }
}
