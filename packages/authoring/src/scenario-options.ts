/** The options of `defineScenario`. */
import type {
  DisabledRule,
  DiskOptions,
  FaultBudget,
  LinkOptions,
  NetworkOptions,
  NodeId,
  Observer,
  Plan,
  RandomStream,
  RandomStreams,
  Reporter,
  Simplification,
  WorldView,
} from '@barksim/sim-core';
import type { Duration } from './duration.ts';
import type { ExploreOptions } from './explore-scope.ts';
import type { FaultChoice } from './faults.ts';
import type { Groups, NodeView, ViewsOf } from './groups.ts';
import type { Kit } from './kit.ts';
import type { KnownBugs } from './known-bugs.ts';
import type { LivenessOptions } from './liveness.ts';
import type { Deadline } from './properties/observers.ts';
import type { Check, Property } from './properties/property.ts';
import type { Load } from './workload/draw-workload.ts';
import type { TestFunctions } from './workload/test-contract.ts';

/** A value for all runs, or a function that gets the settings of a run. */
export type PerRun<Value, Settings> = Value | ((settings: Settings) => Value);

/** Returns the value of an option for a run. */
export function forRun<Value>(option: PerRun<Value, any>, settings: unknown): Value {
  return typeof option === 'function' ? (option as (settings: unknown) => Value)(settings) : option;
}

/** The description of a cluster, for `defineScenario`. */
export interface ScenarioOptions<G extends Groups, Settings> extends TestFunctions<NoInfer<Settings>> {
  /** The name on the command line and in failure files. */
  readonly name: string;
  /** One line, for lists. Default: the groups and their sizes. */
  readonly summary?: string;
  /** The workload, the checks and the origin of the scenario, in a few sentences. Default: the summary. */
  readonly description?: string;

  /** Draws settings from the seed, such as the number of servers. Plain JSON. Other options can be functions of them. */
  readonly settings?: (random: RandomStream) => Settings;
  /**
   * Like `settings`, but also draws faults of your own, in addition to `faults`. barksim then never changes the number
   * of nodes by itself: see `simplifications`.
   */
  readonly draw?: (streams: RandomStreams) => DrawnRun<Settings>;

  /** The nodes by group: a program, or `[count, program]`. */
  readonly nodes: G | ((settings: Settings) => G);
  /** The options of all links, or `{ defaults, links }`. Default: a healthy local network. */
  readonly network?: PerRun<Partial<LinkOptions> | NetworkOptions, NoInfer<Settings>>;
  /** Default: a sync takes 0.1 to 0.5 ms. */
  readonly disk?: PerRun<DiskOptions, NoInfer<Settings>>;
  /**
   * The environment variables of `setup`, `workload` and `finalCheck`, such as `{ BUG: process.env.BUG }`. Their module sees
   * no others inside the simulation.
   */
  readonly env?: Readonly<Record<string, string | undefined>>;
  /** The size of the `workload`. */
  readonly load?: Load;
  /** Duration of a run. Default: as long as the workload needs, or else 10 s; and longer if the checks at the end need it. */
  readonly duration?: Duration;
  /**
   * The time that the system gets to recover, once faults and workload are over. By then, `finalCheck` and `atTheEnd` must
   * hold, and steps, requests and calls must have ended. Default: 6 minutes with processes, and 1 minute without.
   */
  readonly recoversWithin?: Duration;
  /**
   * The date that processes see at the start of a run, such as `'2026-03-29T00:59:55Z'`. Default: November 14, 2023. The
   * wall clocks of other nodes always start at 0.
   */
  readonly startDate?: string | Date;

  /** `[]` for none. Default: common faults in production, such as crashes and partitions; with `draw`, only its own. */
  readonly faults?: FaultChoice<Extract<keyof G, string>>;
  /** The time by which all faults have ended, or null if they never end. Default: after three fifths of the run. */
  readonly faultsEnd?: PerRun<Duration | null, NoInfer<Settings>>;
  /** Limits the damage of faults, if `faults.atMost` cannot say it. A fault that exceeds the budget does not start. */
  readonly budget?: PerRun<FaultBudget, NoInfer<Settings>>;
  /** Finds nodes by what they do, such as the leader. Faults then often affect them. */
  readonly roles?: Readonly<Record<string, Role<ViewsOf<G>, NoInfer<Settings>>>>;

  /** Conditions that must hold after every event. A check gets the nodes by group. */
  readonly always?: Readonly<Record<string, Check<ViewsOf<G>>>>;
  /** Conditions that must hold at the end of a run, when all faults are over. Without `duration`, the run waits for them. */
  readonly atTheEnd?: Readonly<Record<string, Check<ViewsOf<G>>>>;
  /** Ready-made properties, such as `linearizable()`. */
  readonly properties?: readonly Property[];
  /** The properties, faults and stories of a protocol, such as `raftKit({ … })` from `barksim/raft`. */
  readonly kit?: Kit;
  /** Each function creates an observer for a run. Observers see sent messages, and report any number of properties. */
  readonly observers?: readonly CreateObserver<NoInfer<Settings>>[];
  /** Conditions that must hold at a given time. */
  readonly deadlines?: PerRun<readonly Deadline[], NoInfer<Settings>>;
  /** Ends some runs with a phase in which only a part of the cluster is healed, and must make progress. */
  readonly liveness?: PerRun<LivenessOptions<NoInfer<Settings>>, NoInfer<Settings>>;
  /** Built-in rules to turn off, such as `process/answers`, or `process/answers:feed` for one group. */
  readonly disable?: readonly DisabledRule[];
  /** Findings that do not fail the test: the title from the report, and your reason. A campaign names those that it misses. */
  readonly accept?: Readonly<Record<string, string>>;
  /** Whether the warnings of built-in rules fail the test too, such as a suspected leak. Default: false. */
  readonly failOnWarnings?: boolean;
  /** Coverage that a few hundred seeds should reach, such as `fault/crash`. Campaigns list the names that they miss. */
  readonly expectedCoverage?: readonly string[];

  /** Known bugs by name: the programs that contain the bug, by group. Or a list of bugs. `--bug NAME` plants one. */
  readonly bugs?: KnownBugs<Extract<keyof G, string>>;
  /** More ways for the shrinker to simplify a run, boldest first. All properties must apply to the simpler plan. */
  readonly simplifications?: readonly Simplification<NoInfer<Settings>>[];
  /** The small cluster for `barksim explore`, which tries every order of events. */
  readonly explore?: ExploreOptions<Extract<keyof G, string>, ViewsOf<G>>;
  /** Whether `barksim run` prints the notes of the nodes. Default: false. */
  readonly narrated?: boolean;
}

/** The result of the option `draw`. */
export interface DrawnRun<Settings> extends Pick<Plan<Settings>, 'settings' | 'faults' | 'inputs'> {
  /** Whether the checks expect these faults, as in a script. The seed `no-faults` then has them too. Default: false. */
  readonly requiresFaults?: boolean;
}

/** Returns the node that has a role now, or its id. A fault does not start if no node has the role. */
export type Role<Views = any, Settings = any> = (
  nodes: Views,
  run: { readonly view: WorldView; readonly settings: Settings },
) => NodeView | NodeId | undefined;

/** Creates the observer of a run. `plan` has the settings and the faults. */
export type CreateObserver<Settings = any> = (view: WorldView, report: Reporter, plan: Plan<Settings>) => Observer;
