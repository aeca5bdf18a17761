/**
 * `node packages/benchmarks/dist/shrinking.js [--write] [--results FILE] [BUG ...]`: shrinks a failure of each known bug,
 * and prints a table.
 *
 * `--write` also updates the table in docs/internals/shrinking.md. `--results` appends each result to a file as soon as it
 * is there, and skips the bugs that the file already has. So a measurement can be stopped and continued.
 *
 * Each bug has a process of its own, so that the processor time includes the start and the compilation of the code.
 */
import { execFile } from 'node:child_process';
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import { parseArgs, promisify } from 'node:util';
import { shrinkFailure } from '@barksim/fuzzer';
import { failureOf, replayOptions, runSeed } from '@barksim/sim-core';
import { chooseBugs, failingRunOf } from './known-seeds.ts';
import { publish } from './script.ts';
import { processorSeconds } from './stopwatch.ts';

const PAGE = new URL('../../../docs/internals/shrinking.md', import.meta.url);
const LIMIT_MINUTES = 10;

interface Shrunk {
  readonly bug: string;
  readonly foundEvents: number;
  readonly events: number;
  readonly faults: number;
  readonly interventions: number;
  readonly processorSeconds: number;
  /** Whether the shrunk run has no violation without the bug. It may be too short to pass. */
  readonly needsBug: boolean;
}

const { values: options, positionals: given } = parseArgs({
  options: { write: { type: 'boolean' }, results: { type: 'string' }, measure: { type: 'string' } },
  allowPositionals: true,
});

if (options.measure !== undefined) process.stdout.write(JSON.stringify(await measure(options.measure)));
else await measureAll(chooseBugs(given));

async function measure(bug: string): Promise<Shrunk> {
  const { scenario, seed } = failingRunOf(bug);
  const failure = failureOf(scenario, runSeed(scenario, seed, { bug }))!;
  const shrunk = (await shrinkFailure(scenario, failure))!;
  const { bug: _bug, ...withoutBug } = replayOptions(shrunk);
  return {
    bug,
    foundEvents: failure.events,
    events: shrunk.events,
    faults: shrunk.plan.faults.length,
    interventions: shrunk.plan.interventions?.length ?? 0,
    processorSeconds: processorSeconds(),
    needsBug: runSeed(scenario, shrunk.seed, withoutBug).verdict !== 'violation',
  };
}

async function measureAll(bugs: readonly string[]): Promise<void> {
  const results = new Map(readResults().map((result) => [result.bug, result]));
  const left = bugs.filter((bug) => !results.has(bug)).values();
  const lane = async (): Promise<void> => {
    for (const bug of left) {
      const result = await measureInProcess(bug);
      if (result === undefined) continue;
      results.set(bug, result);
      if (options.results !== undefined) appendFileSync(options.results, `${JSON.stringify(result)}\n`);
      process.stderr.write(`${results.size} of ${bugs.length}: ${row(result)}\n`);
    }
  };
  await Promise.all(Array.from({ length: availableParallelism() }, lane));
  const table = describe(bugs.flatMap((bug) => results.get(bug) ?? []));
  publish(PAGE, 'figures', table);
}

function readResults(): Shrunk[] {
  const { results: file } = options;
  if (file === undefined || !existsSync(file)) return [];
  const lines = readFileSync(file, 'utf8').trimEnd().split('\n');
  return lines.map((line) => JSON.parse(line) as Shrunk);
}

/** Returns undefined if the bug cannot be measured. The others are measured all the same. */
async function measureInProcess(bug: string): Promise<Shrunk | undefined> {
  const script = fileURLToPath(import.meta.url);
  try {
    const { stdout } = await promisify(execFile)(process.execPath, [script, '--measure', bug], {
      timeout: LIMIT_MINUTES * 60_000,
    });
    return JSON.parse(stdout) as Shrunk;
  } catch (error) {
    const { killed, message } = error as Error & { killed?: boolean };
    const reason = killed === true ? `no result after ${LIMIT_MINUTES} minutes` : message;
    process.stderr.write(`shrinking: ${bug}: ${reason}\n`);
    process.exitCode = 1;
    return undefined;
  }
}

function describe(results: readonly Shrunk[]): string {
  const figures: [string, (result: Shrunk) => number][] = [
    ['events as found', ({ foundEvents }) => foundEvents],
    ['events after shrinking', ({ events }) => events],
    ['processor time in seconds', (result) => result.processorSeconds],
  ];
  const alsoWithoutBug = results.filter(({ needsBug }) => !needsBug).map(({ bug }) => bug);
  return [
    `| ${results.length} known bugs | median | 90 % at most | maximum |`,
    '|---|---:|---:|---:|',
    ...figures.map(([name, valueOf]) => {
      const values = results.map(valueOf).sort((left, right) => left - right);
      const [median, most, maximum] = [0.5, 0.9, 1].map((share) => values[Math.ceil(share * values.length) - 1]!);
      return `| ${name} | ${round(median!)} | ${round(most!)} | ${round(maximum!)} |`;
    }),
    '',
    alsoWithoutBug.length === 0
      ? 'No shrunk run fails without its bug.'
      : `These shrunk runs also fail without their bug: ${alsoWithoutBug.join(', ')}.`,
    '',
    '| bug | events as found | after shrinking | faults | interventions | seconds |',
    '|---|---:|---:|---:|---:|---:|',
    ...results.map(row),
  ].join('\n');
}

function row({ bug, foundEvents, events, faults, interventions, processorSeconds: seconds }: Shrunk): string {
  return `| ${[bug, foundEvents, events, faults, interventions, round(seconds)].join(' | ')} |`;
}

function round(value: number): string {
  return String(Math.round(value * 10) / 10);
}
