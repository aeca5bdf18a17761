/** Searches for a published bug by running any barksim build's CLI in a temporary project. */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { fuzz, searchSeeds, type FuzzResult, type Search, type SearchLimits } from '../fuzz-command.ts';
import type { PublishedBug } from './catalog.ts';
import { CACHE, runShell } from './programs.ts';

const SOURCE = new URL('../../published-bugs', import.meta.url);
const FUZZ_OPTIONS = ['--no-shrink', '--workers=1', '--seed-time=5m'];

interface SearchOptions extends SearchLimits {
  readonly checkout: string;
  readonly project: string;
  /** The absolute path of an existing folder for failure files. */
  readonly out: string;
  readonly bug: PublishedBug;
}

/** Creates a temporary project that uses barksim from `checkout`. It's kept for replaying failures. */
export function createProject(checkout: string): string {
  const project = fs.mkdtempSync(path.join(os.tmpdir(), 'published-bugs-'));
  fs.cpSync(SOURCE, project, { recursive: true, dereference: true });
  fs.writeFileSync(path.join(project, 'sim/programs.mjs'), `export const PROGRAMS = ${JSON.stringify(CACHE)};\n`);
  runShell('npm install --ignore-scripts --prefer-offline --no-audit', project);
  fs.symlinkSync(path.resolve(checkout, 'packages/barksim'), path.join(project, 'node_modules/barksim'));
  return project;
}

/** Runs seeds until one shows the bug's symptom, printing each violation. Throws if a campaign cannot run. */
export function search(scenario: string, { checkout, project, out, bug, ...limits }: SearchOptions): Promise<Search> {
  async function run(args: readonly string[]): Promise<FuzzResult> {
    // Each campaign starts without saved failures.
    const ownOut = `--out=${fs.mkdtempSync(path.join(out, `${scenario}-`))}`;
    const result = await fuzz([scenario, ...args, ownOut, ...FUZZ_OPTIONS], { cwd: project, checkout, isExpected });
    for (const { seed, file } of result.failures)
      console.log(`${scenario}, seed ${seed}: ${describeViolation(file)}\n  ${file}`);
    return result;
  }
  return searchSeeds(run, ({ file }) => bug.symptom.test(describeViolation(file)), limits);
}

function isExpected({ endedBy, verdict }: FuzzResult): boolean {
  return endedBy !== 'first-run' && ['pass', 'violation', 'incomplete', 'inconclusive'].includes(verdict);
}

function describeViolation(file: string): string {
  const { violation } = JSON.parse(fs.readFileSync(file, 'utf8'));
  return `${violation.property}: ${violation.seen}`;
}
