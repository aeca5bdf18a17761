/** Expands a scenario's groups into nodes. A group is one or more nodes that run the same program. */
import {
  callOptions,
  ContractError,
  nodeKindOf,
  type AnyProgram,
  type DurableView,
  type Micros,
  type Narrator,
  type NodeClockOptions,
  type NodeId,
  type NodeKind,
  type NodeProgram,
  type NodeSpec,
  type Plan,
  type ProgramVersion,
  type WorldSpec,
  type WorldView,
} from '@barksim/sim-core';
import * as s from '@barksim/sim-core/schema';
import type { Check, Locate } from './checks/check.ts';
import type { EndRule } from './checks/end-rules.ts';
import type { Kit } from './checks/kit.ts';
import type { RunRules } from './checks/property.ts';
import { isReadyMadeClient } from './clients/client-program.ts';
import { refuseForeignMessages } from './foreign-messages.ts';
import { readRole, type NodeView, type Role } from './node-view.ts';
import { compileProgram, type Program, type Roster } from './program.ts';
import type { FaultTargets } from './random-faults/fault-targets.ts';

/** A program that can only be created once the node names are known, such as a Node.js process. */
export interface PlacedProgram {
  /** The kind of node that the program runs as. */
  readonly nodeKind: NodeKind;
  /** The program's message types. They are added to the types that the cluster's `program()` nodes may send. */
  readonly messageTypes: readonly string[];
  createProgram(group: string, cluster: Roster, rules: RunRules): AnyProgram;
  /** Extra checks for the scenario, such as database queries. `liveness` and kits such as `raftKit` aren't allowed. */
  readonly checks?: readonly Check[];
  readonly endRules?: readonly EndRule[];
  /** Whether the program is a test stub. Faults only affect a stub's connections. */
  readonly isStub?: boolean;
  readonly narrator?: Narrator;
  /** Whether the program is an off-the-shelf server, such as Redis, rather than code that the user deploys. */
  readonly isReadyMade?: boolean;
  /** See `Scenario.prepare`. Calls after the first return immediately. */
  prepare?(): void;
}

/** A program that a group can run: a `program()` handler table, a low-level `NodeProgram` or a `PlacedProgram`. */
export type GroupProgram = Program<any, any> | AnyProgram | PlacedProgram;

/** One or more nodes that run the same program: `program`, `[3, program]` or `group(program, details)`. */
export type Group = GroupProgram | readonly [count: number, program: GroupProgram] | DetailedGroup;

/** A cluster's nodes, by group name. */
export type Groups = Readonly<Record<string, Group>>;

/** A group's size and the configuration of its nodes. */
export interface GroupDetails<Options = unknown> extends Pick<NodeSpec, 'disk' | 'capacity' | 'epoch' | 'narrator'> {
  /** The number of nodes, which may be 0 if `nodes` is a function. Default: 1. */
  readonly count?: number;
  /** A name for each node. Use this instead of `count`. Default: the group name followed by 1, 2 and so on. */
  readonly names?: readonly string[];
  /** Options passed to `start`. Only a low-level `NodeProgram` accepts them. */
  readonly options?: PerNode<Options>;
  /** The clock's offset and drift. Default: an accurate clock. */
  readonly clock?: PerNode<NodeClockOptions>;
  /** Versions that the `restart-as` fault can start: a different program, or the same one with different options. */
  readonly versions?: Readonly<Record<string, GroupProgram | OtherOptions<Options>>>;
}

/** A value for all nodes in a group, or a function of the node's zero-based position in the group and its id. */
export type PerNode<Value> = Value | ((position: number, id: NodeId) => Value);

interface OtherOptions<Options = unknown> {
  readonly withOptions: Options;
}

export interface DetailedGroup<P extends GroupProgram = GroupProgram> {
  readonly program: P;
  readonly details: GroupDetails;
}

type OptionsOf<P> = P extends NodeProgram<any, any, any, infer Options> ? Options : undefined;

const CLOCK = s.object<NodeClockOptions>({ wallOffsetMicros: s.integer(), driftPpm: s.integer() });
const DETAILS = s.object<GroupDetails>({
  count: s.anything,
  names: s.listOf(s.text),
  options: s.anything,
  versions: s.anObject('programs by version name'),
  clock: s.orFunction(CLOCK),
  disk: s.anObject(),
  capacity: s.anObject(),
  epoch: s.callable(),
  narrator: s.anObject(),
});

