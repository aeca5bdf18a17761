/** `npm run zoo:protocols`: for each planted bug, times the search for any violation and for a user-visible one. */
import fs from 'node:fs';
import path from 'node:path';
import { THIS_CHECKOUT } from '../project-copy.ts';
import { chooseNames, parseCount, readArguments, refuse } from '../script.ts';
import { fuzz, search, seedRange, SEEDS_PER_SEARCH } from './campaigns.ts';
import { PROTOCOLS, readBugs, SETS, type Protocol, type ProtocolBug } from './catalog.ts';
import { describeCampaign, describeResults, describeSearch, type BugResult } from './results.ts';

const USAGE = `usage: npm run zoo:protocols -- [PROTOCOL | PROTOCOL/BUG ...] [options]
  --set NAME      search only one set of bugs: ${SETS.join(' or ')} (default: both)
  --repeats N     search N times for each bug; 0 runs only the correct protocols (default: 3)
  --seconds N     CPU time per search (default: 60)
  --correct N     run N seeds of each correct protocol, with and without --only-harm (default: 0)
  --range N       start at seed N * 1,000,000; each repeat uses the next million seeds (default: 0)
  --jobs N        number of commands to run in parallel (default: 1)
  --checkout DIR  measure another built barksim checkout, using the protocols from this one`;

const OPTIONS = {
  set: { type: 'string' },
  repeats: { type: 'string', default: '3' },
  seconds: { type: 'string', default: '60' },
  correct: { type: 'string', default: '0' },
  range: { type: 'string', default: '0' },
  jobs: { type: 'string', default: '1' },
  checkout: { type: 'string', default: THIS_CHECKOUT },
} as const;

const { values: options, positionals: names } = readArguments({ options: OPTIONS, allowPositionals: true }, USAGE);
const repeats = parseCount('repeats', options.repeats, 0);
const budgetSeconds = parseCount('seconds', options.seconds);
const correctSeeds = parseCount('correct', options.correct, 0);
const firstSeed = parseCount('range', options.range, 0) * SEEDS_PER_SEARCH;
const jobCount = parseCount('jobs', options.jobs);
const { checkout } = options;
if (!fs.existsSync(path.join(checkout, 'packages', 'barksim', 'bundle')))
  refuse(`invalid --checkout "${checkout}": expected a barksim checkout built with \`npm run build\``);

const bugs = chooseBugs();
const results = bugs.map((bug): BugResult => ({ bug, searches: [] }));
const queue: (() => Promise<void>)[] = [];
for (let repeat = 0; repeat < repeats; repeat += 1) queue.push(...results.map((each) => () => measure(each, repeat)));
if (correctSeeds > 0) {
  for (const protocol of new Set(bugs.map((bug) => bug.protocol)))
    for (const mode of [[], ['--only-harm']]) queue.push(() => runCorrect(protocol, mode));
}
await Promise.all(Array.from({ length: jobCount }, work));
if (repeats > 0) console.log(describeResults(results));

async function work(): Promise<void> {
  while (queue.length > 0) await queue.shift()!();
}

/** Runs one search and prints the result. Missing the bug is a valid result, so only errors set the exit status. */
async function measure({ bug, searches }: BugResult, repeat: number): Promise<void> {
  const result = await search(checkout, bug, firstSeed + repeat * SEEDS_PER_SEARCH, budgetSeconds);
  searches[repeat] = result;
  console.log(`${bug.name}: ${describeSearch(result)}`);
  if (result.problem !== undefined) process.exitCode = 3;
}

async function runCorrect(protocol: Protocol, mode: readonly string[]): Promise<void> {
  try {
    const campaign = await fuzz(checkout, { protocol }, [seedRange(firstSeed, correctSeeds), '--no-shrink', ...mode]);
    console.log(`${[protocol.name, ...mode].join(' ')}: ${describeCampaign(campaign)}`);
    if (campaign.verdict !== 'pass') process.exitCode ??= 1;
  } catch (error) {
    console.error((error as Error).message);
    process.exitCode = 3;
  }
}

function chooseBugs(): ProtocolBug[] {
  const all = readBugs();
  const known = [...PROTOCOLS, ...all].map(({ name }) => name);
  const wanted = chooseNames('protocol or bug', names, known);
  const chosen = all
    .filter(({ name, protocol }) => wanted.includes(name) || wanted.includes(protocol.name))
    .filter(({ set }) => options.set === undefined || options.set === set);
  return chosen.length > 0 ? chosen : refuse(`none of these bugs is in the set "${options.set}"\n${USAGE}`);
}
