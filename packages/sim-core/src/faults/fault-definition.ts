/** The definition of a kind of fault: its effect and its description. */
import type { FaultEffect } from '../engine/faults/fault-effect.ts';
import type { Target } from '../values/fault-data.ts';
import type { NodeFeature } from '../contract/node-kind.ts';

export type FaultFamily = 'links' | 'partitions' | 'processes' | 'clocks' | 'disks' | 'load';

export interface FaultDefinition<F = any> extends FaultEffect<F> {
  readonly family: FaultFamily;
  /** What happens, in one sentence. */
  readonly summary: string;
  /** Where the fault is known from: a paper, an incident or another simulator. */
  readonly source: string;
  /** The fault affects only those of its `nodes` whose kind has this feature. Swarms draw it for no others. */
  readonly needs?: NodeFeature;
  /** Tells what happens, for stories. Default: the fields and their values. */
  inWords?(fault: F, namesOf: (targets: readonly Target[]) => string): string;
}
