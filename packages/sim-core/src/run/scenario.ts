/**
 * Scenarios. A scenario describes a cluster, its clients, its faults and its properties.
 *
 * 1. `draw` makes all random choices before the run, and returns them as plain data: the plan.
 * 2. `build` turns a plan into the specification of a world.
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
import type { NodeKind } from '../contract/node-kind.ts';
import type { FindingPolicy, RuleFinding, Severities } from '../properties/findings.ts';
import type { Obligation } from '../properties/obligation.ts';
import type { Harms } from '../properties/harm.ts';
import type { LivenessPhase } from '../properties/liveness.ts';
import type { WorldView } from '../properties/observer.ts';
import type { DisabledRule, Rule } from '../properties/rules.ts';
import type { Tested } from '../properties/tested.ts';
import type { RandomStreams } from '../random/seeded-streams.ts';
import type { NodeInput, Schedule } from '../capture/capture.ts';
import type { RunOptions, RunReport } from './run.ts';
import type { Micros } from '../values/time.ts';
import type { CreateMask } from '../trace/secrets.ts';
import type { Schema } from '../validation/schema.ts';

/** The random choices made before a run. Plain JSON. */
export interface Plan<Settings = any> extends AddedPlanFields {
  /** Settings of the scenario, such as cluster size, timeouts, network and workload. */
  readonly settings: Settings;
  readonly faults: readonly Fault[];
  /** Add faults during the run. The plan of its report has those faults instead, and `drawn`. */
  readonly triggers?: readonly Trigger[];
  /** Add faults during the run too. A plan has either triggers or rounds. */
  readonly rounds?: Rounds;
  /** What was drawn and has led to `faults`. It does not change the run. The shrinker starts from it. */
  readonly drawn?: {
    readonly faults: readonly Fault[];
    readonly triggers: readonly Trigger[];
    readonly rounds?: Rounds;
  };
  /** The mix of operations of the ready-made clients. Default: about as many reads as writes, at an even pace. */
  readonly clientMix?: ClientMix;
  /** Set if the run checks only the properties whose violation is harm. */
  readonly onlyHarm?: boolean;
  /** The number of nodes of groups that are smaller than in the scenario. Set by the shrinker. */
  readonly nodeCounts?: Readonly<Record<string, number>>;
  /** The time by which all faults have ended, if it is not that of the scenario. The shrinker sets it too. */
  readonly faultsEndMicros?: Micros;
  /** The title of the violation that the run reports first, if it has several. It does not change the run. */
  readonly focus?: string;
  /**
   * The messages that belong to long exchanges even without faults, such as `follower fetch`. Absent if no
   * profiling run stands for the run. For the rule `run/exchanges-end`.
   */
  readonly busyRoutes?: readonly string[];
  /** Set for the seed `no-faults`. */
  readonly drawsNoFaults?: boolean;
  /**
   * Replaces the seed of the run. Set if the plan is compared with other runs of this seed, and has their results. These
   * would not fit a changed plan, so it is not shrunk.
   */
  readonly sharedSeed?: string;
  /** Set for `barksim explore`, whose checks see states in no order. */
  readonly isExplored?: boolean;
  /** Set for the one run that notices which fields of states the conditions read in vain. */
  readonly watchesFields?: boolean;
  /**
   * Whether the run leaves out the scenario's `checks`. Built-in rules and the programs' own assertions still apply.
   */
  readonly skipsChecks?: boolean;
  /** Liveness phase at the end of the run. Most runs have none. */
  readonly liveness?: LivenessPhase;
  /** Outcomes that are decided instead of random. Added by the shrinker, or by hand. */
  readonly interventions?: readonly Intervention[];
  /** From some time on, all random numbers come from another seed. Shows what else could have happened. */
  readonly reseed?: Reseed;
  /** Work that the nodes of a real cluster got from outside. */
  readonly inputs?: readonly NodeInput[];
  /** The events of a real cluster. The run repeats them exactly, and its seed has no effect. */
  readonly schedule?: Schedule;
  /** The replies of real servers, by node. Only a failure has them. They stand in for the servers while the run is the same. */
  readonly serverRecordings?: Readonly<Record<string, string>>;
}

