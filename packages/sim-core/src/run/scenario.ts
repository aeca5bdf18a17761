/**
 * A scenario describes a cluster, its clients, its faults and its properties. It sets up a run in two steps:
 *
 * 1. `draw` makes all random choices before the run, and returns them as plain data: the plan.
 * 2. `build` turns a plan into a world specification.
 *
 * A failure file contains the plan. To change a run, edit the plan and replay it.
 */
import type { Reseed, WorldSpec } from '../engine/world-spec.ts';
import type { AddedPlanFields } from '../values/extension-types.ts';
import type { Fault, Trigger } from '../faults/fault.ts';
import type { ProgramFaultKind } from '../faults/program-faults.ts';
import type { NodeId } from '../values/ids.ts';
import type { Intervention } from '../interventions/intervention.ts';
import type { Rounds, RoundScope } from '../engine/faults/rounds.ts';
import type { Survivors } from '../values/survivors.ts';
import type { NodeKind } from '../contract/node-kind.ts';
import type { FindingPolicy, RuleFinding, Severities } from '../properties/findings.ts';
import type { Obligation } from '../properties/obligation.ts';
import type { Harms } from '../properties/harm.ts';
import type { LivenessPhase } from '../properties/liveness.ts';
import type { WorldView } from '../properties/observer.ts';
import type { ConfiguredBy, DisabledRule, Rule } from '../properties/rules.ts';
import type { Tested } from '../properties/tested.ts';
import type { RandomStreams } from '../random/seeded-streams.ts';
import type { NodeInput, Schedule } from '../capture/capture.ts';
import type { RunOptions, RunReport } from './run.ts';
import type { Micros } from '../values/time.ts';
import type { CreateMask } from '../trace/secrets.ts';
import type { Schema } from '../validation/schema.ts';

/** The random choices made before a run starts, as plain JSON. */
export interface Plan<Settings = any> extends AddedPlanFields {
  /** Scenario settings, such as the cluster size, timeouts, network and workload. */
  readonly settings: Settings;
  readonly faults: readonly Fault[];
  /**
   * Rules that start faults in reaction to events. In a report's plan, they are replaced by the faults they started.
   */
  readonly triggers?: readonly Trigger[];
  /** Settings for fault rounds, which repeatedly repartition the cluster. Can't be combined with `triggers`. */
  readonly rounds?: Rounds;
  /**
   * The faults as originally generated, before the run replaced `triggers` with the fixed-time faults that they
   * started. Only used to derive new plans.
   */
  readonly drawn?: {
    readonly faults: readonly Fault[];
    readonly triggers: readonly Trigger[];
    readonly rounds?: Rounds;
  };
  /** The operation mix for ready-made clients. Default: about as many reads as writes, at an even pace. */
  readonly clientMix?: ClientMix;
  /** Whether the run ignores internal invariants and only checks for user-visible harm, such as data loss. */
  readonly onlyHarm?: boolean;
  /** The number of nodes in each node group that the shrinker made smaller. */
  readonly nodeCounts?: Readonly<Record<string, number>>;
  /** Overrides the time by which all faults must end. The shrinker may set this. */
  readonly faultsEndMicros?: Micros;
  /** The title of the violation to report first if there are several. It doesn't affect the run. */
  readonly focus?: string;
  /**
   * The messages that are sent nonstop even without faults, by sender and type, such as `follower fetch`. The
   * `run/exchanges-end` rule doesn't report these as endless loops. Absent if they weren't measured.
   */
  readonly busyRoutes?: readonly string[];
  /** True for the `no-faults` seed. */
  readonly drawsNoFaults?: boolean;
  /**
   * A seed to use instead of the run's own. Set if the plan embeds expected results from other runs with this seed.
   * Such a plan is never shrunk, because those results would no longer apply.
   */
  readonly sharedSeed?: string;
  /** Set by `barksim explore`, where checks see states in no particular order. */
  readonly isExplored?: boolean;
  /** Whether to count the nonexistent state fields that checks read, as `missing-field/<name>` in the coverage. */
  readonly watchesFields?: boolean;
  /** Whether to skip the scenario's `checks`. Built-in rules and the programs' own assertions still apply. */
  readonly skipsChecks?: boolean;
  /** A final phase in which faults stop on some nodes, which must then make progress. Most runs don't have one. */
  readonly liveness?: LivenessPhase;
  /** Forced outcomes for individual messages, timers and operations, added by the shrinker or by hand. */
  readonly interventions?: readonly Intervention[];
  /** Switches to a different seed partway through the run, to explore what else could have happened. */
  readonly reseed?: Reseed;
  /** Requests to replay, which the nodes received from outside while running on real machines. */
  readonly inputs?: readonly NodeInput[];
  /** Events captured from a real cluster. The run replays them exactly, so the seed has no effect. */
  readonly schedule?: Schedule;
  /**
   * Each real server's recorded replies, keyed by node. They are only saved with failures, and are replayed instead of
   * running the servers as long as the run matches the recording.
   */
  readonly serverRecordings?: Readonly<Record<string, string>>;
}

