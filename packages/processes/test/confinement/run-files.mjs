/** Runs each given file as a simulated process, without a test runner. Prints the last output of each as JSON. */
import { defineScenario } from '@barksim/authoring';
import { callFromEventLoop, runSeed } from '@barksim/sim-core';
import { nodeProcess } from '../../dist/index.js';

const outputs = [];
for (const file of process.argv.slice(2)) {
  const scenario = defineScenario({ name: 'attack', nodes: { main: nodeProcess(file) }, faults: [] });
  let last = '';
  const trace = ({ kind, type, data }) => {
    if (kind === 'note' && type !== 'detail') last = data.replace(/ \([^ ]+:\d+\)$/, '');
  };
  await callFromEventLoop(() => runSeed(scenario, '1', { trace }));
  outputs.push(last);
}
console.log(JSON.stringify(outputs));