/**
 * Returns a group with its own options, clocks, disks, capacity or program versions.
 *
 * @example
 * import { group, nodeProcess } from 'barksim';
 *
 * const nodes = { server: group(nodeProcess('./server.js'), { count: 3, clock: { driftPpm: 200 } }) };
 */
export function group<P extends GroupProgram>(program: P, details: GroupDetails<OptionsOf<P>>): DetailedGroup<P> {
  return { program, details };
}

type StateOf<P> =
  P extends Program<infer State, any>
    ? State
    : P extends NodeProgram<infer State, any, any, any>
      ? State
      : P extends { createProgram(...args: any[]): NodeProgram<infer State, any, any, any> }
        ? State
        : any;

type ViewOf<G> = G extends readonly [number, infer P]
  ? readonly NodeView<StateOf<P>>[]
  : G extends DetailedGroup<infer P>
    ? readonly NodeView<StateOf<P>>[]
    : NodeView<StateOf<G>>;

/** The nodes by group, as checks see them. Each group is a list, or a single node if declared as a bare program. */
export type ViewsOf<G extends Groups> = { readonly [Name in keyof G]: ViewOf<G[Name]> };

/** Programs by group name. */
export type Programs = Readonly<Record<string, GroupProgram>>;

/** The number of nodes by group. */
export type NodeCounts = Readonly<Record<string, number>>;

/** Returns the cluster for a run. */
export type ClusterFor = (plan: Pick<Plan, 'settings' | 'nodeCounts'>) => Cluster;

/** An extra node that runs the scenario's workload against the other nodes. */
export interface DriverNode {
  readonly group: string;
  readonly program: PlacedProgram;
}

interface ClusterChanges {
  /** Overrides the sizes of some groups. */
  readonly counts?: NodeCounts | undefined;
  /** Whether the groups depend on the run's settings, in which case they may be empty. */
  readonly isDrawn?: boolean;
  /** Protocol support for one of the groups, such as `raftKit`. */
  readonly kit?: Kit | undefined;
  /** The node that runs the workload, if any. It is added last. */
  readonly driver?: DriverNode | undefined;
  /** The prototype of the `nodes` object passed to checks. It throws when an unknown group is read. */
  readonly groupGuard?: object;
}

/** The maximum group size. Counts can come from failure files, which anyone can edit. */
const MAX_COUNT = 10_000;

/** A normalized group, with node ids assigned. */
interface PlacedGroup extends DetailedGroup, Pick<NodeSpec, 'moments'> {
  readonly name: string;
  readonly ids: readonly NodeId[];
  readonly isSingle: boolean;
}

export class Cluster {
  readonly roster: Roster;
  /** The kind of each node, indexed by node id. */
  readonly nodeKinds: readonly NodeKind[];
  readonly #groups: readonly PlacedGroup[];
  readonly #hasDriver: boolean;
  readonly #groupGuard: object;

