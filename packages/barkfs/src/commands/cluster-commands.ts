/** The commands that create and run the nodes of a cluster. */
import fs from 'node:fs';
import v8 from 'node:v8';
import { SetupError, startNode } from 'barksim/host';
import type { Argv } from 'yargs';
import { authorityFileOf, certifyNodes, presentNodes, readCluster, type Role } from '../cluster/cluster-folder.ts';
import { createCluster } from '../cluster/create-cluster.ts';
import { followCluster } from '../cluster/follow-cluster.ts';
import { nodeOptionsOf, type ServerPrograms } from '../cluster/node-options.ts';
import { startGateway, urlOf } from '../gateway/gateway.ts';
import { integerUpTo } from './quantities.ts';
import { DEFAULT_PORT, up } from './up.ts';

const NEW_CLUSTER_OPTIONS = {
  port: {
    describe: 'WebDAV port. The nodes use the ports that follow it, two per node',
    defaultDescription: String(DEFAULT_PORT),
    coerce: integerUpTo(65_000, 'port'),
  },
  capture: { type: 'boolean', describe: 'Capture the inputs of all nodes, for `barksim replay`' },
} as const;

const UP_OPTIONS = {
  masters: { describe: 'Number of masters', defaultDescription: '3', coerce: integerUpTo(7, 'masters') },
  chunkservers: {
    describe: 'Number of chunk servers',
    defaultDescription: '4',
    coerce: integerUpTo(32, 'chunkservers'),
  },
  ...NEW_CLUSTER_OPTIONS,
  tls: {
    type: 'boolean',
    describe: 'Use TLS between nodes. With --no-tls, any local user can impersonate a node',
    defaultDescription: 'true',
  },
  'restart-after': {
    describe: 'Seconds to wait before restarting a killed node',
    default: 10,
    coerce: integerUpTo(86_400, 'restart-after'),
  },
} as const;

const HOSTS = { type: 'string', demandOption: true, describe: 'Comma-separated host names or addresses' } as const;

const SERVER_COMMANDS = [
  ['master', 'master', 'Run a master'],
  ['chunkserver', 'chunkserver', 'Run a chunk server'],
  ['serve', 'gateway', 'Run a gateway, which serves WebDAV and the status page'],
] as const;

interface ServerArguments {
  readonly dir: string;
  readonly name: string | undefined;
  readonly listen: string | undefined;
  readonly http?: unknown;
}

export function addClusterCommands(parser: Argv<{ dir: string }>, programs: ServerPrograms): void {
  parser.command(
    'up',
    'Start a cluster on this machine',
    (command) => command.options(UP_OPTIONS),
    (given) => up(given.dir, given, given.restartAfter * 1_000),
  );
  parser.command(
    'init',
    'Set up a cluster that spans several machines',
    (command) => command.options({ masters: HOSTS, chunkservers: HOSTS, gateways: HOSTS, ...NEW_CLUSTER_OPTIONS }),
    async ({ dir, masters, chunkservers, gateways, port = DEFAULT_PORT, capture = false }) => {
      const hosts = { master: masters.split(','), chunkserver: chunkservers.split(','), gateway: gateways.split(',') };
      await createCluster(dir, { hosts, port, capture });
      console.log(`Created ${dir}. Copy cluster.json and ca.pem to every machine, and tokens.json to the gateways.`);
      console.log("Move each node's folder to its machine, then start the node there:\n");
      for (const { name, role, address } of readCluster(dir).nodes)
        console.log(`  ${address}  barkfs ${role === 'gateway' ? 'serve' : role} ${name} --dir ${dir}`);
    },
  );
  for (const [word, role, summary] of SERVER_COMMANDS) {
    parser.command(
      `${word} [name]`,
      summary,
      (command) => {
        if (role === 'gateway')
          command.option('http', { type: 'string', describe: 'host:port for clients. Overrides cluster.json' });
        return command
          .positional('name', { type: 'string', describe: 'A node in cluster.json' })
          .option('listen', { type: 'string', describe: 'host:port for other nodes. Overrides cluster.json' });
      },
      (given) => runServer(role, given, programs),
    );
  }
  parser.command(
    'certify',
    'Replace the certificate authority and reissue all certificates',
    (command) => command,
    async ({ dir }) => {
      const nodes = presentNodes(readCluster(dir));
      fs.rmSync(authorityFileOf(dir), { force: true });
      await certifyNodes(dir, nodes);
      console.log("Copy ca.pem and each node's cert.pem and key.pem to its machine, then restart all nodes.");
    },
  );
}

async function runServer(
  role: Role,
  { dir, name, listen, http }: ServerArguments,
  programs: ServerPrograms,
): Promise<void> {
  const cluster = readCluster(dir);
  const candidates = presentNodes(cluster, role);
  const chosen = candidates.find((node) => (name === undefined ? candidates.length === 1 : node.name === name));
  if (chosen === undefined)
    throw new SetupError(`expected the name of a ${role}: ${candidates.map((node) => node.name).join(' or ')}`);
  // Without this flag, V8 marks the whole heap after every few dozen MB of buffers, though most are short-lived.
  if (role !== 'master') v8.setFlagsFromString('--no-incremental-marking');
  const options = { ...nodeOptionsOf(dir, cluster, chosen.name, programs), listen };
  const address = typeof http === 'string' ? http : chosen.http!;
  const node = await (role === 'gateway' ? startGateway(dir, options, address) : startNode(options));
  if (role === 'gateway') node.log('info', 'serving', { url: urlOf(address) });
  followCluster(dir, node);
  // Under `barkfs up`, `disconnect` stops the node when the parent process exits.
  for (const event of ['SIGINT', 'SIGTERM', 'disconnect']) process.once(event, () => void node.stop());
  process.send?.('started');
  process.exit((await node.ended).code);
}
