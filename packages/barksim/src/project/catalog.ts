/** Finds the scenarios that the CLI can run, both in the user's project and among the built-in ones. */
import fs from 'node:fs';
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
  /** The scenario that the user specified on the command line. */
  readonly named?: string | Programs;
  /** Loads the built-in scenarios, which is slow. In a test runner, the list is empty. */
  readonly loadBuiltIn: () => Promise<BuiltInScenarios>;
}

export interface BuiltInScenarios {
  readonly scenarios: readonly Scenario[];
  /** URL of a module that exports `findScenario(name)`, for a campaign's workers to import. */
  readonly url: string;
}

export interface FoundScenario {
  readonly scenario: Scenario;
  /** URL of a module that exports `findScenario(name)`, like `BuiltInScenarios.url`. */
  readonly catalogUrl: string;
  /** Default directory for failure files. */
  readonly failures: string;
}

/**
 * Finds a scenario by name or file path, or creates one from program files. This can execute any file, so `wanted` must
 * come from the user. If the file exports several scenarios, `preferred` picks one.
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
  const isGoProject = ['go.mod', '../go.mod', 'src/go.mod'].some((name) => fs.existsSync(path.join(wanted, name)));
  const advice =
    isGoProject && fs.existsSync(wanted)
      ? 'to fuzz a 6.5840 Raft, add --lab with the last part that you have finished, such as --lab C'
      : 'expected a name from `barksim list`, or a file such as sim/store.sim.ts';
  return findByName(catalog, layout, wanted, advice);
}

/**
 * Finds the scenario for a failure file, shard or capture. These files are untrusted, so `name` is never treated as a
 * path. It must match a project or built-in scenario, unless the user specified a different one.
 */
export async function findScenarioOfFile(catalog: Catalog, name: string): Promise<FoundScenario> {
  if (catalog.named !== undefined) return findScenario(catalog, catalog.named, name);
  if (name.startsWith(PROGRAMS_PREFIX))
    throw new UsageError(
      'its programs were given on the command line: pass them with --programs and their original options',
    );
  const remedy = "run `barksim list` to see all scenarios, or pass the scenario's file with --scenario";
  return findByName(catalog, await findLayout(catalog.project.directory), name, remedy);
}

/** Whether no project or built-in scenario has this name. False for scenarios made from command-line program files. */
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

/** Looks up a scenario by name. The project's scenarios take precedence over built-in ones. */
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
  throw new UsageError(`${file} has ${scenarios.length} scenarios, so choose one by name: ${names}`);
}

/** Returns the URL of a module from which other threads can load this scenario file or these program files. */
function catalogUrlOf(source: 'file' | 'programs', value: string): string {
  const url = new URL(import.meta.resolve('./scenario-file-catalog.js'));
  url.searchParams.set(source, value);
  return url.href;
}

/** Returns the scenario file or program files encoded in `catalogUrl`. Empty for built-in scenarios. */
export function entryFilesOf(catalogUrl: string): readonly string[] {
  if (!URL.canParse(catalogUrl)) return [];
  const query = new URL(catalogUrl).searchParams;
  const programs = query.get('programs');
  if (programs === null) return query.getAll('file');
  return (JSON.parse(programs) as Programs).files.map((word) => word.slice(word.indexOf('=') + 1));
}

/** Maximum number of bugs to list in an error message. */
const MAX_LISTED = 8;

/** Looks up a bug, ignoring case, and returns its ID as the scenario spells it. */
export function findBug(scenario: Scenario, id: string): string {
  const ids = scenario.bugs.map((bug) => bug.id);
  const found = ids.find((candidate) => candidate.toLowerCase() === id.toLowerCase());
  if (found !== undefined) return found;
  if (ids.length === 0) throw new UsageError(`unknown bug ${JSON.stringify(id)}: ${scenario.name} has no known bugs`);
  const all =
    ids.length > MAX_LISTED ? '; run `barksim list --built-in` to see all bugs' : `: expected ${ids.join(' or ')}`;
  const hint = didYouMean(id, ids) || all;
  throw new UsageError(`unknown bug ${JSON.stringify(id)} for ${scenario.name}${hint}`);
}

export function bugOf(scenario: Scenario, id: string | undefined): PlantedBug | undefined {
  return scenario.bugs.find((bug) => bug.id === id);
}

/** Throws UsageError if no check detects user-visible harm, because `option` would then leave nothing to check. */
export function requireHarms({ name, harms = {} }: Scenario, option: string): true {
  if (Object.keys(harms).length > 0) return true;
  throw new UsageError(
    `${option} cannot be used with ${name}, because none of its checks has a \`harm\` label: add a check such as ` +
      "linearizable(), or always({ name: 'no lost order', harm: 'loss' }, …)",
  );
}
