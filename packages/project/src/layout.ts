/** The layout of the user's project: where its scenarios are, and where its failure files go. */
import fs from 'node:fs';
import path from 'node:path';
import { checkConfig } from './config.ts';
import { importUserModule } from './import-user-module.ts';

export interface ProjectLayout {
  readonly directory: string;
  /** Glob patterns, relative to `directory`. */
  readonly scenarios: readonly string[];
  /** Absolute path of the directory for failure files. */
  readonly failures: string;
}

const CONFIG_FILES = ['barksim.config.ts', 'barksim.config.js', 'barksim.config.mjs'];

const DEFAULT_SCENARIOS = '{*,{sim,src,test,tests}/**/*}.sim.{ts,mts,js,mjs,cjs}';
const DEFAULT_FAILURES = 'sim/failures';

/** Where failure files go for built-in scenarios, and when barksim runs outside a project. */
export const DEFAULT_OUT_DIRECTORY = 'barksim-failures';

/**
 * Reads the layout from the nearest config file at or above `start`. If there is none, the nearest `package.json` marks
 * the project root and the defaults apply. If neither exists, the project is just the files in `start`. Throws
 * UsageError if the config file is invalid.
 */
export async function findLayout(start: string): Promise<ProjectLayout> {
  const configFile = findUpwards(start, CONFIG_FILES);
  const marker = configFile ?? findUpwards(start, ['package.json']);
  if (marker === undefined)
    return {
      directory: start,
      scenarios: ['*.sim.{ts,mts,js,mjs,cjs}'],
      failures: path.resolve(start, DEFAULT_OUT_DIRECTORY),
    };
  const directory = path.dirname(marker);
  const { scenarios = DEFAULT_SCENARIOS, failures = DEFAULT_FAILURES } =
    configFile === undefined
      ? {}
      : checkConfig((await importUserModule(configFile, directory))['default'], path.relative(start, configFile));
  return { directory, scenarios: [scenarios].flat(), failures: path.resolve(directory, failures) };
}

export function findUpwards(start: string, names: readonly string[]): string | undefined {
  for (let directory = path.resolve(start); ; directory = path.dirname(directory)) {
    const found = names.map((name) => path.join(directory, name)).find((file) => fs.existsSync(file));
    if (found !== undefined || directory === path.dirname(directory)) return found;
  }
}
