/** Generates docs/internals/known-bugs.md. */
import type { Harm, Plan, PlantedBug, Scenario } from '@barksim/sim-core';
import { HARMLESS_BUGS } from './harmless-bugs.ts';

export interface KnownSeed {
  readonly scenario: string;
  readonly seed: number;
}

/** A run in which a bug does harm. */
interface SavedHarm {
  readonly harm: Harm;
  /** Number of events the latest search took, or null if it found nothing and this run is from an earlier search. */
  readonly events: number | null;
  readonly seed: string;
  readonly plan: Plan;
}

/** The saved run for each potentially harmful bug, or null if none has been found yet. */
export type KnownHarms = Readonly<Record<string, SavedHarm | null>>;

const INTRODUCTION = `# The zoo of known bugs

This page lists the bugs that \`--bug\` can plant in Raft and BarkFS. Each bug either replaces one rule in a correct
program or wraps the program. The source is in \`packages/scenarios/src/*/zoo\`.

Each bug is listed with a seed that exposes it. To see a Raft bug fail, run
\`barksim run raft/swarm --bug ID --seed SEED\`. The swarms have no bug-specific settings, but they were tuned on these
bugs, so expect other bugs to take more seeds.

\`npm run test:long -- known-bugs\` runs these seeds and checks that this page is up to date. Add \`-u\` to search for
new seeds and regenerate the page. \`npm run zoo\` measures how quickly the search finds each bug.

| column | meaning |
|---|---|
| replaces | the rule that the bug replaces, or "wrapper" |
| needs | the faults and features needed to expose the bug |
| seed | a seed for which the bug violates one of its expected properties |
| harm | the bug's [harm](../reference/scenario.md#rules-and-harm), and how many events the search took from that seed |

A rule check often mirrors the planted bug, which makes it easy to trip, so the last column is a better measure of the
search. The runs that did harm are saved in \`packages/scenarios/test/golden/known-harm.json\`. "Saved run" means that
an earlier search found the harm but the latest one didn't. "Open" means that the bug may do harm, but no run has shown
it yet. Each figure comes from a single search of at most 3 million events, and can vary by a factor of ten between
searches. To search again, run \`npm run zoo:harm -- --save\`.`;

const HARMLESS = `## Harmless bugs

These bugs break a rule but can't do harm. The reasons come from reading the code and are not proofs.

| bugs | reason |
|---|---|
${HARMLESS_BUGS.map(({ bugs, reason }) => `| ${bugs.join(', ')} | ${reason} |`).join('\n')}`;

export function knownBugsPage(
  swarms: readonly Scenario[],
  seeds: Readonly<Record<string, KnownSeed>>,
  harms: KnownHarms,
): string {
  const sections = swarms.map(({ name, bugs }) =>
    [
      `## ${name}`,
      '',
      summarize(bugs.map(({ id }) => harms[id]).filter((each) => each !== undefined)),
      '',
      '| bug | description | replaces | source | needs | seed | harm |',
      '|---|---|---|---|---|---:|---|',
      ...bugs.filter(({ id }) => id in seeds).map((bug) => row(bug, name, seeds[bug.id]!, harms[bug.id])),
    ].join('\n'),
  );
  return `${[INTRODUCTION, ...sections, HARMLESS].join('\n\n')}\n`;
}

function summarize(harms: readonly (SavedHarm | null)[]): string {
  const saved = harms.filter((each) => each !== null);
  const found = saved.filter(({ events }) => events !== null);
  return (
    `Of the ${harms.length} bugs that may do harm, the latest search found harm for ${found.length}. ` +
    `In all, ${saved.length} have a saved run and ${harms.length - saved.length} are open.`
  );
}

function describeHarm(saved: SavedHarm | null | undefined): string {
  if (saved === undefined) return '[harmless](#harmless-bugs)';
  if (saved === null) return 'open';
  return `${saved.harm}, ${saved.events === null ? 'saved run' : `${saved.events.toLocaleString('en-US')} events`}`;
}

function row(bug: PlantedBug, swarm: string, { scenario, seed }: KnownSeed, harm?: SavedHarm | null): string {
  const cells = [
    bug.id,
    bug.summary,
    bug.replaces.length === 0 ? 'wrapper' : bug.replaces.map((rule) => `\`${rule}\``).join(', '),
    bug.source,
    bug.needs.length === 0 ? 'nothing' : bug.needs.join(', '),
    scenario === swarm ? `${seed}` : `${seed} in \`${scenario}\``,
    describeHarm(harm),
  ];
  return `| ${cells.map((cell) => cell.replaceAll('|', String.raw`\|`)).join(' | ')} |`;
}
