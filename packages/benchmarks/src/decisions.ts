/**
 * `node packages/benchmarks/dist/decisions.js [--write] [BUG ...]`: finds the event that decided a failure of each bug, and
 * prints a table. `--write` also updates the table in docs/internals/explaining.md.
 */
import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { findDecision, summarizeDecision, tellDecision } from '@barksim/debugger';
import { findScenario } from '@barksim/scenarios';
import { Timeline } from '@barksim/sim-core';
import { writeSection } from './write-section.ts';

const KNOWN_SEEDS = new URL('../../scenarios/test/golden/known-bugs.json', import.meta.url);
const PAGE = new URL('../../../docs/internals/explaining.md', import.meta.url);
/** Ten failures of different kinds. */
const BUGS = ['E9', 'R17', 'X16', 'F5', 'N9', 'Q7', 'R1', 'E3', 'M1', 'F1'];

const seeds: Readonly<Record<string, { readonly scenario: string; readonly seed: number }>> = JSON.parse(
  readFileSync(KNOWN_SEEDS, 'utf8'),
);
const { values: options, positionals: given } = parseArgs({
  options: { write: { type: 'boolean' } },
  allowPositionals: true,
});
const unknown = given.find((bug) => !(bug in seeds));
if (unknown === undefined) await explainAll(given.length > 0 ? given : BUGS);
else {
  process.stderr.write(
    `decisions: unknown bug ${JSON.stringify(unknown)}: expected an id from \`barksim list --built-in\`\n`,
  );
  process.exitCode = 2;
}

async function explainAll(bugs: readonly string[]): Promise<void> {
  const rows: string[] = [];
  for (const bug of bugs) {
    rows.push(await explain(bug));
    process.stderr.write(`${rows.at(-1)}\n`);
  }
  const table = ['| bug | decided | event | seconds |', '|---|---|---|---:|', ...rows].join('\n');
  process.stdout.write(`${table}\n`);
  if (options.write === true) writeSection(PAGE, 'decisions', table);
}

async function explain(bug: string): Promise<string> {
  const { scenario: name, seed } = seeds[bug]!;
  const scenario = findScenario(name)!;
  const { summary } = scenario.bugs.find(({ id }) => id === bug)!;
  const before = process.cpuUsage();
  const timeline = new Timeline(scenario, String(seed), { bug });
  const decision = (await findDecision(timeline))!;
  const { user, system } = process.cpuUsage(before);
  const cells = [
    `${bug}: ${summary}`,
    summarizeDecision(decision),
    decision.event === 0 ? '' : tellDecision(timeline, decision)[0]!.text,
    ((user + system) / 1e6).toFixed(1),
  ];
  return `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
}
