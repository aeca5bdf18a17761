/**
 * Watches nodes for trigger conditions, such as winning an election, and starts the corresponding faults. They are
 * added to the plan as ordinary timed faults, so replays and checkpoints don't need this class.
 */
import { nodeKindOf, type Moments, type MomentWatcher } from '../../contract/node-kind.ts';
import { TARGET_FIELDS, type AnyFault, type Target } from '../../values/fault-data.ts';
import type { NodeId } from '../../values/ids.ts';
import { shuffled } from '../../random/shuffled.ts';
import type { RandomStream } from '../../random/stream.ts';
import type { Micros } from '../../values/time.ts';
import { ContractError } from '../../validation/contract-error.ts';
import type { WorldSpec } from '../world-spec.ts';
import type { World } from '../world.ts';
import { checkTargets } from './check-fault.ts';
import type { FaultEffects } from './fault-effect.ts';
import { findStateMoment, SENDS } from './trigger-moments.ts';
import { TRIGGER_CHECK, TRIGGER_ROLES, triggerProblem, type AnyTrigger } from './trigger.ts';

/** The state of one trigger on one node. */
interface Watch {
  readonly trigger: AnyTrigger;
  readonly createWatcher: () => MomentWatcher;
  watcher: MomentWatcher | undefined;
  /** When the condition was last met, for each distinct `MomentWatcher` result. Used to enforce `rareMicros`. */
  readonly occurredAt: Map<unknown, Micros>;
}

/** The delay between ending old faults and starting a new one, so that they can't happen in the opposite order. */
const STEP_MICROS = 1;
/** How long delayed messages may stay in flight after faults end, as a fraction of the time spent under faults. */
const MAX_OVERHANG = 1 / 8;
/**
 * How many faults a run's optional triggers may start. A fault can cause the event that triggered it, such as a message
 * that a node sends when it boots, and would then repeat thousands of times per second.
 */
const MAX_OPTIONAL_FAULTS = 2_000;

export class TriggerController {
  readonly #world: World;
  readonly #kinds: FaultEffects;
  /** The end of the fault period. All faults end by this time. */
  readonly #endMicros: Micros;
  /** Each node's trigger states, indexed by node id. */
  readonly #watches: Watch[][];
  /** The message types sent during the current event. */
  readonly #sent: string[] = [];
  /** Positions of the faults added since a trigger with `endsOthers` last fired. */
  #added: number[] = [];
  /** The triggered delay faults, each with the node that fired its trigger. */
  #delays: { readonly node: NodeId; readonly until: Micros; readonly extraMicros: Micros }[] = [];
  #lastStartMicros: Micros = 0;
  /** The event in which a trigger last fired. */
  #lastFiredInEvent = -1;
  #optionalFaultCount = 0;

  /** Throws ContractError if a trigger is invalid. */
  constructor(world: World, triggers: readonly AnyTrigger[], spec: WorldSpec, kinds: FaultEffects) {
    this.#world = world;
    this.#kinds = kinds;
    this.#endMicros = world.quietFromMicros;
    this.#watches = spec.nodes.map(() => []);
    for (const [position, trigger] of triggers.entries()) {
      const where = `triggers[${position}]`;
      const problem = triggerProblem(trigger, where, kinds);
      if (problem !== undefined) throw new ContractError(problem);
      this.#checkNames(trigger, where, spec);
      this.#addWatches(trigger, where, spec);
      if (trigger.isOptional !== true) world.results.tally.countCheck(TRIGGER_CHECK + trigger.when, 0);
    }
  }

  #checkNames(trigger: AnyTrigger, where: string, spec: WorldSpec): void {
    const known = { nodeCount: spec.nodes.length, roles: [...TRIGGER_ROLES, ...Object.keys(spec.roles ?? {})] };
    const node = trigger.nodes.find((each) => each >= known.nodeCount);
    if (node !== undefined)
      throw new ContractError(`${where}.nodes includes ${node}; expected 0 to ${known.nodeCount - 1}`);
    const fault = { ...trigger.fault, at: 0 };
    checkTargets(fault, `${where}.fault`, this.#kinds, known);
    const problem = this.#kinds.get(fault.kind)!.problem?.(fault, this.#world);
    if (problem !== undefined) throw new ContractError(`${where}.fault.${problem}`);
  }

