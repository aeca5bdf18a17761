/** Generates docs/internals/known-bugs.md. */
import type { PlantedBug, Scenario } from '@barksim/sim-core';

export interface KnownSeed {
  readonly scenario: string;
  readonly seed: number;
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
| seed | a seed in which the bug violates one of its expected properties |`;

export function knownBugsPage(swarms: readonly Scenario[], seeds: Readonly<Record<string, KnownSeed>>): string {
  const sections = swarms.map(({ name, bugs }) =>
    [
      `## ${name}`,
      '',
      '| bug | description | replaces | source | needs | seed |',
      '|---|---|---|---|---|---:|',
      ...bugs.filter(({ id }) => id in seeds).map((bug) => row(bug, name, seeds[bug.id]!)),
    ].join('\n'),
  );
  return `${[INTRODUCTION, ...sections].join('\n\n')}\n`;
}

function row(bug: PlantedBug, swarm: string, { scenario, seed }: KnownSeed): string {
  const cells = [
    bug.id,
    bug.summary,
    bug.replaces.length === 0 ? 'wrapper' : bug.replaces.map((rule) => `\`${rule}\``).join(', '),
    bug.source,
    bug.needs.length === 0 ? 'nothing' : bug.needs.join(', '),
    scenario === swarm ? `${seed}` : `${seed} of \`${scenario}\``,
  ];
  return `| ${cells.map((cell) => cell.replaceAll('|', String.raw`\|`)).join(' | ')} |`;
}