/** The purpose of the run that a plan is drawn for. */
export interface DrawPurpose {
  /** Whether a search for harm draws the plan, which then needs no quiet time for checks of progress. */
  readonly onlyHarm: boolean;
}

/** The mix of operations of the ready-made clients in one run. */
export interface ClientMix {
  /** Probability that an operation is a read, in parts per million. */
  readonly readPpm: number;
  /** The mean number of operations between two pauses. */
  readonly burstLength: number;
  /** Whether clients avoid blind overwrites, which would hide that an earlier write is lost. */
  readonly onlyAppends: boolean;
}

/** A known bug that a scenario can contain on request. */
export interface PlantedBug {
  /** Id in the list of known bugs, such as `R1` or `B47`. */
  readonly id: string;
  /** Describes the buggy behavior in one line. */
  readonly summary: string;
  /** Where the bug occurred. */
  readonly source: string;
  /** The first violation must be one of these properties. */
  readonly expectedProperties: readonly string[];
  /** Names of the rules that the bug replaces. Empty if it wraps the program instead. */
  readonly replaces: readonly string[];
  /** Faults and features that the bug needs to show. Empty if it needs none. */
  readonly needs: readonly string[];
}

/**
 * Returns a simpler plan, or undefined if the plan cannot be simplified in this way. `failedAtMicros` is the virtual time
 * of the violation.
 */
export type Simplification<Settings = any> = (
  plan: Plan<Settings>,
  failedAtMicros: Micros,
) => Plan<Settings> | undefined;

/** Limits of a search through all runs of a small cluster. */
export interface ExploreBounds {
  /** Maximum number of messages in flight at the same time. */
  readonly messages: number;
  /** Maximum number of timers that fire in a run. */
  readonly timers: number;
  /** Maximum number of crashes in a run. */
  readonly crashes: number;
  /** Maximum number of messages that arrive twice in a run. */
  readonly duplicates: number;
  /** Maximum number of operations that clients invoke in a run. */
  readonly operations: number;
}

/** The small cluster that `barksim explore` searches. */
export interface ExploreScope {
  /** Its faults are not used. */
  readonly plan: Plan;
  readonly bounds: Partial<ExploreBounds>;
  /** The nodes that may crash. */
  readonly servers: readonly NodeId[];
  /** Whether messages may be lost. If not, the search does not continue where more messages are in flight than allowed. */
  readonly losesMessages: boolean;
  /** Groups of interchangeable nodes. Default: none. */
  readonly symmetric?: readonly (readonly NodeId[])[];
  /** Whether handlers may depend on clocks, which stand still. Default: the search refuses such handlers. */
  readonly stopsClocks?: boolean;
  /** The search does not continue from a state for which this returns false. Default: from all states. */
  isWithin?(view: WorldView): boolean;
  /** Returns the part of a node's state that matters. States that differ only in other parts are searched once. */
  relevantState?(node: NodeId, state: unknown): unknown;
}