/** Tells `draw` what the plan will be used for. */
export interface DrawPurpose {
  /** Whether the run only checks for user-visible harm, and so doesn't need a fault-free period for progress checks. */
  readonly onlyHarm: boolean;
}

/** The operation mix that ready-made clients use in one run. */
export interface ClientMix {
  /** Probability that an operation is a read, in parts per million. */
  readonly readPpm: number;
  /** The average number of operations between pauses. */
  readonly burstLength: number;
  /** Whether clients avoid blind overwrites, which could hide the loss of an earlier write. */
  readonly onlyAppends: boolean;
}

/** A known bug that can be turned on in a scenario. */
export interface PlantedBug {
  /** The bug's id, such as `R1` or `B47`. */
  readonly id: string;
  /** Describes the buggy behavior in one line. */
  readonly summary: string;
  /** Where the bug comes from, such as a paper or an issue report. */
  readonly source: string;
  /** The properties that should catch the bug. One of them must be the first to fail. */
  readonly expectedProperties: readonly string[];
  /** The names of the protocol's functions that the bug overrides. Empty if it wraps the whole program instead. */
  readonly replaces: readonly string[];
  /** The faults and features required to expose the bug, if any. */
  readonly needs: readonly string[];
}

/**
 * Returns a simpler plan, or undefined if this simplification doesn't apply. `failedAtMicros` is the virtual time of
 * the violation.
 */
export type Simplification<Settings = any> = (
  plan: Plan<Settings>,
  failedAtMicros: Micros,
) => Plan<Settings> | undefined;

/** Limits for an exhaustive search of a small cluster's runs. */
export interface ExploreBounds {
  /** Maximum number of messages in flight at the same time. */
  readonly messages: number;
  /** Maximum number of timers that fire in a run. */
  readonly timers: number;
  /** Maximum number of crashes in a run. */
  readonly crashes: number;
  /** Maximum number of writes and syncs that fail in a run. */
  readonly errors: number;
  /** Maximum number of messages that arrive twice in a run. */
  readonly duplicates: number;
  /** Maximum number of operations that clients invoke in a run. */
  readonly operations: number;
}

/** The small cluster that `barksim explore` searches. */
export interface ExploreScope {
  /** The plan used to build the cluster. Its faults are ignored. */
  readonly plan: Plan;
  readonly bounds: Partial<ExploreBounds>;
  /** The nodes that may crash. */
  readonly servers: readonly NodeId[];
  /**
   * Whether messages can be lost. If they can, the search drops some whenever too many are in flight. If not, it skips
   * such states.
   */
  readonly losesMessages: boolean;
  /** The disk errors to try, named after the faults that cause them. Default: all three. */
  readonly diskErrors?: readonly ('disk-errors' | 'disk-full' | 'sync-fails')[];
  /** Whether a node's first boot is spared from crashes and disk errors. Default: false. */
  readonly hasAtomicFirstBoot?: boolean;
  /** The scenario's checks, options and disk faults that the search ignores, such as `progress()`. Default: none. */
  readonly ignored?: readonly string[];
  /** Groups of interchangeable nodes. Default: none. */
  readonly symmetric?: readonly (readonly NodeId[])[];
  /** Whether handlers may read clocks, which are frozen during the search. By default, such handlers are rejected. */
  readonly stopsClocks?: boolean;
  /** Return false to stop exploring from the current state. By default, every state is explored. */
  isWithin?(view: WorldView): boolean;
  /** Returns the part of a node's state that matters. States that differ only in other parts are searched once. */
  relevantState?(node: NodeId, state: unknown): unknown;
}

