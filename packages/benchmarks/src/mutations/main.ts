/**
 * Measures how many random mistakes in the compiled BarkFS its swarm finds (docs/internals/mutations.md).
 *
 * Usage: node packages/benchmarks/dist/mutations/main.js [--count 200] [--seeds 500] [--draw SEED] [--write]
 */
import { readdirSync, readFileSync } from 'node:fs';
import { register } from 'node:module';
import { parseArgs } from 'node:util';
import { runSeed, SeededStreams, shuffled, type RunReport } from '@barksim/sim-core/internal';
import { publish } from '../script.ts';
import { findMutations, instrument, type MutantSwitch, type Mutation } from './find-mutations.ts';

const BARKFS = new URL('../../../barkfs-nodes/dist/barkfs/', import.meta.url);
const PAGE = new URL('../../../../docs/internals/mutations.md', import.meta.url);
/** A mutation only counts if it changes the fingerprint of one of the first seeds. */
const COMPARED_SEEDS = 20;
/** Both are far more than any run of the correct code needs. */
const MAX_EVENTS = 500_000;
const MAX_ITERATIONS = 3_000_000;

const { values } = parseArgs({
  options: {
    count: { type: 'string', default: '200' },
    seeds: { type: 'string', default: '500' },
    draw: { type: 'string', default: 'barkfs' },
    write: { type: 'boolean', default: false },
  },
});
const [count, seeds] = [Number(values.count), Number(values.seeds)];

const files = readdirSync(BARKFS, { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.js'))
  .sort();
const read = (file: string): string => readFileSync(new URL(file, BARKFS), 'utf8');
const possible = files.flatMap((file) => findMutations(read(file)).map((mutation) => ({ file, ...mutation })));
// More than half of them change a fingerprint.
const drawn = [
  ...shuffled(new SeededStreams(values.draw).stream('mutations'), possible)
    .slice(0, 2 * count)
    .entries(),
];

const mutant: MutantSwitch = { active: -1, iterationsLeft: MAX_ITERATIONS };
Object.assign(globalThis, { mutant });
const sources = files.map(
  (file) =>
    [
      new URL(file, BARKFS).href,
      instrument(
        read(file),
        drawn.filter(([, mutation]) => mutation.file === file),
      ),
    ] as const,
);
register('./load-hook.js', import.meta.url, { data: new Map(sources) });
const { findScenario } = await import('@barksim/scenarios');

function run(seed: number): RunReport {
  mutant.iterationsLeft = MAX_ITERATIONS;
  return runSeed(findScenario('barkfs/swarm')!, String(seed), { maxEvents: MAX_EVENTS });
}

const correct = Array.from({ length: seeds }, (_, seed) => run(seed));
if (correct.some(({ verdict }) => verdict !== 'pass')) throw new Error('barkfs/swarm fails without a mutation');

/** Returns the property that the active mutation violates first, `unchanged` or `survived`. */
function judge(): string {
  let hasChanged = false;
  for (let seed = 0; seed < seeds && (hasChanged || seed < COMPARED_SEEDS); seed += 1) {
    let report: RunReport;
    try {
      report = run(seed);
    } catch {
      // The observer applies the log with the mutated code, and relies on well-formed results.
      return 'exception in a check';
    }
    const { violations, fingerprint, events } = report;
    if (violations.length > 0) return violations[0]!.property;
    if (events >= MAX_EVENTS) return 'endless run';
    hasChanged ||= fingerprint !== correct[seed]!.fingerprint;
  }
  return hasChanged ? 'survived' : 'unchanged';
}

function describe({ file, scope, original, replacement }: Mutation & { readonly file: string }): string {
  const code = (text: string): string =>
    `\`${text
      .replaceAll(/\s+/g, ' ')
      .replace(/(.{90}).+/, '$1…')
      .replaceAll('|', '\\|')}\``;
  return `| \`${file}\`, \`${scope}\` | ${code(original)} | ${replacement === null ? 'removed' : code(replacement)} |`;
}

const outcomes = new Map<string, string[]>();
let judged = 0;
for (const [number, mutation] of drawn) {
  if (judged === count) break;
  mutant.active = number;
  const outcome = judge();
  outcomes.set(outcome, [...(outcomes.get(outcome) ?? []), describe(mutation)]);
  if (outcome !== 'unchanged') judged += 1;
  console.error(`${judged} of ${count}: ${outcome} ${describe(mutation)}`);
}

const survivors = outcomes.get('survived') ?? [];
const detections = [...outcomes].filter(([outcome]) => outcome !== 'survived' && outcome !== 'unchanged');
const report = [
  `**${judged - survivors.length} of ${judged} mutations are found within ${seeds} seeds.** They are drawn from ${possible.length}.`,
  `Another ${outcomes.get('unchanged')?.length ?? 0} were drawn, but change no fingerprint of the first ${COMPARED_SEEDS} seeds.`,
  '',
  '| found by | mutations |',
  '|---|---:|',
  ...detections
    .sort(([, left], [, right]) => right.length - left.length)
    .map(([property, { length }]) => `| \`${property}\` | ${length} |`),
  '',
  '| survivor in | code | mutation |',
  '|---|---|---|',
  ...survivors.sort(),
].join('\n');
publish(PAGE, 'mutations', report);