/** A cluster with its faults and properties, as `defineScenario` returns it. */
export interface Scenario extends FindingPolicy {
  /** `family/name`, as on the command line. */
  readonly name: string;
  /** The first line of the description, for lists. */
  readonly summary: string;
  /** Describes the workload, the checks and the origin of the scenario in a few sentences. */
  readonly description: string;
  /** The kinds of its nodes. Default: only state machines. */
  readonly nodeKinds?: readonly NodeKind[];
  /** False: runs never lose a message, so the shrinker does not lose any either. Default: true. */
  readonly losesMessages?: boolean;
  /** Default duration of a run. */
  readonly durationMicros: Micros;
  readonly bugs: readonly PlantedBug[];
  /** The properties whose violation is harm. All others are rules. Default: none. */
  readonly harms?: Harms;
  /** Coverage that a campaign of a few hundred seeds should reach: fault kinds and `sometimes` names. */
  readonly expectedCoverage: readonly string[];
  /** Default: no obligation concerns its faults. */
  readonly declaredFaults?: DeclaredFaults;
  /** Returns the file and line that define it, such as `shop.sim.ts:3`. */
  readonly locate?: () => string | undefined;
  /** Whether nodes are meant to record operations in the history. */
  readonly hasClients?: boolean;
  /** False if it lists no check, and its nodes bring none. Their handlers may still have some. Default: true. */
  readonly hasChecks?: boolean;
  /** Whether it has conditions, which get the states of its nodes. */
  readonly readsStates?: boolean;
  /** Built-in rules that do not apply. */
  readonly disabledRules?: readonly DisabledRule[];
  /** The additions of its nodes, such as rules and kinds of faults. */
  readonly extension?: Extension | undefined;
  /** Does slow work that a first run would otherwise do, such as a migration. The time limit of a run leaves it out. */
  prepare?(): void;
  /** Holds the profile, if plans may depend on a run without faults. */
  readonly learning?: Learning;
  /** Runs nothing. Call `learning.learn` first. */
  draw(streams: RandomStreams, purpose?: DrawPurpose): Plan;
  /** Draws only the settings and inputs, which needs no run. Default: those of `draw`. */
  drawSettings?(streams: RandomStreams): Pick<Plan, 'settings' | 'inputs'>;
  /**
   * Draws the plan of the seed `no-faults`, which campaigns run first. It has only the faults that every run has.
   * Default: the settings of `draw`, and no faults.
   */
  drawWithoutFaults?(streams: RandomStreams): Plan;
  /** Returns what rounds may do in a branch of a run with this plan, or undefined if the scenario allows none. */
  roundScopeOf?(plan: Plan): RoundScope | undefined;
  /** Adds a liveness phase to a plan that has none. Absent if the scenario does not support one. */
  readonly withLiveness?: ((plan: Plan, streams: RandomStreams) => Plan) | undefined;
  /**
   * Ways to simplify a plan, boldest first, such as one client, three servers or no loss. The shrinker keeps those after
   * which the run still fails. A simplified plan must satisfy all assumptions of the properties. Its faults may still name
   * nodes that it no longer has.
   */
  readonly simplifications?: readonly Simplification[];
  /**
   * The earliest time at which a run of this plan may end, so that the checks at the end are meaningful. Default: the
   * shrinker does not end a run earlier if such a check fails.
   */
  earliestEndMicros?(plan: Plan): Micros;
  /**
   * Set if runs have no fixed duration. Returns the time at which a run ends, unless a patient deadline needs overtime.
   */
  readonly plannedEndMicros?: ((plan: Plan) => Micros) | undefined;
  /** Absent if the scenario does not support `barksim explore`. */
  exploreScope?(): ExploreScope;
  /** Throws on a bug id that is not in `bugs`. */
  build(plan: Plan, bugId?: string): WorldSpec;
  /** Finds the credentials in what a run shows. Without it, nothing is masked. */
  readonly createMask?: CreateMask;
}

/** The faults that a scenario declares. A campaign must test each entry. */
export interface DeclaredFaults {
  /** Whether barksim draws faults for it. Faults that the scenario draws itself do not count. */
  readonly isDrawn: boolean;
  /** The kinds that it names. */
  readonly kinds: readonly string[];
  /** The faults that it has written out. Every plan starts with them. */
  readonly written: readonly Fault[];
  readonly roles: readonly string[];
}

/** Returns the names by which written faults are waived, such as `crash #2` for the second crash. */
export function namesOfWritten(written: readonly Fault[]): string[] {
  return written.map(
    ({ kind }, at) => `${kind} #${written.slice(0, at + 1).filter((each) => each.kind === kind).length}`,
  );
}

/** The profile of a scenario, and the way to check it. Copies of a scenario share this object. */
export interface Learning {
  /** Undefined until `learn` has needed it. Set it to the profile that another thread has learned. */
  profile: Profile | undefined;
  /** Sets `profile`, if it is missing and plans need it. `hasFaults` is false for the seed `no-faults`. Default: true. */
  learn(hasFaults?: boolean): void;
  /** Runs the profiling run again. `profile` stays as it is. */
  runProfiling(): Profile;
}

/**
 * The result of a profiling run: a run without faults. Plain JSON, with further fields that only the scenario reads.
 */
export interface Profile {
  readonly profilingRun: Pick<RunReport, 'events' | 'fingerprint'>;
}

/** Returns the plan for a run that asks the real servers. */
export function withoutServerRecordings({ serverRecordings: _recordings, ...plan }: Plan): Plan {
  return plan;
}

