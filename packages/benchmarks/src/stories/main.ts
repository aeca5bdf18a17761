/** `npm run zoo:stories`: measures how often a failure report shows the event in which a planted bug took effect. */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { callFromEventLoop } from '@barksim/sim-core';
import { chooseNames, fail, markdownRow, readArguments } from '../script.ts';
import { MISTAKES, type PlantedRun } from './planted-runs.ts';
import { isWorse, scoreOf, type Score } from './score.ts';
import { explainRun, judge, showsFocus, type Verdict } from './wrong-events.ts';

const USAGE = `npm run zoo:stories -- [GROUP | BUG | EXERCISE/MISTAKE | PROTOCOL/BUG[/shrunk] ...] [--write]
The groups are ${Object.keys(MISTAKES).join(', ').toLowerCase()}.
Results are only checked against docs/internals/stories.md, or written to it, when you run a whole group.`;
const PAGE = new URL('../../../../docs/internals/stories.md', import.meta.url);

const options = readArguments(USAGE, {
  write: { default: false, describe: 'update the table' },
});
const groups = Object.entries(MISTAKES);
/** Whether a group of bugs is reserved for evaluation. We only print its totals, so nobody tunes barksim on it. */
const isHeldOut = (group: string): boolean => group.startsWith('held-out');
const shownMistakes = groups.flatMap(([group, mistakes]) => (isHeldOut(group) ? [] : mistakes));
const known = [...groups.map(([group]) => group.toLowerCase()), ...shownMistakes.map(({ name }) => name)];
const wanted = chooseNames('group or bug', options.names, known);

const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'barksim-stories-'));
process.on('exit', () => fs.rmSync(folder, { recursive: true }));

function measure(name: string, run: PlantedRun): Verdict {
  const failure = explainRun(run);
  if (!showsFocus(failure.story!)) fail(`${name}: the story doesn't show its \`look at\` event`);
  return judge(run, failure);
}

function describeVerdict({ lines, isShown, hasFocus, isInFocus }: Verdict): string {
  const shown = isShown ? 'shows the mistake' : 'misses the mistake';
  if (isInFocus) return `${lines} lines, points at the mistake`;
  return `${lines} lines, ${shown}${hasFocus ? ', points elsewhere' : ''}`;
}

/** Compares a group's score with its row on the page, or replaces that row with `--write`. */
function report(group: string, score: Score): void {
  const row = markdownRow([group, ...score]);
  console.log(row);
  const page = fs.readFileSync(PAGE, 'utf8');
  const oldRow = page.split('\n').find((line) => line.startsWith(`| ${group} |`));
  if (oldRow === undefined) return fail(`stories.md has no row for ${group}: add the one above`);
  if (options.write) return fs.writeFileSync(PAGE, page.replace(oldRow, row));
  const before = oldRow.split('|').slice(2, -1).map(Number) as unknown as Score;
  if (isWorse(score, before)) fail(`this is worse than ${oldRow} in stories.md. To accept it, repeat with --write`);
}

for (const [group, mistakes] of groups) {
  const isWhole = wanted.includes(group.toLowerCase());
  const verdicts = [];
  let isComplete = isWhole;
  for (const { name, load } of mistakes.filter((mistake) => isWhole || wanted.includes(mistake.name))) {
    try {
      const run = await load(folder);
      const verdict = run && (await callFromEventLoop(() => measure(name, run)));
      if (!isHeldOut(group)) console.log(`${name}: ${verdict ? describeVerdict(verdict) : 'no failing seed is known'}`);
      if (verdict) verdicts.push(verdict);
    } catch (error) {
      fail(`${name}: ${(error as Error).message}`);
      isComplete = false;
    }
  }
  if (isComplete) report(group, scoreOf(verdicts));
}
