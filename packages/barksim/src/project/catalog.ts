/** Finds the scenarios that the command line can run: those of the user's project, and the built-in ones. */
import path from 'node:path';
import {
  DEFAULT_OUT_DIRECTORY,
  findLayout,
  loadScenarioFile,
  loadScenarioFiles,
  unknownName,
  UsageError,
  type Project,
  type ProjectLayout,
} from '@barksim/project';
import { didYouMean, type PlantedBug, type Scenario } from '@barksim/sim-core';
import { PROGRAMS_PREFIX, type Programs } from './programs.ts';

export interface Catalog {
  readonly project: Project;
  /** The scenario that the user has named on the command line. */
  readonly named?: string | Programs;
  /** Takes time. A test runner has no built-in scenarios. */
  readonly loadBuiltIn: () => Promise<BuiltInScenarios>;
}

export interface BuiltInScenarios {
  readonly scenarios: readonly Scenario[];
  /** URL of a module that exports `findScenario(name)`. The workers of a campaign import it. */
  readonly url: string;
}

export interface FoundScenario {
  readonly scenario: Scenario;
  /** URL of a module that exports `findScenario(name)`, like `url` of `BuiltInScenarios`. */
  readonly catalogUrl: string;
  /** Default directory for failure files. */
  readonly failures: string;
}

/**
 * Finds a scenario by its name or by the path of a file that exports only this one, or makes one of program files.
 * This may run any file, so `wanted` must come from the user. `preferred` chooses among the scenarios of a file.
 */
export async function findScenario(
  catalog: Catalog,
  wanted: string | Programs,
  preferred?: string,
): Promise<FoundScenario> {
  const layout = await findLayout(catalog.project.directory);
  const failures = path.relative('', layout.failures);
  if (typeof wanted !== 'string') {
    const { createProgramsScenario } = await import('./programs-scenario.ts');
    const catalogUrl = catalogUrlOf('programs', JSON.stringify(wanted));
    return { scenario: await createProgramsScenario(wanted), catalogUrl, failures };
  }
  if (isSourceFile(wanted)) {
    const file = path.resolve(wanted);
    const { scenarios } = await loadScenarioFile(file, layout.directory);
    const scenario = scenarios.find(({ name }) => name === preferred) ?? onlyScenario(scenarios, wanted);
    return { scenario, catalogUrl: catalogUrlOf('file', file), failures };
  }
  return findByName(catalog, layout, wanted, 'run `barksim list` to see all scenarios');
}

/**
 * Finds the scenario of a failure file, a shard or a capture. Such a file may come from anybody, so its `name` never
 * chooses a file to run. It is a scenario of the project or a built-in one, unless the user has named another.
 */
export async function findScenarioOfFile(catalog: Catalog, name: string): Promise<FoundScenario> {
  if (catalog.named !== undefined) return findScenario(catalog, catalog.named, name);
  if (name.startsWith(PROGRAMS_PREFIX))
    throw new UsageError('it comes from program files: name them with --programs, and repeat their options');
  const remedy = 'expected one from `barksim list`, or name its file with --scenario';
  return findByName(catalog, await findLayout(catalog.project.directory), name, remedy);
}

/** Whether a failure file with this name of a scenario has lost it. Program files are never a part of the catalog. */
export async function isUnknownScenario(catalog: Catalog, name: string): Promise<boolean> {
  if (name.startsWith(PROGRAMS_PREFIX)) return false;
  try {
    await findByName(catalog, await findLayout(catalog.project.directory), name, '');
    return false;
  } catch (error) {
    if (error instanceof UsageError) return true;
    throw error;
  }
}

/** The scenarios of the project take precedence over the built-in ones. */
async function findByName(
  catalog: Catalog,
  layout: ProjectLayout,
  wanted: string,
  remedy: string,
): Promise<FoundScenario> {
  const failures = path.relative('', layout.failures);
  const files = await loadScenarioFiles(layout, wanted);
  for (const { file, scenarios } of files) {
    const scenario = scenarios.find(({ name }) => name === wanted);
    if (scenario !== undefined) return { scenario, catalogUrl: catalogUrlOf('file', file), failures };
  }
  const builtIn = await catalog.loadBuiltIn();
  const scenario = builtIn.scenarios.find(({ name }) => name === wanted);
  if (scenario !== undefined) return { scenario, catalogUrl: builtIn.url, failures: DEFAULT_OUT_DIRECTORY };
  const names = [...files, builtIn].flatMap(({ scenarios }) => scenarios.map(({ name }) => name));
  throw unknownName('scenario', wanted, names, remedy);
}

/** Whether an argument is the path of a source file, not the name of a scenario. */
export function isSourceFile(argument: string): boolean {
  return /\.[cm]?[jt]sx?$/.test(argument);
}

function onlyScenario(scenarios: readonly Scenario[], file: string): Scenario {
  const [only] = scenarios;
  if (only !== undefined && scenarios.length === 1) return only;
  const names = scenarios.map(({ name }) => name).join(', ');
  throw new UsageError(`${file} has ${scenarios.length} scenarios: expected one of their names, ${names}`);
}

/** The module reads the file or the programs from the query. */
function catalogUrlOf(source: 'file' | 'programs', value: string): string {
  const url = new URL(import.meta.resolve('./scenario-file-catalog.js'));
  url.searchParams.set(source, value);
  return url.href;
}

/** Returns the scenario file or the program files of a catalog. The built-in catalog has none. */
export function entryFilesOf(catalogUrl: string): readonly string[] {
  if (!URL.canParse(catalogUrl)) return [];
  const query = new URL(catalogUrl).searchParams;
  const programs = query.get('programs');
  if (programs === null) return query.getAll('file');
  return (JSON.parse(programs) as Programs).files.map((word) => word.slice(word.indexOf('=') + 1));
}

/** An error message does not list more bugs. */
const MAX_LISTED = 8;

/** Returns the id in the scenario's spelling. `id` may differ in case. */
export function findBug(scenario: Scenario, id: string): string {
  const ids = scenario.bugs.map((bug) => bug.id);
  const found = ids.find((candidate) => candidate.toLowerCase() === id.toLowerCase());
  if (found !== undefined) return found;
  if (ids.length === 0)
    throw new UsageError(`unknown bug ${JSON.stringify(id)}: ${scenario.name} has no known bugs to plant`);
  const all =
    ids.length > MAX_LISTED ? '; run `barksim list --built-in` to see all bugs' : `: expected ${ids.join(' or ')}`;
  const hint = didYouMean(id, ids) || all;
  throw new UsageError(`unknown bug ${JSON.stringify(id)} of ${scenario.name}${hint}`);
}

export function bugOf(scenario: Scenario, id: string | undefined): PlantedBug | undefined {
  return scenario.bugs.find((bug) => bug.id === id);
}

/** Throws UsageError if a run would check nothing with this option. */
export function requireHarms({ name, harms = {} }: Scenario, option: string): true {
  if (Object.keys(harms).length > 0) return true;
  throw new UsageError(
    `${option} cannot be used with ${name}, because none of its checks is marked as harm: expected a check such as ` +
      "linearizable(), or always({ name: 'no lost order', harm: 'loss' }, …)",
  );
}
