/**
 * Five nodes pass 64 tokens around. This measures only the engine: queue, link and fingerprint. Other figures are given
 * relative to the ring, so that they are comparable between machines.
 */
import { defineScenario, type Scenario } from '@barksim/authoring';
import type { NodeProgram } from '@barksim/sim-core';

interface Token {
  readonly type: 'Token';
  readonly hops: number;
}

interface RingState {
  passed: number;
}

const SIZE = 5;
const TOKENS = 64;

const ringProgram: NodeProgram<RingState, Token, never, null> = {
  kind: 'ring',
  messageTypes: ['Token'],
  timerTypes: [],
  start(host) {
    for (let i = 0; host.id === 0 && i < TOKENS; i += 1) host.send(1, { type: 'Token', hops: 0 });
    return { passed: 0 };
  },
  onMessage(state, token, _from, host) {
    state.passed += 1;
    host.send(host.id === SIZE - 1 ? 0 : host.id + 1, { type: 'Token', hops: token.hops + 1 });
  },
  onTimer() {
    // No node sets a timer.
  },
};

export const ring: Scenario = defineScenario({
  name: 'bench/ring',
  description: 'five nodes pass tokens around',
  faults: [],
  nodes: { n: [SIZE, ringProgram] },
});
