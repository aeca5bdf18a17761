/** Runs each given file as a simulated process, without a test runner. Prints each one's last output line as JSON. */
import { defineScenario } from '@barksim/authoring';
import { callFromEventLoop, runSeed } from '@barksim/sim-core';
import { createProcessProgram, describeProgram, MESSAGE_TYPES, NODE_PROCESS } from '../../dist/index.js';

const outputs = [];
for (const file of process.argv.slice(2)) {
  const place = describeProgram(file, {}, process.cwd());
  const createProgram = (group, cluster) => createProcessProgram(group, place(group, cluster));
  const main = { nodeKind: NODE_PROCESS, messageTypes: MESSAGE_TYPES, createProgram };
  const scenario = defineScenario({ name: 'attack', nodes: { main }, faults: [] });
  let last = '';
  const trace = ({ kind, type, data }) => {
    if (kind === 'note' && type !== 'detail') last = data.replace(/ \([^ ]+:\d+\)$/, '');
  };
  await callFromEventLoop(() => runSeed(scenario, '1', { trace }));
  outputs.push(last);
}
console.log(JSON.stringify(outputs));
