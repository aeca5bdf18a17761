/** `npm test` runs the tests of all packages in one pool of workers, and prints a summary of the result file. */
import { defineConfig, type ViteUserConfig } from 'vitest/config';
import { DurationReporter } from './scripts/test-durations/reporter.mjs';
import { LongestFirst } from './scripts/test-durations/sequencer.mjs';

const config: ViteUserConfig = defineConfig({
  test: {
    projects: ['packages/*/vitest.config.ts', 'scripts/vitest.config.ts'],
    reporters: ['default', ['json', { outputFile: '.test-results/results.json' }], new DurationReporter()],
    sequence: { sequencer: LongestFirst },
  },
});

export default config;
