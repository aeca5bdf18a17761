/** The faults of a scenario: kinds that each run draws from its seed, and faults that every run has. */
import {
  checkName,
  ContractError,
  FAULT_KINDS,
  faultProblem,
  findFaultDefinition,
  SECOND,
  sortFaultKinds,
  type DrawPurpose,
  type Fault,
  type FaultBudget,
  type FaultKind,
  type Micros,
  type NodeId,
  type Plan,
  type ProgramFaultKind,
  type RandomStreams,
  type Simplification,
} from '@barksim/sim-core';
import { toMicros, type Duration } from './duration.ts';
import type { Cluster } from './groups.ts';
import type { Role } from './node-view.ts';
import type { PerRun } from './per-run.ts';
import { BUILT_IN_KINDS, withGenerator } from './random-faults/kinds/built-in.ts';
import { hasFeature } from './random-faults/kinds/drawing.ts';
import type { DrawableKind } from './random-faults/kinds/generator.ts';
import type { ActivityProfile } from './random-faults/profile.ts';
import type { AllowedFaults, FaultSteering } from './random-faults/steering.ts';
import { DEFAULT_FAULTS } from './random-faults/default-faults.ts';
import { failoverMicrosFor } from './random-faults/failovers.ts';
import { findUnsupportedTarget, supportsFault } from './random-faults/fault-support.ts';
import type { FaultTargets } from './random-faults/fault-targets.ts';

/** Kinds of faults to draw, faults that every run has, `common` for the default ones, or `all` for the whole swarm. */
export type FaultChoice<Name extends string = string, Views = any, Settings = any> =
  | 'common'
  | 'all'
  | readonly (FaultKind | Fault)[]
  | FaultOptions<Name, Views, Settings>;

/** Which faults to draw, for which nodes, how many at most, and until when. */
export interface FaultOptions<Name extends string = string, Views = any, Settings = any> {
  /**
   * `common`: common faults in production, such as crashes and partitions. `all`: all kinds that the nodes can have.
   * Default: `common`; with `draw`, none.
   */
  readonly kinds?: 'common' | 'all' | readonly (FaultKind | Fault)[];
  /** Kinds to leave out. */
  readonly except?: readonly FaultKind[];
  /**
   * The groups that crash, pause, and have faults of clocks and disks. Default: all groups except stubs. The
   * clients of `createClient` are spared too without `kinds`, and always by faults of disks.
   */
  readonly on?: readonly Name[];
  /** The damage that the system promises to survive. */
  readonly atMost?: FaultLimits;
  /** Timeouts of the protocol. Many faults last about as long. Default: learned from a run without faults. */
  readonly timeouts?: readonly Duration[];
  /** The time by which all faults have ended, or null if they never end. Default: after three fifths of the run. */
  readonly until?: PerRun<Duration | null, NoInfer<Settings>>;
  /** Limits the damage of faults, if `atMost` cannot say it. A fault that exceeds the budget does not start. */
  readonly budget?: PerRun<FaultBudget, NoInfer<Settings>>;
  /** Finds nodes by what they do, such as the leader. Faults then often affect them. */
  readonly roles?: Readonly<Record<string, Role<Views, NoInfer<Settings>>>>;
  /**
   * Draws faults of your own, in addition to `kinds`. It returns a list, or `{ settings, faults, triggers }`. barksim
   * then never changes the number of nodes by itself: see `simplifications`.
   */
  readonly draw?: (
    streams: RandomStreams,
    settings: NoInfer<Settings>,
    purpose: DrawPurpose,
  ) => readonly Fault[] | DrawnRun<Settings>;
  /** More ways for the shrinker to simplify a run, boldest first. All checks must apply to the simpler plan. */
  readonly simplifications?: readonly Simplification<NoInfer<Settings>>[];
}

/** The damage that the system promises to survive. */
export interface FaultLimits {
  /**
   * Maximum number of servers that may lose or corrupt durable data in a run. Default: none, or a minority if `kinds`
   * names such a fault.
   */
  readonly damaged?: number;
  /**
   * Maximum number of servers that may be down, paused or cut off at the same time. They get a second to recover before
   * the next fault. Default: no limit.
   */
  readonly impaired?: number;
}

/** Explains an unknown name, because services have more faults and rules than state machines. */
export const WITHOUT_SERVICES = '; a scenario with a nodeProcess() has more';

const RECOVERY_MICROS: Micros = SECOND;

/** Partitions lose messages too. */
const LOSES_MESSAGES: readonly FaultKind[] = ['loss', 'corruption', 'crash', 'kill', 'correlated-crash', 'call-fault'];

/** Returns the long form of the option `faults`. */
export function readFaultOptions(choice: FaultChoice = {}): FaultOptions {
  const options: FaultOptions = typeof choice === 'string' || 'length' in choice ? { kinds: choice } : choice;
  return { ...options, kinds: options.kinds ?? (options.draw === undefined ? 'common' : []) };
}

