/**
 * Works out which states and messages correspond to each other when interchangeable nodes are swapped.
 *
 * Node ids are plain numbers, so we can't recognize them in data. Instead, every event is also run with the nodes
 * swapped: if n1 handles a message, n2 handles the corresponding message in its corresponding state, and the results
 * are matched up. If they can't be matched consistently, the nodes aren't interchangeable.
 */
import { ContractError, type NodeId } from '@barksim/sim-core';
import { UNBOOTED, type NodeEvent, type NodeStates, type StepOutcome } from './node-states.ts';
import { encode } from './plain-data.ts';

/** A permutation of the nodes. The arrays map each node, state and message number to its permuted counterpart. */
export interface Permutation {
  readonly nodes: readonly NodeId[];
  readonly states: number[];
  readonly messages: number[];
}

/** Every new state is looked up under every permutation, so their number is capped at 5! = 120. */
const MAX_PERMUTATIONS = 120;

export class Symmetry {
  /** Every permutation except the identity. */
  readonly permutations: readonly Permutation[];
  readonly #nodes: NodeStates;

  constructor(groups: readonly (readonly NodeId[])[], nodeCount: number, nodes: NodeStates) {
    this.#nodes = nodes;
    this.permutations = listOrders(groups, nodeCount)
      .slice(1)
      .map((order) => ({ nodes: order, states: [UNBOOTED], messages: [] }));
  }

  /** Runs an event under each node permutation and pairs up the outcomes. Throws ContractError if they differ. */
  mirror(handled: NodeEvent, outcomes: readonly StepOutcome[]): void {
    const { node, state, event } = handled;
    for (const permutation of this.permutations) {
      const { nodes, states, messages } = permutation;
      const image = { node: nodes[node]!, state: states[state]!, event: event < 0 ? event : messages[event]! };
      // Computing the mirrored event's outcomes mirrors those too, so the mapping covers repeated permutations.
      const left = [...this.#nodes.outcomesOf(image.node, image.state, image.event)];
      const isMirrored = outcomes.every((outcome) => {
        const shape = this.#shapeOf(outcome, nodes);
        const place = left.findIndex((other) => this.#shapeOf(other) === shape);
        return place >= 0 && this.#match(permutation, outcome, left.splice(place, 1)[0]!);
      });
      if (!isMirrored || left.length > 0)
        throw notSymmetric(`when ${this.#nodes.describe(handled)}, the result depends on node ids`);
      if (image.node !== node && outcomes.some(({ historySteps }) => historySteps.length > 0))
        throw notSymmetric(
          `when ${this.#nodes.describe(handled)}, it records a client operation, so the history depends on its node id`,
        );
    }
  }

  /** Returns a signature that must be the same for an outcome and its counterpart with the nodes swapped. */
  #shapeOf(outcome: StepOutcome, nodes?: readonly NodeId[]): string {
    const { next, historySteps, finding, survives, error } = outcome;
    const sent = this.#byReceiver(outcome, nodes).map(({ to, type }) => [to, type]);
    return encode([sent, this.#nodes.timersOf(next), historySteps, finding?.property, survives, error]);
  }

  #byReceiver({ sent }: StepOutcome, nodes?: readonly NodeId[]): { number: number; to: NodeId; type: string }[] {
    return sent
      .map((number) => {
        const { to, type } = this.#nodes.messages[number]!;
        return { number, to: nodes?.[to] ?? to, type };
      })
      .sort((left, right) => left.to - right.to);
  }

  /**
   * Records that swapping the nodes turns the state and messages in `outcome` into those in `image`. Returns false if
   * that contradicts an earlier pairing.
   */
  #match({ nodes, states, messages }: Permutation, outcome: StepOutcome, image: StepOutcome): boolean {
    const images = this.#byReceiver(image).map(({ number }) => number);
    return (
      (states[outcome.next] ??= image.next) === image.next &&
      this.#byReceiver(outcome, nodes).every(({ number }, at) => (messages[number] ??= images[at]!) === images[at])
    );
  }
}

export function notSymmetric(reason: string): ContractError {
  return new ContractError(`${reason}: expected interchangeable nodes; remove their group from \`explore.symmetric\``);
}

/** Returns every node order that only swaps nodes within their groups, starting with the identity. */
function listOrders(groups: readonly (readonly NodeId[])[], nodeCount: number): NodeId[][] {
  let orders = [Array.from({ length: nodeCount }, (_, node) => node)];
  for (const group of groups) {
    for (const [at, node] of group.entries()) {
      orders = orders.flatMap((order) =>
        group.slice(at).map((other) => order.with(node, order[other]!).with(other, order[node]!)),
      );
      if (orders.length > MAX_PERMUTATIONS)
        throw new ContractError(
          `\`explore.symmetric\` covers too many nodes: the limit is ${MAX_PERMUTATIONS} permutations (five nodes)`,
        );
    }
  }
  return orders;
}
