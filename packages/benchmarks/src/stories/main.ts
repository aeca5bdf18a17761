/** `npm run zoo:stories`: measures how often a story shows the planted mistake, and compares that with the docs. */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { refuse } from '../script.ts';
import { MISTAKES, type Mistake } from './planted-runs.ts';
import { scoreOf, type Score } from './score.ts';
import { explainRun, judge, showsFocus, type Verdict } from './wrong-events.ts';

const USAGE = `usage: npm run zoo:stories -- [raft | barkfs | course | BUG | EXERCISE/MISTAKE ...] [--write]
Only a whole group is compared with docs/internals/stories.md, or written to it.`;
const PAGE = new URL('../../../../docs/internals/stories.md', import.meta.url);
const MAX_MEDIAN_LINES = 25;

const isWriting = process.argv.includes('--write');
const wanted = process.argv.slice(2).filter((word) => word !== '--write');
const groups = Object.entries(MISTAKES);
const known = groups.flatMap(([group, mistakes]) => [group.toLowerCase(), ...mistakes.map(({ name }) => name)]);
for (const word of wanted) if (!known.includes(word)) refuse(`unknown argument "${word}"\n${USAGE}`);

const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'barksim-stories-'));
process.on('exit', () => fs.rmSync(folder, { recursive: true }));

function fail(message: string): void {
  console.error(message);
  process.exitCode = 1;
}

function measure({ name, load }: Mistake): Verdict & { readonly name: string } {
  const run = load(folder);
  const failure = explainRun(run);
  if (!showsFocus(failure.story!)) fail(`${name}: the story has no place to look at`);
  const verdict = judge(run, failure);
  const shown = verdict.isTold ? 'shows the mistake' : 'misses the mistake';
  console.log(`${name}: ${verdict.lines} lines, ${verdict.isInFocus ? 'points at the mistake' : shown}`);
  return { name, ...verdict };
}

/** Compares a file with its new text, or writes it. */
function settle(file: URL, text: string): void {
  if (isWriting) fs.writeFileSync(file, text);
  else if (fs.readFileSync(file, 'utf8') !== text)
    fail(`${path.basename(file.pathname)} is out of date: if the change is intended, run again with --write`);
}

function report(group: string, { row, misses, medianLines }: Score): void {
  console.log(row);
  if (medianLines > MAX_MEDIAN_LINES)
    fail(`the median story has ${medianLines} lines: expected at most ${MAX_MEDIAN_LINES}`);
  const page = fs.readFileSync(PAGE, 'utf8');
  const oldRow = page.split('\n').find((line) => line.startsWith(`| ${group} |`));
  if (oldRow === undefined) fail(`stories.md has no row for ${group}: add the one above`);
  else settle(PAGE, page.replace(oldRow, row));
  settle(new URL(`../../stories-without-cause/${group.toLowerCase()}.txt`, import.meta.url), misses);
}

for (const [group, mistakes] of groups) {
  const isWhole = wanted.length === 0 || wanted.includes(group.toLowerCase());
  const verdicts = mistakes.filter(({ name }) => isWhole || wanted.includes(name)).map(measure);
  if (isWhole) report(group, scoreOf(group, verdicts));
}
