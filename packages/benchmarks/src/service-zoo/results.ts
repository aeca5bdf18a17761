/** The recorded results of the service zoo, and their tables in the docs. */
import fs from 'node:fs';
import { writeSection } from '../script.ts';
import type { Alarm, Search, Shrunk, TwinCampaign } from './campaigns.ts';
import { ZOO_DIRECTORY, type ServiceBug } from './catalog.ts';

const FILE = new URL('results.json', ZOO_DIRECTORY);
const SHRUNK_FILE = new URL('shrunk.json', ZOO_DIRECTORY);
const PAGE = new URL('../../../../docs/internals/service-zoo.md', import.meta.url);

/** The results of one version of barksim, by the name of the scenario. */
export interface Results {
  readonly searches: Record<string, readonly Search[]>;
  readonly twins: Record<string, TwinCampaign>;
}

type Column = 'before' | 'after';
type Recorded = Record<Column, Results>;

/** Adds the results to the recorded ones, and writes the tables again. */
export function record(bugs: readonly ServiceBug[], column: Column, { searches, twins }: Results): void {
  const recorded: Recorded = JSON.parse(fs.readFileSync(FILE, 'utf8'));
  Object.assign(recorded[column].searches, searches);
  Object.assign(recorded[column].twins, twins);
  fs.writeFileSync(FILE, `${JSON.stringify(recorded, null, 2)}\n`);
  const inBatch = (number?: number): ServiceBug[] => bugs.filter(({ batch }) => batch === number);
  const first = inBatch().filter(({ needsPostgres }) => !needsPostgres);
  const postgres = inBatch().filter(({ needsPostgres }) => needsPostgres);
  writeSection(PAGE, 'first', resultTable(first, recorded));
  writeSection(PAGE, 'second', resultTable(inBatch(2), recorded));
  writeSection(PAGE, 'third', resultTable(inBatch(3), recorded));
  writeSection(PAGE, 'postgres', postgresTable(postgres, recorded.after));
  const mistakes = bugs.map(({ name, mistake, source }) => [`\`${name}\``, mistake, source]);
  writeSection(PAGE, 'mistakes', table(['bug', 'mistake', 'modeled on'], mistakes));
}

/** Returns the seed of the first recorded search that has found the bug, if there is one. */
export function recordedSeedOf(name: string): string | undefined {
  const { after }: Recorded = JSON.parse(fs.readFileSync(FILE, 'utf8'));
  return after.searches[name]?.find(({ seed }) => seed !== null)?.seed ?? undefined;
}

/** Adds the shrunk failures to the recorded ones, and writes their table again. */
export function recordShrunk(bugs: readonly ServiceBug[], results: Readonly<Record<string, Shrunk>>): void {
  const recorded: Record<string, Shrunk> = { ...JSON.parse(fs.readFileSync(SHRUNK_FILE, 'utf8')), ...results };
  fs.writeFileSync(SHRUNK_FILE, `${JSON.stringify(recorded, null, 2)}\n`);
  const rows = bugs.flatMap(({ name }) => {
    const shrunk = recorded[name];
    if (shrunk === undefined) return [];
    const { seed, foundFaults, faults, foundSteps, steps, storyLines } = shrunk;
    const counts = [foundFaults, faults, foundSteps, steps, storyLines].map((count) => String(count ?? ''));
    return [[`\`${name}\``, seed, ...counts, timeOf(shrunk)]];
  });
  const heads = ['bug', 'seed', 'faults as found', 'faults', 'steps as found', 'steps', 'lines', 'time'];
  writeSection(PAGE, 'shrunk', `${table(heads, rows)}\n\n${describeMedians(Object.values(recorded))}`);
}

/** Such as `faults: 1, steps: 2, lines: 9, time: 3.1 s`. */
export function describeShrunk({
  faults,
  steps,
  storyLines,
  processorSeconds,
}: Omit<Shrunk, 'seed' | 'foundFaults' | 'foundSteps'>): string {
  return `faults: ${faults}, ${steps === null ? '' : `steps: ${steps}, `}lines: ${storyLines}, time: ${timeOf({ processorSeconds })}`;
}