/** An extension, as far as drawn faults depend on it. */
export interface FaultExtension {
  readonly faultKinds: readonly ProgramFaultKind[];
  readonly steering: FaultSteering;
  /** Returns what else faults need to know about the cluster. */
  findTargets(cluster: Cluster): Partial<FaultTargets>;
}

export class FaultPlan implements AllowedFaults {
  readonly on: readonly string[] | undefined;
  /** The faults that every run has. */
  readonly fixed: readonly Fault[];
  /** Whether the scenario leaves the kinds to barksim. */
  readonly isDefault: boolean;
  /** Undefined for all kinds. */
  readonly #named: readonly FaultKind[] | undefined;
  readonly #except: readonly FaultKind[];
  /** Finding it may need the settings of a run. */
  readonly #extension: () => FaultExtension | undefined;
  readonly #hasCommonFaults: boolean;
  readonly #limits: FaultLimits;
  readonly #timeouts: readonly Micros[] | undefined;

  /** Throws ContractError if the options contradict each other. `ofKit` replaces the common faults. */
  constructor(
    options: FaultOptions,
    ofKit: readonly FaultKind[] | undefined,
    extension: () => FaultExtension | undefined,
  ) {
    this.#extension = extension;
    const { kinds: given = 'common', except = [], on, atMost = {}, timeouts } = options;
    this.isDefault = given === 'common';
    this.#hasCommonFaults = this.isDefault && ofKit === undefined;
    const kinds = given === 'common' ? (ofKit ?? DEFAULT_FAULTS) : given;
    const listed: readonly (FaultKind | Fault)[] | undefined = kinds === 'all' ? undefined : kinds;
    this.#named = listed?.filter((kind) => typeof kind === 'string');
    this.#except = except;
    const both = this.isDefault ? undefined : except.find((kind) => this.#named?.includes(kind));
    if (both !== undefined)
      throw new ContractError(`'${both}' is in \`faults.kinds\` and in \`faults.except\`: expected it in one of them`);
    if (!this.isDrawn && except.length > 0)
      throw new ContractError(
        "`faults.except` has no effect, because no kinds are drawn: expected `kinds: 'common'` beside it",
      );
    if (!this.isDrawn && timeouts !== undefined)
      throw new ContractError(
        "`faults.timeouts` has no effect, because no kinds are drawn: expected `kinds: 'common'` beside it",
      );
    this.fixed = listed?.filter((kind) => typeof kind === 'object') ?? [];
    this.#limits = atMost;
    this.on = on;
    this.#timeouts = timeouts?.map((timeout) => toMicros(timeout, 'timeout of `faults`'));
  }

  /** All kinds that the scenario knows, in the order in which swarms draw them. */
  get definitions(): readonly DrawableKind[] {
    const added = this.#extension()?.faultKinds.map(withGenerator);
    return added === undefined ? BUILT_IN_KINDS : sortFaultKinds<DrawableKind>([...BUILT_IN_KINDS, ...added]);
  }

  get steering(): FaultSteering | undefined {
    return this.#extension()?.steering;
  }

  /** Whether `atMost` limits the number of impaired servers. */
  get limitsImpairment(): boolean {
    return this.#limits.impaired !== undefined;
  }

  /** Whether `except` names this kind. */
  excludes(kind: FaultKind): boolean {
    return this.#except.includes(kind);
  }

  /** Throws ContractError if a kind is unknown, or a listed fault is invalid. */
  checkKinds(): void {
    const known = this.definitions.map(({ kind }) => kind);
    const remark = this.#extension() === undefined ? WITHOUT_SERVICES : '';
    for (const kind of [...(this.#named ?? []), ...this.#except]) checkName(kind, known, `fault '${kind}'`, remark);
    for (const [position, fault] of this.fixed.entries()) {
      const problem = faultProblem(fault, `faults[${position}]`, { extension: this.#extension() });
      if (problem !== undefined) throw new ContractError(problem);
    }
  }

  /** Throws ContractError if a target does not support its fault, or if no node supports a named kind. */
  checkSupport(cluster: Cluster, faults: readonly Fault[]): void {
    if (cluster.nodeKinds.every(({ unsupportedFaults }) => unsupportedFaults === undefined)) return;
    const { names } = cluster.roster;
    for (const fault of faults) {
      const node = findUnsupportedTarget(cluster, fault, names);
      if (node !== undefined) throw unsupported(fault.kind, names[node]!);
    }
    const servers = cluster.serversByGroup(this.on).flat();
    if (!this.namesKinds || servers.length === 0) return;
    const kind = this.#named!.find((each) => !servers.some((id) => supportsFault(cluster, id, each)));
    if (kind !== undefined) throw unsupported(kind, servers.map((id) => names[id]).join(', '));
  }

  /** Throws ContractError if a named kind needs a sort of node that the cluster lacks. */
  checkNeeds(cluster: Cluster): void {
    for (const { kind, needs, summary } of this.definitions)
      if (needs !== undefined && this.namedKinds.includes(kind as FaultKind) && !hasFeature(cluster, needs))
        throw new ContractError(
          `no node can have the fault '${kind}' (${summary}): expected a node that it affects, or other \`faults\``,
        );
  }

  /** The smallest number of servers for which the limits make sense: a majority is never affected. */
  get leastServers(): number {
    const { damaged = 0, impaired = 0 } = this.#limits;
    return Math.max(3, 2 * Math.max(damaged, impaired) + 1);
  }

  /** The kinds that the scenario itself names. */
  get namedKinds(): readonly FaultKind[] {
    return this.namesKinds ? this.#named! : [];
  }

  /** Whether runs draw faults, so that timeouts matter. */
  get isDrawn(): boolean {
    return this.#named === undefined || this.#named.length > 0;
  }

  /** Whether faults depend on all that the nodes do without them, and not only on their timeouts. */
  get learnsFromWholeRun(): boolean {
    return !this.namesKinds || this.draws('call-fault');
  }

  /** Whether the scenario lists its kinds, instead of taking `common` or `all`. */
  get namesKinds(): boolean {
    return this.#named !== undefined && !this.isDefault;
  }

  /** Whether runs can have faults of this kind. */
  allows(kind: FaultKind): boolean {
    if (this.#except.includes(kind)) return false;
    return this.#isNamed(kind) || this.fixed.some((fault) => fault.kind === kind);
  }

  /**
   * Whether a kit may draw faults of this kind. It knows better than the defaults which kinds its protocol survives.
   */
  allowsInKit(kind: FaultKind): boolean {
    return !this.#except.includes(kind) && (this.isDefault || (this.#named?.includes(kind) ?? true));
  }

  /** Whether faults can lose messages. */
  get losesMessages(): boolean {
    return FAULT_KINDS.some(
      (kind) =>
        this.allows(kind) && (LOSES_MESSAGES.includes(kind) || findFaultDefinition(kind)?.family === 'partitions'),
    );
  }

  /** Returns the nodes that the faults affect. */
  targetsIn(cluster: Cluster): ReturnType<Cluster['faultTargets']> & Pick<FaultTargets, 'peers'> {
    const on = this.on ?? (this.isDefault ? cluster.serverGroups : undefined);
    return { ...cluster.faultTargets(on), ...this.#extension()?.findTargets(cluster) };
  }

  /**
   * The time that the faults of a run with failovers need. A profiling run cannot see the timeouts of a real server.
   */
  get failoverMicros(): Micros {
    return failoverMicrosFor(this.#timeouts);
  }

  /** The timeouts that the scenario names, or else the learned ones. */
  timeoutsOf(profile: Pick<ActivityProfile, 'timeouts'>): readonly Micros[] {
    return this.#timeouts ?? profile.timeouts;
  }

  /** The timeouts that the scenario names, or else all learned timers. */
  timersOf(profile: ActivityProfile): readonly Micros[] {
    return this.#timeouts ?? profile.timers;
  }

  /** The timeouts, about as long as which many faults last. */
  decisiveMicros({ durationMicros }: FaultTargets, profile: ActivityProfile): readonly Micros[] {
    return this.#timeouts ?? profile.timeouts.map((timeout) => Math.min(timeout, durationMicros));
  }

  /** Whether runs draw faults of this kind. */
  draws(kind: FaultKind): boolean {
    return !this.#except.includes(kind) && this.#isNamed(kind);
  }

  /** The kinds that an extension adds are among the common faults. */
  #isNamed(kind: FaultKind): boolean {
    if (this.#named?.includes(kind) ?? true) return true;
    return this.#hasCommonFaults && this.#extension()?.faultKinds.some((added) => added.kind === kind) === true;
  }

  budget(servers: readonly NodeId[]): FaultBudget {
    const { damaged, impaired } = this.#limits;
    return {
      limits: [
        // Faults that the scenario itself lists or draws are meant to happen.
        ...(this.isDrawn || damaged !== undefined ? [{ nodes: servers, mostDamaged: this.mostDamaged(servers) }] : []),
        ...(impaired === undefined
          ? []
          : [{ nodes: servers, mostImpaired: impaired, recoveryMicros: RECOVERY_MICROS }]),
      ],
    };
  }

  /** The number of servers that may lose durable data. */
  mostDamaged(servers: readonly NodeId[]): number {
    const isNamed = this.#named?.some(damagesDisks) === true;
    return this.#limits.damaged ?? (isNamed ? (servers.length - 1) >> 1 : 0);
  }
}

function unsupported(kind: string, nodes: string): ContractError {
  return new ContractError(
    `barksim cannot simulate the fault '${kind}' for ${nodes}: expected another node or fault, such as 'crash'`,
  );
}

/** Whether every fault of this kind may lose or corrupt durable data. */
function damagesDisks(kind: FaultKind): boolean {
  return findFaultDefinition(kind)?.damagesDurable?.({}) === true;
}

/** The long form of the result of `faults.draw`. Its `settings` replace those of the option `settings`. */
export interface DrawnRun<Settings> extends Pick<
  Plan<Settings>,
  'settings' | 'faults' | 'triggers' | 'inputs' | 'onlyHarm'
> {
  /** Whether the checks expect these faults, as in a script. The seed `no-faults` then has them too. Default: false. */
  readonly requiresFaults?: boolean;
}
