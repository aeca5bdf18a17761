/** `npm run bench`: checks for performance regressions. See docs/internals/performance.md. */
import { THIS_CHECKOUT } from '../project-copy.ts';
import { chooseNames, parseCount, readArguments, refuse } from '../script.ts';
import { CAMPAIGNS, CheckoutError, runCampaign, WARM_UP_SEEDS, type Campaign, type Cost } from './campaigns.ts';
import { buildCommit, resolveCommit } from './checkouts.ts';
import { describeComparisons, isTooSlow, ratioOf, takeTurns, type Comparison } from './comparison.ts';

const SCENARIOS = CAMPAIGNS.map(({ scenario }) => scenario);
const USAGE = `usage: npm run bench -- [--against COMMIT] [--seeds N] [SCENARIO ...]
         Compares this checkout with a commit, and fails if the checkout is more than 10% slower.
         Scenarios: ${SCENARIOS.join(', ')}. Without --against, each uses its baseline commit from campaigns.ts.`;
const OPTIONS = {
  against: { type: 'string' },
  seeds: { type: 'string' },
  help: { type: 'boolean' },
} as const;

const { values, positionals } = readArguments({ options: OPTIONS, allowPositionals: true }, USAGE);
try {
  if (values.help === true) console.log(USAGE);
  else compare();
} catch (error) {
  if (!(error instanceof CheckoutError)) throw error;
  refuse(`bench: ${error.message}`);
}

function compare(): void {
  const names = chooseNames('scenario', positionals, SCENARIOS);
  const seeds = values.seeds === undefined ? undefined : parseCount('seeds', values.seeds);
  const comparisons = CAMPAIGNS.filter(({ scenario }) => names.includes(scenario)).flatMap(
    (campaign) => compareOne({ ...campaign, seeds: seeds ?? campaign.seeds }) ?? [],
  );
  if (comparisons.length === 0) refuse(`bench: ${values.against} cannot run any of the scenarios: use a later commit`);
  console.log(describeComparisons(comparisons));
  if (comparisons.some(isTooSlow)) process.exitCode = 1;
}

/** Compares one campaign. Skips it if the `--against` commit cannot run it, unless the user asked for it by name. */
function compareOne(campaign: Campaign): Comparison | undefined {
  const { scenario, seeds, failing } = campaign;
  const hash = resolveCommit(values.against ?? campaign.baseline);
  const commit = hash.slice(0, 8);
  say(`${scenario}, ${failing === undefined ? `${seeds} seeds` : `bug ${failing.bug}`}, against ${commit}`);
  const theirs = buildCommit(hash);
  const run = (checkout: string, count: number): Cost => {
    try {
      return runCampaign(checkout, { ...campaign, seeds: count });
    } catch (error) {
      if (!(error instanceof CheckoutError)) throw error;
      throw new CheckoutError(
        `${checkout === theirs ? commit : 'the checkout'} cannot run ${scenario}: ${error.message}`,
      );
    }
  };
  try {
    run(theirs, WARM_UP_SEEDS);
  } catch (error) {
    const maySkip = values.against !== undefined && positionals.length === 0;
    if (!(error instanceof CheckoutError) || !maySkip) throw error;
    console.log(`Not compared: ${error.message}\n`);
    return undefined;
  }
  run(THIS_CHECKOUT, WARM_UP_SEEDS);
  const turns = takeTurns(
    () => run(THIS_CHECKOUT, seeds),
    () => run(theirs, seeds),
    (turn, at) => {
      const [before, after] = [turn.theirs, turn.ours].map(({ processorSeconds }) => processorSeconds.toFixed(2));
      say(`  turn ${at + 1}: commit ${before} s, checkout ${after} s, ratio ${ratioOf(turn).toFixed(2)}`);
    },
  );
  return { scenario, commit, turns };
}

/** Prints progress to standard error, leaving standard output for the result. */
function say(text: string): void {
  process.stderr.write(`${text}\n`);
}
