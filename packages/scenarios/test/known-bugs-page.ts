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

Each bug is listed with a seed that exposes it. To reproduce a Raft bug, run
\`barksim run raft/swarm --bug ID --seed SEED\`. The \`raft/swarm\` and \`barkfs/swarm\` scenarios pick random faults
and settings for each seed. They don't target any particular bug, but we tuned them on these bugs, so
expect other bugs to take more seeds.

\`npm run test:long -- known-bugs\` runs these seeds and checks that this page is up to date. Add \`-u\` to search for
new seeds and regenerate the page. \`npm run zoo\` measures how quickly the search finds each bug.

| column | meaning |
|---|---|
| replaces | the rule that the bug replaces, or "wrapper" |
| needs | the faults and features needed to expose the bug |
| seed | a seed for which the bug violates one of its expected properties |
| harm | the user-visible failure that the bug causes, and how many events it took to find, starting at that seed |

Many bugs are easy to detect because a check tests the very rule that they break. Making them cause a user-visible
failure, or [harm](../reference/scenario.md#rules-and-harm), is harder, so the last column says more about how well
barksim finds bugs.

Runs with such failures are saved in \`packages/scenarios/test/golden/known-harm.json\`. "Saved run" means that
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
    `In the latest search, ${found.length} of the ${harms.length} potentially harmful bugs caused ` +
    `a user-visible failure. In all, ${saved.length} have a saved run and ${harms.length - saved.length} are open.`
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
