/** The definition of a kind of fault: its effect, its description, and how a swarm draws it. */
import type { FaultEffect } from '../engine/faults/fault-effect.ts';
import type { Target } from '../values/fault-data.ts';
import type { NodeFeature } from '../contract/node-kind.ts';
import type { FaultDrawing } from './fault-drawing.ts';
import type { CrashFault } from './kinds/crashes.ts';

export type FaultFamily = 'links' | 'partitions' | 'processes' | 'clocks' | 'disks' | 'load';

export interface FaultDefinition<F = any> extends FaultEffect<F> {
  readonly family: FaultFamily;
  /** What happens, in one sentence. */
  readonly summary: string;
  /** Where the fault is known from: a paper, an incident or another simulator. */
  readonly source: string;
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
  /** Tells what happens, for stories. Default: the fields and their values. */
  inWords?(fault: F, namesOf: (targets: readonly Target[]) => string): string;
}

export type FaultFrequency = 'often' | 'rarely';
