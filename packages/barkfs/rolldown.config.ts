/** Bundles the entry `barkfs/nodes`, whose programs are in a package that is not published. The engine stays in barksim. */
import type { BuildOptions } from 'rolldown';
import { dts } from 'rolldown-plugin-dts';

const ENTRIES = { '@barksim/authoring': 'barksim', '@barksim/authoring/protocols': 'barksim/protocols' };

const code: BuildOptions = {
  input: 'dist/nodes.js',
  platform: 'node',
  // The programs take only units of time from `barksim` itself. With a copy of those, a server does not load the simulator.
  external: ['@barksim/authoring/protocols'],
  treeshake: { moduleSideEffects: false },
  output: { dir: 'bundle', cleanDir: true, paths: ENTRIES },
};

const declarations: BuildOptions = {
  input: 'dist/nodes.d.ts',
  external: Object.keys(ENTRIES),
  checks: { pluginTimings: false },
  plugins: [dts({ dtsInput: true, emitDtsOnly: true, tsconfig: false })],
  output: { dir: 'bundle', paths: ENTRIES },
};

export default [code, declarations];
