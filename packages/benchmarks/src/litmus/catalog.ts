/** Lists and runs the cells in `litmus/`. A cell is one case on one kind of node. */
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { fileURLToPath } from 'node:url';
import { runSeed, type Scenario } from 'barksim';

const DIRECTORY = new URL('../../litmus/', import.meta.url);
/** Every mistake must be found within this many seeds. */
export const MAX_SEEDS = 500;

export interface LitmusCase {
  readonly name: string;
  readonly mistake: string;
  readonly source: string;
  readonly kinds: readonly string[];
  readonly buggy?: object;
  /** The name of the check that the mistake breaks. Stores have `PROBLEMS` instead. */
  readonly promise?: string;
}

export interface Cell {
  /** CASE/KIND. */
  readonly name: string;
  readonly caseName: string;
  readonly kind: string;
  readonly hasMistake: boolean;
  /** Why barksim can't find the mistake yet. */
  readonly whyOpen: string | undefined;
}

interface Suite {
  readonly CASES: readonly LitmusCase[];
  readonly GROUPS: readonly { title: string; kinds: readonly string[]; cases: readonly LitmusCase[] }[];
  readonly OPEN_CELLS: Readonly<Record<string, string>>;
  readonly PROBLEMS: Readonly<Record<string, string>>;
  scenarioOf(name: string, binaries: string): Scenario;
}

const load = (file: string): Promise<Suite> => import(new URL(file, DIRECTORY).href);
const { scenarioOf } = await load('litmus.sim.mjs');
const { PROBLEMS } = await load('versions.mjs');
export const { CASES, GROUPS, OPEN_CELLS } = await load('cases.mjs');

export const CELLS: readonly Cell[] = CASES.flatMap(({ name: caseName, kinds, buggy }) =>
  kinds.map((kind) => {
    const name = `${caseName}/${kind}`;
    return { name, caseName, kind, hasMistake: buggy !== undefined, whyOpen: OPEN_CELLS[name] };
  }),
);

/** Compiles the Linux programs into a folder. Throws if the compiler or SQLite's headers are missing. */
export function compilePrograms(binaries: string): void {
  // Under root, Linux programs run as another user.
  fs.chmodSync(binaries, 0o755);
  execFileSync('sh', [fileURLToPath(new URL('build.sh', DIRECTORY)), binaries], { stdio: 'pipe' });
}

/** Returns a function that runs a seed with the cell's correct twin. */
export function twinOf(cell: Cell, binaries: string): (seed: string) => ReturnType<typeof runSeed> {
  const scenario = scenarioOf(`${cell.name}/twin`, binaries);
  return (seed) => runSeed(scenario, seed);
}

/** Returns a function that checks whether a seed shows the mistake. Only the harm that the case is about counts. */
export function detectorOf(cell: Cell, binaries: string): (seed: string) => Promise<boolean> {
  const scenario = scenarioOf(`${cell.name}/buggy`, binaries);
  const { promise } = CASES.find(({ name }) => name === cell.caseName)!;
  const harms = promise === undefined ? Object.values(PROBLEMS) : [promise];
  return async (seed) => {
    const { violations } = await runSeed(scenario, seed);
    return violations.some(({ property, seen }) =>
      harms.some((harm) => property.includes(harm) || seen.includes(harm)),
    );
  };
}
