/** Bundles `barkfs/nodes`, whose programs live in an unpublished package. The engine is still imported from barksim. */
import type { BuildOptions } from 'rolldown';
import { dts } from 'rolldown-plugin-dts';

const ENTRIES = { '@barksim/authoring': 'barksim', '@barksim/authoring/protocols': 'barksim/protocols' };

const code: BuildOptions = {
  input: 'dist/nodes.js',
  platform: 'node',
  // The programs only need time units from `barksim` itself. Inlining those keeps servers from loading the simulator.
  external: ['@barksim/authoring/protocols'],
  treeshake: { moduleSideEffects: false },
  output: { dir: 'bundle', cleanDir: true, paths: ENTRIES },
};

const declarations: BuildOptions = {
  input: 'dist/nodes.d.ts',
  external: Object.keys(ENTRIES),
  checks: { pluginTimings: false },
  plugins: [dts({ dtsOnly: true, generator: 'oxc', tsconfig: false })],
  output: { dir: 'bundle', paths: ENTRIES },
};

export default [code, declarations];
