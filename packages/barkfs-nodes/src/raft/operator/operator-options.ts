/** Options for the operator program, including the membership changes to make. */
import type { Micros, NodeId } from '@barksim/authoring';
import type { ChangeStep } from '../membership/change.ts';

/** The desired role for one node. `'leader'` stands for whichever node is the leader when the task starts. */
export interface TaskAim {
  readonly kind: Exclude<ChangeStep['kind'], 'update'>;
  readonly node: NodeId | 'leader';
}

export interface OperatorTask {
  /** The start time, on the operator's monotonic clock. The task waits if an earlier one is still running. */
  readonly atMicros: Micros;
  readonly aims: readonly TaskAim[];
  /** Whether to use one joint configuration (dissertation 4.3) instead of one change per voter (4.1). */
  readonly joint: boolean;
  /** Whether the leader leaves the joint configuration automatically, rather than at the operator's request. */
  readonly autoLeave: boolean;
  /** Whether to request all aims at once, even if that's unsafe and the leader must refuse. Default: false. */
  readonly isHasty?: boolean;
  /** The task's timeout. Its last request may still take effect afterward. */
  readonly patienceMicros: Micros;
}

export interface OperatorOptions {
  /** The servers are nodes 0 to `serverCount - 1`. */
  readonly serverCount: number;
  /** The membership changes to make, sorted by start time. */
  readonly tasks: readonly OperatorTask[];
  /** How long to wait before retrying a request that was refused or got no reply. */
  readonly retryMicros: Micros;
}
