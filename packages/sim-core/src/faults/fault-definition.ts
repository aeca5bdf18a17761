/**
 * The definition of a fault kind: its fields, its effect, and how a swarm draws it. They are in `kinds/`.
 *
 * A lasting fault modifies links, disks, clocks or nodes. Whenever such a fault starts or ends, the engine restores the
 * healthy values and applies all active faults again. Overlapping faults therefore end independently.
 */
import type { SimClock } from '../clock/sim-clock.ts';
import type { SimDisk } from '../disk/sim-disk.ts';
import type { SimNode } from '../engine/sim-node.ts';
import type { World } from '../engine/world.ts';
import type { Link } from '../network/link.ts';
import type { Micros } from '../time.ts';
import type { NodeId } from '../node-contract.ts';
import type { NodeFeature } from '../node-kind.ts';
import type { FaultDrawing } from './fault-drawing.ts';
import type { CrashFault } from './kinds/crash.ts';

/**
 * A node id, or a role of the scenario such as `leader`. A role is resolved when the fault starts. The choice is
 * recorded, so that a replay hits the same node.
 */
export type Target = NodeId | string;

/** Start and end in virtual time. Without `until`, the fault lasts until the end of the run. */
export interface FaultWindow {
  readonly at: Micros;
  readonly until?: Micros;
}

export type FaultFamily = 'links' | 'partitions' | 'processes' | 'clocks' | 'disks' | 'load';

/** The type of a fault's field. `fault-shape.ts` checks the values. */
export type FieldType =
  /** Parts per million. */
  | 'ppm'
  | 'signed-ppm'
  | 'micros'
  | 'signed-micros'
  | 'count'
  | 'target'
  | 'targets'
  /** A list of target lists. A node belongs to the first group that names it. */
  | 'groups'
  /** A list of target pairs. */
  | 'pairs'
  | 'text'
  | 'texts'
  | 'choice'
  | 'flag'
  /** A `DelayShape`. */
  | 'delay';

export interface FaultField {
  readonly name: string;
  readonly type: FieldType;
  readonly description: string;
  /** Limits of a number, if they are narrower than those of the type. */
  readonly min?: number;
  readonly max?: number;
  /** The values of a `choice`. */
  readonly choices?: readonly string[];
  /** The value of an absent field, or null if the description explains it. A field without a default is required. */
  readonly default?: number | string | boolean | null;
}

/** The nodes that a link connects. */
export type LinkEnds = Pick<Link, 'from' | 'to'>;

export interface FaultDefinition<F = any> {
  readonly kind: string;
  readonly family: FaultFamily;
  /** What happens, in one sentence. */
  readonly summary: string;
  /** Where the fault is known from: a paper, an incident or another simulator. */
  readonly source: string;
  /** All fields except `kind`, `at` and `until`. */
  readonly fields: readonly FaultField[];
  /** The fault has no duration, and therefore no `until`. */
  readonly isMomentary?: boolean;
  /**
   * Whether the fault affects every running node as soon as it starts. Coverage then counts its effect at the start.
   * Other faults report an effect when they change a message, a sync or a read.
   */
  readonly takesEffectImmediately?: boolean;
  /** The fault affects only those of its `nodes` whose kind has this feature. Swarms draw it for no others. */
  readonly needs?: NodeFeature;
  /** Whether a swarm draws this kind only if its exceptions name it. */
  readonly isOptional?: boolean;
  /** How often swarms draw this kind. Default: rarely. */
  readonly frequency?: FaultFrequency;
  /** Whether swarms draw at most one such fault for a run. */
  readonly isDrawnOnce?: boolean;
  /** Draws a random fault of this kind, with the crashes that it needs to have an effect. */
  draw(drawing: FaultDrawing): readonly (F | CrashFault)[];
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
  /** Tells what happens, for stories. Default: the fields and their values. */
  inWords?(fault: F, namesOf: (targets: readonly Target[]) => string): string;
  applyToLink?(fault: F, link: Link, world: World): void;
  /**
   * The times at which a link fault heals in steps, in ascending order. The fault ends at the last one. An empty list
   * means never. Default: the fault ends at `until`.
   */
  healingInstants?(fault: F, world: World): readonly Micros[];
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

export type FaultFrequency = 'often' | 'rarely';

export const TARGET_FIELDS: readonly FieldType[] = ['target', 'targets', 'groups', 'pairs'];

export const NODES_FIELD: FaultField = { name: 'nodes', type: 'targets', description: 'affected nodes' };
