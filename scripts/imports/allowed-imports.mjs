// @ts-check
/**
 * The packages of this repository that each package may import.
 *
 * @type {Readonly<Record<string, readonly string[]>>}
 */
export const ALLOWED_IMPORTS = {
  '@barksim/sim-core': [],
  '@barksim/checkers': [],
  '@barksim/authoring': ['@barksim/sim-core', '@barksim/checkers'],
  '@barksim/processes': ['@barksim/sim-core', '@barksim/authoring'],
  '@barksim/servers': ['@barksim/sim-core', '@barksim/authoring', '@barksim/processes'],
  '@barksim/barkfs-nodes': ['@barksim/sim-core', '@barksim/authoring'],
  '@barksim/scenarios': ['@barksim/sim-core', '@barksim/checkers', '@barksim/authoring', '@barksim/barkfs-nodes'],
  '@barksim/fuzzer': ['@barksim/sim-core'],
  '@barksim/debugger': ['@barksim/sim-core'],
  '@barksim/explorer': ['@barksim/sim-core', '@barksim/authoring'],
  '@barksim/view': ['@barksim/sim-core', '@barksim/checkers', '@barksim/debugger'],
  '@barksim/host': ['@barksim/sim-core'],
  barkfs: ['@barksim/sim-core', '@barksim/barkfs-nodes', '@barksim/host'],
  '@barksim/benchmarks': [
    'barkfs',
    '@barksim/sim-core',
    '@barksim/checkers',
    '@barksim/authoring',
    '@barksim/scenarios',
    '@barksim/fuzzer',
    '@barksim/explorer',
    '@barksim/debugger',
    '@barksim/processes',
  ],
  '@barksim/gallery': ['barksim'],
  barksim: [
    '@barksim/sim-core',
    '@barksim/checkers',
    '@barksim/authoring',
    '@barksim/processes',
    '@barksim/servers',
    '@barksim/barkfs-nodes',
    '@barksim/scenarios',
    '@barksim/fuzzer',
    '@barksim/debugger',
    '@barksim/explorer',
    '@barksim/view',
  ],
};
