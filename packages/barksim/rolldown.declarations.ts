/** Bundles the type declarations into `types/`. Commands don't need them, so the demo skips this step. */
import type { BuildOptions } from 'rolldown';
import { dts } from 'rolldown-plugin-dts';
import { entryFiles, external, fileAt } from './rolldown.config.ts';

const declarations: BuildOptions = {
  input: entryFiles('d.ts'),
  // Keep the `services` modules that only augment the engine's types.
  treeshake: { moduleSideEffects: true },
  platform: 'node',
  external,
  checks: { pluginTimings: false },
  plugins: [dts({ dtsOnly: true, generator: 'oxc', tsconfig: false })],
  output: {
    dir: fileAt('types'),
    cleanDir: true,
    minifyInternalExports: false,
  },
};

const commonJsDeclarations: BuildOptions = {
  ...declarations,
  input: { jest: fileAt('dist/entries/jest.d.ts'), prisma: fileAt('../onboarding/dist/prisma/wasm-engine.d.ts') },
  plugins: [dts({ dtsOnly: true, generator: 'oxc', tsconfig: false })],
  output: { dir: fileAt('types'), entryFileNames: '[name].d.cts' },
};

export default [declarations, commonJsDeclarations];
