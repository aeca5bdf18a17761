import { connect } from '@nats-io/transport-node';
import { defineScenario } from 'barksim';
import { linuxServer } from 'barksim/servers';
import { acknowledgedSet, retry } from './acknowledged-set.mjs';
import { PROGRAMS } from './programs.mjs';

const STREAM = { name: 'items', subjects: ['items.*'], num_replicas: 3 };
const STREAM_NOT_FOUND = 10_059;

async function call(host, subject, fields = {}) {
  const client = await connect({ servers: host, reconnect: false, timeout: 2000 });
  try {
    const reply = (await client.request(subject, JSON.stringify(fields), { timeout: 2000 })).json();
    if (reply.error) throw new Error(reply.error.description, { cause: reply.error });
    return reply;
  } finally {
    await client.close();
  }
}

const add = (id, random) => call(`nats${random.int(1, 3)}`, `items.${id}`);

async function list() {
  try {
    const { state } = await call('nats1', '$JS.API.STREAM.INFO.items', { subjects_filter: '>' });
    return Object.keys(state.subjects ?? {}).map((subject) => subject.split('.')[1]);
  } catch (error) {
    if (error.cause?.err_code === STREAM_NOT_FOUND) return [];
    throw error;
  }
}

function configOf({ name, peers }, jetstream) {
  const cluster = { name: 'nats', listen: '0.0.0.0:6222', routes: peers.map((peer) => `nats://${peer}:6222`) };
  return JSON.stringify({ server_name: name, cluster, jetstream: { store_dir: '/data', ...jetstream } }, null, 2);
}

function scenario(name, jetstream) {
  // Unlike `natsServer`, `linuxServer` reports the program's own assertions.
  const member = linuxServer({
    command: `${PROGRAMS}/nats-2.12.1/nats-server`,
    args: ['--config', 'nats.conf'],
    files: (node) => ({ 'nats.conf': configOf(node, jetstream) }),
    port: 4222,
  });
  return defineScenario({
    name,
    nodes: { nats: [3, member] },
    setup: () => retry(() => call('nats1', '$JS.API.STREAM.CREATE.items', STREAM)),
    ...acknowledgedSet({ add, list }),
  });
}

export const faulty = scenario('nats', {});
export const control = scenario('nats-control', { sync_interval: 'always' });
