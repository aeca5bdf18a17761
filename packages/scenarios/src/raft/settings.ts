/** Settings for a Raft run. They are saved in failure files, along with the faults. */
import {
  DEFAULT_RAFT_OPTIONS,
  PLAIN_CLIENT,
  type KeyValueClientOptions,
  type OperatorOptions,
  type RaftOptions,
} from '@barksim/barkfs-nodes/raft';
import { MICROSECOND, MILLISECOND, SECOND, type Micros } from '@barksim/authoring';
import {
  QUIET_LINK,
  type CapacityOptions,
  type DiskOptions,
  type NetworkOptions,
  type NodeClockOptions,
} from '@barksim/authoring/protocols';

export interface RaftSettings {
  readonly raft: RaftOptions;
  readonly clientCount: number;
  readonly client: Omit<KeyValueClientOptions, 'serverCount' | 'slot'>;
  /** Each operator is a node that changes the membership. */
  readonly operators: readonly Omit<OperatorOptions, 'serverCount'>[];
  readonly network: NetworkOptions;
  readonly disk: DiskOptions;
  /** Limits each server's processing capacity. If omitted, messages are handled as soon as they arrive. */
  readonly capacity?: CapacityOptions;
  /** Clock settings, indexed by node. Nodes without an entry have accurate clocks. */
  readonly clocks: readonly NodeClockOptions[];
  /** Time at which all faults have ended. Null if faults never end. */
  readonly quietFromMicros: Micros | null;
  /** How long the cluster has after the last fault to reply to every client and bring every node up to date. */
  readonly progressBoundMicros: Micros;
}

export const RUN_MICROS: Micros = 10 * SECOND;
/** Length of the fault-free period at the end of a run. */
export const QUIET_MICROS: Micros = 4 * SECOND;
export const FAULTS_END_MICROS: Micros = RUN_MICROS - QUIET_MICROS;

/** A healthy local network, fast disks, and three clients with about 20 operations per second each. */
export const DEFAULT_RAFT_SETTINGS: RaftSettings = {
  raft: DEFAULT_RAFT_OPTIONS,
  clientCount: 3,
  client: {
    ...PLAIN_CLIENT,
    keyCount: 4,
    thinkMinMicros: 10 * MILLISECOND,
    thinkMaxMicros: 90 * MILLISECOND,
    retryMinMicros: 100 * MILLISECOND,
    retryMaxMicros: 200 * MILLISECOND,
    putPpm: 400_000,
    casPpm: 200_000,
  },
  operators: [],
  network: { defaults: QUIET_LINK },
  disk: { syncMinMicros: 200 * MICROSECOND, syncMaxMicros: 2 * MILLISECOND },
  clocks: [],
  quietFromMicros: FAULTS_END_MICROS,
  progressBoundMicros: QUIET_MICROS,
};