  #addWatches(trigger: AnyTrigger, where: string, { nodes }: WorldSpec): void {
    const { when } = trigger;
    const general = this.#findSendMoment(when) ?? findStateMoment(when);
    const momentsOf = (node: NodeId): Moments => ({
      ...nodeKindOf(nodes[node]!.program).moments,
      ...nodes[node]!.moments,
    });
    const named = trigger.nodes.flatMap((node) => Object.keys(momentsOf(node)));
    const name = when.replace(/:.*/s, ':TEXT');
    const text = when.slice(when.indexOf(':') + 1);
    if (general === undefined && !named.includes(name)) {
      const known = [...new Set(named), ...this.#world.codes.messageNames.map((type) => SENDS + type)];
      throw new ContractError(
        `${where}.when is '${when}'; expected changes:FIELD, grows:FIELD, shrinks:FIELD, or one of ${known.join(', ')}`,
      );
    }
    for (const node of trigger.nodes) {
      const create = general ?? momentsOf(node)[name];
      if (create !== undefined)
        this.#watches[node]!.push({
          trigger,
          createWatcher: () => create(text),
          watcher: undefined,
          occurredAt: new Map(),
        });
    }
  }

  #findSendMoment(name: string): Moments[string] | undefined {
    const type = name.slice(SENDS.length);
    if (!name.startsWith(SENDS) || !this.#world.codes.messageNames.includes(type)) return undefined;
    return () => () => this.#sent.includes(type);
  }

  onSend(type: string): void {
    this.#sent.push(type);
  }

  /** Resets a node's watchers after it boots. The initial state never fires a trigger. */
  onBoot(node: NodeId): void {
    const { state } = this.#world.nodes[node]!;
    for (const watch of this.#watches[node]!) {
      watch.watcher = watch.createWatcher();
      watch.watcher(state);
    }
    this.#sent.length = 0;
  }

  /** Fires any triggers that the event matched. `node` is the node that handled the event, or -1. */
  afterEvent(node: NodeId): void {
    const { nodes, nowMicros } = this.#world;
    if (node >= 0 && nowMicros < this.#endMicros && nodes[node]!.isUp) {
      for (const watch of this.#watches[node]!) {
        const occurrence = watch.watcher?.(nodes[node]!.state) ?? false;
        if (occurrence !== false) this.#onMoment(watch, node, occurrence);
      }
    }
    if (this.#sent.length > 0) this.#sent.length = 0;
  }

  #onMoment({ trigger, occurredAt }: Watch, node: NodeId, occurrence: unknown): void {
    const { nowMicros, streams, view } = this.#world;
    const { ppm, rareMicros = 0, calmMicros = 0, fromMicros = 0 } = trigger;
    const isRare = nowMicros - (occurredAt.get(occurrence) ?? -Infinity) >= rareMicros;
    if (rareMicros > 0) occurredAt.set(occurrence, nowMicros);
    const joinsOther = trigger.isStacked === true && this.#lastFiredInEvent === view.eventCount;
    // This also ensures that only one event's faults are waiting to start.
    const earliestMicros = joinsOther ? fromMicros : Math.max(this.#lastStartMicros, fromMicros) + calmMicros;
    if (!isRare || nowMicros < earliestMicros) return;
    // Use separate streams, so that removing one trigger rarely changes the outcomes of the others.
    const random = streams.stream(`triggers/${trigger.when}/${trigger.fault.kind}`);
    if (ppm === undefined || random.chance(ppm)) this.#fire(trigger, node, random);
  }

  #fire(trigger: AnyTrigger, node: NodeId, random: RandomStream): void {
    const { faults, nowMicros, view } = this.#world;
    const { lastsMicros = Infinity, delayMicros = 0, endsOthers = false, isOptional = false } = trigger;
    const at = Math.max(nowMicros, this.#lastStartMicros) + delayMicros + 2 * STEP_MICROS;
    if (at >= this.#endMicros || faults.core !== null) return;
    if (isOptional && this.#optionalFaultCount === MAX_OPTIONAL_FAULTS) return;
    if (endsOthers) for (const position of this.#added.splice(0)) faults.endEarly(position, at - STEP_MICROS);
    const until = Math.min(at + lastsMicros, this.#endMicros);
    if (!this.#admitDelay(trigger, node, at, until)) return;
    const hasEnd = until < Infinity && this.#kinds.get(trigger.fault.kind)!.isMomentary !== true;
    this.#added.push(faults.add({ ...this.#resolveTargets(trigger, node, random), at, ...(hasEnd && { until }) }));
    this.#lastStartMicros = at;
    this.#lastFiredInEvent = view.eventCount;
    if (isOptional) this.#optionalFaultCount += 1;
    else this.#world.results.tally.countCheck(TRIGGER_CHECK + trigger.when);
    this.#world.results.tally.sometimes(`trigger/${trigger.when}`);
  }

  /**
   * Returns whether another delay fault may start. Delays cause retries, which can fire the trigger again. The delays
   * could then add up and block a FIFO link long after the fault period, when liveness checks expect recovery.
   */
  #admitDelay({ fault, endsOthers }: AnyTrigger, node: NodeId, at: Micros, until: Micros): boolean {
    this.#delays = endsOthers === true ? [] : this.#delays.filter((each) => each.until > at);
    const { extraMicros } = fault as { extraMicros?: Micros };
    if (extraMicros === undefined) return true;
    const sumAt = (id: NodeId): Micros =>
      this.#delays.reduce((sum, each) => (each.node === id ? sum + each.extraMicros : sum), 0);
    // A link gets the delays of both its ends.
    const peerMicros = Math.max(0, ...this.#delays.map((each) => (each.node === node ? 0 : sumAt(each.node))));
    const latestMicros = until + sumAt(node) + peerMicros + extraMicros;
    if (sumAt(node) > 0 && latestMicros > this.#endMicros * (1 + MAX_OVERHANG)) return false;
    this.#delays.push({ node, until, extraMicros });
    return true;
  }

  /** Replaces `it`, `peer` and `others` with node ids. Scenario roles are resolved later, when the fault starts. */
  #resolveTargets({ fault, nodes }: AnyTrigger, it: NodeId, random: RandomStream): Omit<AnyFault, 'at'> {
    const sender = this.#world.view.handledFrom;
    // Peers are popped from the end of this list, so the sender goes last.
    const others = shuffled(
      random,
      nodes.filter((node) => node !== it && node !== sender),
    );
    if (sender !== it && nodes.includes(sender)) others.push(sender);
    const resolved: Record<string, unknown> = { ...fault };
    const names = this.#kinds
      .get(fault.kind)!
      .fields.filter(({ name, type }) => TARGET_FIELDS.includes(type) && name in fault)
      .map(({ name }) => name);
    for (const name of names)
      resolved[name] = mapTargets(resolved[name], (target) => {
        if (target === 'peer') return [others.pop() ?? it];
        return [target === 'it' ? it : target];
      });
    others.sort((left, right) => left - right);
    for (const name of names)
      resolved[name] = mapTargets(resolved[name], (target) => (target === 'others' ? others : [target]));
    return resolved as { kind: string };
  }
}

/** Replaces each target in nested lists with any number of targets. A single-target field keeps only the first. */
function mapTargets(value: unknown, replace: (target: Target) => readonly Target[]): unknown {
  if (!Array.isArray(value)) return replace(value as Target)[0];
  return value.flatMap((item): readonly unknown[] =>
    Array.isArray(item) ? [mapTargets(item, replace)] : replace(item),
  );
}
