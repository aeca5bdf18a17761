/**
 * A kind of fault, as the engine sees it: its fields and its effect.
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
  /** The fault has no duration, and therefore no `until`. */
  readonly isMomentary?: boolean;
  /**
   * Whether the fault plans with its end while it lasts. A trigger cannot start it, because a later one may move the
   * end.
   */
  readonly needsItsEnd?: boolean;
  /**
   * Whether the fault affects every running node as soon as it starts. Coverage then counts its effect at the start.
   * Other faults report an effect when they change a message, a sync or a read.
   */
  readonly takesEffectImmediately?: boolean;
  /** Whether the fault may lose or corrupt durable data. A `FaultBudget` limits such faults. */
  damagesDurable?(fault: F): boolean;
  /**
   * The nodes that the fault may stop from serving, at least for a part of its duration: it takes them down, pauses
   * them, or makes their requests, timers or disk operations hang or fail. Slow nodes do not count. An
   * `ImpairmentLimit` limits such faults.
   */
  impairs?(fault: F): readonly Target[];
  /** Whether no message gets through a link, at least for a part of the duration. Counts as impairment too. */
  cuts?(fault: F, link: LinkEnds): boolean;
  /** Checks the fault against the world. Returns a clause that starts with the name of the invalid field. */
  problem?(fault: F, world: World): string | undefined;
  /** The roles that nodes have while such a fault lasts. Other faults may target them. The latest fault decides. */
  readonly roles?: Readonly<Record<string, (fault: F) => Target>>;
  applyToLink?(fault: F, link: Link, world: World): void;
  /**
   * The times at which a link fault heals in steps, in ascending order. The fault ends at the last one. An empty list
   * means never. Default: the fault ends at `until`.
   */
  healingInstants?(fault: F, world: World): readonly Micros[];
  /** The used links that heal now. Required with `healingInstants`. */
  healingLinks?(fault: F, world: World): readonly Link[];
  applyToDisk?(fault: F, disk: SimDisk, node: SimNode, world: World): void;
  applyToClock?(fault: F, clock: SimClock, node: SimNode, world: World): void;
  applyToNode?(fault: F, node: SimNode, world: World): void;
  /** Runs once when the fault starts. `nodes` are the nodes that the fault names, in order. */
  begin?(fault: F, nodes: readonly SimNode[], world: World): void;
  /** Runs at a time that was scheduled with `FaultController.scheduleStep`, unless the fault has ended. */
  step?(fault: F, step: number, nodes: readonly SimNode[], world: World): void;
  /** Runs once when the fault ends, after its effects have been removed. */
  end?(fault: F, nodes: readonly SimNode[], world: World): void;
  /** Replaces `end` when a liveness phase heals the core, for faults whose end does harm. */
  heal?(fault: F, nodes: readonly SimNode[], world: World): void;
}

/** The kinds of faults that a run may have, by name. */
export type FaultEffects = ReadonlyMap<unknown, FaultEffect>;

/** The nodes that a link connects. */
export type LinkEnds = Pick<Link, 'from' | 'to'>;
