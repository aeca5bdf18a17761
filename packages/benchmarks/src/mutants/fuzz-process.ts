/** The child process that fuzzes one mutant. It takes a `Trial` as its argument, and prints a `Step` on each line. */
import fs from 'node:fs';
import { register } from 'node:module';
import { runStoppable } from '@barksim/fuzzer';
import { runSeed } from '@barksim/sim-core';
import { processorSeconds } from '../stopwatch.ts';
import { scenarioOf, type Step, type Trial } from './trial.ts';

/** The CPU time after which a seed counts as endless. The longest correct seeds take a small fraction of this. */
const SEED_LIMIT_MILLIS = 10_000;

const trial: Trial = JSON.parse(process.argv[2]!);
if (trial.mutant !== undefined) register('./apply-mutant.js', import.meta.url, { data: trial.mutant });
const { findScenario } = await import('@barksim/scenarios');

const endSeed = trial.firstSeed + trial.maxSeeds;
for (let seed = trial.firstSeed; seed < endSeed && processorSeconds() < trial.seconds; seed += 1) {
  const step = run(seed);
  // Write at once, because the next seed may run out of memory.
  fs.writeSync(1, `${JSON.stringify(step)}\n`);
  if (typeof step !== 'string') break;
}

function run(seed: number): Step {
  const scenario = findScenario(scenarioOf(trial.system, seed))!;
  try {
    const ended = runStoppable(() => runSeed(scenario, String(seed)), SEED_LIMIT_MILLIS);
    if (ended.end !== 'done') return { property: 'the time limit', seen: ended.message };
    const [violation] = ended.result.violations;
    return violation === undefined ? ended.result.fingerprint : { property: violation.property, seen: violation.seen };
  } catch (error) {
    // For example, a check trips over a state that should be impossible. `barksim fuzz` would fail too.
    return { property: 'an error in the run', seen: String(error) };
  }
}
