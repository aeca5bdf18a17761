import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, it, type TestContext } from 'vitest';
import { seedsBelow, StoredRuns } from '../../../testing/stored-runs.ts';
import { isUpdatingSnapshots, skipForMissing } from '../../../testing/test-kit.ts';
import {
  CASES,
  CELLS,
  compilePrograms,
  detectorOf,
  GROUPS,
  MAX_SEEDS,
  OPEN_CELLS,
  twinOf,
} from '../src/litmus/catalog.ts';
import type { Cell } from '../src/litmus/catalog.ts';
import { THIS_CHECKOUT } from '../src/project-copy.ts';
import { markdown } from '../src/script.ts';

/** We aim to find every mistake within this many seeds. */
const TARGET_SEEDS = 50;
const PAGE = path.join(THIS_CHECKOUT, 'docs/reference/what-it-finds.md');
const TABLES = /(?<=<!-- cases: begin -->).*(?=<!-- cases: end -->)/s;

const seeds = new StoredRuns<string>(new URL('../golden/litmus-seeds.json', import.meta.url));
const mistakes = CELLS.filter(({ hasMistake, whyOpen }) => hasMistake && whyOpen === undefined);
const openCells = CELLS.filter(({ whyOpen }) => whyOpen !== undefined);
const binaries = fs.mkdtempSync(path.join(os.tmpdir(), 'barksim-litmus-'));
let isCompiled = false;

afterAll(() => fs.rmSync(binaries, { recursive: true }));

function needTools(context: TestContext, { kind }: Cell): void {
  if (kind !== 'linux' || isCompiled) return;
  if (process.platform !== 'linux' || spawnSync('cc', ['-E', '-'], { input: '#include <sqlite3.h>' }).status !== 0)
    skipForMissing(context, "a C compiler and SQLite's headers", 'run `npm run install-test-tools` on Linux');
  compilePrograms(binaries);
  isCompiled = true;
}

async function findFirstSeed(cell: Cell, maxSeeds: number): Promise<string | undefined> {
  const isShownBy = detectorOf(cell, binaries);
  for (const seed of seedsBelow(maxSeeds)) if (await isShownBy(seed)) return seed;
  return undefined;
}

/** Returns an early seed that shows the mistake. A cell can also be open because barksim refuses its scenario. */
async function searchOpenCell(cell: Cell): Promise<string | undefined> {
  try {
    return await findFirstSeed(cell, TARGET_SEEDS);
  } catch (error) {
    if ((error as Error).name !== 'ScenarioError') throw error;
    return undefined;
  }
}

function describeCell(name: string, stored: Record<string, string | null>): string {
  const cell = CELLS.find((each) => each.name === name);
  if (cell === undefined) return '';
  if (cell.whyOpen !== undefined) return '**open**';
  return cell.hasMistake ? (stored[name] ?? 'missing') : 'passes';
}

describe('the litmus suite', () => {
  it.for(mistakes)('finds $name', async (cell, context) => {
    needTools(context, cell);
    // The page shows the first failing seed, so a rewrite accepts no other, even if the stored one still fails.
    const isRewrite = isUpdatingSnapshots(context);
    const first = isRewrite ? await findFirstSeed(cell, MAX_SEEDS) : undefined;
    await seeds.replay(context, cell.name, {
      isShownBy: isRewrite ? (seed) => seed === first : detectorOf(cell, binaries),
      candidates: () => seedsBelow(MAX_SEEDS),
      controlOf: (seed) => twinOf(cell, binaries)(seed),
    });
  });

  it.for(CELLS.filter(({ hasMistake }) => !hasMistake))('passes $name', async (cell, context) => {
    needTools(context, cell);
    expect(await twinOf(cell, binaries)('0')).toMatchObject({ verdict: 'pass', violations: [] });
  });

  it.for(openCells)('still misses $name, which is listed as open', async (cell, context) => {
    needTools(context, cell);
    expect(await searchOpenCell(cell), 'a seed finds it: delete its line from OPEN_CELLS').toBeUndefined();
  });

  it('stores seeds and lists open cells only for cells that exist', () => {
    expect(Object.keys(seeds.read()).toSorted()).toEqual(mistakes.map(({ name }) => name).toSorted());
    expect(Object.keys(OPEN_CELLS).toSorted()).toEqual(openCells.map(({ name }) => name).toSorted());
  });

  it('matches the tables in its docs page', async () => {
    const stored = seeds.read();
    const early = mistakes.filter(({ name }) => Number(stored[name]) < TARGET_SEEDS).length;
    const total = mistakes.length + openCells.length;
    const found = `barksim finds the mistake in ${mistakes.length} of ${total} cells`;
    const blocks = [
      [`${found}, ${early} of them within ${TARGET_SEEDS} seeds.`],
      openCells.map(({ name, whyOpen }) => `- \`${name}\` is open, because ${whyOpen}.`),
      ...GROUPS.flatMap(({ title, kinds, cases }) => {
        const seedRows = cases.map(({ name, mistake }) => [
          `\`${name}\``,
          mistake,
          ...kinds.map((kind) => describeCell(`${name}/${kind}`, stored)),
        ]);
        return [[`### ${title}`], markdown(['case', 'mistake', ...kinds], seedRows)];
      }),
      ['### Sources'],
      markdown(
        ['case', 'source'],
        CASES.map(({ name, source }) => [`\`${name}\``, source]),
      ),
    ];
    const section = blocks.flatMap((lines) => (lines.length === 0 ? [] : lines.join('\n'))).join('\n\n');
    const page = fs.readFileSync(PAGE, 'utf8');
    expect(page).toMatch(TABLES);
    await expect(page.replace(TABLES, () => `\n\n${section}\n\n`)).toMatchFileSnapshot(PAGE);
  });
});