/**
 * The additions of a scenario's nodes to the engine and the tools, which know no protocol. Each scenario has its own, so no
 * import changes a run. `extension-types.ts` has the types.
 */
export interface Extension {
  /** The names of its built-in rules. */
  readonly rules: readonly Rule[];
  readonly severities?: Severities;
  /** Its kinds of faults. */
  readonly faultKinds: readonly ProgramFaultKind[];
  /** Checks its fields of a plan that comes from a file, by their names. */
  readonly planFields: Readonly<Record<string, Schema>>;
  readonly obligations?: Obligations;
  /** Damages the system in a repetition of the run without faults. Returns warnings if the checks do not notice. */
  findBlindChecks?(
    scenario: Scenario,
    report: RunReport,
    runAgain: Parameters<RunObligations>[1],
  ): readonly RuleFinding[];
  /** Whether nodes print lines of this kind all the time, also without faults. See `kindOfLine`. */
  isUsualLine?(plan: Plan, kind: string): boolean;
  readonly work?: PlannedWork | undefined;
  readonly namedSeeds?: NamedSeeds | undefined;
}

/** Seeds with names instead of numbers. Their plans are not drawn: a search through other runs finds them. */
export interface NamedSeeds {
  /** The first of the seeds. Each name is a word, a hyphen and a number. */
  readonly first: string;
  /** Returns all the seeds, in the order in which they run. */
  list(scenario: Scenario, run: RunPlan): NamedGroup[];
  /** Returns the run that the search has found, as its plan gives it without options. Undefined for any other seed. */
  search(scenario: Scenario, seed: string, run?: RunPlan): RunReport | undefined;
  /** Returns a plan that has a `sharedSeed`, with the results that the other runs have in the current code. */
  renew(scenario: Scenario, plan: Plan): Plan;
}

/** Named seeds whose searches share runs. */
export interface NamedGroup {
  readonly seeds: readonly string[];
  /**
   * Whether a campaign runs them before its numbered seeds, after them, or not at all. With a time budget, it runs all
   * groups first, because the numbered seeds take whatever time is left.
   */
  readonly turn: 'before' | 'after' | 'deferred';
}

/** Executes one run of a search, within the limits of the campaign. */
export type RunPlan = (scenario: Scenario, plan: Plan) => RunReport;

/** The sources of obligations. A source may leave out those that are met. */
export interface Obligations {
  /** Judge the run without faults. The first source with a gap decides, because later ones would repeat its consequences. */
  readonly ofFirstRun: readonly RunObligations[];
  /** Judges a single run with faults. They may explain a gap, so the run without faults then decides. */
  ofRunWithFaults?(report: RunReport): readonly Obligation[];
  /** Judges the counts of all runs of a campaign. */
  ofCampaign(tested: Tested): readonly Obligation[];
}

/** Judges a run that had neither faults nor a violation. `runAgain` repeats it with further options. */
export type RunObligations = (
  report: RunReport,
  runAgain: (options: RunOptions) => RunReport,
  scenario: Scenario,
) => readonly Obligation[];

/** A list in the plan of what one node does, and when. The shrinker removes any of its items, and moves them in time. */
export interface PlannedWork<Item extends WorkItem = WorkItem> {
  /** The name of that node. */
  readonly node: string;
  /** Returns the items in the order of their times. */
  itemsOf(plan: Plan): readonly Item[];
  /** Returns the change of a plan that replaces its items. */
  replaceItems(plan: Plan, items: readonly Item[]): Partial<Plan>;
  /** Returns what a reader counts, the most important first. Smaller is simpler. */
  sizesOf(items: readonly Item[]): readonly number[];
  /** Removes whole sorts of items. The shrinker tries this before it removes faults. */
  removeSorts(items: readonly Item[]): SimplerItems<Item>;
  /** Simplifies the items that cannot be removed. */
  simplify(items: readonly Item[]): SimplerItems<Item>;
  /** Returns lists whose items overlap in time. One of them may fail without any fault. */
  overlap(items: readonly Item[]): readonly (readonly Item[])[];
}

export interface WorkItem {
  readonly atMicros: Micros;
}

/** Yields simpler lists, and receives whether the run still fails with each. */
export type SimplerItems<Item> = Generator<readonly Item[], void, boolean>;