  /** Throws ContractError if a group is invalid. */
  constructor(
    groups: Groups,
    { counts = {}, isDrawn = false, kit, driver, groupGuard = Object.prototype }: ClusterChanges = {},
  ) {
    const names: string[] = [];
    this.#hasDriver = driver !== undefined;
    this.#groupGuard = groupGuard;
    this.#groups = Object.entries(driver === undefined ? groups : withDriver(groups, driver)).map(([name, given]) => {
      const { program, details } = detailed(given);
      checkProgram(program, name);
      checkDetails({ program, details }, name);
      const isSingle = !Array.isArray(given) && !isDetailed(given);
      const count = counts[name] ?? details.names?.length ?? (Array.isArray(given) ? given[0] : (details.count ?? 1));
      const min = isDrawn ? 0 : 1;
      if (!Number.isInteger(count) || count < min || count > MAX_COUNT)
        throw new ContractError(`group ${name} has ${count} nodes: expected an integer from ${min} to ${MAX_COUNT}`);
      const nameAt = (position: number): string =>
        details.names?.[position] ?? (isSingle ? name : name + (position + 1));
      const ids = Array.from({ length: count }, (_, position) => names.push(nameAt(position)) - 1);
      const placed = { name, program, details, ids, isSingle };
      return kit?.group === name ? withKit(placed, kit) : placed;
    });
    if (names.length === 0)
      throw new ContractError('the scenario has no nodes: expected at least one group in `nodes`');
    if (this.#groups.some(({ program }) => isStub(program)) && this.#serverGroups(undefined).length === 0)
      throw new ContractError('the scenario has only stubs: use nodeProcess() for the program under test');
    this.roster = { names, groups: Object.fromEntries(this.#groups.map(({ name, ids }) => [name, ids])) };
    this.nodeKinds = this.#groups.flatMap(({ ids, program }) => ids.map(() => nodeKindOf(program as AnyProgram)));
  }

  /** Returns the size overrides that reduce every client group (or every server group) to at most `max` nodes. */
  countsOfAtMost(max: number, affects: 'clients' | 'servers'): NodeCounts {
    const groups = this.#groups.filter(
      ({ ids, program }) => ids.length > max && isClient(program) === (affects === 'clients'),
    );
    return Object.fromEntries(groups.map(({ name }) => [name, max]));
  }

  groupOf(node: NodeId): string {
    // A group's node ids are consecutive.
    return this.#groups.find(({ ids }) => node <= ids.at(-1)!)!.name;
  }

  /** Programs by group. */
  get programs(): Programs {
    return Object.fromEntries(this.#groups.map(({ name, program }) => [name, program]));
  }

  /** Returns the node specs for a world. `replaced` contains the programs that a known bug swaps in. */
  specify(replaced: Programs, rules: RunRules): NodeSpec[] {
    const programs = { ...this.programs, ...replaced };
    const all = [...Object.values(programs), ...this.#versions];
    // Fingerprints depend on this order.
    const ordered = [...all.filter((each) => !isPlaced(each)), ...all.filter(isPlaced)];
    const messageTypes = [...new Set(ordered.flatMap(messageTypesOf))];
    const compile = (program: GroupProgram, group: string): AnyProgram => {
      if (isPlaced(program)) return { ...program.createProgram(group, this.roster, rules), nodeKind: program.nodeKind };
      return isOnContract(program) ? program : compileProgram(program, group, this.roster, messageTypes);
    };
    const nodes = this.#groups.flatMap(({ name: group, ids, details, moments }): NodeSpec[] => {
      const { count: _count, names: _names, versions = {}, options = null, clock, ...nodeDetails } = details;
      const given = programs[group] as GroupProgram;
      const program = compile(given, group);
      const compiled = Object.entries(versions).map(([name, version]): [string, ProgramVersion] => [
        name,
        isProgram(version) ? { program: compile(version, group) } : { program, options: version.withOptions },
      ]);
      return ids.map((id, position) => ({
        name: this.roster.names[id] as string,
        program,
        options: forNode(options, position, id),
        ...(clock && { clock: checkClock(forNode(clock, position, id), group) }),
        ...(isPlaced(given) && given.narrator !== undefined ? { narrator: given.narrator } : {}),
        ...nodeDetails,
        ...(moments && { moments }),
        ...(compiled.length === 0 ? {} : { versions: Object.fromEntries(compiled) }),
      }));
    });
    return refuseForeignMessages(nodes);
  }

  get #versions(): GroupProgram[] {
    return this.#groups.flatMap(({ details }) => Object.values(details.versions ?? {})).filter(isProgram);
  }

  /** The message types handled by any version of any program. */
  get messageTypes(): string[] {
    return [...new Set([...Object.values(this.programs), ...this.#versions].flatMap(messageTypesOf))];
  }

  /** A summary of the groups, such as `3 server, 2 client`. */
  get description(): string {
    return this.#groups.map(({ name, ids, isSingle }) => (isSingle ? name : `${ids.length} ${name}`)).join(', ');
  }

  get builtInChecks(): Check[] {
    return [...new Set(this.#groups.flatMap(({ program }) => (isPlaced(program) ? (program.checks ?? []) : [])))];
  }

  get endRules(): EndRule[] {
    return [...new Set(this.#groups.flatMap(({ program }) => (isPlaced(program) ? (program.endRules ?? []) : [])))];
  }

  /** The client nodes: those whose programs record their operations in the history. */
  get clients(): NodeId[] {
    return this.#groups.filter(({ program }) => isClient(program)).flatMap(({ ids }) => ids);
  }

  /** The nodes that run a `createClient` program. */
  get readyMadeClients(): NodeId[] {
    return this.#groups.filter(({ program }) => isReadyMadeClient(program)).flatMap(({ ids }) => ids);
  }

  /** Whether any group's program records operations. */
  get hasClients(): boolean {
    return this.#groups.some(({ program }) => isClient(program));
  }

  /** Returns the node ids for each group in `on`, which defaults to all groups except clients and stubs. */
  serversByGroup(on: readonly string[] | undefined): (readonly NodeId[])[] {
    const groups = this.#serverGroups(on);
    return (groups.length > 0 ? groups : this.#groups).map(({ ids }) => ids);
  }

  /** Whether all servers are programs whose internals barksim can't observe. See `NodeKind.isBlackBox`. */
  get hasOnlyBlackBoxes(): boolean {
    const servers = this.serversByGroup(undefined).flat();
    return servers.every((id) => this.nodeKinds[id]!.isBlackBox === true);
  }

  prepare(): void {
    for (const { program } of this.#groups) if (isPlaced(program)) program.prepare?.();
  }

  /** The names of the groups that run off-the-shelf servers, such as Redis. */
  get readyMadeGroups(): string[] {
    return this.#groups.filter(({ program }) => isPlaced(program) && program.isReadyMade).map(({ name }) => name);
  }

  /** Returns the groups in `names` that a deploy can replace. */
  deployedGroups(names: readonly string[]): NonNullable<FaultTargets['deployed']> {
    return this.#groups
      .filter(({ name, ids }) => names.includes(name) && ids.length > 0)
      .filter(({ program }) => nodeKindOf(program as AnyProgram).features.includes('signals'))
      .map(({ ids, details }) => ({ nodes: ids, versions: Object.keys(details.versions ?? {}) }));
  }

  /** The group names allowed in `faults.on`: all except the group that barksim adds to run the workload. */
  get faultableGroups(): string[] {
    return this.#ownGroups.map(({ name }) => name);
  }

  get #ownGroups(): readonly PlacedGroup[] {
    return this.#hasDriver ? this.#groups.slice(0, -1) : this.#groups;
  }

  /** The names of the groups that are neither clients nor stubs, or undefined if there are none. */
  get serverGroups(): string[] | undefined {
    const groups = this.#serverGroups(undefined).filter(({ ids }) => ids.length > 0);
    return groups.length > 0 ? groups.map(({ name }) => name) : undefined;
  }

  #serverGroups(on: readonly string[] | undefined): PlacedGroup[] {
    return this.#ownGroups.filter(({ name, program }) => on?.includes(name) ?? !(isClient(program) || isStub(program)));
  }

  faultTargets(
    on: readonly string[] | undefined,
  ): Pick<FaultTargets, 'nodeCount' | 'servers' | 'sparesClients' | 'versions' | 'hasCapacity' | 'nodeKinds'> {
    const groups = this.#serverGroups(on);
    const [first, ...others] = groups.map(({ details }) => Object.keys(details.versions ?? {}));
    return {
      nodeCount: this.roster.names.length,
      servers: this.serversByGroup(on).flat(),
      sparesClients: on !== undefined || this.#hasDriver || this.#groups.some(({ program }) => isStub(program)),
      versions: (first ?? []).filter((version) => others.every((versions) => versions.includes(version))),
      nodeKinds: this.nodeKinds,
      hasCapacity: groups.some(({ details }) => details.capacity !== undefined),
    };
  }

  /** Returns the scenario's roles, plus a role for each node name so that faults can refer to nodes by name. */
  roles(roles: Readonly<Record<string, Role>>, settings: unknown, locate: Locate): NonNullable<WorldSpec['roles']> {
    const idOf = (role: string, view: WorldView): NodeId | undefined => {
      const find = () => readRole(role, roles[role]!(this.view(view), { view, settings }), view.nodeCount);
      return callOptions(locate, find, `the role '${role}'`);
    };
    return Object.fromEntries([
      ...this.roster.names.map((name, id) => [name, () => id]),
      ...Object.keys(roles).map((role) => [role, (view: WorldView) => idOf(role, view)]),
    ]);
  }

  /** Returns live views of the nodes, by group. */
  view(view: WorldView): Readonly<Record<string, NodeView | readonly NodeView[]>> {
    const groups = this.#groups.map(({ name, ids, isSingle }) => {
      const nodes = ids.map((id) => new LiveNodeView(view, id));
      return [name, isSingle ? (nodes[0] as NodeView) : nodes];
    });
    return Object.setPrototypeOf(Object.fromEntries(groups), this.#groupGuard);
  }
}

class LiveNodeView implements NodeView {
  readonly id: NodeId;
  readonly name: string;
  readonly #view: WorldView;

  constructor(view: WorldView, id: NodeId) {
    this.id = id;
    this.name = view.nameOf(id);
    this.#view = view;
  }

  get state(): unknown {
    return this.#view.stateOf(this.id);
  }

  get isUp(): boolean {
    return this.#view.isUp(this.id);
  }

  get disk(): DurableView {
    return this.#view.durableDiskOf(this.id);
  }

  get clockMicros(): Micros {
    return this.#view.monotonicClockOf(this.id);
  }
}

function checkDetails({ program, details }: DetailedGroup, name: string): void {
  s.checkOptions(details, DETAILS, `group ${name}`);
  if (details.names !== undefined && details.count !== undefined)
    throw new ContractError(`group ${name} has both \`names\` and \`count\`: remove one of them`);
  if (details.options !== undefined && !isOnContract(program))
    throw new ContractError(
      `group ${name} has \`options\`, which only a NodeProgram accepts: use \`env\` for a process, ` +
        'or write a function that takes the options and returns the program',
    );
}

/** Applies a protocol kit's defaults to a group. Options set with `group()` take precedence. */
function withKit(placed: PlacedGroup, kit: Kit): PlacedGroup {
  const { program, details, ids } = placed;
  const kitNarrator = kit.narrate(ids, isPlaced(program) ? program.narrator : undefined);
  const narrator = { replica: kit.replica, role: kitNarrator.role!, ...(details.narrator ?? kitNarrator) };
  return { ...placed, details: { epoch: kit.epoch, ...details, narrator }, moments: kit.moments };
}

/** Adds a group for the node that runs the workload. Throws ContractError if its name is already taken. */
function withDriver(groups: Groups, { group: name, program }: DriverNode): Groups {
  if (!Object.hasOwn(groups, name)) return { ...groups, [name]: program };
  throw new ContractError(`the group name '${name}' is reserved for a node that barksim adds: rename the group`);
}

/** Returns each group's program, without validating it. */
export function programsIn(groups: Groups): unknown[] {
  return Object.values(groups).map((each) => detailed(each).program);
}

function forNode<Value>(option: PerNode<Value>, position: number, id: NodeId): Value {
  return typeof option === 'function' ? (option as (position: number, id: NodeId) => Value)(position, id) : option;
}

function checkClock(clock: NodeClockOptions, group: string): NodeClockOptions {
  s.checkOptions(clock, CLOCK, `${group}'s clock`);
  return clock;
}

function isProgram(version: GroupProgram | OtherOptions): version is GroupProgram {
  return !('withOptions' in version);
}

function isDetailed(group: Group): group is DetailedGroup {
  return typeof group === 'object' && group !== null && 'details' in group;
}

const HANDLERS = s.anObject('functions by type');
const PROGRAM = s.object<Program<any, any>>({
  start: s.callable(),
  on: HANDLERS,
  timers: HANDLERS,
  records: s.anything,
});

/** Throws ContractError unless the value is a valid program. */
export function checkProgram(program: GroupProgram, group: string): void {
  if (typeof program !== 'object' || program === null) {
    throw new ContractError(
      `invalid group ${group}: expected nodeProcess('./file.js'), program({ … }), or [count, one of these]`,
    );
  }
  if (!isPlaced(program) && !isOnContract(program)) s.checkOptions(program, PROGRAM, `${group}'s program`);
}

function detailed(group: Group): DetailedGroup {
  if (Array.isArray(group)) return { program: group[1], details: { count: group[0] } };
  return isDetailed(group as Group) ? (group as DetailedGroup) : { program: group as GroupProgram, details: {} };
}

function isClient(program: GroupProgram): boolean {
  return 'records' in program;
}

function isStub(program: GroupProgram): boolean {
  return isPlaced(program) && program.isStub === true;
}

function isOnContract(program: GroupProgram): program is AnyProgram {
  return 'onMessage' in program;
}

function isPlaced(program: GroupProgram): program is PlacedProgram {
  return 'createProgram' in program;
}

function messageTypesOf(program: GroupProgram): readonly string[] {
  return isPlaced(program) || isOnContract(program) ? program.messageTypes : Object.keys(program.on ?? {});
}
