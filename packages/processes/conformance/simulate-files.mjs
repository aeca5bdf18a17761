// @ts-check
/** The child process behind `SimulationWorker`. It receives file names and runs each file as a simulated process. */
import path from 'node:path';
import { callFromEventLoop, QUIET_LINK, runSeed, SECOND } from '@barksim/sim-core';
import { createProcessProgram } from '../dist/index.js';
import { createNodeTest } from './node-test.mjs';

const suite = /** @type {string} */ (process.argv[2]);
const DURATION_MICROS = 400 * SECOND;

process.on('message', (/** @type {string} */ file) => void simulate(file));

/** @param {string} file */
async function simulate(file) {
  const failure = await callFromEventLoop(() => findFailure(file));
  process.send?.(failure === undefined ? {} : { failure });
}

/**
 * @param {string} file
 * @returns {string | undefined}
 */
function findFailure(file) {
  const nodeTest = createNodeTest();
  const program = createProcessProgram('test', {
    file: path.join(suite, 'test', 'parallel', file),
    packageDirectory: suite,
    // Skip two of the suite's checks: this process can't change its flags, and the simulation adds globals.
    env: { NODE_SKIP_FLAG_CHECK: '1', NODE_TEST_KNOWN_GLOBALS: '0', NODE_TEST_DIR: '/tmp' },
    args: [],
    waitFor: [],
    hostNames: ['node'],
    createListener: (guest) => ({
      onBusy(step, limit) {
        guest.note(() => `is busy with ${limit} ${step}`);
        guest.exitCode = 1;
        return true;
      },
    }),
    substitute: (specifier) => (specifier === 'test' ? nodeTest : undefined),
  });
  /** @type {number | undefined} */
  let exitCode;
  let lastNote = '';
  /** @type {import('@barksim/sim-core').Scenario} */
  const scenario = {
    name: file,
    summary: '',
    description: '',
    durationMicros: DURATION_MICROS,
    bugs: [],
    expectedCoverage: [],
    draw: () => ({ settings: null, faults: [] }),
    build: () => ({
      nodes: [{ name: 'node', program, options: null, restart: 'never' }],
      network: { defaults: QUIET_LINK },
      disk: { syncMinMicros: 500, syncMaxMicros: 3_000 },
    }),
  };
  try {
    const { violations } = runSeed(scenario, '1', {
      trace({ kind, data, fact }) {
        if (kind === 'exit' && fact !== undefined && 'code' in fact) exitCode = Number(fact.code);
        // Keep an uncaught error as the last note, because the suite's exit checks fail as a result of it.
        if (kind === 'note' && !/^un(?:caught|handled) /.test(lastNote)) lastNote = String(data);
        if (kind === 'note' && process.env['PRINT'] !== undefined) console.error(data);
      },
    });
    if (violations[0] !== undefined) return violations[0].seen;
  } catch (error) {
    return `${error}`;
  }
  if (exitCode === undefined) return `still running after ${DURATION_MICROS / SECOND} s`;
  // Only tests that run natively get here, so a skip means that the simulation lacks something.
  if (lastNote.startsWith('1..0 # Skipped')) return `skips itself: ${lastNote}`;
  return exitCode === 0 ? undefined : `exits with code ${exitCode}: ${lastNote}`;
}
