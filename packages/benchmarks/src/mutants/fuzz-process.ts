/** The child process that fuzzes one mutant. It takes a `Trial` as its argument, and prints a `TrialResult`. */
import { register } from 'node:module';
import { runStoppable } from '@barksim/fuzzer';
import { runSeed } from '@barksim/sim-core';
import type { Trial, TrialResult } from './trial.ts';

/** The CPU time after which a seed counts as endless. The longest correct seeds take a small fraction of this. */
const SEED_LIMIT_MILLIS = 20_000;

const { scenario: name, mutant, firstSeed, seconds, maxSeeds }: Trial = JSON.parse(process.argv[2]!);
if (mutant !== undefined) register('./apply-mutant.js', import.meta.url, { data: mutant });

const fingerprints: string[] = [];
const failure = await findFailure().catch((error: unknown) => ({ property: 'exception', seen: String(error) }));
console.log(JSON.stringify({ fingerprints, failure } satisfies TrialResult));

async function findFailure(): Promise<TrialResult['failure']> {
  const scenario = (await import('@barksim/scenarios')).findScenario(name)!;
  while (fingerprints.length < maxSeeds && usedSeconds() < seconds) {
    const ended = runStoppable(() => runSeed(scenario, String(firstSeed + fingerprints.length)), SEED_LIMIT_MILLIS);
    if (ended.end !== 'done') return { property: 'endless run', seen: ended.message };
    const [violation] = ended.result.violations;
    if (violation !== undefined) return { property: violation.property, seen: violation.seen };
    fingerprints.push(ended.result.fingerprint);
  }
  return undefined;
}

function usedSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}
