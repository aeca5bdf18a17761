/** Expands a scenario's groups into nodes. */
import {
  callOptions,
  ContractError,
  nodeKindOf,
  type AnyProgram,
  type DurableView,
  type Micros,
  type Narrator,
  type NodeId,
  type NodeKind,
  type NodeSpec,
  type Plan,
  type ProgramVersion,
  type WorldSpec,
  type WorldView,
} from '@barksim/sim-core';
import type { Check, Locate } from './checks/check.ts';
import type { EndRule } from './checks/end-rules.ts';
import type { Kit } from './checks/kit.ts';
import type { RunRules } from './checks/property.ts';
import { isReadyMadeClient } from './clients/client-program.ts';
import { TRANSACTION_NARRATOR } from './clients/clients.ts';
import { refuseForeignMessages } from './foreign-messages.ts';
import { checkClock, checkDetails, checkProgram, detailed, isOnContract, isPlaced } from './groups.ts';
import type { DetailedGroup, GroupProgram, Groups, OtherOptions, PerNode, PlacedProgram, Programs } from './groups.ts';
import { readRole, type NodeView, type NodeViews, type Role } from './node-view.ts';
import { compileProgram, type Roster } from './program.ts';
import type { FaultTargets } from './random-faults/fault-targets.ts';

export type NodeCounts = Readonly<Record<string, number>>;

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
      const isSingle = given === program;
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
      const narrator = narratorOf(given);
      const compiled = Object.entries(versions).map(([name, version]): [string, ProgramVersion] => [
        name,
        isProgram(version) ? { program: compile(version, group) } : { program, options: version.withOptions },
      ]);
      return ids.map((id, position) => ({
        name: this.roster.names[id] as string,
        program,
        options: forNode(options, position, id),
        ...(clock && { clock: checkClock(forNode(clock, position, id), group) }),
        ...(narrator && { narrator }),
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

  /** The names of the groups from `barksim/servers`. Their Node.js processes don't run any of the user's code. */
  get readyMadeGroups(): string[] {
    return this.#groups.filter(({ program }) => isPlaced(program) && program.isReadyMade).map(({ name }) => name);
  }

  /** Like `readyMadeGroups`, but without the user's own Linux programs. */
  get offTheShelfGroups(): string[] {
    return this.readyMadeGroups.filter((name) => nodeKindOf(this.programs[name] as AnyProgram).isBlackBox !== true);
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

  faultTargets(on: readonly string[] | undefined) {
    const { offTheShelfGroups } = this;
    const own = this.#serverGroups(undefined).filter(({ name }) => !offTheShelfGroups.includes(name));
    const groups = this.#serverGroups(on);
    const [first, ...others] = groups.map(({ details }) => Object.keys(details.versions ?? {}));
    return {
      nodeCount: this.roster.names.length,
      servers: this.serversByGroup(on).flat(),
      ownServers: own.flatMap(({ ids }) => ids),
      groups: this.roster.groups,
      sparesClients: on !== undefined || this.#hasDriver || this.#groups.some(({ program }) => isStub(program)),
      versions: (first ?? []).filter((version) => others.every((versions) => versions.includes(version))),
      nodeKinds: this.nodeKinds,
      hasCapacity: groups.every(({ details }) => details.capacity !== undefined),
    } satisfies Partial<FaultTargets>;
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

  view(view: WorldView, onInterrupted?: () => void): NodeViews {
    const groups = this.#groups.map(({ name, ids, isSingle }) => {
      const nodes = ids.map((id) => new LiveNodeView(view, id, onInterrupted));
      return [name, isSingle ? (nodes[0] as NodeView) : nodes];
    });
    return Object.setPrototypeOf(Object.fromEntries(groups), this.#groupGuard);
  }
}

class LiveNodeView implements NodeView {
  readonly id: NodeId;
  readonly name: string;
  readonly #view: WorldView;
  readonly #onInterrupted: (() => void) | undefined;

  constructor(view: WorldView, id: NodeId, onInterrupted: (() => void) | undefined) {
    this.id = id;
    this.name = view.nameOf(id);
    this.#view = view;
    this.#onInterrupted = onInterrupted;
  }

  get state(): unknown {
    if (this.#onInterrupted !== undefined && this.#view.isInterrupted(this.id)) this.#onInterrupted();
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

function forNode<Value>(option: PerNode<Value>, position: number, id: NodeId): Value {
  return typeof option === 'function' ? (option as (position: number, id: NodeId) => Value)(position, id) : option;
}

function isProgram(version: GroupProgram | OtherOptions): version is GroupProgram {
  return !('withOptions' in version);
}

function isClient(program: GroupProgram): boolean {
  return 'records' in program;
}

function isStub(program: GroupProgram): boolean {
  return isPlaced(program) && program.isStub === true;
}

function messageTypesOf(program: GroupProgram): readonly string[] {
  return isPlaced(program) || isOnContract(program) ? program.messageTypes : Object.keys(program.on ?? {});
}

/** Returns the narrator that a program comes with, if any. */
function narratorOf(program: GroupProgram): Narrator | undefined {
  if (isPlaced(program)) return program.narrator;
  return 'records' in program && program.records === 'transactions' ? TRANSACTION_NARRATOR : undefined;
}
