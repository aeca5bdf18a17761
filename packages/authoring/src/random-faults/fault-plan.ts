/** A scenario's faults: the kinds that each run draws from its seed, and the fixed faults that occur in every run. */
import {
  checkName,
  ContractError,
  FAULT_KINDS,
  faultProblem,
  findFaultDefinition,
  parseMicros,
  SECOND,
  sortFaultKinds,
  type Fault,
  type FaultBudget,
  type FaultKind,
  type Micros,
  type NodeId,
  type ProgramFaultKind,
} from '@barksim/sim-core';
import { toMicros } from '../duration.ts';
import type { FaultLimits, FaultOptions } from '../faults.ts';
import type { ClockLimits } from './clock-limits.ts';
import { DEFAULT_FAULTS } from './default-faults.ts';
import { failoverMicrosFor } from './failovers.ts';
import type { FaultTargets } from './fault-targets.ts';
import { BUILT_IN_KINDS, withGenerator } from './kinds/built-in.ts';
import type { DrawableKind } from './kinds/generator.ts';
import type { ActivityProfile } from './profile.ts';
import type { FaultSteering } from './steering.ts';

const DEFAULT_KINDS = DEFAULT_FAULTS.map(({ kind }) => kind);

/** A hint for "unknown name" errors, because services support more faults and rules than state machines. */
export const WITHOUT_SERVICES = '; more are available in scenarios with a nodeProcess()';

const RECOVERY_MICROS: Micros = SECOND;

/** The fault kinds, other than partitions, that can lose messages. */
const LOSES_MESSAGES: readonly FaultKind[] = ['loss', 'corruption', 'crash', 'kill', 'call-fault'];

/** The parts of an extension that affect how faults are drawn. */
export interface FaultExtension {
  readonly faultKinds: readonly ProgramFaultKind[];
  readonly steering: FaultSteering;
}

export class FaultPlan {
  readonly on: readonly string[] | undefined;
  /** The faults that occur in every run. */
  readonly fixed: readonly Fault[];
  /** Whether the scenario uses the default fault kinds. */
  readonly isDefault: boolean;
  /** Whether the scenario's file system keeps writes in order. */
  readonly hasOrderedWrites: boolean;
  /** Whether random faults spare each node's first boot. */
  readonly hasAtomicFirstBoot: boolean;
  /** Whether a check such as `raftKit` adds faults of its own. */
  readonly hasKit: boolean;
  /** Whether the scenario has a `faults` option that says more than the default. */
  readonly hasOptions: boolean;
  readonly clockLimits: ClockLimits;
  /** The option that may veto a fault, such as one that takes down too many servers, if any. */
  readonly limitOption: 'atMost' | 'budget' | undefined;
  /** Whether that option may limit how many servers are down, paused or cut off at the same time. */
  readonly limitsImpairment: boolean;
  /** The kinds to draw. Undefined means all kinds. */
  readonly #named: readonly FaultKind[] | undefined;
  readonly #except: readonly FaultKind[];
  /** Looked up lazily, because finding the extension may require a run's settings. */
  readonly #extension: () => FaultExtension | undefined;
  readonly #limits: FaultLimits;
  readonly #timeouts: readonly Micros[] | undefined;

