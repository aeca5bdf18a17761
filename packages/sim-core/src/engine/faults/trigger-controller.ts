/**
 * Watches the moments of the nodes, and adds the faults of triggers to the run. Each is an ordinary fault with a time,
 * so the resolved plan repeats the run without any trigger. Checkpoints therefore need none of this state.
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
import { findUnknownTarget, refuseTarget } from './check-fault.ts';
import type { FaultEffects } from './fault-effect.ts';
import { findStateMoment, SENDS } from './trigger-moments.ts';
import { TRIGGER_CHECK, TRIGGER_ROLES, triggerProblem, type AnyTrigger } from './trigger.ts';

/** One trigger on one node. */
interface Watch {
  readonly trigger: AnyTrigger;
  readonly createWatcher: () => MomentWatcher;
  watcher: MomentWatcher | undefined;
  /** When the moment last occurred, by what its watcher returned. */
  readonly occurredAt: Map<unknown, Micros>;
}

/** The faults that triggers start, and those that they end, are apart by this time. Their order is then certain. */
const STEP_MICROS = 1;
/** Delays that add up may outlast the end of all faults by this share of its time. */
const MAX_OVERHANG = 1 / 8;

export class TriggerController {
  readonly #world: World;
  readonly #kinds: FaultEffects;
  /** No fault starts from this time on, and all have ended by then. */
  readonly #endMicros: Micros;
  /** By node. */
  readonly #watches: Watch[][];
  /** The types of the messages of the current event. */
  readonly #sent: string[] = [];
  /** The positions of the faults that triggers have added since one has ended the others. */
  #added: number[] = [];
  /** Those of them that delay something, with the node of their moment. */
  #delays: { readonly node: NodeId; readonly until: Micros; readonly extraMicros: Micros }[] = [];
  #lastStartMicros: Micros = 0;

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
      if (trigger.isOptional !== true) world.tally.countCheck(TRIGGER_CHECK + trigger.when, 0);
    }
  }

  #checkNames(trigger: AnyTrigger, where: string, spec: WorldSpec): void {
    const cast = { nodeCount: spec.nodes.length, roles: [...TRIGGER_ROLES, ...Object.keys(spec.roles ?? {})] };
    const node = trigger.nodes.find((each) => each >= cast.nodeCount);
    if (node !== undefined) throw new ContractError(`${where}.nodes has ${node}; expected 0 to ${cast.nodeCount - 1}`);
    const fault = { ...trigger.fault, at: 0 };
    const target = findUnknownTarget(fault, this.#kinds, cast);
    if (target !== undefined) refuseTarget(target, `${where}.fault`, cast);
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
    const [name, text] = [when.replace(/:.*/s, ':TEXT'), when.slice(when.indexOf(':') + 1)];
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

  /** Call this after each boot of a node. A new state is no moment. */
  onBoot(node: NodeId): void {
    const { state } = this.#world.nodes[node]!;
    for (const watch of this.#watches[node]!) (watch.watcher = watch.createWatcher())(state);
    this.#sent.length = 0;
  }

  /** `node` is the node that the event has touched, or -1. */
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
    const { nowMicros, streams } = this.#world;
    const { ppm, rareMicros = 0, calmMicros = 0, fromMicros = 0 } = trigger;
    const isRare = nowMicros - (occurredAt.get(occurrence) ?? -Infinity) >= rareMicros;
    if (rareMicros > 0) occurredAt.set(occurrence, nowMicros);
    // Only one fault waits for its start at a time.
    if (!isRare || nowMicros < Math.max(this.#lastStartMicros, fromMicros) + calmMicros) return;
    // Removing one trigger leaves the random outcomes of most others.
    const random = streams.stream(`triggers/${trigger.when}/${trigger.fault.kind}`);
    if (ppm === undefined || random.chance(ppm)) this.#fire(trigger, node, random);
  }

  #fire(trigger: AnyTrigger, node: NodeId, random: RandomStream): void {
    const { faults, nowMicros } = this.#world;
    const { lastsMicros = Infinity, delayMicros = 0, endsOthers = false } = trigger;
    const at = nowMicros + delayMicros + 2 * STEP_MICROS;
    if (at >= this.#endMicros || faults.core !== null) return;
    if (endsOthers) for (const position of this.#added.splice(0)) faults.endEarly(position, at - STEP_MICROS);
    const until = Math.min(at + lastsMicros, this.#endMicros);
    if (!this.#admitDelay(trigger, node, at, until)) return;
    const hasEnd = until < Infinity && this.#kinds.get(trigger.fault.kind)!.isMomentary !== true;
    this.#added.push(faults.add({ ...this.#cast(trigger, node, random), at, ...(hasEnd && { until }) }));
    this.#lastStartMicros = at;
    if (trigger.isOptional !== true) this.#world.tally.countCheck(TRIGGER_CHECK + trigger.when);
    this.#world.sometimes(`trigger/${trigger.when}`);
  }

  /**
   * A delay causes retries, and each can fire the trigger again. Returns false if the sum of those delays would block an
   * ordered link long after the end of all faults, from which checks of liveness count.
   */
  #admitDelay({ fault, endsOthers }: AnyTrigger, node: NodeId, at: Micros, until: Micros): boolean {
    this.#delays = endsOthers === true ? [] : this.#delays.filter((each) => each.until > at);
    const { extraMicros } = fault as { extraMicros?: Micros };
    if (extraMicros === undefined) return true;
    const earlierMicros = this.#delays.reduce((sum, each) => (each.node === node ? sum + each.extraMicros : sum), 0);
    if (earlierMicros > 0 && until + earlierMicros + extraMicros > this.#endMicros * (1 + MAX_OVERHANG)) return false;
    this.#delays.push({ node, until, extraMicros });
    return true;
  }

  /** Replaces `it`, `peer` and `others`. The roles of the scenario stay until the fault starts. */
  #cast({ fault, nodes }: AnyTrigger, it: NodeId, random: RandomStream): Omit<AnyFault, 'at'> {
    const sender = this.#world.view.handledFrom;
    // Peers are taken from the end.
    const others = shuffled(
      random,
      nodes.filter((node) => node !== it && node !== sender),
    );
    if (sender !== it && nodes.includes(sender)) others.push(sender);
    const cast: Record<string, unknown> = { ...fault };
    const names = this.#kinds
      .get(fault.kind)!
      .fields.filter(({ name, type }) => TARGET_FIELDS.includes(type) && name in fault)
      .map(({ name }) => name);
    for (const name of names)
      cast[name] = mapTargets(cast[name], (target) => {
        if (target === 'peer') return [others.pop() ?? it];
        return [target === 'it' ? it : target];
      });
    others.sort((left, right) => left - right);
    for (const name of names)
      cast[name] = mapTargets(cast[name], (target) => (target === 'others' ? others : [target]));
    return cast as { kind: string };
  }
}

/** Replaces each target in nested lists by some targets. A field for one target gets the first. */
function mapTargets(value: unknown, replace: (target: Target) => readonly Target[]): unknown {
  if (!Array.isArray(value)) return replace(value as Target)[0];
  return value.flatMap((item): readonly unknown[] =>
    Array.isArray(item) ? [mapTargets(item, replace)] : replace(item),
  );
}
