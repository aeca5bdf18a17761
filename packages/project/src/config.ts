/** Defines and validates a project's config file, `barksim.config.ts`. */
import * as s from '@barksim/sim-core/schema';
import { UsageError } from './usage-error.ts';

/** The options in `barksim.config.ts`. */
export interface BarksimConfig {
  /**
   * Glob patterns for the files that export scenarios, relative to the config file. By default, barksim looks for
   * `*.sim.ts` and `*.sim.js` files in the project root and under `sim`, `src`, `test` and `tests`.
   */
  readonly scenarios?: string | readonly string[];
  /** The directory to save failure files in, relative to the config file. Default: `sim/failures`. */
  readonly failures?: string;
}

/**
 * Type-checks the default export of `barksim.config.ts`.
 *
 * @example
 * import { defineConfig } from 'barksim';
 *
 * export default defineConfig({ scenarios: 'test/*.sim.ts', failures: 'test/failures' });
 */
export function defineConfig(config: BarksimConfig): BarksimConfig {
  return config;
}

const CONFIG = s.object<BarksimConfig>({
  scenarios: s.orList(s.nonBlank("a glob pattern such as 'sim/**/*.sim.ts', or a list of patterns")),
  failures: s.nonBlank("a directory such as 'sim/failures'"),
});

/** Validates and returns a config file's default export. Throws UsageError if it is invalid. */
export function checkConfig(config: unknown, file: string): BarksimConfig {
  if (typeof config !== 'object' || config === null || Array.isArray(config))
    throw new UsageError(`invalid ${file}: expected \`export default defineConfig({ … })\``);
  const problem = s.findProblem(config, CONFIG, { owner: file });
  if (problem !== undefined) throw new UsageError(problem);
  return config;
}