/** A cluster with its faults and properties, as returned by `defineScenario`. */
export interface Scenario extends FindingPolicy {
  /** The name used on the command line, such as `raft/swarm`. */
  readonly name: string;
  /** The first line of the description, shown in scenario lists. */
  readonly summary: string;
  /** A few sentences about the scenario's workload, checks and origin. */
  readonly description: string;
  /** The node kinds that the scenario uses. Default: only state machines. */
  readonly nodeKinds?: readonly NodeKind[];
  /** Whether runs can lose messages. If not, the shrinker won't drop any either. Default: true. */
  readonly losesMessages?: boolean;
  /** Default duration of a run. */
  readonly durationMicros: Micros;
  readonly bugs: readonly PlantedBug[];
  /** The properties whose violation causes user-visible harm. All others are internal invariants. Default: none. */
  readonly harms?: Harms;
  /** Coverage points that a few hundred seeds should hit, such as fault kinds and names passed to `sometimes`. */
  readonly expectedCoverage: readonly string[];
  /** The faults that a campaign must exercise in order to pass. Default: none. */
  readonly declaredFaults?: DeclaredFaults;
  /** How the user can change the scenario. Default: `file`. */
  readonly configuredBy?: ConfiguredBy;
  /** Lists the common faults that had no effect according to a campaign's coverage, and says why. */
  describeUntried?(coverage: Readonly<Record<string, number>>): string | undefined;
  /**
   * Describes the assumptions that would rule out a failing run, and how to declare them. `needsReordering` returns
   * whether the failure depends on messages that overtook each other, and may repeat the run to find out.
   */
  describeAssumptions?(plan: Plan, needsReordering: () => boolean): readonly string[];
  /** Returns the file and line where the scenario is defined, such as `shop.sim.ts:3`. */
  readonly locate?: () => string | undefined;
  /** Whether nodes are meant to record operations in the history. */
  readonly hasClients?: boolean;
  /** Whether the scenario or its nodes declare any checks, not counting assertions in handlers. Default: true. */
  readonly hasChecks?: boolean;
  /** Whether the scenario has checks, such as `always` or `eventually`, whose callbacks read node state. */
  readonly readsStates?: boolean;
  /** The built-in rules that are turned off. */
  readonly disabledRules?: readonly DisabledRule[];
  /** Extra rules, fault kinds and other features contributed by the scenario's nodes. */
  readonly extension?: Extension | undefined;
  /** Does slow setup, such as migrations, ahead of the first run. It doesn't count toward a run's time limit. */
  prepare?(): void;
  /** Measures the system in a fault-free run and caches the result. Set if fault generation needs that data. */
  readonly learning?: Learning;
  /** Generates a plan without running anything. Call `learning.learn` first. */
  draw(streams: RandomStreams, purpose?: DrawPurpose): Plan;
  /** Like `draw`, but only generates `settings` and `inputs`, so it doesn't need `learning`. Default: calls `draw`. */
  drawSettings?(streams: RandomStreams): Pick<Plan, 'settings' | 'inputs'>;
  /**
   * Generates the plan for the `no-faults` seed, which campaigns run first. It only includes faults that are part of
   * every run. Default: the settings from `draw`, with no faults. Its workload may set its own pace, so pass `isTimed`
   * if you want to add faults at certain times.
   */
  drawWithoutFaults?(streams: RandomStreams, options?: { readonly isTimed: boolean }): Plan;
  /**
   * Returns the nodes, fault kinds and times that the fuzzer may use to add fault `rounds` to this plan, or undefined
   * if it may not add any.
   */
  roundScopeOf?(plan: Plan): RoundScope | undefined;
  /** Lists what the power losses in such rounds may leave of unsynced writes. Default: only `nothing`. */
  survivorsOf?(plan: Plan, scope: RoundScope): readonly Survivors[];
  /** Adds a final phase in which faults stop on some nodes, which must then make progress. Absent if unsupported. */
  readonly withLiveness?: ((plan: Plan, streams: RandomStreams) => Plan) | undefined;
  /**
   * Ways to simplify a plan, most aggressive first, such as using one client, three servers or no message loss. The
   * shrinker keeps each simplification if the run still fails. A simplified plan must satisfy everything that the
   * properties assume, although its faults may refer to nodes that were removed.
   */
  readonly simplifications?: readonly Simplification[];
  /**
   * Returns the earliest time at which a run can end and still have meaningful final checks. Without this method, the
   * shrinker never shortens a run that fails a final check.
   */
  earliestEndMicros?(plan: Plan): Micros;
  /** For scenarios with no fixed duration, returns the run's planned end time. A check can extend the run. */
  readonly plannedEndMicros?: ((plan: Plan) => Micros) | undefined;
  /** Returns the cluster and bounds for `barksim explore`. Absent if the scenario doesn't support that command. */
  exploreScope?(): ExploreScope;
  /** Builds the world specification for a plan. Throws if `bugId` is not in `bugs`. */
  build(plan: Plan, bugId?: string): WorldSpec;
  /** Creates the filter that redacts credentials from a run's output. Without it, nothing is redacted. */
  readonly createMask?: CreateMask;
}

