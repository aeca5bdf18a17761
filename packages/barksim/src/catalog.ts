/** Finds the scenarios that the command line can run: those of the user's project, and the built-in ones. */
import path from 'node:path';
import { didYouMean } from '@barksim/fuzzer';
import type { PlantedBug, Scenario } from '@barksim/sim-core';
import { findProject } from './config/project.ts';
import { loadScenarioFile, loadScenarioFiles } from './config/scenario-files.ts';
import { DEFAULT_OUT_DIRECTORY } from './output/out-directory.ts';
import { UsageError } from './usage-error.ts';

export interface Catalog {
  /** The user's project is searched here and in the directories above. */
  readonly directory: string;
  /** Takes time. Tests pass scenarios of their own. */
  loadBuiltIn(): Promise<BuiltInScenarios>;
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
 * Finds a scenario by its name, by the path of a file that exports only this one, or by the processes of `barksim up`. The
 * user's scenarios take precedence over the built-in ones.
 */
export async function findScenario(catalog: Catalog, wanted: string): Promise<FoundScenario> {
  const project = await findProject(catalog.directory);
  const failures = path.relative('', project.failures);
  if (wanted.startsWith('up ')) {
    const { findScenario: findUpScenario } = await import('./config/up-scenario.ts');
    return { scenario: findUpScenario(wanted), catalogUrl: import.meta.resolve('./config/up-scenario.js'), failures };
  }
  if (isScenarioFile(wanted)) {
    const file = path.resolve(wanted);
    const { scenarios } = await loadScenarioFile(file, project.directory);
    return { scenario: onlyScenario(scenarios, wanted), catalogUrl: catalogUrlOf(file), failures };
  }
  const files = await loadScenarioFiles(project, wanted);
  for (const { file, scenarios } of files) {
    const scenario = scenarios.find(({ name }) => name === wanted);
    if (scenario !== undefined) return { scenario, catalogUrl: catalogUrlOf(file), failures };
  }
  const builtIn = await catalog.loadBuiltIn();
  const scenario = builtIn.scenarios.find(({ name }) => name === wanted);
  if (scenario !== undefined) return { scenario, catalogUrl: builtIn.url, failures: DEFAULT_OUT_DIRECTORY };
  const names = [...files, builtIn].flatMap(({ scenarios }) => scenarios.map(({ name }) => name));
  const hint = didYouMean(wanted, names) || '; run `barksim list` to see all scenarios';
  throw new UsageError(`unknown scenario ${JSON.stringify(wanted)}${hint}`);
}

/** Whether an argument is the path of a scenario file, not the name of a scenario. */
export function isScenarioFile(argument: string): boolean {
  return /\.[cm]?[jt]sx?$/.test(argument);
}

function onlyScenario(scenarios: readonly Scenario[], file: string): Scenario {
  const [only] = scenarios;
  if (only !== undefined && scenarios.length === 1) return only;
  const names = scenarios.map(({ name }) => name).join(', ');
  throw new UsageError(`${file} has ${scenarios.length} scenarios: expected one of their names, ${names}`);
}

/** The module reads the file from the query. */
function catalogUrlOf(file: string): string {
  const url = new URL(import.meta.resolve('./config/scenario-file-catalog.js'));
  url.searchParams.set('file', file);
  return url.href;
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
