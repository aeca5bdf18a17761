/** Finds and loads a project's scenario files. */
import fs from 'node:fs';
import path from 'node:path';
import { globSync } from 'tinyglobby';
import { forgetVariables, trackVariables } from '@barksim/fuzzer';
import { onProjectChange } from '@barksim/processes/current-project';
import type { Scenario } from '@barksim/sim-core';
import { UsageError } from './usage-error.ts';
import { importUserModule } from './import-user-module.ts';
import type { ProjectLayout } from './layout.ts';
import { setVariables } from './project.ts';

onProjectChange(forgetVariables);

export interface ScenarioFile {
  /** The absolute path of the scenario file. */
  readonly file: string;
  readonly scenarios: readonly Scenario[];
}

/** Returns the absolute paths of the files that match the project's scenario patterns. */
export function findScenarioFiles({ directory, scenarios }: ProjectLayout): string[] {
  const files = globSync(scenarios, { cwd: directory, absolute: true, ignore: ['**/node_modules/**'] });
  return files.sort().map((file) => path.normalize(file));
}

/**
 * Loads all of the project's scenario files. Throws UsageError if two scenarios have the same name or a file fails to
 * load. Load failures are ignored if the `wanted` scenario is found in another file.
 */
export async function loadScenarioFiles(layout: ProjectLayout, wanted?: string): Promise<ScenarioFile[]> {
  const loaded: ScenarioFile[] = [];
  const fileOf = new Map<string, string>();
  const errors: unknown[] = [];
  const files = findScenarioFiles(layout);
  // Start with the likeliest file, so that it loads before the others can change `process.env`.
  const likely = wanted === undefined ? [] : files.filter((file) => linesOfName(file, wanted).length > 0);
  let afterWanted: NodeJS.ProcessEnv | undefined;
  for (const file of new Set([...likely, ...files])) {
    const next = await loadScenarioFile(file, layout.directory).catch((error) => void errors.push(error));
    if (next === undefined) continue;
    for (const { name } of next.scenarios) {
      const other = fileOf.get(name);
      if (other !== undefined) {
        const places = [...new Set([other, next.file])].flatMap((each) => placesOfName(each, name));
        throw new UsageError(
          `two scenarios are named ${JSON.stringify(name)}: rename one of them, in ${places.join(' or ')}`,
        );
      }
      fileOf.set(name, next.file);
    }
    loaded.push(next);
    if (wanted !== undefined && fileOf.has(wanted)) afterWanted ??= { ...process.env };
  }
  // Worker threads only load the wanted file, so undo what the later files have done to the variables.
  if (afterWanted !== undefined) await trackVariables(async () => setVariables(afterWanted));
  if (errors.length > 0 && (wanted === undefined || !fileOf.has(wanted))) throw errors[0];
  return loaded;
}

/** Loads the scenarios among a file's default and named exports. Throws UsageError if there are none. */
export async function loadScenarioFile(file: string, directory: string): Promise<ScenarioFile> {
  if (!fs.existsSync(file)) throw new UsageError(`cannot load ${path.relative('', file)}: no such file`);
  const exported = await trackVariables(() => importUserModule(file, directory));
  // The default export of a CommonJS module is its `module.exports`.
  const values = [...Object.values(exported), ...Object.values(exported['default'] ?? {})];
  const scenarios = [...new Set(values)].filter(isScenario);
  if (scenarios.length > 0) return { file, scenarios };
  throw new UsageError(
    `no scenario in ${path.relative('', file)}: expected an export such as \`export default defineScenario({ … })\``,
  );
}

export function isScenario(value: unknown): value is Scenario {
  const { name, draw, build } = (value ?? {}) as Partial<Scenario>;
  return typeof name === 'string' && typeof draw === 'function' && typeof build === 'function';
}

/** Returns the `file:line` locations that set this scenario name, or just the file if none can be found. */
function placesOfName(file: string, name: string): string[] {
  const shown = path.relative('', file);
  const places = linesOfName(file, name).map((line) => `${shown}:${line}`);
  return places.length === 0 ? [shown] : places;
}

/** Returns the numbers of the lines that seem to set this scenario name. */
function linesOfName(file: string, name: string): number[] {
  const quoted = [`'${name}'`, `"${name}"`, `\`${name}\``];
  return fs
    .readFileSync(file, 'utf8')
    .split('\n')
    .flatMap((line, at) => (line.includes('name') && quoted.some((text) => line.includes(text)) ? [at + 1] : []));
}
