/** Runs each given file as a simulated process, without a test runner. Prints the last output of each as JSON. */
import { callFromEventLoop, QUIET_LINK, runSeed, SECOND } from '@barksim/sim-core';
import { nodeProcess } from '../../dist/index.js';

const outputs = [];
for (const file of process.argv.slice(2)) {
  const program = nodeProcess(file).createProgram('main', { names: ['main'], groups: { main: [0] } });
  const scenario = {
    name: 'attack',
    summary: '',
    description: '',
    durationMicros: SECOND,
    bugs: [],
    expectedCoverage: [],
    draw: () => ({ settings: null, faults: [] }),
    build: () => ({
      nodes: [{ name: 'main', program, options: null }],
      network: { defaults: QUIET_LINK },
      disk: { syncMinMicros: 1_000, syncMaxMicros: 1_000, restartMicros: SECOND },
    }),
  };
  let last = '';
  const trace = ({ kind, type, data }) => {
    if (kind === 'note' && type !== 'detail') last = data.replace(/ \([^ ]+:\d+\)$/, '');
  };
  await callFromEventLoop(() => runSeed(scenario, '1', { trace }));
  outputs.push(last);
}
console.log(JSON.stringify(outputs));
