/** A BarkFS node. On first boot, it sets itself up as `barkfs init` would. Then it runs the server for its role. */
import { hash } from 'node:crypto';
import fs from 'node:fs';
import { hostname } from 'node:os';
import { inspect } from 'node:util';
import { formatNode, makeDirectory, replaceFile, startNode } from 'barksim/host';
import { clusterFileOf, readCluster } from '../src/cluster/cluster-folder.ts';
import { nodeOptionsOf } from '../src/cluster/node-options.ts';
import { clusterOf, TOKEN } from './cluster.ts';

const FOLDER = '/data';
const name = hostname();

async function install(): Promise<void> {
  const cluster = clusterOf(process.env['HOSTS']!.split(','));
  const grant = { name: 'client', permissions: ['read', 'write'], path: '/', sha256: hash('sha256', TOKEN) };
  fs.rmSync(FOLDER, { recursive: true, force: true });
  makeDirectory(`${FOLDER}/${name}`);
  for (const file of ['ca.pem', `${name}/cert.pem`, `${name}/key.pem`]) replaceFile(`${FOLDER}/${file}`, '');
  replaceFile(`${FOLDER}/tokens.json`, JSON.stringify([grant]));
  await formatNode(nodeOptionsOf(FOLDER, cluster, name));
  replaceFile(clusterFileOf(FOLDER), JSON.stringify(cluster));
}

async function serve(): Promise<void> {
  const cluster = readCluster(FOLDER);
  const options = nodeOptionsOf(FOLDER, cluster, name);
  const { http } = cluster.nodes.find((each) => each.name === name)!;
  // Load the gateway code only on gateways, so that the other servers boot faster.
  const gateway = http === undefined ? undefined : await import('../src/gateway/gateway.ts');
  const node = await (gateway?.startGateway(FOLDER, options, http!) ?? startNode(options));
  throw (await node.ended).error;
}

try {
  if (!fs.existsSync(clusterFileOf(FOLDER))) await install();
  await serve();
} catch (error) {
  // A full disk is the only acceptable reason to exit. The simulator then restarts the node, as systemd would.
  if (!inspect(error).includes('ENOSPC')) throw error;
  process.exit(1);
}
