/** Test settings of all packages. `npm test` prints a summary of the result files. */
import { defaultExclude, defineConfig, type ViteUserConfig } from 'vitest/config';
import { sized } from './test-kit.ts';

const config: ViteUserConfig = defineConfig({
  test: {
    include: ['test/**/*.test.{ts,mjs}'],
    exclude: [...defaultExclude, ...sized(['**/*.long.test.{ts,mjs}'], [])],
    reporters: ['default', ['json', { outputFile: '.test-results/results.json' }]],
    // By default, vitest leaves one core idle.
    maxWorkers: '100%',
    // Only to stop a test that hangs. The longest tests take half a minute on an idle machine.
    testTimeout: 600_000,
    hookTimeout: 600_000,
  },
});

export default config;
