/**
 * `node packages/benchmarks/dist/decisions.js [--write] [BUG ...]`: finds the event that decided a failure of each bug, and
 * prints a table. `--write` also updates the table in docs/internals/explaining.md.
 */
import { parseArgs } from 'node:util';
import { findDecision, summarizeDecision, tellDecision } from '@barksim/debugger';
import { Timeline } from '@barksim/sim-core';
import { chooseBugs, failingRunOf } from './known-seeds.ts';
import { publish } from './script.ts';
import { processorSeconds } from './stopwatch.ts';

const PAGE = new URL('../../../docs/internals/explaining.md', import.meta.url);
/** Ten failures of different kinds. */
const BUGS = ['E9', 'R17', 'X16', 'F5', 'N9', 'Q7', 'R1', 'E3', 'M1', 'F1'];

const { positionals: given } = parseArgs({
  options: { write: { type: 'boolean' } },
  allowPositionals: true,
});
await explainAll(chooseBugs(given, BUGS));

async function explainAll(bugs: readonly string[]): Promise<void> {
  const rows: string[] = [];
  for (const bug of bugs) {
    rows.push(await explain(bug));
    process.stderr.write(`${rows.at(-1)}\n`);
  }
  const table = ['| bug | decided | event | seconds |', '|---|---|---|---:|', ...rows].join('\n');
  publish(PAGE, 'decisions', table);
}

async function explain(bug: string): Promise<string> {
  const { scenario, seed } = failingRunOf(bug);
  const { summary } = scenario.bugs.find(({ id }) => id === bug)!;
  const start = processorSeconds();
  const timeline = new Timeline(scenario, seed, { bug });
  const decision = (await findDecision(timeline))!;
  const seconds = processorSeconds() - start;
  const cells = [
    `${bug}: ${summary}`,
    summarizeDecision(decision),
    decision.event === 0 ? '' : tellDecision(timeline, decision)[0]!.text,
    seconds.toFixed(1),
  ];
  return `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
}
