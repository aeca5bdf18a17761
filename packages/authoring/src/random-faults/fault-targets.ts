/** The targets of the drawn faults of a scenario. */
import type { Micros, NodeId } from '@barksim/sim-core';
import type { SwarmCluster } from './kinds/drawing.ts';

/** The cluster, as far as faults depend on it. */
export interface FaultTargets extends Omit<SwarmCluster, 'trustsMonotonicClocks'> {
  readonly versions: readonly string[];
  /** Whether nodes limit how many messages they process. */
  readonly hasCapacity: boolean;
  /** The nodes of each group. */
  readonly groups: Readonly<Record<string, readonly NodeId[]>>;
  /** The sets of nodes that take over from each other. Each has one of `servers`. Only an extension finds them. */
  readonly replicated?: readonly (readonly NodeId[])[];
  /** Whether all nodes but clients and stubs are black boxes. Only an extension targets them. */
  readonly areBlackBoxes?: boolean;
  /** The user's Node.js processes that talk to each other. Undefined if the scenario has only state machines. */
  readonly peers?: readonly NodeId[];
  /** Whether `dateChanges` has those of another time zone than UTC. */
  readonly usesLocalTime?: boolean;
  /** The duration of a run. No timeout counts as longer. */
  readonly durationMicros: Micros;
}
