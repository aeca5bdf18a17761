/** `npm run zoo:protocols`: for each planted bug, times the search for any violation and for a user-visible one. */
import { describeControl, seedRange } from '../fuzz-command.ts';
import { THIS_CHECKOUT } from '../project-copy.ts';
import { chooseNames, readArguments, refuse, reportError, requireBuilt } from '../script.ts';
import { fuzzVariant, search, SEEDS_PER_SEARCH } from './campaigns.ts';
import { PROTOCOLS, readBugs, SETS, type Protocol, type ProtocolBug } from './catalog.ts';
import { describeResults, describeSearch, type BugResult } from './results.ts';

const options = readArguments('npm run zoo:protocols -- [PROTOCOL | PROTOCOL/BUG ...] [options]', {
  set: { default: '', describe: `search only one set of bugs: ${SETS.join(' or ')}` },
  repeats: { default: 3, min: 0, describe: 'number of searches per bug; 0 runs only the correct protocols' },
  seconds: { default: 60, describe: 'CPU time per search' },
  correct: { default: 0, min: 0, describe: 'number of seeds for each correct protocol, with and without --only-harm' },
  range: { default: 0, min: 0, describe: 'the first seed, in millions; each repeat uses the next million seeds' },
  jobs: { default: 1, describe: 'number of commands to run in parallel' },
  checkout: { default: THIS_CHECKOUT, describe: 'the built checkout to measure, using the protocols from this one' },
});
const { names, repeats, checkout } = options;
const firstSeed = options.range * SEEDS_PER_SEARCH;
requireBuilt(checkout);

const bugs = chooseBugs();
const results = bugs.map((bug): BugResult => ({ bug, searches: [] }));
const queue: (() => Promise<void>)[] = [];
for (let repeat = 0; repeat < repeats; repeat += 1) queue.push(...results.map((each) => () => measure(each, repeat)));
if (options.correct > 0) {
  for (const protocol of new Set(bugs.map((bug) => bug.protocol)))
    for (const mode of [[], ['--only-harm']]) queue.push(() => runCorrect(protocol, mode));
}
await Promise.all(Array.from({ length: options.jobs }, work));
if (repeats > 0) console.log(describeResults(results));

async function work(): Promise<void> {
  while (queue.length > 0) await queue.shift()!().catch(reportError);
}

/** Runs one search and prints the result. Missing the bug is a valid result, so only errors set the exit status. */
async function measure({ bug, searches }: BugResult, repeat: number): Promise<void> {
  const result = await search(checkout, bug, firstSeed + repeat * SEEDS_PER_SEARCH, options.seconds);
  searches[repeat] = result;
  console.log(`${bug.name}: ${describeSearch(result)}`);
  if (result.problem !== undefined) process.exitCode = 3;
}

async function runCorrect(protocol: Protocol, mode: readonly string[]): Promise<void> {
  const args = [seedRange(firstSeed, options.correct), '--no-shrink', ...mode];
  const campaign = await fuzzVariant(checkout, { protocol }, args);
  console.log(`${[protocol.name, ...mode].join(' ')}: ${describeControl(campaign)}`);
  if (campaign.verdict !== 'pass') process.exitCode ??= 1;
}

function chooseBugs(): ProtocolBug[] {
  const all = readBugs();
  const known = [...PROTOCOLS, ...all].map(({ name }) => name);
  const wanted = chooseNames('protocol or bug', names, known);
  const chosen = all
    .filter(({ name, protocol }) => wanted.includes(name) || wanted.includes(protocol.name))
    .filter(({ set }) => options.set === '' || options.set === set);
  return chosen.length > 0
    ? chosen
    : refuse(`none of these bugs is in the set "${options.set}"; the sets are ${SETS.join(' and ')}`);
}
