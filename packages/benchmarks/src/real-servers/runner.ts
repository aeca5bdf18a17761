/** A child process that runs the seeds in the `Job` passed as its argument, and prints one `Message` per line. */
import { createHash } from 'node:crypto';
import { runSeed, SECOND } from 'barksim';
import type { RunReport, Scenario } from '@barksim/sim-core';
import { treeSeconds } from '../tree-time.ts';

export interface Job {
  readonly url: string;
  readonly seeds: readonly number[];
  readonly measuresBoot: boolean;
}

export interface SeedResult {
  readonly seed: number;
  /** The run's fingerprint, and a hash of each server's recorded replies. */
  readonly digests: Readonly<Record<string, string>>;
  readonly verdict: RunReport['verdict'];
  readonly virtualSeconds: number;
}

/** A message to the parent process. `seconds` is the mean CPU time per run. */
export type Message =
  | { readonly type: 'prepared' }
  | ({ readonly type: 'result' } & SeedResult)
  | { readonly type: 'time'; readonly of: 'boot' | 'seed'; readonly seconds: number };

const BOOT_SEEDS = [1, 2, 3];

const { url, seeds, measuresBoot } = JSON.parse(process.argv[2]!) as Job;
const scenario: Scenario = (await import(url)).default;

// An untimed warm-up run builds the disk images and profiles the scenario. It also checks that strict mode works.
await runSeed(scenario, '0', { strict: true });
send({ type: 'prepared' });
send({ type: 'time', of: 'seed', seconds: await measure(seeds, runAndReport) });
if (measuresBoot) send({ type: 'time', of: 'boot', seconds: await measure(BOOT_SEEDS, boot) });

function send(message: Message): void {
  console.log(JSON.stringify(message));
}

async function measure(all: readonly number[], run: (seed: number) => Promise<unknown>): Promise<number> {
  const startSeconds = treeSeconds();
  for (const seed of all) await run(seed);
  return (treeSeconds() - startSeconds) / all.length;
}

async function runAndReport(seed: number): Promise<void> {
  const report = await runSeed(scenario, String(seed), { savesServerRecordings: true }).catch((cause: unknown) => {
    throw new Error(`seed ${seed} of ${scenario.name} cannot run`, { cause });
  });
  const { fingerprint, serverRecordings, verdict, simulatedMicros, remarks } = report;
  const refusal = remarks.find(({ title }) => title.startsWith('process/no-refused-call:'));
  if (refusal !== undefined) throw new Error(`seed ${seed} of ${scenario.name} produced a warning: ${refusal.title}`);
  if (serverRecordings === undefined) throw new Error(`${scenario.name} has no real server`);
  const digests: Record<string, string> = { fingerprint };
  for (const [node, recording] of Object.entries(serverRecordings))
    digests[`server recording of ${node}`] = createHash('sha256').update(recording).digest('hex');
  send({ type: 'result', seed, digests, verdict, virtualSeconds: simulatedMicros / SECOND });
}

/** Runs until setup is complete, or for one second if the scenario has no workload. */
function boot(seed: number): Promise<RunReport> {
  const profile = scenario.learning?.profile as { pace?: { readyMicros: number } } | undefined;
  return runSeed(scenario, String(seed), { untilMicros: profile?.pace?.readyMicros ?? SECOND, checksEnd: false });
}
