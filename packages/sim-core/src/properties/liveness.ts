/**
 * Some runs end with a liveness phase, in which a group of nodes (the core) is healed permanently. Faults on other
 * nodes stay as they are: none start, and none end. The core must then make progress within a time limit.
 *
 * This catches systems that only make progress when the faults change. TigerBeetle's simulator has a similar liveness
 * mode. The network's normal loss and delays still apply within the core.
 */
import { LIVENESS } from '../events/event-kind.ts';
import { LAST_TIE, type EventQueue } from '../events/event-queue.ts';
import * as s from '../validation/schema.ts';
import type { NodeId } from '../values/ids.ts';
import type { Reporter, WorldView } from './observer.ts';
import type { Tally } from './tested.ts';
import type { RandomStreams } from '../random/seeded-streams.ts';
import type { RandomStream } from '../random/stream.ts';
import type { Micros } from '../values/time.ts';
import type { Tracer } from '../trace/tracer.ts';
import { ContractError } from '../validation/contract-error.ts';

/** The final phase of a run, in which some nodes are healed and must make progress while the rest stay faulty. */
export interface LivenessPhase {
  readonly atMicros: Micros;
  /** How long the healed nodes have to make progress, measured from the start of the phase. */
  readonly boundMicros: Micros;
  /** The nodes to heal. If null, they are chosen when the phase starts and recorded in the report's plan. */
  readonly core: LivenessCore | null;
}

export interface LivenessCore {
  /** The nodes to heal. The links between them are healed too. */
  readonly members: readonly NodeId[];
  /**
   * The client nodes among `members`. Their links to all nodes are healed, because a client may need a working server
   * that isn't a member.
   */
  readonly clients: readonly NodeId[];
}

/** The property that the healed nodes (the core) must satisfy in the liveness phase. */
export interface LivenessDemand {
  /** Name of the property. */
  readonly property: string;
  /** Description of the condition that must hold. */
  readonly expected: string;
  /**
   * Whether some runs should end by healing a group of nodes and checking this property. If so, a campaign can't pass
   * unless at least one run did. Default: false.
   */
  readonly isDrawn?: boolean;
  /** Chooses nodes that can make progress on their own, such as the clients and a quorum with all acknowledged data. */
  chooseCore(view: WorldView, random: RandomStream): LivenessCore;
  /** Called when the phase starts. Returns plain data to pass to `check`, such as the progress so far. */
  begin?(view: WorldView, core: LivenessCore): unknown;
  /** A function that describes the violation, if there is one. This field is null if `onlyHarm` turns the check off. */
  readonly check: ((view: WorldView, core: LivenessCore, begun: any) => string | undefined) | null;
}

/** The parts of `World` that the `Liveness` class uses. */
interface WorldParts {
  readonly nodes: { readonly length: number };
  readonly queue: EventQueue;
  readonly streams: RandomStreams;
  readonly view: WorldView;
  readonly tracer: Tracer | null;
  readonly faults: { healPermanently(core: LivenessCore): void };
  readonly results: { readonly tally: Tally; readonly findings: Pick<Reporter, 'violation'> };
}

const BEGIN = 0;
const CHECK = 1;

export class Liveness {
  /** The phase's settings from the plan. Its `core` is filled in once the nodes to heal are chosen. */
  phase: LivenessPhase;
  #begun: unknown = undefined;
  readonly #demand: LivenessDemand;
  readonly #world: WorldParts;

  /** Throws ContractError if the phase is invalid or the scenario has no liveness property. */
  constructor(phase: LivenessPhase, demand: LivenessDemand | undefined, world: WorldParts) {
    if (demand === undefined)
      throw new ContractError('the plan has a liveness phase, but the scenario has no liveness() check');
    s.checkValue(phase.atMicros, s.micros, "the liveness phase's atMicros");
    s.checkValue(phase.boundMicros, s.micros, "the liveness phase's boundMicros");
    if (phase.core !== null) checkCore(phase.core, world.nodes.length);
    this.phase = phase;
    this.#demand = demand;
    this.#world = world;
  }

  schedule(): void {
    const { atMicros, boundMicros } = this.phase;
    const { queue } = this.#world;
    queue.push(atMicros, LAST_TIE, LIVENESS, -1, BEGIN, 0, 0, undefined);
    queue.push(atMicros + boundMicros, LAST_TIE, LIVENESS, -1, CHECK, 0, 0, undefined);
  }

  /** Executes a LIVENESS event, which either starts the phase (`BEGIN`) or checks its property (`CHECK`). */
  execute(source: number): void {
    if (source === BEGIN) this.#begin();
    else this.#check();
  }

  #begin(): void {
    const world = this.#world;
    const core = this.phase.core ?? this.#demand.chooseCore(world.view, world.streams.stream('liveness/core'));
    checkCore(core, world.nodes.length);
    this.phase = { ...this.phase, core };
    const names = core.members.map((node) => world.view.nameOf(node));
    world.tracer?.within('liveness', { type: 'core-healed', data: { core: names } });
    world.results.tally.sometimes('liveness/phase');
    world.faults.healPermanently(core);
    this.#begun = this.#demand.begin?.(world.view, core);
  }

  #check(): void {
    const { property, expected } = this.#demand;
    const core = this.phase.core as LivenessCore;
    this.#world.tracer?.within('liveness', { type: property });
    if (this.#demand.check === null) return;
    this.#world.results.tally.countCheck(property);
    const seen = this.#demand.check(this.#world.view, core, this.#begun);
    if (seen !== undefined) this.#world.results.findings.violation(property, expected, seen, core.members);
  }

  get property(): string {
    return this.#demand.property;
  }

  save() {
    return { phase: this.phase, begun: this.#begun };
  }

  load(saved: ReturnType<Liveness['save']>): void {
    this.phase = saved.phase;
    this.#begun = saved.begun;
  }
}

function checkCore(core: LivenessCore, nodeCount: number): void {
  const { members, clients } = core ?? {};
  if (!Array.isArray(members) || !Array.isArray(clients))
    throw new ContractError('`chooseCore` in liveness() must return { members, clients }, each a list of node ids');
  const unknown = [...members, ...clients].find((node) => !(Number.isInteger(node) && node >= 0 && node < nodeCount));
  if (unknown !== undefined) {
    throw new ContractError(
      `the liveness phase's core contains unknown node ${unknown}: expected a node id from 0 to ${nodeCount - 1}`,
    );
  }
  const outsider = clients.find((node) => !members.includes(node));
  if (outsider !== undefined) {
    throw new ContractError(
      `the liveness phase lists node ${outsider} in core.clients but not in core.members; add it to core.members`,
    );
  }
}
