/** How to find and launch MongoDB. */
import type { Installation, Product } from '../supervised/installation.ts';
import type { Launch } from '../supervised/launch.ts';
import { withDefaults, type MongoOptions } from './options.ts';

export const MONGO: Product = {
  name: 'MongoDB',
  programs: ['mongod'],
  variable: 'BARKSIM_MONGO',
  packages: { conda: 'mongodb' },
  versions: [7, 8],
  foldersOf: () => [],
  readVersion: (output) => /^db version v[\d.]+/m.exec(output)?.[0].replace('db version v', 'MongoDB '),
};

const FLAGS = [
  '--dbpath=.',
  '--bind_ip=0.0.0.0',
  '--nounixsocket',
  '--quiet',
  // Disable compression, because barksim needs to parse the messages.
  '--networkMessageCompressors=disabled',
  '--wiredTigerCacheSizeGB=0.25',
  // With the default settings, the journal would add 200 MB to the image.
  '--wiredTigerEngineConfigString=log=(file_max=1MB,prealloc=false),eviction=(threads_min=1,threads_max=1)',
];

const PARAMETERS: MongoOptions['settings'] = {
  // A crashed client's transaction locks its documents for this long. MongoDB's default is 60.
  transactionLifetimeLimitSeconds: 10,
  // Shut down immediately, since there is no other member to hand over to.
  shutdownTimeoutMillisForSignaledShutdown: 0,
  // These speed up startup and login, and keep the server idle between commands.
  diagnosticDataCollectionEnabled: false,
  enableFlowControl: false,
  replWriterThreadCount: 1,
  scramSHA256IterationCount: 5_000,
  storageEngineConcurrencyAdjustmentAlgorithm: 'fixedConcurrentTransactions',
};

const PARAMETERS_SINCE_8: MongoOptions['settings'] = {
  // This feature only affects secondaries, and its thread busy-waits without a system call after an election.
  featureFlagReduceMajorityWriteLatency: false,
  tcmallocEnableBackgroundThread: false,
};

export function launchOf(installation: Installation, options: MongoOptions): Launch {
  const { port, replicaSet, settings } = withDefaults(options);
  const replication = replicaSet === false ? [] : [`--replSet=${replicaSet}`, '--oplogSize=100'];
  const all = { ...PARAMETERS, ...(installation.major >= 8 && PARAMETERS_SINCE_8), ...settings };
  const parameters = Object.entries(all).map((pair) => `--setParameter=${pair.join('=')}`);
  return { installation, port, args: [...FLAGS, `--port=${port}`, ...replication, ...parameters] };
}
