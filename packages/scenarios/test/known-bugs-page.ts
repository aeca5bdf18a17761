/** Generates docs/internals/known-bugs.md. */
import type { Harm, PlantedBug, Scenario } from '@barksim/sim-core';

export interface KnownSeed {
  readonly scenario: string;
  readonly seed: number;
}

/** The first seed of a swarm with harm, and the events of all runs up to it. */
export interface FoundHarm {
  readonly seed: number;
  readonly events: number;
  readonly harm: Harm;
}

/** Null: not within the budget. */
export interface KnownHarm {
  readonly any: FoundHarm | null;
  readonly seenByClient: FoundHarm | null;
}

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
| harm | the first [harm](../reference/scenario.md#rules-and-harm) with \`--only-harm\`: its kind, the events of all seeds up to it, and its seed |
| client | the same for the first impossible result that a client sees |

A broken rule often mirrors the planted bug, so the last two columns say more about the search. They are empty for bugs that
only cost time. "not found" means within 3 million events: the bug may still do harm. Each figure is from one search, and
another may differ by a factor of ten. \`npm run test:long -- known-harm -u\` searches again, in about half an hour. Run it
before the command above.`;

export function knownBugsPage(
  swarms: readonly Scenario[],
  seeds: Readonly<Record<string, KnownSeed>>,
  harms: Readonly<Record<string, KnownHarm>>,
): string {
  const sections = swarms.map(({ name, bugs }) =>
    [
      `## ${name}`,
      '',
      summarize(bugs.flatMap(({ id }) => harms[id] ?? [])),
      '',
      '| bug | description | replaces | source | needs | seed | harm | client |',
      '|---|---|---|---|---|---:|---|---|',
      ...bugs.filter(({ id }) => id in seeds).map((bug) => row(bug, name, seeds[bug.id]!, harms[bug.id])),
    ].join('\n'),
  );
  return `${[INTRODUCTION, ...sections].join('\n\n')}\n`;
}

function summarize(harms: readonly KnownHarm[]): string {
  const count = (which: keyof KnownHarm): number => harms.filter((each) => each[which] !== null).length;
  return `Of ${harms.length} bugs that break a rule of safety, ${count('any')} reach harm. A client sees it for ${count('seenByClient')}.`;
}

function describeHarm(found: FoundHarm | null | undefined, withKind: boolean): string {
  if (found === undefined) return '';
  if (found === null) return 'not found';
  return `${withKind ? `${found.harm}, ` : ''}${found.events.toLocaleString('en-US')} events, seed ${found.seed}`;
}

function row(bug: PlantedBug, swarm: string, { scenario, seed }: KnownSeed, harm: KnownHarm | undefined): string {
  const cells = [
    bug.id,
    bug.summary,
    bug.replaces.length === 0 ? 'wrapper' : bug.replaces.map((rule) => `\`${rule}\``).join(', '),
    bug.source,
    bug.needs.length === 0 ? 'nothing' : bug.needs.join(', '),
    scenario === swarm ? `${seed}` : `${seed} of \`${scenario}\``,
    describeHarm(harm?.any, true),
    describeHarm(harm?.seenByClient, false),
  ];
  return `| ${cells.map((cell) => cell.replaceAll('|', String.raw`\|`)).join(' | ')} |`;
}
