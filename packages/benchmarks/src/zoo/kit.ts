/**
 * `npm run zoo:kit`: how many seeds the Raft kit needs to find the known bugs of our Raft, with nothing but public
 * means. `--correct 5000` runs that many seeds without a bug instead. Results: docs/internals/raft-kit.md.
 */
import { parseArgs } from 'node:util';
import { makeKitOnly, raftViews } from '@barksim/scenarios';
import { runSeed, type PlantedBug } from '@barksim/sim-core';
import { parseCount, refuse } from '../script.ts';

/** Bugs of features that the scenario never turns on: message windows, chunks and damaged disks. */
const NOT_REACHED = ['R33', 'R54', 'R60', 'F7', 'F9', 'F11', 'F12', 'F15', 'F18', 'F20', 'F22', 'N11', 'N18'];

/** These cost time or availability. They cannot make nodes disagree, or lose a committed entry. */
const NOT_OF_SAFETY = [
  ...'E1 E2 E10 E11 E15 E17 E19 E21 E22 E23 E26 E27 E28 E30 E32 E34 E36 E38 E40 E42 E44 E46'.split(' '),
  ...'R13 R27 R29 R31 R36 R37 R40 R42 R44 R56 R58 F6 N13 N14 N20'.split(' '),
];

const LIMITS = [1, 5, 30];

const { view, disk, message, followsFigure2 } = raftViews;
const LEVELS = { all: { view, disk, message }, disk: { view, disk }, message: { view, message }, view: { view } };

const { values } = parseArgs({
  options: {
    bug: { type: 'string', multiple: true },
    views: { type: 'string', default: 'all' },
    seeds: { type: 'string', default: '1000' },
    correct: { type: 'string' },
    first: { type: 'string', default: '0' },
  },
});
if (!Object.hasOwn(LEVELS, values.views)) refuse(`invalid --views: expected one of ${Object.keys(LEVELS).join(', ')}`);
const scenario = makeKitOnly({ ...LEVELS[values.views as keyof typeof LEVELS], followsFigure2 });
const first = parseCount('first', values.first, 0);

/** Returns the first violation among the seeds, and the number of seeds that it took. */
function hunt(seeds: number, bug?: string): { readonly count: number; readonly text: string } | undefined {
  for (let count = 1; count <= seeds; count += 1) {
    const [violation] = runSeed(scenario, `${first + count - 1}`, bug === undefined ? {} : { bug }).violations;
    // Our Raft has assertions of its own, which another one would lack.
    if (violation !== undefined && (bug === undefined || !/^raft\/[A-Z]/.test(violation.property)))
      return { count, text: `${violation.property}: ${violation.seen}` };
  }
  return undefined;
}

/** The bugs of elections, replication, durability and snapshots. */
function isSelected({ id, needs }: PlantedBug): boolean {
  const needsMore = needs.some((need) => ['membership', 'transfer', 'sessions'].includes(need));
  return /^[ERFN]/.test(id) && !needsMore && !NOT_REACHED.includes(id);
}

function measureBugs(safetySeeds: number): void {
  const bugs = scenario.bugs.filter((bug) => values.bug?.includes(bug.id) ?? isSelected(bug));
  const counts = bugs.map(({ id, summary }) => {
    const isOfSafety = !NOT_OF_SAFETY.includes(id);
    const seeds = isOfSafety ? safetySeeds : Math.min(safetySeeds, LIMITS.at(-1)!);
    const found = hunt(seeds, id);
    const outcome =
      found === undefined ? `missed in ${seeds} seeds: ${summary}` : `${found.count} seeds, ${found.text}`;
    console.log(`${id}${isOfSafety ? ' (safety)' : ''}: ${outcome}`);
    return { isOfSafety, count: found?.count ?? Infinity };
  });
  for (const limit of LIMITS)
    console.log(`within ${limit} seeds: ${counts.filter(({ count }) => count <= limit).length} of ${bugs.length}`);
  const ofSafety = counts.filter(({ isOfSafety }) => isOfSafety);
  const foundCount = ofSafety.filter(({ count }) => count <= safetySeeds).length;
  console.log(`bugs of safety within ${safetySeeds} seeds: ${foundCount} of ${ofSafety.length}`);
}

function measureFalseAlarms(seeds: number): void {
  const found = hunt(seeds);
  console.log(
    found === undefined ? `no violation in ${seeds} seeds` : `seed ${first + found.count - 1}: ${found.text}`,
  );
  if (found !== undefined) process.exitCode = 1;
}

if (values.correct === undefined) measureBugs(parseCount('seeds', values.seeds));
else measureFalseAlarms(parseCount('correct', values.correct));
