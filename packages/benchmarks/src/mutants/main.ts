/** `npm run mutants`: fuzzes mechanical mutants of Raft and BarkFS, and lists the ones that survive. */
import os from 'node:os';
import { readJson } from '../saved-results.ts';
import { fail, readArguments, refuse, reportError } from '../script.ts';
import { HARMLESS_MUTANTS_FILE, listMutants, SYSTEMS, type Mutant } from './catalog.ts';
import { describeTrial, runTrial } from './trial.ts';

const USAGE = `npm run mutants -- ${SYSTEMS.join('|')} [ID ...] [options]
Fuzzes a sample of mutants, or the ones you name. Fails if a mutant that is recorded as harmless gets caught.`;

const { names, ...options } = readArguments(USAGE, {
  count: { default: 20, describe: 'number of mutants in the sample' },
  first: { default: 0, min: 0, describe: 'where the sample starts in the shuffled list of mutants; it wraps around' },
  recorded: { default: false, describe: 'fuzz all the mutants that are recorded as harmless, instead of a sample' },
  seconds: { default: 60, describe: 'CPU time per mutant' },
  seed: { default: 0, min: 0, describe: 'the first seed' },
  jobs: { default: os.availableParallelism(), describe: 'number of mutants to fuzz in parallel' },
});
const [name, ...ids] = names;
const system = SYSTEMS.find((each) => each === name) ?? refuse(`name the system to mutate\nusage: ${USAGE}`);

const harmless = readJson<Record<string, string>>(HARMLESS_MUTANTS_FILE);
const all = await listMutants(system);
const chosen = ids.length > 0 ? ids.map(findMutant) : sample();
const trial = { system, firstSeed: options.seed, maxSeeds: Number.MAX_SAFE_INTEGER, seconds: options.seconds };
console.log(`Fuzzing the original and ${chosen.length} of ${all.length} mutants, for up to ${options.seconds} s each`);

const original = await runTrial(trial);
if (original.failure !== undefined) {
  fail(`${original.failure.run} fails even without a mutant: ${original.failure.seen}`);
  process.exit();
}
const counts = { caught: 0, harmless: 0, unexplained: 0 };
const waiting = chosen.values();
await Promise.all(Array.from({ length: options.jobs }, work));
console.log(`${counts.caught} caught, ${counts.harmless} recorded as harmless, ${counts.unexplained} to examine`);

async function work(): Promise<void> {
  for (const mutant of waiting) await fuzzMutant(mutant).catch(reportError);
}

async function fuzzMutant(mutant: Mutant): Promise<void> {
  const result = await runTrial({ ...trial, mutant });
  const reason = harmless[mutant.id];
  const lines = [`${mutant.id} ${mutant.place}: ${mutant.change}`, describeTrial(result, original)];
  if (reason !== undefined) lines.push(`recorded as harmless: ${reason}`);
  console.log(lines.join('\n  '));
  if (result.failure === undefined) counts[reason === undefined ? 'unexplained' : 'harmless'] += 1;
  else counts.caught += 1;
  if (result.failure !== undefined && reason !== undefined)
    fail(`${mutant.id} isn't harmless, or this is a false alarm: ${result.failure.seen}`);
}

function sample(): Mutant[] {
  if (options.recorded) return all.filter(({ id }) => Object.hasOwn(harmless, id));
  return Array.from(
    { length: Math.min(options.count, all.length) },
    (_, at) => all[(options.first + at) % all.length]!,
  );
}

function findMutant(id: string): Mutant {
  return all.find((each) => each.id === id) ?? refuse(`${system} has no mutant "${id}": its code may have changed`);
}
