/** A child process that judges mutations. It gets their numbers as messages, and replies with a `Verdict`. */
import { register } from 'node:module';
import { runSeed, type RunReport } from '@barksim/sim-core/internal';
import { instrument, newMutant } from './find-mutations.ts';
import { COMPARED_SEEDS, SURVIVED, UNCHANGED, type Verdict } from './results.ts';
import { BARKFS, drawSample, type SampleOptions } from './sample.ts';

/** A run is endless if it has this many times the events of the correct one. */
const MAX_EVENT_FACTOR = 10;
/** Far more than any run of the correct code needs. */
const MAX_ITERATIONS = 3_000_000;

const options = JSON.parse(process.argv[2]!) as SampleOptions;
const { sources, drawn } = drawSample(options);
const mutant = newMutant();
Object.assign(globalThis, { mutant });
const instrumented = [...sources].map(([file, source]) => {
  const mutations = [...drawn.entries()].filter(([, mutation]) => mutation.file === file);
  return [new URL(file, BARKFS).href, instrument(source, mutations)] as const;
});
register('./load-hook.js', import.meta.url, { data: new Map(instrumented) });
const swarm = (await import('@barksim/scenarios')).findScenario('barkfs/swarm')!;

function run(number: number, seed: number, maxEvents = Infinity): RunReport {
  mutant.active = number;
  mutant.iterationsLeft = MAX_ITERATIONS;
  return runSeed(swarm, String(seed), { maxEvents });
}

interface CorrectRun extends Pick<RunReport, 'fingerprint' | 'events'> {
  readonly relevant: ReadonlySet<number>;
}

const correctRuns: CorrectRun[] = [];

function correctRun(seed: number): CorrectRun {
  if (correctRuns[seed] !== undefined) return correctRuns[seed];
  mutant.relevant.clear();
  const { verdict, fingerprint, events } = run(-1, seed);
  if (verdict === 'violation') throw new Error(`barkfs/swarm fails at seed ${seed} without a mutation`);
  return (correctRuns[seed] = { fingerprint, events, relevant: new Set(mutant.relevant) });
}

function judge(number: number): Verdict {
  let hasChanged = false;
  let runs = 0;
  for (let seed = 0; seed < options.seeds && (hasChanged || seed < COMPARED_SEEDS); seed += 1) {
    const correct = correctRun(seed);
    if (!correct.relevant.has(number)) continue;
    runs += 1;
    const maxEvents = MAX_EVENT_FACTOR * correct.events;
    let report: RunReport;
    try {
      report = run(number, seed, maxEvents);
    } catch {
      // The observer applies the log with the mutated code, and relies on well-formed results.
      return { outcome: 'exception in a check', seed, runs };
    }
    // The checks at the end also run if the limit has cut the run short.
    if (report.events >= maxEvents) return { outcome: 'endless run', seed, runs };
    if (report.violations.length > 0) return { outcome: report.violations[0]!.property, seed, runs };
    hasChanged ||= report.fingerprint !== correct.fingerprint;
  }
  return { outcome: hasChanged ? SURVIVED : UNCHANGED, runs };
}

process.on('message', (number: number) => process.send!(judge(number)));
process.send!('ready');
