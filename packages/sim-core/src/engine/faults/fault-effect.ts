/**
 * The engine's view of a fault kind: its fields and its effect.
 *
 * A lasting fault modifies links, disks, clocks or nodes. Whenever such a fault starts or ends, the engine restores the
 * healthy values and applies all active faults again. Overlapping faults therefore end independently.
 */
import type { SimClock } from '../../clock/sim-clock.ts';
import type { SimDisk } from '../../disk/sim-disk.ts';
import type { FaultField, Target } from '../../values/fault-data.ts';
import type { Link } from '../../network/link.ts';
import type { Micros } from '../../values/time.ts';
import type { SimNode } from '../node/sim-node.ts';
import type { World } from '../world.ts';

export interface FaultEffect<F = any> {
  readonly kind: string;
  /** All fields except `kind`, `at` and `until`. */
  readonly fields: readonly FaultField[];
  /** Whether the fault is instantaneous and therefore has no `until`. */
  readonly isMomentary?: boolean;
  /** Whether the fault must know its end time up front. Triggers can't start it, since they may end faults early. */
  readonly needsItsEnd?: boolean;
  /**
   * Whether the fault affects every running node as soon as it starts. If so, starting is enough to count it as having
   * had an effect. Other faults only count once they change a message, a sync or a read.
   */
  readonly takesEffectImmediately?: boolean;
  /** Whether the fault may lose or corrupt durable data. A `FaultBudget` limits such faults. */
  readonly damagesDurable?: boolean;
  /**
   * Returns the nodes that the fault may keep from serving at some point, by taking them down, pausing them, or making
   * their requests, timers or disk operations hang or fail. Merely slow nodes don't count. Used by `ImpairmentLimit`.
   */
  impairs?(fault: F): readonly Target[];
  /** Whether the fault ever blocks this link completely. `ImpairmentLimit` uses this to count unreachable nodes. */
  cuts?(fault: F, link: LinkEnds): boolean;
  /** Validates the fault against the world. Any error message must start with the name of the invalid field. */
  problem?(fault: F, world: World): string | undefined;
  applyToLink?(fault: F, link: Link, world: World): void;
  /**
   * The times at which a link fault heals in steps, in ascending order. The fault ends at the last one. An empty list
   * means never. Default: the fault ends at `until`.
   */
  healingInstants?(fault: F, world: World): readonly Micros[];
  /**
   * Returns the links to heal at the current time, skipping any that have never been used. Required with
   * `healingInstants`, and called at each of those times.
   */
  healingLinks?(fault: F, world: World): readonly Link[];
  applyToDisk?(fault: F, disk: SimDisk, node: SimNode, world: World): void;
  applyToClock?(fault: F, clock: SimClock, node: SimNode, world: World): void;
  applyToNode?(fault: F, node: SimNode, world: World): void;
  /** Runs once when the fault starts. `nodes` are the nodes that the fault targets, in order. */
  begin?(fault: F, nodes: readonly SimNode[], world: World): void;
  /** Runs at a time that was scheduled with `FaultController.scheduleStep`, unless the fault has ended. */
  step?(fault: F, step: number, nodes: readonly SimNode[], world: World): void;
  /** Runs once when the fault ends, after its effects have been removed. */
  end?(fault: F, nodes: readonly SimNode[], world: World): void;
  /** Runs instead of `end` when a liveness check ends the fault early. Define it if `end` itself does damage. */
  heal?(fault: F, nodes: readonly SimNode[], world: World): void;
}

/** The fault kinds available to a run, by name. */
export type FaultEffects = ReadonlyMap<unknown, FaultEffect>;

export type LinkEnds = Pick<Link, 'from' | 'to'>;
