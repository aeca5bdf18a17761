/**
 * The liveness phase, a second phase at the end of some runs. A group of nodes, the core, is healed permanently. All
 * other faults remain, and no fault starts or ends anymore. The core must then make progress within a time limit.
 *
 * This finds systems that make progress only when faults change. TigerBeetle's simulator has a similar liveness mode.
 * Normal loss and delays of the network continue within the core.
 */
import { LIVENESS } from '../events/event-kind.ts';
import { LAST_TIE, type EventQueue } from '../events/event-queue.ts';
import * as s from '../validation/schema.ts';
import type { NodeId } from '../values/ids.ts';
import type { WorldView } from './observer.ts';
import type { RandomStreams } from '../random/seeded-streams.ts';
import type { RandomStream } from '../random/stream.ts';
import type { Micros } from '../values/time.ts';
import type { Tracer } from '../trace/tracer.ts';
import { ContractError } from '../validation/contract-error.ts';

/** The liveness phase of a plan. Plain JSON. */
export interface LivenessPhase {
  readonly atMicros: Micros;
  /** Time limit for the core, counted from the start of the phase. */
  readonly boundMicros: Micros;
  /** Null: chosen when the phase starts. The report's plan then contains the choice. */
  readonly core: LivenessCore | null;
}

export interface LivenessCore {
  /** The nodes that are healed, including the links between them. */
  readonly members: readonly NodeId[];
  /**
   * Members whose links to all other nodes are healed too. A client may depend on a healthy node outside the core, and
   * could not make progress without it.
   */
  readonly clients: readonly NodeId[];
}

/** The property that a healed core must satisfy. */
export interface LivenessDemand {
  /** Name of the property. */
  readonly property: string;
  /** Description of the condition that must hold. */
  readonly expected: string;
  /** Whether some seeds draw the phase. A campaign in which none does is then not a pass. Default: false. */
  readonly isDrawn?: boolean;
  /** Chooses nodes that can make progress alone, such as a quorum with all acknowledged data, and the clients. */
  chooseCore(view: WorldView, random: RandomStream): LivenessCore;
  /** Returns plain data that `check` needs from the start of the phase, such as the progress so far. */
  begin?(view: WorldView, core: LivenessCore): unknown;
  /** Returns undefined if the property holds, otherwise what was observed instead. Null if the run checks only harm. */
  readonly check: ((view: WorldView, core: LivenessCore, begun: any) => string | undefined) | null;
}

/** The parts of `World` that the phase uses. */
interface Surroundings {
  readonly nodes: { readonly length: number };
  readonly queue: EventQueue;
  readonly streams: RandomStreams;
  readonly view: WorldView;
  readonly tracer: Tracer | null;
  readonly faults: { healPermanently(core: LivenessCore): void };
  readonly tally: { countCheck(name: string): void };
  sometimes(name: string): void;
  violation(property: string, expected: string, seen: string, nodes: readonly NodeId[]): void;
}

const BEGIN = 0;
const CHECK = 1;

export class Liveness {
  /** The phase as planned. Contains the core once it is chosen. */
  phase: LivenessPhase;
  #begun: unknown = undefined;
  readonly #demand: LivenessDemand;
  readonly #world: Surroundings;

  /** Throws ContractError if the phase is invalid, or if the scenario has no demand. */
  constructor(phase: LivenessPhase, demand: LivenessDemand | undefined, world: Surroundings) {
    if (demand === undefined)
      throw new ContractError('the plan has a liveness phase: expected none, because the scenario does not support it');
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

  /** Executes a LIVENESS event. `source` is the one that `schedule` queued. */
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
    world.sometimes('liveness/phase');
    world.faults.healPermanently(core);
    this.#begun = this.#demand.begin?.(world.view, core);
  }

  #check(): void {
    const { property, expected } = this.#demand;
    const core = this.phase.core as LivenessCore;
    this.#world.tracer?.within('liveness', { type: property });
    if (this.#demand.check === null) return;
    this.#world.tally.countCheck(property);
    const seen = this.#demand.check(this.#world.view, core, this.#begun);
    if (seen !== undefined) this.#world.violation(property, expected, seen, core.members);
  }

  get property(): string {
    return this.#demand.property;
  }

  save(): LivenessSave {
    return { phase: this.phase, begun: this.#begun };
  }

  load(saved: LivenessSave): void {
    this.phase = saved.phase;
    this.#begun = saved.begun;
  }
}

function checkCore(core: LivenessCore, nodeCount: number): void {
  const { members, clients } = core ?? {};
  if (!Array.isArray(members) || !Array.isArray(clients))
    throw new ContractError(
      'invalid core of the liveness phase: expected { members, clients }, with lists of node ids',
    );
  const unknown = [...members, ...clients].find((node) => !(Number.isInteger(node) && node >= 0 && node < nodeCount));
  if (unknown !== undefined) {
    throw new ContractError(
      `the core of the liveness phase contains unknown node ${unknown}: expected a node id from 0 to ${nodeCount - 1}`,
    );
  }
  const outsider = clients.find((node) => !members.includes(node));
  if (outsider !== undefined) {
    throw new ContractError(
      `the core of the liveness phase has node ${outsider} as a client: expected clients to be members`,
    );
  }
}

export interface LivenessSave {
  readonly phase: LivenessPhase;
  readonly begun: unknown;
}
