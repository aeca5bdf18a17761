/** `npm test` runs the tests of all packages in one pool of workers, and prints a summary of the result file. */
import { defineConfig, type ViteUserConfig } from 'vitest/config';

const config: ViteUserConfig = defineConfig({
  test: {
    projects: ['packages/*/vitest.config.ts', 'scripts/vitest.config.ts'],
    reporters: ['default', ['json', { outputFile: '.test-results/results.json' }]],
  },
});

export default config;
