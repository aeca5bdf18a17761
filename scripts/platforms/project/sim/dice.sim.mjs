import { defineScenario, wasmNode } from 'barksim';

export default defineScenario({
  name: 'dice',
  nodes: { dice: wasmNode('src/dice.wasm', { messageTypes: [] }) },
  faults: [],
  duration: '5s',
});
