/** The nodes of a run, and the words that their narrators have for messages. */
import {
  findFaultDefinition,
  nodeKindOf,
  targetsOf,
  type Failure,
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

/** A binary datagram may have pieces of JSON or other text, between lengths and tags. */
const READABLE = /^[\t\n\r -~]+$|\{[ -~]+\}|[ -~]{4,}/g;
const MAX_PARTS = 4;

export class RunNodes {
  /** Indexed by node. */
  readonly names: readonly string[];
  /** See `NodeKind.isBlackBox`. */
  readonly blackBoxes: readonly string[];
  /** Whether black boxes print this kind of line in any run. False if the scenario has no profiling run. */
  readonly isUsualLine: (kind: string) => boolean;
  /** The first mistake that each node's narrator has made so far. */
  readonly narratorProblems = new Map<string, string>();
  readonly #narrators = new Map<string | undefined, Narrator>();
  readonly #specs: ReadonlyMap<string | undefined, NodeSpec>;
  readonly #scenario: Scenario;

  constructor(scenario: Scenario, plan: Plan, bug: string | undefined) {
    const specs = scenario.build(plan, bug).nodes;
    this.#scenario = scenario;
    this.names = specs.map(({ name }) => name);
    this.blackBoxes = specs.flatMap(({ name, program }) => (nodeKindOf(program).isBlackBox === true ? name : []));
    this.isUsualLine = (kind) => scenario.extension?.isUsualLine?.(plan, kind) ?? false;
    this.#specs = new Map(specs.map((spec) => [spec.name, spec]));
    for (const { name, narrator = {} } of specs)
      this.#narrators.set(name, guardNarrator(narrator, name, this.narratorProblems));
  }

  /** Its functions return undefined if they fail. */
  narratorOf(node: string | undefined): Narrator {
    return this.#narrators.get(node) ?? {};
  }

  /** Whether the node is a black box whose printed lines a kit reads. */
  printsState(node: string): boolean {
    return this.blackBoxes.includes(node) && this.narratorOf(node).replica !== undefined;
  }

  isStateMachine(node: string): boolean {
    return nodeKindOf(this.#specs.get(node)!.program).canCheckpoint;
  }

  inspectorOf(node: string | undefined): NodeInspector {
    return nodeKindOf(this.#specs.get(node)?.program ?? {}).inspector;
  }

  /** Also finds the kinds that the nodes add. */
  definitionOf({ kind }: Fault): FaultDefinition | undefined {
    return findFaultDefinition(kind, this.#scenario);
  }

  /** Returns the names of the nodes that a fault targets. */
  targetsOf(fault: Fault): string[] {
    return [...new Set(targetsOf(fault).flatMap((target) => (typeof target === 'number' ? this.names[target]! : [])))];
  }

  /** Names the message of a `send` or `message` line, such as `vote request of term 2`. Prefers the sender's words. */
  nameMessage(line: TraceLine, otherwise = ({ type }: TraceLine): string => type!): string {
    const { from, node, data } = line;
    const name = this.narratorOf(from).message?.(data) ?? this.narratorOf(node).message?.(data) ?? otherwise(line);
    // Unlike a segment of a stream, a datagram is a whole message.
    const text = line.type === 'udp' && name === line.type && this.inspectorOf(from).contentOf?.(data as Typed);
    if (typeof text !== 'string') return name;
    const parts = text.match(READABLE) ?? [];
    return 2 * parts.join('').length > text.length
      ? parts
          .slice(0, MAX_PARTS)
          .map((part) => describeText(part))
          .join(' ')
      : name;
  }

  /** Lists the messages that a node sent among the lines, such as `vote to n1, n2; entry 3 to n1`. May be empty. */
  listSent(node: string | undefined, lines: readonly TraceLine[]): string {
    const sent = lines.filter(({ kind, from }) => kind === 'send' && from === node);
    return listMessages(sent, (line) => this.nameMessage(line));
  }

  /** Whether an event is about a connection or the event loop, and not about the program, such as a TCP handshake. */
  isRoutineEvent({ node, data }: TraceLine): boolean {
    return data !== undefined && this.inspectorOf(node).isRoutine?.(data as Typed) === true;
  }

  /** Whether the loss of the message of a `send` line does not matter. */
  isRoutine({ from, data }: TraceLine): boolean {
    return this.narratorOf(from).isRoutine?.(data) === true;
  }
}

/** Such as `vote to n1, n2; entry 3 to n1`. */
export function listMessages(sent: readonly TraceLine[], nameMessage: (line: TraceLine) => string): string {
  const receivers = new Map<string, Set<string>>();
  for (const line of sent) {
    const name = nameMessage(line);
    receivers.set(name, (receivers.get(name) ?? new Set()).add(line.to!));
  }
  return [...receivers].map(([name, nodes]) => `${name} to ${[...nodes].join(', ')}`).join('; ');
}

/** Returns a function that describes the messages and timers of a failed run in the words of their nodes. */
export function payloadDescriberOf(
  scenario: Scenario,
  { plan, options }: Failure,
): (payload: unknown, node: string) => string | undefined {
  const nodes = new RunNodes(scenario, plan, options.bug ?? undefined);
  return (payload, node) => nodes.inspectorOf(node).describe?.(payload as Typed);
}
