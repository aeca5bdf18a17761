/** Generates docs/internals/known-bugs.md. */
import type { PlantedBug, Scenario } from '@barksim/sim-core';
import type { FailingSeeds } from '../../src/saved-results.ts';
import type { HarmfulRun } from '../../src/zoo/harm-search.ts';
import { HARMLESS_BUGS } from './harmless-bugs.ts';

/** The saved run for each potentially harmful bug, or null if none has been found yet. */
type KnownHarms = Readonly<Record<string, HarmfulRun | null>>;

const INTRODUCTION = `# The zoo of known bugs

This page lists the bugs that \`--bug\` can plant in Raft and BarkFS. Each bug either replaces one rule in a correct
program or wraps the program. The source is in \`packages/scenarios/src/*/zoo\`.

Each bug is listed with a seed that exposes it. To reproduce a Raft bug, run
\`barksim run raft/swarm --bug ID --seed SEED\`. The \`raft/swarm\` and \`barkfs/swarm\` scenarios pick random faults
and settings for each seed. They don't target any particular bug, but we tuned them on these bugs, so
expect other bugs to take more seeds.

The tests run these seeds, and \`npm run rewrite\` renews them and this page. \`npm run zoo\` measures how quickly the
search finds each bug.

| column | meaning |
|---|---|
| replaces | the rule that the bug replaces, or "wrapper" |
| needs | the faults and features needed to expose the bug |
| seed | a seed for which the bug violates one of its expected properties |
| harm | the user-visible failure that the bug causes |

Many bugs are easy to detect because a check tests the very rule that they break. Making them cause a user-visible
failure, or [harm](../reference/scenario.md#rules-and-harm), is harder, so the last column says more about how well
barksim finds bugs.

Runs with such failures are stored in \`packages/benchmarks/golden/known-harm.json\`. They come from many searches, so a
single search finds fewer. \`npm run zoo:harm\` measures how many it finds, and how soon. "Open" means that the bug may
do harm, but we have no run that shows it.`;

const HARMLESS = `## Harmless bugs

These bugs break a rule but can't do harm. The reasons come from reading the code and are not proofs.

| bugs | reason |
|---|---|
${HARMLESS_BUGS.map(({ bugs, reason }) => `| ${bugs.join(', ')} | ${reason} |`).join('\n')}`;

export function knownBugsPage(swarms: readonly Scenario[], seeds: FailingSeeds, harms: KnownHarms): string {
  const sections = swarms.map(({ name, bugs }) =>
    [
      `## ${name}`,
      '',
      summarize(bugs.map(({ id }) => harms[id]).filter((each) => each !== undefined)),
      '',
      '| bug | description | replaces | source | needs | seed | harm |',
      '|---|---|---|---|---|---:|---|',
      ...bugs.filter(({ id }) => id in seeds).map((bug) => row(bug, seeds[bug.id]!.seed, harms[bug.id])),
    ].join('\n'),
  );
  return `${[INTRODUCTION, ...sections, HARMLESS].join('\n\n')}\n`;
}

function summarize(harms: readonly (HarmfulRun | null)[]): string {
  const shown = harms.filter((each) => each !== null).length;
  const open = harms.length - shown;
  return `Of the ${harms.length} bugs that may do harm, ${shown} have a stored run and ${open} are open.`;
}

function describeHarm(saved: HarmfulRun | null | undefined): string {
  if (saved === undefined) return '[harmless](#harmless-bugs)';
  return saved?.harm ?? 'open';
}

function row(bug: PlantedBug, seed: number, harm?: HarmfulRun | null): string {
  const cells = [
    bug.id,
    bug.summary,
    bug.replaces.length === 0 ? 'wrapper' : bug.replaces.map((rule) => `\`${rule}\``).join(', '),
    bug.source,
    bug.needs.length === 0 ? 'nothing' : bug.needs.join(', '),
    String(seed),
    describeHarm(harm),
  ];
  return `| ${cells.map((cell) => cell.replaceAll('|', String.raw`\|`)).join(' | ')} |`;
}
