/** Where MongoDB is installed, and the settings with which it runs. */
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
  // barksim reads the messages.
  '--networkMessageCompressors=disabled',
  '--wiredTigerCacheSizeGB=0.25',
  // The journal would add 200 MB to the image.
  '--wiredTigerEngineConfigString=log=(file_max=1MB,prealloc=false),eviction=(threads_min=1,threads_max=1)',
];

const PARAMETERS: MongoOptions['settings'] = {
  // The transaction of a crashed client blocks its documents for this long. MongoDB's own default is 60.
  transactionLifetimeLimitSeconds: 10,
  // No other member could take over meanwhile.
  shutdownTimeoutMillisForSignaledShutdown: 0,
  // These make a boot and a login fast, and keep the server quiet between commands.
  diagnosticDataCollectionEnabled: false,
  enableFlowControl: false,
  replWriterThreadCount: 1,
  scramSHA256IterationCount: 5_000,
  storageEngineConcurrencyAdjustmentAlgorithm: 'fixedConcurrentTransactions',
};

const PARAMETERS_SINCE_8: MongoOptions['settings'] = {
  // It only concerns secondaries. After an election, its thread waits in a loop without a system call.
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
