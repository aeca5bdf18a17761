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
  /** The events that the last search has taken. Null if it has found nothing, and the run is from an earlier one. */
  readonly events: number | null;
  readonly seed: string;
  readonly plan: Plan;
}

/** The bugs that may do harm. Those with null are open. */
export type KnownHarms = Readonly<Record<string, SavedHarm | null>>;

const INTRODUCTION = `# The zoo of known bugs

Look up the bugs that \`--bug\` plants in Raft and BarkFS. Each bug replaces one rule of a correct program, or wraps the
program. The source is in \`packages/scenarios/src/*/zoo\`.

Each bug has a seed that shows it, in a swarm that has no settings for a particular bug. To see it, run
\`barksim run raft/swarm --bug ID --seed SEED\`. The swarms were tuned with these bugs, so expect others to take more seeds.

\`npm run test:long -- known-bugs\` runs these seeds, and compares this page. With \`-u\`, it searches for the seeds again,
and writes the page. \`npm run zoo\` measures the search itself.

| column | meaning |
|---|---|
| replaces | the rule that the bug replaces, or "wrapper" |
| needs | faults and features that the bug needs to show |
| seed | a seed in which the bug violates one of its expected properties |
| harm | the bug's [harm](../reference/scenario.md#rules-and-harm), and the events that the search took from that seed |

A broken rule often mirrors the planted bug, so the last column says more about the search. Each harm has a saved run in
\`packages/scenarios/test/golden/known-harm.json\`. "Saved run" means that only another search has found it. "Open" means
that the bug may do harm, but no run shows it yet. Each figure is from one search of at most 3 million events, and another
search may differ by a factor of ten. \`npm run zoo:harm -- --save\` searches again.`;

const HARMLESS = `## Harmless bugs

These bugs break a rule, but can't do harm. Each reason is an argument from the code, and not a proof.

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
    `Of the ${harms.length} bugs that may do harm, the search reaches it for ${found.length}. ` +
    `With a saved run: ${saved.length}. Open: ${harms.length - saved.length}.`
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
    scenario === swarm ? `${seed}` : `${seed} of \`${scenario}\``,
    describeHarm(harm),
  ];
  return `| ${cells.map((cell) => cell.replaceAll('|', String.raw`\|`)).join(' | ')} |`;
}
