/** The config file of a project: `barksim.config.ts`. */
import { UsageError } from './usage-error.ts';
import { checkOptions, type Fields } from './check-options.ts';

/** The content of `barksim.config.ts`. */
export interface BarksimConfig {
  /**
   * Glob patterns of the files that export scenarios, relative to the config file. Default: files named `*.sim.ts` or
   * `*.sim.js` in the directories `sim`, `src`, `test` and `tests`.
   */
  readonly scenarios?: string | readonly string[];
  /** Directory for the failure files of these scenarios, relative to the config file. Default: `sim/failures`. */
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

const FIELDS: Fields<BarksimConfig> = {
  scenarios: {
    expected: "a glob pattern such as 'sim/**/*.sim.ts', or a list of patterns",
    isValid: (value) => isText(value) || (Array.isArray(value) && value.every(isText)),
  },
  failures: { expected: "a directory such as 'sim/failures'", isValid: isText },
};

function isText(value: unknown): boolean {
  return typeof value === 'string' && value !== '';
}

/** Returns the default export of a config file. Throws UsageError if it is invalid. */
export function checkConfig(config: unknown, file: string): BarksimConfig {
  if (typeof config !== 'object' || config === null || Array.isArray(config))
    throw new UsageError(`invalid ${file}: expected \`export default defineConfig({ … })\``);
  checkOptions(config, FIELDS, file);
  return config;
}
