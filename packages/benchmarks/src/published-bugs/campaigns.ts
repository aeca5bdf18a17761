/** Searches for a published bug by running any barksim build's CLI in a temporary project. */
import { spawn } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { treeSeconds } from '../real-servers/tree-time.ts';
import type { PublishedBug } from './catalog.ts';
import { CACHE, runShell } from './programs.ts';

const SOURCE = new URL('../../published-bugs', import.meta.url);
const MAIN = 'node_modules/barksim/bundle/main.js';
const FUZZ_OPTIONS = ['--bail', '--no-shrink', '--workers=1', '--seed-time=5m', '--json'];
const SAMPLE_MILLIS = 500;

export interface Finding {
  readonly seed: string;
  /** The violation, formatted as `PROPERTY: MESSAGE`. */
  readonly text: string;
  readonly file: string;
}

export interface Search {
  readonly seeds: number;
  readonly processorSeconds: number;
  readonly found: Finding | undefined;
  /** The number of violations that don't match the bug's symptom. */
  readonly others: number;
  /** The last campaign's verdict. */
  readonly verdict: string | undefined;
}

export interface SearchOptions {
  readonly project: string;
  /** An existing folder for failure files. */
  readonly out: string;
  readonly bug: Pick<PublishedBug, 'symptom'>;
  readonly firstSeed: number;
  readonly maxSeeds: number;
  /** The CPU time budget. No new seed starts once it is used up. */
  readonly maxSeconds: number;
}

/** The fields of `fuzz --json` that are read here. */
interface Report {
  readonly seedsRun: number;
  readonly failures: readonly { readonly seed: string; readonly file: string }[];
  readonly verdict?: string;
  readonly endedBy?: string;
  readonly error: unknown;
  readonly gaps?: unknown;
  readonly nondeterministic?: unknown;
}

/** Creates a temporary project that uses the barksim package at the given path. It's kept for replaying failures. */
export function createProject(barksim: string): string {
  const project = fs.mkdtempSync(path.join(os.tmpdir(), 'published-bugs-'));
  fs.cpSync(SOURCE, project, { recursive: true, dereference: true });
  fs.writeFileSync(path.join(project, 'sim/programs.mjs'), `export const PROGRAMS = ${JSON.stringify(CACHE)};\n`);
  runShell('npm install --ignore-scripts --prefer-offline --no-audit', project);
  fs.symlinkSync(barksim, path.join(project, 'node_modules/barksim'));
  return project;
}

/** Runs seeds until one shows the bug's symptom, printing each violation. Throws if a campaign cannot run. */
export async function search(scenario: string, options: SearchOptions): Promise<Search> {
  const { project, out, bug, firstSeed, maxSeeds, maxSeconds } = options;
  let seeds = 0;
  let processorSeconds = 0;
  let others = 0;
  let found: Finding | undefined;
  let verdict: string | undefined;
  while (found === undefined && seeds < maxSeeds && processorSeconds < maxSeconds) {
    const args = [
      `--seeds=${firstSeed + seeds}..${firstSeed + maxSeeds - 1}`,
      // Each campaign starts without saved failures.
      `--out=${fs.mkdtempSync(path.join(out, `${scenario}-`))}`,
    ];
    // `--time` limits wall-clock time, so it can take several campaigns to use up the CPU budget on a busy machine.
    if (maxSeconds < Infinity) args.push(`--time=${Math.ceil(maxSeconds - processorSeconds)}s`);
    const [report, seconds] = await measure(() => fuzz(project, scenario, args));
    verdict = report.verdict;
    seeds += report.seedsRun;
    processorSeconds += seconds;
    for (const { seed, file } of report.failures) {
      const finding = readFinding(seed, path.resolve(project, file));
      console.log(`${scenario}, seed ${seed}: ${finding.text}\n  ${finding.file}`);
      if (bug.symptom.test(finding.text)) found ??= finding;
      else others += 1;
    }
  }
  return { seeds, processorSeconds, found, others, verdict };
}

async function fuzz(cwd: string, scenario: string, args: readonly string[]): Promise<Report> {
  const child = spawn(process.execPath, [MAIN, 'fuzz', scenario, ...args, ...FUZZ_OPTIONS], { cwd });
  const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr)]);
  if (!stdout.startsWith('{')) throw new Error(`${scenario} failed to run: ${stdout}${stderr}`);
  const report: Report = JSON.parse(stdout);
  const { verdict = 'broken', endedBy, error, gaps, nondeterministic, failures } = report;
  if (endedBy === 'first-run' || !['pass', 'violation', 'incomplete', 'inconclusive'].includes(verdict))
    throw new Error(`${scenario}: ${JSON.stringify({ verdict, endedBy, error, gaps, nondeterministic, failures })}`);
  return report;
}

/**
 * Returns the result of `work` and the CPU seconds that our process tree spent on it. We sample as it runs, because the
 * servers that barksim starts drop out of the total when barksim exits.
 */
async function measure<T>(work: () => Promise<T>): Promise<[T, number]> {
  const startSeconds = treeSeconds();
  let seconds = 0;
  const sample = (): number => (seconds = Math.max(seconds, treeSeconds() - startSeconds));
  const timer = setInterval(sample, SAMPLE_MILLIS);
  return [await work().finally(() => clearInterval(timer)), sample()];
}

function readFinding(seed: string, file: string): Finding {
  const { violation } = JSON.parse(fs.readFileSync(file, 'utf8'));
  return { seed, text: `${violation.property}: ${violation.seen}`, file };
}
