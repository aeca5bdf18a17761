/**
 * Finds the states and messages that correspond to each other when interchangeable nodes change places.
 *
 * Node ids are plain numbers, so they cannot be recognized in data. Instead, each event of a node is also executed as its
 * mirror image: by the other node, in the corresponding state. The results then correspond too. If this leads to a
 * contradiction, the nodes are not interchangeable.
 */
import { ContractError, type NodeId } from '@barksim/sim-core';
import { UNBOOTED, type NodeEvent, type NodeStates, type StepOutcome } from './node-states.ts';
import { encode } from './plain-data.ts';

/** One way in which the nodes change places. Each list has the mirror images, by the number of the original. */
export interface Permutation {
  readonly nodes: readonly NodeId[];
  readonly states: number[];
  readonly messages: number[];
}

/** Each new state is compared in all permutations. These are those of five nodes. */
const MAX_PERMUTATIONS = 120;

export class Symmetry {
  /** All but the one that changes nothing. */
  readonly permutations: readonly Permutation[];
  readonly #nodes: NodeStates;

  constructor(groups: readonly (readonly NodeId[])[], nodeCount: number, nodes: NodeStates) {
    this.#nodes = nodes;
    this.permutations = listOrders(groups, nodeCount)
      .slice(1)
      .map((order) => ({ nodes: order, states: [UNBOOTED], messages: [] }));
  }

  /** Learns the mirror images of the outcomes of an event. Throws ContractError if there are none. */
  mirror(handled: NodeEvent, outcomes: readonly StepOutcome[]): void {
    const { node, state, event } = handled;
    for (const permutation of this.permutations) {
      const { nodes, states, messages } = permutation;
      const image = { node: nodes[node]!, state: states[state]!, event: event < 0 ? event : messages[event]! };
      // A new image is mirrored in turn, so that the images of all images are known.
      const left = [...this.#nodes.outcomesOf(image.node, image.state, image.event)];
      const isMirrored = outcomes.every((outcome) => {
        const shape = this.#shapeOf(outcome, nodes);
        const place = left.findIndex((other) => this.#shapeOf(other) === shape);
        return place >= 0 && this.#match(permutation, outcome, left.splice(place, 1)[0]!);
      });
      if (!isMirrored || left.length > 0)
        throw notSymmetric(`when ${this.#nodes.describe(handled)}, the result depends on the ids of nodes`);
      if (image.node !== node && outcomes.some(({ historySteps }) => historySteps.length > 0))
        throw notSymmetric(`when ${this.#nodes.describe(handled)}, it records an operation under its own id`);
    }
  }

  /** Returns what an outcome and its mirror image must have in common. */
  #shapeOf(outcome: StepOutcome, nodes?: readonly NodeId[]): string {
    const { next, historySteps, finding, hasCrashed } = outcome;
    const sent = this.#byReceiver(outcome, nodes).map(({ to, type }) => [to, type]);
    return encode([sent, this.#nodes.timersOf(next), historySteps, finding?.property, hasCrashed]);
  }

  #byReceiver({ sent }: StepOutcome, nodes?: readonly NodeId[]): { number: number; to: NodeId; type: string }[] {
    return sent
      .map((number) => {
        const { to, type } = this.#nodes.messages[number]!;
        return { number, to: nodes?.[to] ?? to, type };
      })
      .sort((left, right) => left.to - right.to);
  }

  /** Notes that two outcomes correspond. Returns false if a state or a message has another image already. */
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

/** Returns all orders of the nodes in which each group keeps its places. The first one changes nothing. */
function listOrders(groups: readonly (readonly NodeId[])[], nodeCount: number): NodeId[][] {
  let orders = [Array.from({ length: nodeCount }, (_, node) => node)];
  for (const group of groups) {
    for (const [at, node] of group.entries()) {
      orders = orders.flatMap((order) =>
        group.slice(at).map((other) => order.with(node, order[other]!).with(other, order[node]!)),
      );
      if (orders.length > MAX_PERMUTATIONS)
        throw new ContractError(
          `the nodes of \`explore.symmetric\` have too many orders: expected at most ${MAX_PERMUTATIONS}, as five nodes have`,
        );
    }
  }
  return orders;
}
