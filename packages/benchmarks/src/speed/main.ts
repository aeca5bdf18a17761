/** `npm run bench`: checks for performance regressions. See docs/internals/performance.md. */
import { THIS_CHECKOUT } from '../project-copy.ts';
import { chooseNames, readArguments, refuse } from '../script.ts';
import { CAMPAIGNS, runCampaign, WARM_UP_SEEDS, type Campaign, type Cost } from './campaigns.ts';
import { buildCommit, resolveCommit } from './checkouts.ts';
import { describeComparisons, isTooSlow, ratioOf, takeTurns, type Comparison } from './comparison.ts';

const SCENARIOS = CAMPAIGNS.map(({ scenario }) => scenario);
const USAGE = `npm run bench -- [SCENARIO ...] [options]
Compares this checkout with a commit, and fails if the checkout is more than 10% slower.
Scenarios: ${SCENARIOS.join(', ')}.`;

const options = readArguments(USAGE, {
  against: { default: '', describe: "the commit to compare with (default: each scenario's baseline in campaigns.ts)" },
  seeds: { default: 0, describe: 'number of seeds per campaign (default: depends on the scenario)' },
});
await compare().catch((error: Error) => refuse(`bench: ${error.message}`));

async function compare(): Promise<void> {
  const names = chooseNames('scenario', options.names, SCENARIOS);
  const comparisons: Comparison[] = [];
  for (const campaign of CAMPAIGNS.filter(({ scenario }) => names.includes(scenario))) {
    const comparison = await compareOne({ ...campaign, seeds: options.seeds || campaign.seeds });
    if (comparison !== undefined) comparisons.push(comparison);
  }
  if (comparisons.length === 0) refuse(`bench: ${options.against} cannot run any of the scenarios: use a later commit`);
  console.log(describeComparisons(comparisons));
  if (comparisons.some(isTooSlow)) process.exitCode = 1;
}

/** Compares one campaign. Skips it if the `--against` commit cannot run it, unless the user asked for it by name. */
async function compareOne(campaign: Campaign): Promise<Comparison | undefined> {
  const { scenario, seeds, failing } = campaign;
  const hash = resolveCommit(options.against || campaign.baseline);
  const commit = hash.slice(0, 8);
  console.error(`${scenario}, ${failing === undefined ? `${seeds} seeds` : `bug ${failing.bug}`}, against ${commit}`);
  const theirs = buildCommit(hash);
  const run = (checkout: string, count: number): Promise<Cost> =>
    runCampaign(checkout, { ...campaign, seeds: count }).catch((error: Error) => {
      throw new Error(`${checkout === theirs ? commit : 'the checkout'} cannot run ${scenario}: ${error.message}`);
    });
  try {
    await run(theirs, WARM_UP_SEEDS);
  } catch (error) {
    if (options.against === '' || options.names.length > 0) throw error;
    console.log(`Not compared: ${(error as Error).message}\n`);
    return undefined;
  }
  await run(THIS_CHECKOUT, WARM_UP_SEEDS);
  const turns = await takeTurns(
    () => run(THIS_CHECKOUT, seeds),
    () => run(theirs, seeds),
    (turn, at) => {
      const [before, after] = [turn.theirs, turn.ours].map(({ processorSeconds }) => processorSeconds.toFixed(2));
      console.error(`  turn ${at + 1}: commit ${before} s, checkout ${after} s, ratio ${ratioOf(turn).toFixed(2)}`);
    },
  );
  return { scenario, commit, turns };
}