/** Of two figures in the middle, it has the larger one. */
export function describeMedians(results: readonly Shrunk[]): string {
  const medianOf = (field: Exclude<keyof Shrunk, 'seed'>): number | null => {
    const values = results.flatMap((result) => result[field] ?? []).toSorted((left, right) => left - right);
    return values[values.length >> 1] ?? null;
  };
  const medians = {
    faults: medianOf('faults')!,
    steps: medianOf('steps'),
    storyLines: medianOf('storyLines')!,
    processorSeconds: medianOf('processorSeconds')!,
  };
  return `Medians of ${results.length} failures: ${describeShrunk(medians)}.`;
}

/** Such as `12 seeds in 3.1 s, over 1000 seeds in 40.0 s`. */
export function describeSearches(searches: readonly Search[]): string {
  const others = searches.flatMap((search) => search.others);
  const figures = searches.map((search) => `${seedsOf(search)} seeds in ${timeOf(search)}`).join(', ');
  return others.length === 0 ? figures : `${figures}; other violations: ${describeAlarms(others)}`;
}

export function describeTwin(campaign: TwinCampaign): string {
  const { alarms, seeds } = campaign;
  const figures = `${alarms.length} false alarms in ${seeds} seeds, ${timeOf(campaign)}`;
  return alarms.length === 0 ? figures : `${figures}: ${describeAlarms(alarms)}`;
}

/** Counts the bugs that their median search has found. */
export function describeShares(searchesByBug: readonly (readonly Search[])[]): string {
  const medians = searchesByBug.map(median);
  const found = (limit: number): number => medians.filter(({ seed, seeds }) => seed !== null && seeds <= limit).length;
  return `${found(100)} of ${medians.length} bugs found within 100 seeds, and ${found(Infinity)} in all`;
}

function resultTable(bugs: readonly ServiceBug[], recorded: Recorded): string {
  const cells = (searches: readonly Search[] | undefined): string[] =>
    searches === undefined ? ['', ''] : [seedsOf(median(searches)), timeOf(median(searches))];
  const rows = bugs.map(({ name, twin }) => {
    const alarms = alarmsOf(recorded.after.twins[twin]);
    return [`\`${name}\``, ...cells(recorded.before.searches[name]), ...cells(recorded.after.searches[name]), alarms];
  });
  const shares = (['before', 'after'] as const).flatMap((column) => {
    const measured = bugs.map(({ name }) => recorded[column].searches[name]).filter((each) => each !== undefined);
    return measured.length === 0 ? [] : [`- ${column}: ${describeShares(measured)}`];
  });
  const heads = ['bug', 'seeds before', 'time before', 'seeds after', 'time after', 'false alarms of the twin'];
  return `${table(heads, rows)}\n\n${shares.join('\n')}`;
}

/** It has no times, because the measured time leaves out the server. */
function postgresTable(bugs: readonly ServiceBug[], { searches, twins }: Results): string {
  const rows = bugs.map(({ name, twin }) => [
    `\`${name}\``,
    searches[name]?.map(seedsOf).join(', ') ?? '',
    alarmsOf(twins[twin]),
  ]);
  return table(['bug', 'seeds of each search', 'false alarms of the twin'], rows);
}

function alarmsOf(campaign: TwinCampaign | undefined): string {
  return campaign === undefined ? '' : `${campaign.alarms.length} of ${campaign.seeds}`;
}

/** Of two searches in the middle, returns the longer one. */
function median(searches: readonly Search[]): Search {
  const length = ({ seed, seeds }: Search): number => (seed === null ? seeds + 1 : seeds);
  return searches.toSorted((left, right) => length(left) - length(right))[searches.length >> 1]!;
}

function seedsOf({ seed, seeds }: Search): string {
  return seed === null ? `over ${seeds}` : String(seeds);
}

function timeOf({ processorSeconds }: Pick<Search, 'processorSeconds'>): string {
  return `${processorSeconds.toFixed(1)} s`;
}

function describeAlarms(alarms: readonly Alarm[]): string {
  return alarms.map(({ seed, property }) => `seed ${seed} (${property})`).join(', ');
}

function table(heads: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;
  return [line(heads), `|${'---|'.repeat(heads.length)}`, ...rows.map(line)].join('\n');
}
