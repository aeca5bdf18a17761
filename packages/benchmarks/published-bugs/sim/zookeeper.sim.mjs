import { defineScenario } from 'barksim';
import { linuxServer } from 'barksim/servers';
import zookeeper from 'node-zookeeper-client';
import { acknowledgedSet, retry } from './acknowledged-set.mjs';
import { PROGRAMS } from './programs.mjs';

const MEMBERS = ['zk1', 'zk2', 'zk3'];
const SETTINGS = [
  'dataDir=/data/zk',
  'clientPort=2181',
  'tickTime=500',
  'initLimit=10',
  'syncLimit=4',
  'preAllocSize=64',
  'admin.enableServer=false',
  ...MEMBERS.map((host, index) => `server.${index + 1}=${host}:2888:3888`),
];

/** Calls a ZooKeeper client method on a new connection. */
function call(host, method, path) {
  const client = zookeeper.createClient(`${host}:2181`, { retries: 0 });
  return new Promise((resolve, reject) => {
    const settle = (error, result) => (error ? reject(new Error(`${host}: ${error}`)) : resolve(result));
    setTimeout(settle, 2000, 'timeout');
    client.once('connected', () => client[method](path, settle));
    client.connect();
  }).finally(() => {
    // The library keeps connecting after `close`, then mistakes the handshake for a reply and throws.
    const manager = client.connectionManager;
    manager.onSocketData = () => manager.socket.destroy();
    if (client.getState() !== zookeeper.State.SYNC_CONNECTED) manager.socket?.destroy();
    client.close();
  });
}

const add = (id, random) => call(random.pick(MEMBERS), 'create', `/${id}`);

/** Returns the ids that all members have. */
async function list() {
  const [first, ...others] = await Promise.all(MEMBERS.map((host) => call(host, 'getChildren', '/')));
  return first.filter((id) => others.every((ids) => ids.includes(id)));
}

const setup = () => retry(list);

function scenario(name, settings) {
  const member = linuxServer({
    command: 'java',
    args: ['-cp', `${PROGRAMS}/zookeeper-3.8.0/*`, 'org.apache.zookeeper.server.quorum.QuorumPeerMain', 'zoo.cfg'],
    files: ({ index }) => ({ 'zk/myid': String(index + 1), 'zoo.cfg': settings.join('\n') }),
    port: 2181,
  });
  return defineScenario({ name, nodes: { zk: [MEMBERS.length, member] }, setup, ...acknowledgedSet({ add, list }) });
}

export const faulty = scenario('zookeeper', SETTINGS);
export const control = scenario('zookeeper-control', [...SETTINGS, 'snapshot.trust.empty=true']);
