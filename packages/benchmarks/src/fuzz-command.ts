/** Runs `barksim fuzz` from any built checkout, as a user would, and measures its CPU time. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { NO_FAULTS } from '@barksim/sim-core';
import { THIS_CHECKOUT } from './project-copy.ts';
import { readJson } from './saved-results.ts';

// The path goes through `dist` so that it also works in tests, which import this file from `src`.
const WATCH_PROCESSOR_TIME = new URL('../dist/watch-processor-time.js', import.meta.url).href;

export interface FailedSeed {
  readonly seed: string;
  readonly property: string;
  readonly harm: string | null;
  readonly file: string;
}

/** The relevant fields from `fuzz --json`, plus the exit status and the CPU time of all threads and child processes. */
export interface FuzzResult {
  readonly scenario?: string;
  readonly seedsRun: number;
  readonly events: number;
  readonly failures: readonly FailedSeed[];
  readonly harmSearch?: { readonly found: Omit<FailedSeed, 'seed'> | null } | null;
  readonly verdict: string;
  readonly endedBy?: string;
  readonly status: number | null;
  readonly processorSeconds: number;
}

interface FuzzOptions {
  readonly cwd: string;
  readonly checkout?: string;
  /** The CPU time after which the command is interrupted. */
  readonly limitSeconds?: number;
  readonly isExpected?: (result: FuzzResult) => boolean;
}

/** Throws if a seed cannot run or doesn't finish, or if `isExpected` rejects the result. */
export async function fuzz(args: readonly string[], options: FuzzOptions): Promise<FuzzResult> {
  const { cwd, checkout = THIS_CHECKOUT, limitSeconds = Infinity, isExpected = () => true } = options;
  const folder = path.resolve(checkout, 'packages', 'barksim');
  const { bin } = readJson<{ bin: { barksim: string } }>(path.join(folder, 'package.json'));
  const program = [`--import=${WATCH_PROCESSOR_TIME}?limitSeconds=${limitSeconds}`, path.join(folder, bin.barksim)];
  const child = spawn(process.execPath, [...program, 'fuzz', ...args, '--json'], { cwd });
  const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'exit')]);
  const status = child.exitCode;
  const [, messages = stderr, seconds] = /^(.*)\n([\d.]+)$/s.exec(stderr) ?? [];
  // A process that is killed at its limit doesn't print its time.
  const isKilled = child.signalCode === 'SIGTERM' && limitSeconds < Infinity;
  const processorSeconds = isKilled ? limitSeconds : Number(seconds);
  if (stdout === '' && processorSeconds >= limitSeconds)
    return { seedsRun: 0, events: 0, failures: [], verdict: 'interrupted', status, processorSeconds };
  const problem = `\`barksim fuzz ${args.join(' ')}\` exited with status ${status}\n${messages}`.trim();
  if (!stdout.startsWith('{') || Number.isNaN(processorSeconds)) throw new Error(problem);
  const result = { ...JSON.parse(stdout), status, processorSeconds };
  const { verdict, error, gaps } = result;
  if (error || !isExpected(result)) throw new Error(`${problem}\n${JSON.stringify({ verdict, error, gaps })}`);
  return result;
}

export const seedRange = (first: number, count: number): string => `--seeds=${first}..${first + count - 1}`;

export interface SearchLimits {
  readonly firstSeed: number;
  readonly maxSeeds: number;
  /** The CPU time budget. No new seed starts once it is used up. */
  readonly maxSeconds?: number;
}

export interface Search {
  /** Number of seeds run, including the one that found the bug. */
  seeds: number;
  processorSeconds: number;
  found?: FailedSeed | undefined;
  /** The unrelated violations found along the way. */
  readonly others: FailedSeed[];
  /** The last campaign's verdict. */
  verdict?: string;
}

/** Runs seeds until one shows a specific bug. After any other violation, a new campaign continues at the next seed. */
export async function searchSeeds(
  run: (args: readonly string[]) => Promise<FuzzResult>,
  isBug: (failure: FailedSeed) => boolean,
  { firstSeed, maxSeeds, maxSeconds = Infinity }: SearchLimits,
): Promise<Search> {
  const search: Search = { seeds: 0, processorSeconds: 0, others: [] };
  while (search.seeds < maxSeeds && search.processorSeconds < maxSeconds) {
    const args = [seedRange(firstSeed + search.seeds, maxSeeds - search.seeds), '--bail'];
    // `--time` limits wall-clock time, so it can take several campaigns to use up the CPU budget on a busy machine.
    if (maxSeconds < Infinity) args.push(`--time=${Math.ceil(maxSeconds - search.processorSeconds)}s`);
    const { scenario, seedsRun, processorSeconds, failures, verdict } = await run(args);
    // `seedsRun` is 0 if the fault-free run already fails.
    search.seeds += Math.max(seedsRun, 1);
    search.processorSeconds += processorSeconds;
    search.verdict = verdict;
    search.found = failures.find(isBug);
    if (search.found !== undefined) break;
    if (failures[0]?.seed === NO_FAULTS) throw new Error(`${scenario} fails: ${describeFailures(failures)}`);
    search.others.push(...failures);
  }
  return search;
}

/** Describes a campaign against a correct program, in which every failure is a false alarm. */
export function describeControl({ verdict, failures, seedsRun, processorSeconds }: FuzzResult): string {
  const figures = `${verdict}, ${failures.length} false alarms in ${seedsRun} seeds, ${processorSeconds.toFixed(1)} s`;
  return failures.length === 0 ? figures : `${figures}: ${describeFailures(failures)}`;
}

export function describeFailures(failures: readonly FailedSeed[]): string {
  return failures.map(({ seed, property }) => `seed ${seed} (${property})`).join(', ');
}