/** The faults that a scenario declares. A campaign must test each entry. */
export interface DeclaredFaults {
  /**
   * Whether barksim generates random faults for the scenario. Faults that the scenario generates itself don't count.
   */
  readonly isDrawn: boolean;
  /** The fault kinds that the scenario asks for by name. */
  readonly kinds: readonly string[];
  /** The faults that the scenario lists explicitly. They come first in every plan. */
  readonly written: readonly Fault[];
  readonly roles: readonly string[];
}

/** Names each handwritten fault for use in `rules.disable`, such as `crash #2` for the second crash. */
export function namesOfWritten(written: readonly Fault[]): string[] {
  return written.map(
    ({ kind }, at) => `${kind} #${written.slice(0, at + 1).filter((each) => each.kind === kind).length}`,
  );
}

/**
 * Measures a scenario in a fault-free run, the profiling run, and caches the result. That run is the `no-faults` seed,
 * unless the scenario has faults that are part of every run. All copies of a scenario share this object.
 */
export interface Learning {
  /** The cached profile, or undefined until `learn` computes it. You can also assign one from another thread. */
  profile: Profile | undefined;
  /** Computes `profile` if it is needed and missing. `hasFaults` says whether the upcoming run has random faults. */
  learn(hasFaults?: boolean): void;
  /**
   * Runs the `no-faults` seed, computes `profile` from it, and returns its report. Does nothing if `profile` is known
   * or not needed, or if the profiling run is a different one.
   */
  learnInFirstRun(options: Pick<RunOptions, 'watchesFields'>): RunReport | undefined;
  /** Repeats the run that `profile` came from. If the run differs, later commands won't reuse `profile`. */
  repeatProfilingRun(): RunReport;
}

/** The result of a fault-free profiling run, as plain JSON. Scenarios add their own private fields. */
export interface Profile {
  readonly profilingRun: Pick<RunReport, 'events' | 'fingerprint'>;
  /** Whether that run left out the scenario's checks. */
  readonly skipsChecks?: boolean;
}

/** Removes a plan's server recordings, so that the run uses the real servers. */
export function withoutServerRecordings({ serverRecordings: _recordings, ...plan }: Plan): Plan {
  return plan;
}

/**
 * A plugin for the engine and tools, with the extra rules, fault kinds and hooks that nodes such as Node.js processes
 * need. Each scenario carries its own extension, so importing a module can never change a run. See `extension-types.ts`
 * for the related types.
 */
