/** Gives access to a run's nodes and their narrators, and describes their messages. */
import {
  findFaultDefinition,
  nodeKindOf,
  targetsOf,
  type Fault,
  type FaultDefinition,
  type Narrator,
  type NodeInspector,
  type NodeSpec,
  type Plan,
  type Scenario,
  type TraceLine,
  type Typed,
} from '@barksim/sim-core';
import { describeText } from '../rendering/short-values.ts';
import { guardNarrator } from './guarded-narrator.ts';

/** Matches JSON or other readable text between the lengths and tags of a binary datagram. */
const READABLE = /^[\t\n\r -~]+$|\{[ -~]+\}|[ -~]{4,}/g;
const MAX_PARTS = 4;

export class RunNodes {
  /** Indexed by node id. */
  readonly names: readonly string[];
  /** The names of the nodes whose code barksim can't inspect, such as Linux servers. See `NodeKind.isBlackBox`. */
  readonly blackBoxes: readonly string[];
  /** The node that runs the workload and its checks. */
  readonly tester: string | undefined;
  /** Whether real servers log lines with this template (see `kindOfLine`) even without faults. False if unknown. */
  readonly isUsualLine: (kind: string) => boolean;
  /** The first error from each node's narrator. */
  readonly narratorProblems = new Map<string, string>();
  readonly #narrators = new Map<string | undefined, Narrator>();
  readonly #specs: ReadonlyMap<string | undefined, NodeSpec>;
  readonly #scenario: Scenario;

  constructor(scenario: Scenario, plan: Plan, bug: string | undefined) {
    const specs = scenario.build(plan, bug).nodes;
    this.#scenario = scenario;
    this.tester = scenario.extension?.work?.node;
    this.names = specs.map(({ name }) => name);
    this.blackBoxes = specs.flatMap(({ name, program }) => (nodeKindOf(program).isBlackBox === true ? name : []));
    this.isUsualLine = (kind) => scenario.extension?.isUsualLine?.(plan, kind) ?? false;
    this.#specs = new Map(specs.map((spec) => [spec.name, spec]));
    for (const { name, narrator = {} } of specs)
      this.#narrators.set(name, guardNarrator(narrator, name, this.narratorProblems));
  }

  /** Returns the functions that describe a node's events in words. They return undefined instead of throwing. */
  narratorOf(node: string | undefined): Narrator {
    return this.#narrators.get(node) ?? {};
  }

  /** Whether the node is a native program whose protocol state, such as its Raft term, is parsed from its output. */
  printsState(node: string): boolean {
    return this.blackBoxes.includes(node) && this.narratorOf(node).replica !== undefined;
  }

  /** Whether the node is a compiled module whose protocol steps are narrated, so that its output only adds detail. */
  hasDebugLog(node: string): boolean {
    const { canCheckpoint, features } = nodeKindOf(this.#specs.get(node)!.program);
    return !canCheckpoint && !features.includes('connections') && this.narratorOf(node).replica !== undefined;
  }

  isStateMachine(node: string): boolean {
    return nodeKindOf(this.#specs.get(node)!.program).canCheckpoint;
  }

  /** Whether the line is about a state machine's message or a UDP datagram, as opposed to a TCP segment. */
  isDatagram({ from, type }: TraceLine): boolean {
    const { handshakeType, datagramType } = nodeKindOf(this.#specs.get(from)!.program);
    return handshakeType === undefined || type === datagramType;
  }

  inspectorOf(node: string | undefined): NodeInspector {
    return nodeKindOf(this.#specs.get(node)?.program ?? {}).inspector;
  }

  /** Describes a message or timer using the node's own `describe` hook, if it has one. */
  readonly describePayload = (payload: unknown, node: string) => this.inspectorOf(node).describe?.(payload as Typed);

  /** Looks up a fault's definition, including fault kinds added by the scenario's nodes. */
  definitionOf({ kind }: Fault): FaultDefinition | undefined {
    return findFaultDefinition(kind, this.#scenario);
  }

  /** Returns the names of the nodes that a fault targets. */
  targetsOf(fault: Fault): string[] {
    return [...new Set(targetsOf(fault).flatMap((target) => (typeof target === 'number' ? this.names[target]! : [])))];
  }

  /** Describes the message in a `send` or `message` trace line, preferring the sender's narrator to the receiver's. */
  nameMessage(line: TraceLine, otherwise = ({ type }: TraceLine): string => type!): string {
    const { from, node, data } = line;
    const name = this.narratorOf(from).message?.(data) ?? this.narratorOf(node).message?.(data) ?? otherwise(line);
    // Unlike a stream segment, a datagram is a whole message.
    const text = line.type === 'udp' && name === line.type && this.inspectorOf(from).contentOf?.(data as Typed);
    if (typeof text !== 'string') return name;
    const parts = text.match(READABLE) ?? [];
    if (2 * parts.join('').length <= text.length) return name;
    return parts.slice(0, MAX_PARTS).map(describeText).join(' ');
  }

  /** Lists the messages that a node sent in `lines`, such as `vote to n1, n2, and entry 3 to n1`. Can be empty. */
  listSent(node: string | undefined, lines: readonly TraceLine[]): string {
    const sent = lines.filter(({ kind, from }) => kind === 'send' && from === node);
    return this.listMessages(sent);
  }

  /** Lists messages with their receivers. `describe` gets the messages that have the same name. */
  listMessages(sent: readonly TraceLine[], describe?: (lines: readonly TraceLine[]) => string): string {
    const groups = [...Map.groupBy(sent, (line) => this.nameMessage(line))];
    const receiversOf = (lines: readonly TraceLine[]): string => [...new Set(lines.map(({ to }) => to))].join(', ');
    return groups.map(([name, lines]) => `${describe?.(lines) ?? name} to ${receiversOf(lines)}`).join(', and ');
  }

  /** Whether an event is just housekeeping for a connection or the event loop, such as a TCP handshake. */
  isRoutineEvent({ node, data }: TraceLine): boolean {
    return data !== undefined && this.inspectorOf(node).isRoutine?.(data as Typed) === true;
  }

  /** Whether a `send` line's message is routine, like a heartbeat, so that its loss isn't worth reporting. */
  isRoutine({ from, data }: TraceLine): boolean {
    return this.narratorOf(from).isRoutine?.(data) === true;
  }
}