  /** Throws ContractError if the options conflict. A kit removes the faults that it can't survive from `common`. */
  constructor(
    options: FaultOptions,
    kit: { survives(kind: FaultKind): boolean } | undefined,
    extension: () => FaultExtension | undefined,
  ) {
    this.#extension = extension;
    this.hasKit = kit !== undefined;
    this.hasOptions = Object.keys(options).length > 1 || options.kinds !== 'common';
    const { kinds: given = 'common', except = [], on, atMost = {}, timeouts } = options;
    this.isDefault = given === 'common';
    const kinds = given === 'common' ? DEFAULT_KINDS.filter((kind) => kit?.survives(kind) ?? true) : given;
    const listed: readonly (FaultKind | Fault)[] | undefined = kinds === 'all' ? undefined : kinds;
    this.#named = listed?.filter((kind) => typeof kind === 'string');
    const both = this.isDefault ? undefined : except.find((kind) => this.#named?.includes(kind));
    if (both !== undefined)
      throw new ContractError(`'${both}' is in both \`faults.kinds\` and \`faults.except\`: remove it from one`);
    if (!this.isDrawn && except.length > 0) throw needsKinds('faults.except');
    if (!this.isDrawn && timeouts !== undefined) throw needsKinds('faults.timeouts');
    this.hasAtomicFirstBoot = options.atomicFirstBoot ?? false;
    if (!this.isDrawn && this.hasAtomicFirstBoot) throw needsKinds('faults.atomicFirstBoot');
    this.hasOrderedWrites = options.orderedWrites ?? false;
    this.#except = atMost.lost === 0 ? [...except, 'lost-member'] : except;
    this.fixed = listed?.filter((kind) => typeof kind === 'object') ?? [];
    this.#limits = atMost;
    if (options.budget !== undefined && atMost.impaired !== undefined)
      throw new ContractError('`faults.budget` replaces `faults.atMost.impaired`: use `mostImpaired` in its `limits`');
    if (options.budget !== undefined) this.limitOption = 'budget';
    else this.limitOption = atMost.impaired === undefined ? undefined : 'atMost';
    this.limitsImpairment = atMost.impaired !== undefined || mayLimitImpairment(options);
    const { clockSkew, clockDriftPpm } = atMost;
    const skewMicros = clockSkew === undefined ? undefined : parseMicros(clockSkew === 0 ? '0s' : clockSkew);
    this.clockLimits = { skewMicros, driftPpm: clockDriftPpm };
    this.on = on;
    this.#timeouts = timeouts?.map((timeout) => toMicros(timeout, '`faults.timeouts`'));
  }

  /** All fault kinds available to the scenario, in the order in which random faults are generated. */
  get definitions(): readonly DrawableKind[] {
    const added = this.#extension()?.faultKinds.map(withGenerator);
    return added === undefined ? BUILT_IN_KINDS : sortFaultKinds<DrawableKind>([...BUILT_IN_KINDS, ...added]);
  }

  get steering(): FaultSteering | undefined {
    return this.#extension()?.steering;
  }

  /** Whether `atMost` allows a server to be down. */
  get allowsOutages(): boolean {
    return this.#limits.impaired !== 0;
  }

  get limitsClocks(): boolean {
    return (this.clockLimits.skewMicros ?? this.clockLimits.driftPpm) !== undefined;
  }

  /** How many of the user's servers may fail permanently. */
  get maxLost(): number {
    return this.#limits.lost ?? (this.namedKinds.includes('lost-member') ? 1 : 0);
  }

  excludes(kind: FaultKind): boolean {
    return this.#except.includes(kind);
  }

  /** Throws ContractError if a kind is unknown or a fixed fault is invalid. */
  checkKinds(): void {
    const known = this.definitions.map(({ kind }) => kind);
    const remark = this.#extension() === undefined ? WITHOUT_SERVICES : '';
    for (const kind of [...(this.#named ?? []), ...this.#except]) checkName(kind, known, `fault '${kind}'`, remark);
    for (const [position, fault] of this.fixed.entries()) {
      const problem = faultProblem(fault, `faults[${position}]`, { extension: this.#extension() });
      if (problem !== undefined) throw new ContractError(problem);
      if (fault.kind === 'call-fault' && fault.fromBoot === true && fault.at > 0)
        throw new ContractError(`faults[${position}] has \`fromBoot\`, but starts after the boot: set \`at\` to 0`);
    }
    this.#checkLimits();
  }

  /** Throws ContractError if a limit in `atMost` would be ignored. */
  #checkLimits(): void {
    const { skewMicros, driftPpm } = this.clockLimits;
    const limits: [name: string, isSet: boolean, kind: FaultKind][] = [
      ['lost', this.maxLost > 0, 'lost-member'],
      ['clockSkew', skewMicros !== undefined && !this.draws('clock-drift'), 'clock-step'],
      ['clockDriftPpm', driftPpm !== undefined, 'clock-drift'],
    ];
    const [name, , kind] = limits.find(([, isSet, needed]) => isSet && !this.draws(needed)) ?? [];
    if (name !== undefined)
      throw new ContractError(
        `\`faults.atMost.${name}\` has no effect without the fault '${kind}': enable that fault, or remove the limit`,
      );
    if ((this.#limits.lost ?? 0) > (this.#limits.impaired ?? Infinity))
      throw new ContractError('`faults.atMost.lost` exceeds `impaired`, but a lost server is impaired too: raise that');
    if (this.limitsClocks && this.namedKinds.includes('clock-jitter'))
      throw new ContractError("'clock-jitter' would exceed the clock limits in `faults.atMost`: remove one of them");
  }

  /** The smallest cluster in which a majority stays healthy under the `atMost` limits. At least 3. */
  get minServers(): number {
    const { damaged = 0, impaired = 0 } = this.#limits;
    return Math.max(3, 2 * Math.max(damaged, impaired, this.maxLost) + 1);
  }

  /** The kinds that the scenario lists explicitly. */
  get namedKinds(): readonly FaultKind[] {
    return this.namesKinds ? this.#named! : [];
  }

  /** Whether runs draw any random faults from `kinds`. */
  get isDrawn(): boolean {
    return this.#named === undefined || this.#named.length > 0;
  }

  /** Whether drawing faults requires a profile of all the nodes' activity, rather than just their timeouts. */
  get learnsFromWholeRun(): boolean {
    return !this.namesKinds || this.draws('call-fault');
  }

  /** Whether the scenario lists its fault kinds instead of using `common` or `all`. */
  get namesKinds(): boolean {
    return this.#named !== undefined && !this.isDefault;
  }

  /** Whether runs can have faults of this kind. */
  allows(kind: FaultKind): boolean {
    if (this.#except.includes(kind)) return false;
    return this.#isNamed(kind) || this.fixed.some((fault) => fault.kind === kind);
  }

  /**
   * Whether a protocol kit such as `raftKit` may inject this fault kind. With `kinds: 'common'`, a kit may inject any
   * kind that isn't listed in `except`.
   */
  allowsInKit(kind: FaultKind): boolean {
    return !this.#except.includes(kind) && (this.isDefault || (this.#named?.includes(kind) ?? true));
  }

  get losesMessages(): boolean {
    return FAULT_KINDS.some(
      (kind) =>
        this.allows(kind) && (LOSES_MESSAGES.includes(kind) || findFaultDefinition(kind)?.family === 'partitions'),
    );
  }

  /** The time to allow for failovers. Uses `faults.timeouts`, because profiling can't see a real server's timeouts. */
  get failoverMicros(): Micros {
    return failoverMicrosFor(this.#timeouts);
  }

  /** Returns `faults.timeouts` if it is set, and otherwise the timeouts measured in a fault-free run. */
  timeoutsOf(profile: Pick<ActivityProfile, 'timeouts'>): readonly Micros[] {
    return this.#timeouts ?? profile.timeouts;
  }

  /** Returns `faults.timeouts` if it is set, and the delays of all profiled timers otherwise. */
  timersOf(profile: ActivityProfile): readonly Micros[] {
    return this.#timeouts ?? profile.timers;
  }

  /** Returns the timeouts that fault durations are based on. */
  decisiveMicros({ durationMicros }: FaultTargets, profile: ActivityProfile): readonly Micros[] {
    return this.#timeouts ?? profile.timeouts.map((timeout) => Math.min(timeout, durationMicros));
  }

  /** Whether the randomly generated faults can include this kind. */
  draws(kind: FaultKind): boolean {
    return !this.#except.includes(kind) && this.#isNamed(kind);
  }

  /** A program that survives a crash survives a kill too. */
  get allowsKills(): boolean {
    return this.draws('kill') || (this.draws('crash') && !this.excludes('kill'));
  }

  /** Whether `kinds` covers this kind. The common faults include every kind added by an extension. */
  #isNamed(kind: FaultKind): boolean {
    if (this.#named?.includes(kind) ?? true) return true;
    return this.isDefault && this.#extension()?.faultKinds.some((added) => added.kind === kind) === true;
  }

  budget(servers: readonly NodeId[]): FaultBudget {
    const { damaged, impaired } = this.#limits;
    const limits: FaultBudget['limits'][number][] = [];
    // If the scenario supplies all of its own faults, a default limit must not block them.
    if (this.isDrawn || damaged !== undefined) limits.push({ nodes: servers, mostDamaged: this.mostDamaged(servers) });
    if (impaired !== undefined)
      limits.push({ nodes: servers, mostImpaired: impaired, recoveryMicros: RECOVERY_MICROS });
    return { limits };
  }

  /** The number of servers that may lose durable data. */
  mostDamaged(servers: readonly NodeId[]): number {
    const isNamed = this.#named?.some(damagesDisks) === true;
    return this.#limits.damaged ?? (isNamed ? (servers.length - 1) >> 1 : 0);
  }
}

/** A budget is only computed and validated once a run's settings are known, so this can't rely on its shape. */
function mayLimitImpairment({ budget }: FaultOptions): boolean {
  if (typeof budget === 'function') return true;
  return Array.isArray(budget?.limits) && budget.limits.some((limit) => limit?.mostImpaired !== undefined);
}

function needsKinds(option: string): ContractError {
  return new ContractError(`\`${option}\` has no effect, because no fault kinds are enabled: add \`kinds: 'common'\``);
}

/** Whether every fault of this kind may lose or corrupt durable data. */
function damagesDisks(kind: FaultKind): boolean {
  return findFaultDefinition(kind)?.damagesDurable === true;
}
