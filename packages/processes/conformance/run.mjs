// @ts-check
/**
 * Runs Node's own test suite in simulated processes: `node conformance/run.mjs SUITE [NAME…]`. See README.md.
 *
 * Each test file runs natively first. Only files that pass natively count.
 */
import fs from 'node:fs';
import path from 'node:path';
import { AREAS } from './areas.mjs';
import { ENDLESS, isImpossible, KNOWN_FAILURES, removeKnownFailures } from './known-failures.mjs';
import { runNatively } from './run-natively.mjs';
import { SimulationWorker } from './simulation-worker.mjs';

const [suite, ...names] = process.argv.slice(2).filter((argument) => !argument.startsWith('--'));
if (suite === undefined || !fs.existsSync(path.join(suite, 'test', 'parallel'))) {
  console.error(`invalid directory ${suite}: expected a copy of Node's sources with test/parallel and test/common`);
  process.exit(2);
}
const shrinks = process.argv.includes('--shrink');

const pattern = new RegExp(`^test-(${AREAS.join('|')})-.*\\.m?js$`);
const files = fs
  .readdirSync(path.join(suite, 'test', 'parallel'))
  .filter((file) => pattern.test(file))
  .filter((file) => names.length === 0 || names.some((name) => file.startsWith(`test-${name}`) || file === name));
const native = await runNatively(path.resolve(suite), files);

/** @type {Map<string, string | undefined>} the failure of each simulated file, or undefined if it passed */
const results = new Map();
const worker = new SimulationWorker(path.resolve(suite));
console.log(`Node.js ${process.version}, tests in ${suite}`);
for (const area of AREAS) {
  const ofArea = files.filter((file) => file.startsWith(`test-${area}-`) && native[file] === 'passed');
  if (ofArea.length === 0) continue;
  for (const file of ofArea) {
    const failure = ENDLESS.has(file) ? 'never finishes' : await worker.run(file, isImpossible(file));
    results.set(file, failure);
    if (failure !== undefined && !KNOWN_FAILURES.has(file)) console.log(`${file}: ${failure}`);
  }
  const possible = ofArea.filter((file) => !isImpossible(file));
  const passed = possible.filter((file) => results.get(file) === undefined).length;
  const percent = ((100 * passed) / possible.length).toFixed(1);
  const left = ofArea.length - possible.length;
  console.log(`${area}: ${passed} of ${possible.length} pass (${percent}%); ${left} need unsupported features`);
}
worker.stop();

const failures = [...results].filter(([file, failure]) => failure !== undefined && !KNOWN_FAILURES.has(file));
const fixed = [...results].filter(([file, failure]) => failure === undefined && KNOWN_FAILURES.has(file));
if (failures.length > 0) console.log(`${failures.length} failing files are not listed in known-failures.json`);
if (shrinks) removeKnownFailures(fixed.map(([file]) => file));
else for (const [file] of fixed) console.log(`${file} passes: remove it from known-failures.json, or use --shrink`);
if (failures.length > 0 || (fixed.length > 0 && !shrinks)) process.exitCode = 1;
