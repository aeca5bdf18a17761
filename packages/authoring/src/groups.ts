/** Declares and validates groups. A group is one or more nodes that run the same program. */
import {
  ContractError,
  type AnyProgram,
  type Narrator,
  type NodeClockOptions,
  type NodeId,
  type NodeKind,
  type NodeProgram,
  type NodeSpec,
} from '@barksim/sim-core';
import * as s from '@barksim/sim-core/schema';
import type { Check } from './checks/check.ts';
import type { EndRule } from './checks/end-rules.ts';
import type { RunRules } from './checks/property.ts';
import type { NodeView } from './node-view.ts';
import type { Program, Roster } from './program.ts';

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
  /** Versions that `kill` and `deploy` faults can start: a different program, or the same one with other options. */
  readonly versions?: Readonly<Record<string, GroupProgram | OtherOptions<Options>>>;
}

/** A value for all nodes in a group, or a function of the node's zero-based position in the group and its id. */
export type PerNode<Value> = Value | ((position: number, id: NodeId) => Value);

export interface OtherOptions<Options = unknown> {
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

export function checkDetails({ program, details }: DetailedGroup, name: string): void {
  s.checkOptions(details, DETAILS, `group ${name}`);
  if (details.names !== undefined && details.count !== undefined)
    throw new ContractError(`group ${name} has both \`names\` and \`count\`: remove one of them`);
  if (details.options !== undefined && !isOnContract(program))
    throw new ContractError(
      `group ${name} has \`options\`, which only a NodeProgram accepts: use \`env\` for a process, ` +
        'or write a function that takes the options and returns the program',
    );
}

/** Returns each group's program, without validating it. */
export function programsIn(groups: Groups): unknown[] {
  return Object.values(groups).map((each) => detailed(each).program);
}

export function checkClock(clock: NodeClockOptions, group: string): NodeClockOptions {
  s.checkOptions(clock, CLOCK, `${group}'s clock`);
  return clock;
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

export function detailed(group: Group): DetailedGroup {
  if (Array.isArray(group)) return { program: group[1], details: { count: group[0] } };
  return isDetailed(group as Group) ? (group as DetailedGroup) : { program: group as GroupProgram, details: {} };
}

export function isOnContract(program: GroupProgram): program is AnyProgram {
  return 'onMessage' in program;
}

export function isPlaced(program: GroupProgram): program is PlacedProgram {
  return 'createProgram' in program;
}
