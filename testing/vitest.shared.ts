/** The vitest settings that all packages share. */
import { fileURLToPath } from 'node:url';
import { defaultExclude, defineConfig, mergeConfig, type ViteUserConfig } from 'vitest/config';

const IS_LONG_RUN = process.env['BARKSIM_LONG_TESTS'] === '1';

/**
 * In quick tests, little code stays hot. Every core has a worker, so V8's background threads only compete with them.
 * A sample of the long tests was 10% slower with these flags.
 */
const QUICK_V8_FLAGS = [
  '--invocation-count-for-maglev=2000',
  '--invocation-count-for-turbofan=30000',
  '--min-semi-space-size=32',
  '--single-threaded-gc',
];

/** A package's test files share processes, so code only loads once. They must leave no global state behind. */
export const inSharedProcesses: ViteUserConfig = defineConfig({
  test: {
    isolate: false,
    restoreMocks: true,
    unstubEnvs: true,
    include: ['test/**/*.test.{ts,mjs}'],
    exclude: [...defaultExclude, ...(IS_LONG_RUN ? [] : ['**/*.long.test.{ts,mjs}'])],
    setupFiles: fileURLToPath(new URL('vitest.setup.ts', import.meta.url)),
    // Node.js loads the other packages itself. Vite's loader would slow down every call between their modules.
    server: { deps: { external: [/\/packages\/[\w-]+\/(dist|bundle)\//] } },
    execArgv: [
      // Saves Node's own function for `withSourceMaps` before vitest replaces it.
      '--import=data:text/javascript,Error[Symbol.for("barksim.prepareStackTrace")]=Error.prepareStackTrace',
      ...(IS_LONG_RUN ? [] : QUICK_V8_FLAGS),
    ],
    // By default, vitest leaves one core idle.
    maxWorkers: '100%',
    // These timeouts only exist to stop a hung test.
    testTimeout: 600_000,
    hookTimeout: 600_000,
  },
});

const COMPILED_SOURCES = { find: /^((?:\.\.\/)+)src\/(.*)\.ts$/, replacement: '$1dist/$2.js' };

/**
 * A faster variant for packages whose tests don't mock their own modules. When `npm test` has just built the package,
 * imports from `src` resolve to the compiled files, which Node.js loads without Vite.
 */
export const withCompiledSources: ViteUserConfig = mergeConfig(inSharedProcesses, {
  resolve: { alias: process.env['BARKSIM_IS_BUILT'] === '1' ? [COMPILED_SOURCES] : [] },
});
