/**
 * Finds out from which checkpoints of a run the same run with another plan can continue, and adapts them. A run of a
 * million events then does not start again from the beginning, only to lose one message near its end.
 */
import { DEADLINE, FAULT, HEAL, RESEED, STEP } from '../events/event-kind.ts';
import type { QueueEntry } from '../events/event-queue.ts';
import type { World } from '../engine/world.ts';
import type { Fault } from '../faults/fault.ts';
import type { Intervention } from '../interventions/intervention.ts';
import type { Plan } from '../run/scenario.ts';
import type { Micros } from '../values/time.ts';
import type { Checkpoint } from './checkpoint.ts';

/** A change of these fields affects a run from its start. */
const SHAPE = ['settings', 'nodeCounts', 'faultsEndMicros', 'liveness'] as const;

/** Queue entries that a new world creates from its plan. */
const PLANNED: readonly number[] = [FAULT, DEADLINE, RESEED];
/** The source of these entries is the position of a fault. */
const OF_FAULTS: readonly number[] = [FAULT, HEAL, STEP];

export class PlanChange {
  readonly #after: Plan;
  /** The new positions of the faults that stay, by their old positions. */
  readonly #positions: ReadonlyMap<number, number>;
  /** When the first fault or other seed differs. */
  readonly #firstMicros: Micros;
  readonly #interventions: readonly Intervention[];
  readonly #isAdaptable: boolean;

  constructor(before: Plan, after: Plan) {
    this.#after = after;
    this.#positions = matchFaults(before.faults, after.faults);
    const stays = new Set(this.#positions.values());
    const changed = [
      ...before.faults.filter((_, position) => !this.#positions.has(position)),
      ...after.faults.filter((_, position) => !stays.has(position)),
    ];
    const isReseeded = !isEqual(before.reseed, after.reseed);
    const reseeds = isReseeded ? [before.reseed?.atMicros, after.reseed?.atMicros] : [];
    this.#firstMicros = Math.min(...changed.map(({ at }) => at), ...reseeds.map((at) => at ?? Infinity));
    const [old, current] = [before.interventions ?? [], after.interventions ?? []];
    this.#interventions = [...without(old, current), ...without(current, old)];
    // Faults of the same kind and time share random numbers.
    const isAlone = (fault: Fault): boolean =>
      [...before.faults, ...after.faults].filter(({ kind, at }) => kind === fault.kind && at === fault.at).length === 1;
    this.#isAdaptable = SHAPE.every((field) => isEqual(before[field], after[field])) && changed.every(isAlone);
  }

  /** Whether the change has no effect before the checkpoint. */
  isAfter({ nowMicros, interventions }: Checkpoint): boolean {
    if (!this.#isAdaptable || nowMicros >= this.#firstMicros) return false;
    const counts = new Map(interventions?.counts);
    return this.#interventions.every(({ on }) => {
      const [name, occurrence] = on.split(/ #(?=\d+$)/);
      return occurrence !== undefined && (counts.get(name!) ?? 0) < Number(occurrence);
    });
  }

  /** Returns a function that adapts checkpoints to the new plan. `world` is a new world of that plan. */
  adapterFor(world: World): (checkpoint: Checkpoint) => Checkpoint {
    const planned = world.queue.entries().filter(({ kind }) => PLANNED.includes(kind));
    return (checkpoint) => this.#adapt(checkpoint, planned);
  }

  #adapt(checkpoint: Checkpoint, planned: readonly QueueEntry[]): Checkpoint {
    const { queue, faults, nowMicros } = checkpoint;
    // Planned entries that are due now may have been executed already. They are the same in both plans.
    const others = queue.entries.filter(({ kind, time }) => !PLANNED.includes(kind) || time === nowMicros);
    const move = (position: number): number => this.#positions.get(position)!;
    const entries = others.map((entry): QueueEntry =>
      OF_FAULTS.includes(entry.kind) ? { ...entry, source: move(entry.source) } : entry,
    );
    return {
      ...checkpoint,
      queue: { ...queue, entries: [...entries, ...planned.filter(({ time }) => time > nowMicros)] },
      faults: {
        ...faults,
        faults: this.#after.faults,
        fired: faults.fired.map(move),
        active: faults.active.map(move),
      },
    };
  }
}

/** Matches equal faults, in order. */
function matchFaults(before: readonly Fault[], after: readonly Fault[]): ReadonlyMap<number, number> {
  const positions = new Map<number, number>();
  let next = 0;
  for (const [position, fault] of before.entries()) {
    const found = after.findIndex((other, at) => at >= next && isEqual(fault, other));
    if (found < 0) continue;
    positions.set(position, found);
    next = found + 1;
  }
  return positions;
}

function without<T>(items: readonly T[], others: readonly T[]): T[] {
  return items.filter((item) => !others.some((other) => isEqual(item, other)));
}

function isEqual(left: unknown, right: unknown): boolean {
  return left === right || JSON.stringify(left) === JSON.stringify(right);
}
