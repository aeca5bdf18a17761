/** A scenario's `faults` option. */
import type {
  DrawPurpose,
  Fault,
  FaultBudget,
  FaultKind,
  Plan,
  RandomStreams,
  Simplification,
} from '@barksim/sim-core';
import type { Duration } from './duration.ts';
import type { Role } from './node-view.ts';
import type { PerRun } from './per-run.ts';

/** The `faults` option: `common` (the default), `all`, a list of fault kinds and fixed faults, or an options object. */
export type FaultChoice<Name extends string = string, Views = any, Settings = any> =
  | 'common'
  | 'all'
  | readonly (FaultKind | Fault)[]
  | FaultOptions<Name, Views, Settings>;

/** Controls which faults are injected, which nodes they affect, how much damage they do, and when they end. */
export interface FaultOptions<Name extends string = string, Views = any, Settings = any> {
  /**
   * The faults to inject. `common` means faults that are common in production, such as crashes and partitions, and
   * `all` means every kind that the nodes support. Default: `common`, or none if `draw` is set.
   */
  readonly kinds?: 'common' | 'all' | readonly (FaultKind | Fault)[];
  /** Fault kinds to exclude. */
  readonly except?: readonly FaultKind[];
  /**
   * The groups affected by crashes, pauses, clock faults and disk faults. Default: all groups except stubs. Unless you
   * list them here, `createClient` clients get no disk faults, and with `kinds: 'common'` they get no crashes, pauses
   * or clock faults either.
   */
  readonly on?: readonly Name[];
  /** The system's assumptions, such as a bound on clock skew. Random faults go up to these limits, and no further. */
  readonly atMost?: FaultLimits;
  /**
   * Declares that the file system saves writes in the order in which they were made. Random power losses then only keep
   * the oldest unsynced writes, and saving a directory change also saves all earlier ones. Default: false.
   */
  readonly orderedWrites?: boolean;
  /**
   * Declares that messages from one node to another arrive in the order in which they were sent. They can still be lost
   * or duplicated. Default: false.
   */
  readonly orderedMessages?: boolean;
  /**
   * Declares that a node's first boot needn't survive a crash or a disk error, because you'd wipe its disk and start
   * over. Random faults then leave that boot alone. Default: false.
   */
  readonly atomicFirstBoot?: boolean;
  /** The protocol's timeouts, which are used to choose fault durations. Default: measured in a run without faults. */
  readonly timeouts?: readonly Duration[];
  /** The time by which all faults have ended, or null if they never end. Default: 60% of the way through the run. */
  readonly until?: PerRun<Duration | null, NoInfer<Settings>>;
  /** Damage limits that `atMost` can't express. A fault that would exceed the budget is skipped. */
  readonly budget?: PerRun<FaultBudget, NoInfer<Settings>>;
  /** Functions that find the node with a given role, such as the leader. Faults often target these nodes. */
  readonly roles?: Readonly<Record<string, Role<Views, NoInfer<Settings>>>>;
  /**
   * Generates custom faults in addition to `kinds`. Return a list or `{ settings, faults, triggers }`. If this is set,
   * barksim doesn't reduce the number of nodes when shrinking; use `simplifications` for that.
   */
  readonly draw?: (
    streams: RandomStreams,
    settings: NoInfer<Settings>,
    purpose: DrawPurpose,
  ) => readonly Fault[] | DrawnRun<Settings>;
  /** Extra ways to shrink a run, most aggressive first. All checks must still be valid for the simpler plan. */
  readonly simplifications?: readonly Simplification<NoInfer<Settings>>[];
}

/** The worst conditions that the system is designed to survive. */
export interface FaultLimits {
  /**
   * Maximum number of servers that may lose or corrupt durable data in a run. Default: 0, or a minority of the servers
   * if `kinds` lists a fault that damages durable data.
   */
  readonly damaged?: number;
  /**
   * Maximum number of servers that may be down, paused or cut off at the same time. A server still counts for one
   * second after its fault ends, which gives it time to recover. Default: no limit.
   */
  readonly impaired?: number;
  /**
   * Number of servers that may fail and never return. They all belong to one group, which keeps at least one server.
   * Default: 1 if `kinds` lists `lost-member`, and otherwise 0. Ready-made servers such as etcd lose a member if they
   * can fail over.
   */
  readonly lost?: number;
  /**
   * Maximum difference between any two wall clocks, or between one of them and the true time. Default: each clock is
   * off by up to 30 seconds, and less in a short run.
   */
  readonly clockSkew?: Exclude<Duration, number> | 0;
  /** Maximum error in any clock's rate, in parts per million. Default: 83,333, which is chrony's fastest correction. */
  readonly clockDriftPpm?: number;
}

/** Normalizes the `faults` option to its object form. */
export function readFaultOptions(choice: FaultChoice = {}): FaultOptions {
  const options: FaultOptions = typeof choice === 'string' || 'length' in choice ? { kinds: choice } : choice;
  return { ...options, kinds: options.kinds ?? (options.draw === undefined ? 'common' : []) };
}

/** The object form of a `faults.draw` result. Its `settings` override the scenario's `settings` option. */
export interface DrawnRun<Settings> extends Pick<
  Plan<Settings>,
  'settings' | 'faults' | 'triggers' | 'inputs' | 'onlyHarm'
> {
  /** Whether the checks depend on these faults. If so, even the `no-faults` seed includes them. Default: false. */
  readonly requiresFaults?: boolean;
  /** Whether this run leaves out the random faults from `kinds`, because they would spoil these. Default: false. */
  readonly isAlone?: boolean;
}
