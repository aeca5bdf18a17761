/**
 * Simulates the case in the working directory: `node --expose-gc measure.mjs FIRST_SEED COUNT`. Prints JSON.
 *
 * The first run has no faults, and must produce a correct response.
 */
import { defineScenario, runSeed } from 'barksim';
import scenario, { nodes } from './scenario.mjs';

const withoutFaults = defineScenario({ name: `${scenario.name}-without-faults`, nodes, faults: [] });

/** The number of seeds that run two more times, to compare their fingerprints. */
const REPEATED_SEEDS = 3;
const MEGABYTE = 1_000_000;

function processorMillis() {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

async function timed(run) {
  const start = processorMillis();
  const report = await run();
  return { report, millis: Math.round(processorMillis() - start) };
}

function heapMegabytes() {
  globalThis.gc();
  return process.memoryUsage().heapUsed / MEGABYTE;
}

const hasRightAnswer = (report) => report.coverage['right answer'] > 0;
const describeViolation = ({ property, seen }) => `${property}: ${seen}`;

/** Explains a run that got no correct response, using its violation or else its processes' last output. */
function describeProblem(report, notes) {
  if (report.violations.length > 0) return describeViolation(report.violations[0]);
  return hasRightAnswer(report) ? undefined : `no right answer\n${[...notes].slice(-12).join('\n')}`;
}

async function measure(firstSeed, seedCount) {
  const notes = new Set();
  const trace = ({ kind, node, data }) => void (kind === 'note' && notes.add(`${node}: ${data}`));
  const first = await runSeed(withoutFaults, '0', { strict: true, trace });
  const problem = describeProblem(first, notes);
  if (problem !== undefined) return { problem: `without faults: ${problem}` };

  const seeds = Array.from({ length: seedCount }, (_, at) => String(firstSeed + at));
  const mismatches = [];
  if ((await runSeed(withoutFaults, '0', { strict: true })).fingerprint !== first.fingerprint) mismatches.push('0');
  for (const seed of seeds.slice(0, Math.min(REPEATED_SEEDS, seedCount / 4))) {
    const fingerprint = async () => (await runSeed(scenario, seed, { strict: true })).fingerprint;
    if ((await fingerprint()) !== (await fingerprint())) mismatches.push(seed);
  }

  const times = [];
  const violations = [];
  let answeredSeeds = 0;
  // V8 keeps compiling during the first seeds, so only the second half counts toward heap growth.
  const half = Math.floor(seedCount / 2);
  let heapAtHalf;
  for (const seed of seeds) {
    if (times.length === half) heapAtHalf = heapMegabytes();
    const { report, millis } = await timed(() => runSeed(scenario, seed));
    times.push(millis);
    if (hasRightAnswer(report)) answeredSeeds += 1;
    for (const violation of report.violations) violations.push({ seed, text: describeViolation(violation) });
  }
  return {
    mismatches,
    violations,
    answeredSeeds,
    medianMillis: times.sort((a, b) => a - b)[half],
    growthKilobytes: Math.round(((heapMegabytes() - heapAtHalf) * 1000) / (seedCount - half)),
  };
}

try {
  console.log(JSON.stringify(await measure(Number(process.argv[2]), Number(process.argv[3]))));
} catch (error) {
  console.log(JSON.stringify({ problem: `barksim throws ${error.stack}` }));
}
