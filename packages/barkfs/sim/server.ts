/** A node of BarkFS. At its first boot, it does what `barkfs init` does for it. Then it runs like `barkfs master`. */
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
  // The other servers do not load the gateway, which saves time at each boot.
  const gateway = http === undefined ? undefined : await import('../src/gateway/gateway.ts');
  const node = await (gateway?.startGateway(FOLDER, options, http!) ?? startNode(options));
  throw (await node.ended).error;
}

try {
  if (!fs.existsSync(clusterFileOf(FOLDER))) await install();
  await serve();
} catch (error) {
  // Only a full disk may end a node. The simulator then starts it again, like a supervisor.
  if (!inspect(error).includes('ENOSPC')) throw error;
  process.exit(1);
}
