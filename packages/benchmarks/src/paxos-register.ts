/**
 * A register on three servers, which agree on its value with Paxos. Each client writes once and then reads once. Stateright
 * has the same system as an example, so that the searches can be compared.
 */
import { defineScenario, linearizable, program, type Node } from '@barksim/authoring';
import { register } from '@barksim/checkers';
import type { NodeId, OperationId, Scenario } from '@barksim/sim-core';

interface Proposal {
  readonly client: NodeId;
  readonly value: string;
}

/** The round, and the server that leads it. */
type Ballot = readonly [round: number, server: NodeId];

interface Accepted {
  readonly ballot: Ballot;
  readonly proposal: Proposal;
}

type Message =
  | { readonly type: 'put'; readonly value: string }
  | { readonly type: 'get' | 'put-done' }
  | { readonly type: 'value'; readonly value: string }
  | { readonly type: 'prepare' | 'accepted'; readonly ballot: Ballot }
  | { readonly type: 'prepared'; readonly ballot: Ballot; readonly last: Accepted | null }
  | { readonly type: 'accept' | 'decided'; readonly ballot: Ballot; readonly proposal: Proposal };

interface ServerState {
  ballot: Ballot;
  proposal: Proposal | null;
  prepared: Record<NodeId, Accepted | null>;
  acceptedBy: Record<NodeId, true>;
  accepted: Accepted | null;
  isDecided: boolean;
}

function compare(left: Ballot, right: Ballot): number {
  return left[0] - right[0] || left[1] - right[1];
}

const server = program({
  start: (_node: Node<Message>): ServerState => ({
    ballot: [0, 0],
    proposal: null,
    prepared: {},
    acceptedBy: {},
    accepted: null,
    isDecided: false,
  }),
  on: {
    put(state, { value }, client, node) {
      if (state.isDecided || state.proposal !== null) return;
      state.proposal = { client, value };
      state.ballot = [state.ballot[0] + 1, node.id];
      state.prepared = { [node.id]: state.accepted };
      state.acceptedBy = {};
      node.sendToPeers({ type: 'prepare', ballot: state.ballot });
    },
    get({ isDecided, accepted }, _message, client, node) {
      if (isDecided) node.send(client, { type: 'value', value: accepted!.proposal.value });
    },
    prepare(state, { ballot }, from, node) {
      if (state.isDecided || compare(ballot, state.ballot) <= 0) return;
      state.ballot = ballot;
      node.send(from, { type: 'prepared', ballot, last: state.accepted });
    },
    prepared(state, { ballot, last }, from, node) {
      if (state.isDecided || compare(ballot, state.ballot) !== 0) return;
      state.prepared[from] = last;
      const votes = Object.values(state.prepared);
      if (votes.length !== node.majority) return;
      const [latest] = votes.filter((vote) => vote !== null).sort((a, b) => compare(b.ballot, a.ballot));
      const proposal = latest?.proposal ?? state.proposal!;
      state.proposal = proposal;
      state.accepted = { ballot, proposal };
      state.acceptedBy[node.id] = true;
      node.sendToPeers({ type: 'accept', ballot, proposal });
    },
    accept(state, { ballot, proposal }, from, node) {
      if (state.isDecided || compare(ballot, state.ballot) < 0) return;
      state.ballot = ballot;
      state.accepted = { ballot, proposal };
      node.send(from, { type: 'accepted', ballot });
    },
    accepted(state, { ballot }, from, node) {
      if (state.isDecided || compare(ballot, state.ballot) !== 0) return;
      state.acceptedBy[from] = true;
      if (Object.keys(state.acceptedBy).length !== node.majority) return;
      state.isDecided = true;
      const proposal = state.proposal!;
      node.sendToPeers({ type: 'decided', ballot, proposal });
      node.send(proposal.client, { type: 'put-done' });
    },
    decided(state, { ballot, proposal }) {
      if (state.isDecided) return;
      state.ballot = ballot;
      state.accepted = { ballot, proposal };
      state.isDecided = true;
    },
  },
});

const client = program({
  start(node: Node<Message>): { operation: OperationId; isReading: boolean } {
    const value = node.name;
    node.send(node.id % node.group('server').length, { type: 'put', value });
    return { operation: node.history.invoke({ f: 'write', value }), isReading: false };
  },
  on: {
    'put-done'(state, _message, _from, node) {
      // Another leader may have finished the same proposal.
      if (state.isReading) return;
      state.isReading = true;
      node.history.ok(state.operation, null);
      state.operation = node.history.invoke({ f: 'read' });
      node.send((node.id + 1) % node.group('server').length, { type: 'get' });
    },
    value: ({ operation }, { value }, _from, node) => node.history.ok(operation, value),
  },
});

export function paxosRegister(clients: number): Scenario {
  return defineScenario({
    name: 'paxos-register',
    nodes: { server: [3, server], client: [clients, client] },
    faults: [],
    checks: [linearizable(register())],
    explore: { nodes: { client: clients }, messages: 20, timers: 0, operations: 2 * clients },
  });
}