export interface Extension {
  /** The names of the built-in rules that the extension adds. */
  readonly rules: readonly Rule[];
  readonly severities?: Severities;
  readonly faultKinds: readonly ProgramFaultKind[];
  /** Schemas for the extension's plan fields, keyed by field name. Used to validate plans read from files. */
  readonly planFields: Readonly<Record<string, Schema>>;
  readonly obligations?: Obligations;
  /** Repeats the fault-free run while deliberately breaking the system. Returns warnings if the checks don't notice. */
  findBlindChecks?(
    scenario: Scenario,
    report: RunReport,
    runAgain: Parameters<RunObligations>[1],
  ): readonly RuleFinding[];
  /** Whether nodes routinely print this kind of log line even without faults. See `kindOfLine`. */
  isUsualLine?(plan: Plan, kind: string): boolean;
  readonly work?: PlannedWork | undefined;
  readonly namedSeeds?: NamedSeeds | undefined;
}

/** Named seeds, each of which identifies a systematically chosen test case instead of a random plan. */
export interface NamedSeeds {
  /** The first seed's name. Names have the form `word-number`. */
  readonly first: string;
  /** Returns all the seeds, in the order in which they run. */
  list(scenario: Scenario, run: RunPlan): NamedGroup[];
  /** Runs the test case that a seed names. Returns undefined if the seed doesn't name a test case. */
  search(scenario: Scenario, seed: string, run?: RunPlan): RunReport | undefined;
  /** Recomputes the expected results that are embedded in a saved plan, using the current code. */
  renew(scenario: Scenario, plan: Plan): Plan;
}

/** Test cases that should run together because they reuse each other's results. */
export interface NamedGroup {
  readonly seeds: readonly string[];
  /**
   * Whether these seeds run before a campaign's ordinary numbered seeds, after them, or not at all (`deferred`). A
   * campaign with a time budget ignores this and runs all such groups first, then numbered ones until time runs out.
   */
  readonly turn: 'before' | 'after' | 'deferred';
}

/** Runs a plan under the campaign's time limit. The campaign passes this to the `NamedSeeds` methods. */
export type RunPlan = (scenario: Scenario, plan: Plan) => RunReport;

/** Functions that list what a campaign must test in order to pass. They may omit anything already tested. */
export interface Obligations {
  /**
   * Functions that list what the fault-free run failed to test. Only the first one that finds anything is reported,
   * because later problems tend to be consequences.
   */
  readonly ofFirstRun: readonly RunObligations[];
  /** The `ofFirstRun` rules that need a slow extra run. A campaign saves them for last, and skips them if it fails. */
  readonly slow?: readonly RunObligations[];
  /**
   * Lists what a run with faults failed to test. The faults may be to blame, so if anything is listed, the verdict is
   * based on the fault-free run instead.
   */
  ofRunWithFaults?(report: RunReport): readonly Obligation[];
  /** Lists what a whole campaign left untested, given the counts summed over all its runs. */
  ofCampaign(tested: Tested): readonly Obligation[];
}

/** Lists what a passing, fault-free run should have tested. `runAgain` repeats the run with extra options. */
export type RunObligations = (
  report: RunReport,
  runAgain: (options: RunOptions) => RunReport,
  scenario: Scenario,
) => readonly Obligation[];

/** Gives the shrinker access to a plan's workload steps, so that it can remove or reschedule them. */
export interface PlannedWork<Item extends WorkItem = WorkItem> {
  /** The name of the node that runs the workload steps. */
  readonly node: string;
  /** Returns the plan's workload steps in chronological order. */
  itemsOf(plan: Plan): readonly Item[];
  /** Returns the plan fields to override in order to run `items` as the workload. */
  replaceItems(plan: Plan, items: readonly Item[]): Partial<Plan>;
  /** Returns measures of a workload's complexity, most important first. Smaller is simpler. */
  sizesOf(items: readonly Item[]): readonly number[];
  /** Yields workloads with all steps of one kind removed. */
  removeCategories(items: readonly Item[]): SimplerItems<Item>;
  /** Yields workloads in which individual steps are simplified rather than removed. */
  simplify(items: readonly Item[]): SimplerItems<Item>;
  /** Returns copies of the workload with steps moved to run concurrently, which may fail even without faults. */
  overlap(items: readonly Item[]): readonly (readonly Item[])[];
}

export interface WorkItem {
  readonly atMicros: Micros;
}

/** Yields simpler lists of workload steps for the shrinker, and is told after each one whether the run still fails. */
export type SimplerItems<Item> = Generator<readonly Item[], void, boolean>;
