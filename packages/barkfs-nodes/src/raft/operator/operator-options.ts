/** Options of an operator: a list of membership changes. */
import type { Micros, NodeId } from '@barksim/authoring';
import type { ChangeStep } from '../membership/change.ts';

/** Desired role of one node. `leader`: the leader when the task starts. */
export interface TaskAim {
  readonly kind: Exclude<ChangeStep['kind'], 'update'>;
  readonly node: NodeId | 'leader';
}

export interface OperatorTask {
  /** Start time by the operator's monotonic clock. If an earlier task takes longer, the task starts after it. */
  readonly atMicros: Micros;
  readonly aims: readonly TaskAim[];
  /** Whether to use one joint configuration (dissertation 4.3) instead of one change per voter (4.1). */
  readonly joint: boolean;
  /** Whether the leader leaves the joint configuration itself. Otherwise the operator requests it. */
  readonly autoLeave: boolean;
  /** Time limit. The last request may still take effect after it. */
  readonly patienceMicros: Micros;
}

export interface OperatorOptions {
  /** The servers are nodes 0 to `serverCount - 1`. */
  readonly serverCount: number;
  /** Sorted by start time. */
  readonly tasks: readonly OperatorTask[];
  /** Delay before the next request if there is no reply, or a refusal. */
  readonly retryMicros: Micros;
}
