/** Test settings of all packages. */
import { fileURLToPath } from 'node:url';
import { defaultExclude, defineConfig, mergeConfig, type ViteUserConfig } from 'vitest/config';

const IS_LONG_RUN = process.env['BARKSIM_LONG_TESTS'] === '1';

const config: ViteUserConfig = defineConfig({
  test: {
    include: ['test/**/*.test.{ts,mjs}'],
    exclude: [...defaultExclude, ...(IS_LONG_RUN ? [] : ['**/*.long.test.{ts,mjs}'])],
    setupFiles: fileURLToPath(new URL('vitest.setup.ts', import.meta.url)),
    // Node.js loads the other packages itself. Vite's loader would slow down every call between their modules.
    server: { deps: { external: [/\/packages\/[\w-]+\/(dist|bundle)\//] } },
    // For `withSourceMaps`, before vitest replaces the function.
    execArgv: ['--import=data:text/javascript,Error[Symbol.for("barksim.prepareStackTrace")]=Error.prepareStackTrace'],
    // By default, vitest leaves one core idle.
    maxWorkers: '100%',
    // Only to stop a test that hangs.
    testTimeout: 600_000,
    hookTimeout: 600_000,
  },
});

export default config;

/** For packages whose tests leave no global state behind. Their files share processes, and so loaded and compiled code. */
export const inSharedProcesses: ViteUserConfig = mergeConfig(config, {
  test: { isolate: false, restoreMocks: true, unstubEnvs: true },
});

const COMPILED_SOURCES = { find: /^((?:\.\.\/)+)src\/(.*)\.ts$/, replacement: '$1dist/$2.js' };

/**
 * The same, but faster, for packages whose tests mock none of their modules. If `npm test` has just built the package, an
 * import from `src` gets the compiled file, which Node.js loads without Vite.
 */
export const withCompiledSources: ViteUserConfig = mergeConfig(inSharedProcesses, {
  resolve: { alias: process.env['BARKSIM_IS_BUILT'] === '1' ? [COMPILED_SOURCES] : [] },
});
