/** Defines a fault kind: what it does, and how it is described to users. */
import type { FaultEffect } from '../engine/faults/fault-effect.ts';
import type { Target } from '../values/fault-data.ts';
import type { NodeFeature } from '../contract/node-kind.ts';

export type FaultFamily = 'links' | 'partitions' | 'processes' | 'clocks' | 'disks' | 'load';

export interface FaultDefinition<F = any> extends FaultEffect<F> {
  readonly family: FaultFamily;
  /** A one-sentence description of the fault. */
  readonly summary: string;
  /** The paper, incident or simulator that the fault is based on. */
  readonly source: string;
  /** The feature, such as `dns`, that a node must have for the fault to affect it. Random plans skip other nodes. */
  readonly needs?: NodeFeature;
  /** Describes the fault for a failure report. By default, reports list its fields and their values. */
  inWords?(fault: F, namesOf: (targets: readonly Target[]) => string): string;
}
