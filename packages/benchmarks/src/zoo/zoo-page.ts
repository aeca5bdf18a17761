/** The page `docs/internals/known-bugs.md`: the known bugs, and how fast each is found. */
import type { BugSummary, ZooSummary } from './zoo-summary.ts';
import { grouped, summaryLines, timeText } from './zoo-text.ts';

/** `commandLine` is the command that writes the page. */
export function zooPage(summary: ZooSummary, commandLine: string): string {
  const scenarios = [...new Set(summary.bugs.map(({ scenario }) => scenario))];
  return `${[
    '# The zoo of known bugs',
    `The zoo measures how fast barksim finds bugs that other systems had. Each bug replaces one rule of a correct program,
or wraps the program. The source is in \`packages/scenarios/src/*/zoo\`.`,
    `A search runs the swarm scenario of the bug's family, seed after seed, until a property is violated. It uses no settings
for a particular bug. The bug counts as found if the violated property is one that the bug is expected to violate.`,
    summaryLines(summary).join('\n'),
    `To update this page, run \`${commandLine}\`.\nSeeds and events are the same on every machine. Times are not.`,
    `| column | meaning |
|---|---|
| replaces | the rule that the bug replaces, or "wrapper" |
| needs | faults and features that the bug needs to show |
| seeds | number of seeds to find the bug: median / worst of all searches. \`-\` means not found |
| events, time, violates | of the first search |`,
    ...scenarios.map((scenario) => section(summary, scenario)),
  ].join('\n\n')}\n`;
}

function section(summary: ZooSummary, scenario: string): string {
  const rows = summary.bugs.filter((bug) => bug.scenario === scenario).map(row);
  return [
    `## ${scenario}`,
    '',
    '| bug | description | replaces | source | needs | seeds | events | time | violates |',
    '|---|---|---|---|---|---:|---:|---:|---|',
    ...rows,
  ].join('\n');
}

function row({ bug, hunts, medianSeeds, worstSeeds }: BugSummary): string {
  const first = hunts[0]!;
  const seeds = hunts.length === 1 ? grouped(medianSeeds) : `${grouped(medianSeeds)} / ${grouped(worstSeeds)}`;
  const violated =
    first.property === null
      ? `${first.outcome} in ${grouped(first.seedsRun)} seeds`
      : `\`${first.property}\`${first.outcome === 'found' ? '' : ' (unexpected)'}`;
  const cells = [
    bug.id,
    bug.summary,
    bug.replaces.length === 0 ? 'wrapper' : bug.replaces.map((rule) => `\`${rule}\``).join(', '),
    bug.source,
    bug.needs.length === 0 ? 'nothing' : bug.needs.join(', '),
    seeds,
    grouped(first.events),
    timeText(first.wallMillis),
    violated,
  ];
  return `| ${cells.map((cell) => cell.replaceAll('|', String.raw`\|`)).join(' | ')} |`;
}
